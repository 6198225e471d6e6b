//! Sets aside the differences that Pulumi's output shows whether or not anything changed.
//!
//! ```text
//! ~ password: [secret] -> [secret]   a step that names no key has this for every secret
//! - arn: "arn:t-3"                   the text of a dynamic resource's replacement has this for every output
//! ```

use super::analyzed::{CausalAttribute, InputChange};
use crate::model::ResourceChange;
use crate::plan::trace::values::auto_names::is_regenerated_name;
use crate::resource::{AssessedDifference, Documents};
use crate::schema::{ChangeKind, Classification};
use json_diff::path_set::PatternSet;
use resource_diff::engine_keys::PROVIDER_CODE;

/// Whether both sides have the same mask, and the engine does not say that the value changes.
pub fn is_uncompared(
    change: &ResourceChange,
    documents: &Documents,
    difference: &AssessedDifference,
) -> bool {
    let names_no_keys =
        change.tool.diffs_on_apply && change.changed_paths.is_none() && !change.has_elided_values();
    if !names_no_keys || difference.class != Classification::Masked || difference.forces_replace {
        return false;
    }

    let [old, new] =
        [&documents.old, &documents.new].map(|side| difference.path.find(side).map(|node| side.raw(node)));
    old == new
}

/// Whether a step regenerates a name, but names no forcing key. Only an option, such as a trigger, does that.
pub fn is_replaced_by_option(
    change: &ResourceChange,
    documents: &Documents,
    differences: &[AssessedDifference],
) -> bool {
    let names_no_key = change.replace_paths.is_empty() && !change.has_elided_values();
    names_no_key && differences.iter().any(|each| is_regenerated_name(change, documents, &each.path))
}

/// Drops the weak causes. Returns whether there were any, because one may be a real change.
pub fn drop_weak_causes(
    change: &ResourceChange,
    documents: &Documents,
    attributes: &mut Vec<CausalAttribute>,
) -> bool {
    if change.is_dynamic() && change.has_unmarked_cause() {
        return drop_probable_outputs(attributes);
    }

    let is_mask = |each: &CausalAttribute| is_uncompared(change, documents, &each.difference);
    let is_edit =
        |each: &CausalAttribute| each.input == InputChange::Edited && !each.is_spurious() && !is_mask(each);

    let has_edit = attributes.iter().any(is_edit);
    remove(attributes, &|each| is_mask(each) && (has_edit || each.path().first_name() == PROVIDER_CODE))
}

/// The differences to review for security. Two masks count only if nothing else can explain the step.
pub fn without_unproven<'d>(
    change: &ResourceChange,
    documents: &Documents,
    differences: &'d [AssessedDifference],
    attributes: &[CausalAttribute],
) -> Vec<&'d AssessedDifference> {
    let is_mask = |each: &AssessedDifference| is_uncompared(change, documents, each);
    let has_other_cause = attributes.iter().any(|each| !is_mask(&each.difference));

    let unreturned: PatternSet =
        attributes.iter().filter(|each| each.is_unreturned).map(|each| each.path().clone()).collect();
    let is_unproven = |each: &AssessedDifference| is_mask(each) || unreturned.cover(&each.path);
    differences.iter().filter(|each| !has_other_cause || !is_unproven(each)).collect()
}

/// Keys that only the old side has give way to values that differ only in form.
fn drop_probable_outputs(attributes: &mut Vec<CausalAttribute>) -> bool {
    let has_only_forms = attributes.iter().all(|each| is_old_only(each) || each.differs_in_form());
    has_only_forms && !attributes.iter().all(is_old_only) && remove(attributes, &is_old_only)
}

pub fn is_old_only(attribute: &CausalAttribute) -> bool {
    attribute.difference.kind == ChangeKind::Delete && attribute.path().0.len() == 1
}

/// Returns whether there was anything to remove.
fn remove(attributes: &mut Vec<CausalAttribute>, is_weak: &dyn Fn(&CausalAttribute) -> bool) -> bool {
    let count = attributes.len();
    attributes.retain(|each| !is_weak(each));
    attributes.len() < count
}
