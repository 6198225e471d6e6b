//! Recognizes the replacements that are the routine way to publish a change, as of a task definition or a Lambda version.

use super::transition::Transition;
use super::value::{Expr, split_reference};
use crate::schema::Action;
use indexmap::IndexMap;
use std::collections::BTreeMap;

/// The properties that say of what a resource is a revision.
const SERIES_PROPERTIES: [&str; 4] = ["Family", "FunctionName", "LayerName", "RestApiId"];

const LAYER: &str = "AWS::Lambda::LayerVersion";
const LAYER_PERMISSION: &str = "AWS::Lambda::LayerVersionPermission";

/// The CDK ends the logical ID of a version with a hash of 32 digits, and SAM with one of 10.
const MIN_HASH_LENGTH: usize = 8;

/// Whether a resource is replaced by its next revision. `outputs` are the stack's old and new outputs, if the input has them all.
pub fn is_revised(resource: &Transition, all: &[&Transition], outputs: Option<&[Expr; 2]>) -> bool {
    let is_routine = resource.action == Action::Replace
        && resource
            .sides()
            .all(|side| side.behavior().is_revision() && side.r#type == resource.latest().r#type)
        && !SERIES_PROPERTIES.iter().any(|name| resource.changed.contains_key(*name));
    if !is_routine || resource.latest().r#type != LAYER {
        return is_routine;
    }

    // Other stacks and accounts refer to one version of a layer, which is then deleted.
    let has_permission = all.iter().any(|other| {
        other.latest().r#type == LAYER_PERMISSION
            && other.sides().any(|side| side.referenced_ids().any(|id| id == resource.id))
    });
    !has_permission && outputs.is_some_and(|outputs| !is_exported(&resource.id, outputs))
}

fn is_exported(id: &str, outputs: &[Expr; 2]) -> bool {
    let is_reference =
        |value: &Expr| matches!(value, Expr::Reference(target) if split_reference(target).0 == id);
    let mut all = outputs.iter().flat_map(|side| side.fields().values());
    all.any(|output| !output.get("Export").is_absent() && output.get("Value").contains(&is_reference))
}

/// For each removed version, the logical ID of the one that is created in its place. The two IDs differ only in their hash.
pub fn successors<'t>(all: &[&'t Transition]) -> BTreeMap<&'t str, &'t str> {
    let mut series: IndexMap<(&str, &str), Vec<&Transition>> = IndexMap::new();
    for resource in all.iter().filter(|each| each.is_removal() || each.action == Action::Create) {
        let stem = resource.id.trim_end_matches(|each: char| each.is_ascii_hexdigit());
        let has_hash = resource.id.len() >= stem.len() + MIN_HASH_LENGTH;
        if has_hash && resource.latest().behavior().is_version() && !resource.follows_condition() {
            series.entry((&resource.latest().r#type, stem)).or_default().push(resource);
        }
    }

    let pairs = series.into_values().filter_map(|versions| match versions[..] {
        [old, new] | [new, old] if old.is_removal() && !new.is_removal() => Some([old, new]),
        _ => None,
    });
    pairs.filter(|[old, new]| is_same_series(old, new, all)).map(|[old, new]| (&*old.id, &*new.id)).collect()
}

/// Whether two versions belong to one object, which the update keeps.
fn is_same_series(old: &Transition, new: &Transition, all: &[&Transition]) -> bool {
    let is_replaced = |id: &str| all.iter().any(|each| each.id == id && each.action == Action::Replace);
    SERIES_PROPERTIES.iter().all(|name| {
        let [before, after] = [old, new].map(|side| side.latest().properties.get(name));
        let is_owner_replaced =
            matches!(after, Expr::Reference(target) if is_replaced(split_reference(target).0));
        !(old.has_values && new.has_values) || (before == after && !is_owner_replaced)
    })
}
