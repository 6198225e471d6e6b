//! Builds the edit that sets attributes to their current values, at the place where the user can edit them.

use super::attributes::{ChangedAttributes, Selection};
use super::related_changes::{MAX_OTHER_CHANGES, related_changes};
use super::situation::{Edit, EditedInput, InnerValue, ValueSource};
use super::subject::Subject;
use crate::model::{ATTRIBUTES, ConfigSyntax, ResourceChange, instances, is_zero};
use crate::plan::{KnownValue, ReviewedPlan, is_derived, traced_argument};
use crate::report::{AssessedDifference, ReviewedResource};
use crate::schema::{Action, ChangeKind, DiffRow, EditSource, FixedProperty, PropertyForm, ShownValue};
use json_diff::json::{Document, NodeKind};
use json_diff::path::{Path, Step};
use json_diff::pulumi_value;

/// The longest value to copy into a snippet, in bytes.
const MAX_VALUE_LENGTH: usize = 10_000;
const MAX_INLINE_LENGTH: usize = 200;
const SHA256_DIGITS: usize = 64;
const MAX_FORCING_VALUES: usize = 3;
const MAX_INSTANCES: usize = 100;

/// Builds the edit that sets the selected attributes back to their current values.
pub fn restore(selected: &Selection) -> Edit {
    let Selection { changed, attributes, .. } = selected;
    let (change, reviewed) = (changed.change, &*changed.reviewed);
    let differences = &changed.plan.analysis(changed.index).differences;

    // An undo names only what was edited. A fix for a spurious change is code to paste, which has to be complete.
    let is_undo = !selected.are_spurious();
    let paths = paths_to_restore(selected, differences, is_undo);

    let value_at = |path: &Path| {
        if is_undo && has_unchanged_parts(reviewed, path) {
            None
        } else {
            current_value(change, reviewed, path)
        }
    };
    let mut assignments: Vec<_> = paths.iter().map(|path| assignment(changed, path, &value_at)).collect();
    let enclosing: Vec<Path> = assignments.iter().map(|(path, _)| path.clone()).collect();
    assignments.retain(|(path, _)| !enclosing.iter().any(|other| other != path && other.contains(path)));

    let mut edit = Edit::default();
    let mut assigned: Vec<Path> = Vec::new();
    for (path, form) in assignments {
        if !assigned.contains(&path) {
            let is_omitted =
                is_undo && form == PropertyForm::Attribute && was_omitted(change, reviewed, &path);
            let value = if is_omitted { Some("null".to_owned()) } else { value_at(&path) };
            edit.properties.push(selected.labeled(FixedProperty::new(&path.0, form, value)));
            assigned.push(path);
        }
    }

    if let [document] = &assigned[..]
        && is_undo
        && changed.is_replaced()
    {
        edit.forcing_values = forcing_values(changed, document).unwrap_or_default();
    }
    if changed.can_ignore() {
        edit.ignorable = selected.properties();
    }
    edit.is_literal =
        edit.properties.iter().all(|each| each.recorded.is_some() && each.form != PropertyForm::Member);
    locate(selected, &assigned, &mut edit);
    edit.adds_only = attributes.iter().all(|attribute| {
        attribute.difference.kind == ChangeKind::Delete
            || (is_undo && removed_elements(differences, attribute.path()).is_some())
    });
    edit.may_be_default = change.tool.plans_state
        && change.written.is_none()
        && paths.iter().all(|path| is_zero(&reviewed.documents.new, path));
    edit.is_inside_untyped = assigned
        .iter()
        .any(|path| path.0.len() > 1 && ATTRIBUTES.is_untyped(&change.r#type, &path.first_name()));
    edit
}

fn paths_to_restore(selected: &Selection, differences: &[AssessedDifference], is_undo: bool) -> Vec<Path> {
    let Selection { changed, attributes, .. } = selected;
    let reviewed = &*changed.reviewed;
    let mut paths: Vec<Path> = attributes.iter().map(|attribute| attribute.path().clone()).collect();
    if changed.is_replaced() && !reviewed.has_three_sides() {
        paths.extend(related_changes(reviewed, differences, attributes));
    }

    // An index names no element in a list whose elements move.
    for list in reviewed.mispaired_paths(differences) {
        paths.iter_mut().filter(|path| list.contains(path)).for_each(|path| path.clone_from(&list));
    }

    if !is_undo {
        return paths;
    }
    paths.into_iter().flat_map(|path| removed_elements(differences, &path).unwrap_or(vec![path])).collect()
}

/// The rows inside a JSON string that force the replacement. `None` if they are many, or one cannot be named with its old value.
fn forcing_values(changed: &ChangedAttributes, document: &Path) -> Option<Vec<InnerValue>> {
    let old = &changed.reviewed.documents.old;
    if old.kind(document.find(old)?) != NodeKind::String {
        return None;
    }

    let path = document.to_string();
    let mut rows = changed.plan.rows(changed.index as u32);
    rows.retain(|row| row.forces_replace && row.within.as_ref() == Some(&path));
    if rows.len() > MAX_FORCING_VALUES {
        return None;
    }
    rows.into_iter().map(inner_value).collect()
}

fn inner_value(DiffRow { label, old, new, .. }: DiffRow) -> Option<InnerValue> {
    let is_hidden = |value: &ShownValue| value.masked.is_some() || value.text.is_none();
    let is_order = old.is_none() && new.is_none();
    if is_order || old.iter().chain(&new).any(is_hidden) {
        return None;
    }

    let recorded = old.and_then(|value| value.text);
    let is_plain =
        |json: &String| json.len() <= MAX_INLINE_LENGTH && !json.starts_with(['{', '[']) && !is_digest(json);
    recorded.as_ref().is_none_or(is_plain).then_some(InnerValue { label, recorded })
}

/// Whether a string has the form of an MD5 or SHA digest, in hexadecimal or in Base64.
fn is_digest(json: &str) -> bool {
    let text = json.trim_matches('"');
    let is_hexadecimal =
        [32, 40, 64, 128].contains(&text.len()) && text.bytes().all(|byte| byte.is_ascii_hexdigit());
    is_hexadecimal || (text.len() == 44 && text.ends_with('=') && !text.contains(' '))
}

/// The elements that a list loses, if they are few and nothing else in it changes.
fn removed_elements(differences: &[AssessedDifference], list: &Path) -> Option<Vec<Path>> {
    let mut removed = Vec::new();
    for each in differences.iter().filter(|each| list.contains(&each.path)) {
        let is_element = matches!(each.path.0[list.0.len()..], [Step::Index(_)]);
        if !is_element || each.kind != ChangeKind::Delete || removed.len() == MAX_OTHER_CHANGES {
            return None;
        }
        removed.push(each.path.clone());
    }
    (!removed.is_empty()).then_some(removed)
}

/// Whether an old `""` stands for an argument that was not set. State records it that way, but providers may reject it as input.
fn was_omitted(change: &ResourceChange, reviewed: &ReviewedResource, path: &Path) -> bool {
    let needs_value = reviewed
        .type_facts
        .as_ref()
        .is_some_and(|facts| facts.is_required(path) || facts.has_nonempty_default(path));
    change.tool.plans_state
        && !needs_value
        && !ATTRIBUTES.is_local(&change.r#type)
        && !is_zero(&reviewed.documents.new, path)
        && reviewed.recorded(path).is_some_and(|json| json == "\"\"")
}

/// Whether a value is named after the SHA-256 hash of some content, as an asset is. An image digest is an ordinary value.
pub fn is_asset_name(json: &str) -> bool {
    let name = json.trim_matches('"').rsplit('/').next().unwrap_or_default();
    name.split('.')
        .any(|part| part.len() == SHA256_DIGITS && part.bytes().all(|byte| byte.is_ascii_hexdigit()))
}

/// Returns the smallest assignable value around a difference, or the difference itself if that value cannot be copied whole.
fn assignment(
    changed: &ChangedAttributes,
    path: &Path,
    value_at: &dyn Fn(&Path) -> Option<String>,
) -> (Path, PropertyForm) {
    let Subject { plan, index, change, .. } = **changed;
    let reviewed = &*changed.reviewed;

    let key_count = path.0.iter().take_while(|step| matches!(step, Step::Key(_))).count();
    // `length` is the number of leading path steps that name the assignable value.
    let (length, form) = match change.tool.syntax {
        ConfigSyntax::Blocks => block_assignment(change, reviewed, path),
        ConfigSyntax::Program if key_count == path.0.len() => {
            (key_count.saturating_sub(1), PropertyForm::Attribute)
        }
        ConfigSyntax::Yaml | ConfigSyntax::Program => (key_count, PropertyForm::Attribute),
        ConfigSyntax::Unknown => (1, PropertyForm::Attribute),
    };
    let whole = Path(path.0.iter().take(length.max(1)).cloned().collect());

    // An update that adds one map entry is undone by editing only that entry.
    let is_new_key =
        matches!(path.0.last(), Some(Step::Key(_))) && path.find(&reviewed.documents.old).is_none();
    let is_map_entry = change.tool.syntax == ConfigSyntax::Blocks
        && form == PropertyForm::Attribute
        && path.0.len() == length + 1;
    if is_new_key
        && is_map_entry
        && plan.happens(index) == Action::Update
        && path.find(&reviewed.documents.new).is_some()
    {
        return (path.clone(), PropertyForm::Member);
    }

    // Copying the whole value would hard-code the parts that come from another resource.
    let has_reference = plan.causal_attributes(index as u32).iter().any(|attribute| {
        whole.contains(attribute.path()) && attribute.is_unknown() && !plan.is_own(index, attribute)
    });
    let is_visible = reviewed.has_three_sides()
        || [&reviewed.documents.old, &reviewed.documents.new].iter().any(|side| path.find(side).is_some());
    if whole != *path && (has_reference || (is_visible && value_at(&whole).is_none())) {
        return (path.clone(), PropertyForm::Member);
    }
    (whole, form)
}

fn block_assignment(
    change: &ResourceChange,
    reviewed: &ReviewedResource,
    path: &Path,
) -> (usize, PropertyForm) {
    if ATTRIBUTES.is_untyped(&change.r#type, &path.first_name()) {
        return (1, PropertyForm::Untyped);
    }
    let is_block = |steps: &[Step]| match &change.written {
        Some(written) if written.has_block(steps) => true,
        Some(written) if written.has_attribute(steps) => false,
        _ => {
            [&reviewed.documents.old, &reviewed.documents.new].iter().any(|side| is_object_list(side, steps))
        }
    };
    let mut block_length = 1;
    for length in (1..=path.0.len()).filter(|length| matches!(path.0[length - 1], Step::Key(_))) {
        if !is_block(&path.0[..length]) {
            return (length, PropertyForm::Attribute);
        }
        block_length = length;
    }
    (block_length, PropertyForm::Block)
}

fn is_object_list(document: &Document, steps: &[Step]) -> bool {
    let list = Path(steps.to_vec()).find(document).filter(|list| document.kind(*list) == NodeKind::List);
    list.and_then(|list| document.elements(list).next())
        .is_some_and(|first| document.kind(first) == NodeKind::Map)
}

/// Whether a value is an edited document, or a collection in which some values stay. A diff omits those parts, and they may be secret.
fn has_unchanged_parts(reviewed: &ReviewedResource, path: &Path) -> bool {
    let (old, new) = (&reviewed.documents.old, &reviewed.documents.new);
    let (Some(before), Some(after)) = (path.find(old), path.find(new)) else { return false };
    if old.kind(before) == NodeKind::String {
        let text = old.str(before);
        let is_json = text.trim_start().starts_with(['{', '[']) && text.contains('"');
        return is_json || text.trim().contains('\n');
    }

    let has_objects = old.descendants(before).any(|node| old.kind(node) == NodeKind::Map);
    let [before, after] = [KnownValue::at(old, before), KnownValue::at(new, after)];
    let is_scalar_or_reordered = !has_objects && before.texts == after.texts;
    let stays = |text: &String| after.texts.binary_search(text).is_ok();
    let has_document = before.texts.iter().any(|text| text.trim().contains('\n'));
    has_document || (!is_scalar_or_reordered && before.texts.iter().any(stays))
}

/// Returns the current value as JSON, unless it is sensitive, inexact, too long or already configured.
fn current_value(change: &ResourceChange, reviewed: &ReviewedResource, path: &Path) -> Option<String> {
    let (old, new) = (&reviewed.documents.old, &reviewed.documents.new);
    let is_inexact = change.inexact_paths.iter().any(|inexact| path.contains(inexact));
    let is_long = path.find(old).is_some_and(|node| old.raw(node).len() > MAX_VALUE_LENGTH);
    let is_keyed = !reviewed.has_three_sides() && path.0.iter().any(|step| matches!(step, Step::Match(_)));
    // A program cannot set an asset or a resource reference from its wire format.
    let is_special = path
        .find(old)
        .is_some_and(|node| old.descendants(node).any(|inner| pulumi_value::is_special(old, inner)));
    if is_inexact || is_long || is_keyed || is_special || is_derived(&path.first_name()) {
        return None;
    }
    let value = reviewed.recorded(path)?;
    let is_hash = ATTRIBUTES.hashed.contains(&path.first_name())
        && value.trim_matches('"').bytes().all(|byte| byte.is_ascii_hexdigit());
    // The configuration computes such a value, as from the content of a file.
    let is_trigger = ["triggers", "triggers_replace", "keepers"].contains(&path.first_name().as_str());
    let is_hash = is_hash || (is_trigger && value.split('"').any(is_digest));
    let is_configured = path.find(new).is_some_and(|node| new.raw(node) == value);
    (!is_hash && !is_asset_name(&value) && !is_configured && value.len() <= MAX_VALUE_LENGTH).then_some(value)
}

/// Points the edit at the module input or the expression that supplies the value.
fn locate(Selection { changed, attributes, .. }: &Selection, paths: &[Path], edit: &mut Edit) {
    let change = changed.change;
    let new = &changed.reviewed.documents.new;
    // Whether the definition may also apply to instances that need other values.
    let mut is_shared = !has_same_values(changed.plan, changed.index, paths);

    if let Some(written) = &change.written {
        let mut arguments =
            attributes.iter().map(|attribute| traced_argument(change, &changed.reviewed, attribute));
        if let Some(Some(first)) = arguments.next()
            && arguments.all(|other| other.as_ref() == Some(&first))
        {
            let (EditSource { block, name, .. }, constant) = first;
            let is_passed_unchanged = || {
                let ([path], Some(constant)) = (paths, &constant) else { return false };
                path.find(new).is_some_and(|node| is_same_literal(new.raw(node), constant))
            };
            edit.is_literal &= !is_shared && is_passed_unchanged();
            edit.input = Some(EditedInput { module: block, name });
            return;
        }

        if let [path] = paths {
            edit.source = written.source(&path.0).map(|address| ValueSource::of_reference(address));
        }
        // A snippet would replace the reference with a literal.
        edit.is_literal &= paths.iter().all(|path| written.source(&path.0).is_none());

        let is_expression =
            |path: &Path| change.configured.as_ref().is_some_and(|names| names.contains(&path.first_name()));
        is_shared |= written.is_shared && paths.iter().any(is_expression);
        is_shared &= written.external_module.is_none();
    }

    let has_index = instances(&change.address).iter().any(|key| !key.is_empty() && !key.contains('"'));
    edit.may_be_shifted = has_index && changed.plan.is_partial(change);
    edit.is_per_instance = is_shared;
    edit.is_literal &= !is_shared;
}

/// The previous value of a variable or argument that reaches one of the attributes unchanged, as JSON.
pub fn passed_through(changed: &ChangedAttributes, source: &EditSource) -> Option<String> {
    let (change, reviewed) = (changed.change, &*changed.reviewed);
    changed.attributes.iter().find_map(|attribute| {
        let (path, new) = (attribute.path(), &reviewed.documents.new);
        let origins = &change.written.as_ref()?.trace(&path.0)?.origins;
        let origin = origins.iter().find(|origin| origin.source() == Some(source))?;
        let is_same = is_same_literal(new.raw(path.find(new)?), origin.constant.as_ref()?);
        current_value(change, reviewed, path)
            .filter(|json| is_same && json.len() <= MAX_INLINE_LENGTH && !json.starts_with(['{', '[']))
    })
}

/// Ignores whitespace, and number-to-string conversion.
fn is_same_literal(one: &str, other: &str) -> bool {
    let is_significant = |byte: &u8| !byte.is_ascii_whitespace() && *byte != b'"';
    one.bytes().filter(is_significant).eq(other.bytes().filter(is_significant))
}

/// Whether one literal fits every instance of the resource. Text omits the unchanged instances.
fn has_same_values(plan: &ReviewedPlan, index: usize, paths: &[Path]) -> bool {
    let change = &plan.changes()[index];
    let instances = plan.instances_of(index);
    let may_omit_instances = change.has_elided_values() && change.name != change.address;
    if instances.len() > MAX_INSTANCES || may_omit_instances {
        return false;
    }
    if instances.len() < 2 {
        return true;
    }

    let values = |index: usize| {
        let old = plan.documents(index)?.old;
        Some(
            paths.iter().map(|path| path.find(&old).map(|node| old.raw(node).to_owned())).collect::<Vec<_>>(),
        )
    };
    let expected = values(index);
    instances.iter().all(|other| plan.happens(*other) == Action::Create || values(*other) == expected)
}
