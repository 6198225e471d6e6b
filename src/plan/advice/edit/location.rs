//! Finds the place where the user edits a value: the resource, an expression or a module input.

use super::current_value::{current_value, fits_in_sentence};
use crate::model::address::module_of;
use crate::model::{ConfigSyntax, Truth, instances};
use crate::plan::advice::attributes::{ChangedAttributes, Selection};
use crate::plan::advice::situation::{Edit, EditedInput, ValueSource};
use crate::plan::trace::{CausalAttribute, ChangeId, Diagnosis, ReviewedPlan, traced_argument};
use crate::schema::{Action, ChangeKind, EditSource, PropertyForm};
use json_diff::path::Path;

/// Each instance is compared with the others only up to this number.
const MAX_INSTANCES: usize = 100;

/// If this many instances need other values, a warning against one value for all is right in any case.
const MAX_COMPARED: usize = 4;

/// Points the edit at the module input or the expression that supplies the value.
pub fn locate(selected: &Selection, paths: &[Path], edit: &mut Edit) {
    let (changed, change) = (selected.changed, selected.changed.change);

    // If a module input supplies the value, name that input, but offer no code to paste: the module may
    // compute the attribute from it.
    if let Some(argument) = common_argument(selected) {
        let is_local =
            change.written.as_ref().is_some_and(|written| written.is_input_of_local_module(&argument));
        edit.is_literal = false;
        edit.input = Some(EditedInput { module: argument.block, name: argument.name, is_local });
        return;
    }

    // Whether the definition may also apply to instances that need other values.
    let mut is_shared = !has_same_values(changed.plan, changed.index, paths);

    // If a value comes from a reference, offer no snippet, which would replace it with a literal.
    edit.has_reference = paths.iter().any(|path| changed.has_reference(path) == Some(true));
    edit.is_literal &= !edit.has_reference;

    if let Some(written) = &change.written {
        if let [path] = paths {
            edit.source = written.source(&path.0).map(|address| ValueSource::of_reference(address));
        }

        // Offer no snippet for an untyped collection that an expression computes. A literal would drop a
        // conversion such as `tolist()`, which is part of an untyped value.
        let has_untyped_collection =
            edit.properties.iter().any(|each| each.form == PropertyForm::Untyped && each.is_collection);
        edit.is_literal &= !has_untyped_collection || !paths.iter().any(|path| written.is_evaluated(&path.0));

        let configured = change.configured.as_ref();
        let has_expression =
            paths.iter().any(|path| configured.is_some_and(|names| names.contains(&path.first_name())));
        is_shared |= written.is_in_shared_module && has_expression;
        is_shared &= written.external_module.is_none();
    }

    edit.is_in_unseen_module = change.tool.syntax == ConfigSyntax::Blocks
        && change.written.is_none()
        && !module_of(&change.address).is_empty();

    let has_index = instances(&change.address).iter().any(|key| !key.is_empty() && !key.contains('"'));
    let has_other_value = || selected.attributes.iter().any(|each| becomes_another_value(changed, each));
    edit.may_be_shifted = has_index && changed.plan.is_partial(change) && has_other_value();
    edit.is_per_instance = is_shared;
    edit.is_sole_instance = is_shared && is_sole_instance(changed.plan, changed.index, paths);
    edit.is_literal &= !is_shared;
}

/// Whether a value gives way to a different one, as it does when a list shifts. An equivalent value, an added
/// one and a removed one do not suggest a shift.
fn becomes_another_value(changed: &ChangedAttributes, attribute: &CausalAttribute) -> bool {
    let sides = changed.reviewed.documents.sides();
    let has_both_values = attribute.difference.kind == ChangeKind::Update
        && sides.iter().all(|side| side.is_unset(attribute.path()) != Truth::Yes);

    has_both_values && !attribute.is_spurious() && attribute.diagnosis != Diagnosis::Similar
}

/// Advice is printed once for all instances with the same change, so only without those can it speak of "this instance".
fn is_sole_instance(plan: &ReviewedPlan, index: ChangeId, paths: &[Path]) -> bool {
    let action = plan.happens(index);
    let own = old_values(plan, index, paths);
    let others =
        plan.instances_of(index).iter().filter(|other| **other != index && plan.happens(**other) == action);
    others.take(MAX_COMPARED).all(|other| old_values(plan, *other, paths) != own)
}

/// The module input that supplies every selected attribute.
fn common_argument(Selection { changed, attributes, .. }: &Selection) -> Option<EditSource> {
    let mut arguments = attributes
        .iter()
        .map(|attribute| traced_argument(changed.plan, changed.change, &changed.reviewed, attribute));
    let first = arguments.next()??;
    arguments.all(|other| other.as_ref() == Some(&first)).then_some(first)
}

/// The previous value of a variable or argument that reaches one of the attributes unchanged, as JSON.
pub fn passed_through(changed: &ChangedAttributes, source: &EditSource) -> Option<String> {
    let (change, reviewed) = (changed.change, &*changed.reviewed);
    changed.attributes.iter().find_map(|attribute| {
        let (path, new) = (attribute.path(), &reviewed.documents.new);
        let origins = &change.written.as_ref()?.trace(&path.0)?.origins;
        let origin = origins.iter().find(|origin| origin.source() == Some(source))?;
        let is_same = is_same_literal(new.raw(path.find(new)?), origin.constant.as_ref()?);
        current_value(change, reviewed, path).filter(|json| is_same && fits_in_sentence(json))
    })
}

/// Ignores whitespace, and number-to-string conversion.
fn is_same_literal(one: &str, other: &str) -> bool {
    let is_significant = |byte: &u8| !byte.is_ascii_whitespace() && *byte != b'"';
    one.bytes().filter(is_significant).eq(other.bytes().filter(is_significant))
}

/// Whether one literal fits every instance of the resource. Text omits the unchanged instances.
fn has_same_values(plan: &ReviewedPlan, index: ChangeId, paths: &[Path]) -> bool {
    let change = &plan.changes()[index];
    let instances = plan.instances_of(index);
    let may_omit_instances = change.has_elided_values() && change.name != change.address;
    if instances.len() > MAX_INSTANCES || may_omit_instances {
        return false;
    }
    if instances.len() < 2 {
        return true;
    }

    let expected = old_values(plan, index, paths);
    instances
        .iter()
        .all(|other| plan.happens(*other) == Action::Create || old_values(plan, *other, paths) == expected)
}

fn old_values(plan: &ReviewedPlan, index: ChangeId, paths: &[Path]) -> Option<Vec<Option<String>>> {
    let old = plan.documents(index)?.old;
    Some(paths.iter().map(|path| path.find(&old).map(|node| old.raw(node).to_owned())).collect())
}
