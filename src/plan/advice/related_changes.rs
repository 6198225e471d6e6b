//! Finds the changes that force nothing, but that an undo of a replacement must include to stay valid.

use crate::model::{ATTRIBUTES, ResourceChange, Truth};
use crate::plan::trace::{CausalAttribute, is_derived, is_named_by_step};
use crate::resource::{AssessedDifference, Documents, ReviewedResource, is_placeholder};
use crate::schema::{ChangeKind, Classification, ReallyChanges};
use json_diff::json::{Document, NodeKind};
use json_diff::path::{Path, Step};
use resource_diff::syntax::cursor::Cursor;

pub const MAX_OTHER_CHANGES: usize = 20;

/// The list that defines a table's keys, in Terraform, Pulumi and a template.
const DEFINITION_LISTS: [&str; 3] = ["attribute", "attributes", "AttributeDefinitions"];

/// Returns the paths that belong to the forcing attributes, such as the definition of a renamed key, or the pod labels that a
/// selector must match.
pub fn related_changes(
    change: &ResourceChange,
    reviewed: &ReviewedResource,
    differences: &[AssessedDifference],
    attributes: &[&CausalAttribute],
) -> Vec<Path> {
    let documents = &reviewed.documents;
    // If every forcing change is probably an alias, the undo may need other attributes too. One alias can
    // stand for several, as `kv-v2` does for a type and a version.
    let is_alias = attributes
        .iter()
        .all(|attribute| attribute.difference.really_changes() == ReallyChanges::ProbablyNot);

    let differences = reviewed.independent(differences);
    let others = differences.iter().filter(|difference| {
        difference.class == Classification::Different
            && !difference.forces_replace
            && !is_derived(&difference.property())
            && !difference.is_property_in(&ATTRIBUTES.identities)
            && attributes.iter().all(|attribute| attribute.difference.path != difference.path)
    });

    let related = others.filter_map(|difference| {
        let path = &difference.path;
        if attributes.iter().any(|attribute| defines(documents, path, attribute.path())) {
            return Some(Path(path.0[..1].to_vec()));
        }

        // Leave an added copy of the value, such as a new pod label, out of the undo: a selector need not
        // have every label. A Job is the exception, because it cannot update its pod labels.
        let can_stay =
            string_at(&documents.old, path).is_none() && !change.r#type.starts_with("kubernetes_job");
        let is_copy =
            !can_stay && attributes.iter().any(|attribute| is_same_edit(documents, path, attribute.path()));
        let is_part_of_alias = is_alias
            && difference.really_changes() != ReallyChanges::Yes
            && !is_noise(documents, path)
            && is_named_by_step(change, path);
        (is_copy || is_part_of_alias).then(|| path.clone())
    });
    related.take(MAX_OTHER_CHANGES).collect()
}

/// Whether the block that a forcing attribute names is added, removed or renamed with it.
pub fn changes_definition(
    documents: &Documents,
    differences: &[AssessedDifference],
    attributes: &[&CausalAttribute],
) -> bool {
    differences.iter().filter(|each| each.class == Classification::Different).any(|each| {
        is_key_definition(documents, each, attributes)
            || attributes.iter().any(|attribute| defines(documents, &each.path, attribute.path()))
    })
}

/// Whether a difference adds or removes the definition of a forcing key, such as the `attribute` block of a
/// sort key. A table must define exactly the keys that it and its indexes use.
pub fn is_key_definition(
    documents: &Documents,
    difference: &AssessedDifference,
    attributes: &[&CausalAttribute],
) -> bool {
    let path = &difference.path;
    if !is_in_block(path) || !DEFINITION_LISTS.contains(&path.first_name().as_str()) {
        return false;
    }

    let side = if difference.kind == ChangeKind::Add { &documents.new } else { &documents.old };
    let Some(block) = path.find(side).map(|node| Cursor::at(side, node)) else { return false };
    let Some(name) = block.get("name").or_else(|| block.get("AttributeName")) else { return false };

    let (mut is_used_by_undone, mut is_used_by_kept) = (false, false);
    for (property, value) in Cursor::root(side).members() {
        if uses_key(&property, value, name.json()) {
            let is_undone = attributes.iter().any(|attribute| attribute.difference.property() == property);
            is_used_by_undone |= is_undone;
            is_used_by_kept |= !is_undone;
        }
    }

    // Keep an added definition if an index that the undo leaves needs it.
    let is_still_needed = difference.kind == ChangeKind::Add && is_used_by_kept;
    is_used_by_undone && !is_still_needed
}

/// Whether a property such as `range_key` or `KeySchema` has a name. For indexes, whether one of them has.
fn uses_key(property: &str, value: Cursor, quoted_name: &str) -> bool {
    let property = property.to_ascii_lowercase();
    if property.contains("index") {
        let mut settings = value.elements().flat_map(Cursor::members);
        return settings.any(|(setting, value)| uses_key(&setting, value, quoted_name));
    }

    (property.ends_with("key") || property.contains("schema")) && value.json().contains(quoted_name)
}

/// Whether `path` is in a list of blocks that, on both sides, has one with the name that `forcing` refers to.
fn defines(documents: &Documents, path: &Path, forcing: &Path) -> bool {
    if !is_in_block(path) || path.first_name() == forcing.first_name() {
        return false;
    }

    [&documents.old, &documents.new].iter().all(|side| {
        let Some(name) = string_at(side, forcing) else { return false };
        let mut blocks = Cursor::root(side).elements_of(&path.first_name());
        blocks.any(|block| block.get("name").is_some_and(|own| own.json() == name))
    })
}

/// Whether `path` goes from the same old string to the same new one as `forcing`. Outside a block, or if a side lacks the value,
/// it must have the same key too.
fn is_same_edit(documents: &Documents, path: &Path, forcing: &Path) -> bool {
    let sides = [&documents.old, &documents.new];
    let edit = sides.map(|side| string_at(side, forcing));
    let shows_value = edit.iter().flatten().any(|json| !is_placeholder(json.trim_matches('"')));
    if !shows_value || edit != sides.map(|side| string_at(side, path)) {
        return false;
    }

    let has_same_key = matches!(path.0.last(), Some(Step::Key(_))) && path.0.last() == forcing.0.last();
    let has_both_values = edit.iter().all(Option::is_some);
    has_same_key || (has_both_values && is_in_block(path))
}

/// Whether a value is empty on both sides, or is a computed block or a scalar default that a replacement drops from the plan.
fn is_noise(documents: &Documents, path: &Path) -> bool {
    let was_map = path.find(&documents.old).is_some_and(|node| documents.old.kind(node) == NodeKind::Map);
    let is_dropped = documents.new_side().is_zero(&Path(vec![Step::Key(path.first_name())])) == Truth::Yes;
    let is_dropped_by_replacement = is_dropped && (is_in_block(path) || !was_map);
    is_dropped_by_replacement || documents.sides().iter().all(|side| side.is_zero(path) == Truth::Yes)
}

fn is_in_block(path: &Path) -> bool {
    matches!(path.0.get(1), Some(Step::Index(_)))
}

/// The JSON of the string at a path.
fn string_at<'d>(document: &'d Document, path: &Path) -> Option<&'d str> {
    path.find(document).filter(|node| document.kind(*node) == NodeKind::String).map(|node| document.raw(node))
}
