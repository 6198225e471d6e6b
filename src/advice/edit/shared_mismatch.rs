//! Tells whether the other users of an expression have the same type mismatch.
//!
//! If `module.web` goes from `"80"` to `80` while `module.api` keeps `81`, a `tostring()` inside their module
//! saves the first resource and replaces the second.

use super::location::MAX_INSTANCES;
use crate::advice::attributes::ChangedAttributes;
use crate::advice::situation::{AffectedCall, OtherInstances};
use crate::diff::decide::Documents;
use crate::diff::equivalence::is_lossless_mismatch;
use crate::model::ConfigSyntax;
use crate::model::address::{module_of, without_instances};
use crate::plan::{ChangeId, ReviewedPlan};
use crate::schema::Action;
use json_diff::json::NodeKind;
use json_diff::path::Path;
use std::cmp::Ordering;

/// The call of the resource's module, if another call lacks the mismatch.
pub fn affected_call(changed: &ChangedAttributes, paths: &[Path]) -> Option<AffectedCall> {
    let (plan, own) = (changed.plan, changed.index);
    let block = plan.shared_block(own)?;

    // Above `MAX_INSTANCES`, only the actions are compared, so `SharedBlock::extremes` is enough.
    let compares_values = block.instances.len() <= MAX_INSTANCES;
    let instances = if compares_values { &block.instances } else { &block.extremes };

    let name_of = |index: ChangeId| &plan.changes()[index].name;
    let others = || instances.iter().copied().filter(|other| name_of(*other) != name_of(own));
    let is_unaffected = |other: ChangeId| {
        is_milder(plan.happens(other), plan.happens(own))
            || (compares_values && has_other_types(plan, own, other, paths))
    };

    // The edit must be outside every wrapper that an unaffected call uses, so take the outermost call.
    let unaffected = others().filter(|other| is_unaffected(*other));
    let own_calls = unaffected.map(|other| outermost_own_call(name_of(own), name_of(other)));
    let module = own_calls.min_by_key(String::len)?;

    Some(AffectedCall {
        module,
        shares_literal: false,
        has_others: others().any(|other| plan.happens(other) == plan.happens(own) && !is_unaffected(other)),
    })
}

/// Whether the `module` block at this address also supplies a resource with a milder action, through another
/// call of the wrapper that contains it.
pub fn supplies_milder_change(changed: &ChangedAttributes, module: &str) -> bool {
    let Some(written) = &changed.change.written else { return false };
    let inputs = written.inputs.iter().find(|inputs| inputs.module == module);
    let Some(key) = inputs.and_then(|inputs| inputs.shared_call_key.as_ref()) else { return false };
    let Some(block) = changed.plan.shared_block(changed.index) else { return false };

    let own = changed.plan.happens(changed.index);
    block.actions_by_call.get(key).into_iter().flatten().any(|other| is_milder(*other, own))
}

/// Whether the resource has a milder action in another call of its module.
fn is_milder_in_other_call(changed: &ChangedAttributes) -> bool {
    let (plan, own) = (changed.plan, changed.index);
    let Some(block) = plan.shared_block(own) else { return false };

    let mut others =
        block.extremes.iter().filter(|other| plan.changes()[**other].name != changed.change.name);
    others.any(|other| is_milder(plan.happens(*other), plan.happens(own)))
}

/// Whether an action leaves a resource alone, or updates it where the other replaces it.
fn is_milder(action: Action, than: Action) -> bool {
    matches!((action, than), (Action::NoOp, _) | (Action::Update, Action::Replace))
}

/// Whether one of the other resource's values stays, or goes between other types. An edit may accompany the
/// same mismatch, as in `"81"` to `82`.
fn has_other_types(plan: &ReviewedPlan, own: ChangeId, other: ChangeId, paths: &[Path]) -> bool {
    let (Some(own), Some(other)) = (plan.documents(own), plan.documents(other)) else { return false };
    let are_strings = |values: [&str; 2]| values.map(|json| json.starts_with('"'));

    let mut values = paths.iter().filter_map(|path| values_at(&own, path).zip(values_at(&other, path)));
    values.any(|(own, [old, new])| old == new || are_strings(own) != are_strings([old, new]))
}

/// `module.a` for `module.a.module.web.x.y` beside `module.b.module.web.x.y`.
fn outermost_own_call(own: &str, other: &str) -> String {
    let common = own.split('.').zip(other.split('.')).take_while(|(one, other)| one == other).count();
    own.split('.').take(common + 1).collect::<Vec<_>>().join(".")
}

pub fn other_instances(changed: &ChangedAttributes, paths: &[Path], is_literal: bool) -> OtherInstances {
    // All calls of a local module share a literal, but the state of one may already have its new type. The
    // calls of an external module can have different versions.
    if is_literal && !changed.is_external() && is_milder_in_other_call(changed) {
        return OtherInstances::Different;
    }

    let (plan, change) = (changed.plan, changed.change);
    let instances = plan.instances_of(changed.index);
    if instances.len() > MAX_INSTANCES {
        return OtherInstances::Unknown;
    }
    if !instances.iter().all(|other| is_retyped_alike(plan, changed.index, *other, paths)) {
        return OtherInstances::Different;
    }

    // The other calls of a module pass their own values to its expressions.
    let has_other_calls =
        change.written.as_ref().is_some_and(|written| written.shared_block.is_some()) && !is_literal;
    if has_other_calls || may_omit_instances(changed) {
        OtherInstances::Unknown
    } else {
        OtherInstances::Alike
    }
}

/// Whether the input may leave out other instances of the resource, or other calls of its module.
fn may_omit_instances(changed: &ChangedAttributes) -> bool {
    let (plan, change) = (changed.plan, changed.change);
    if change.tool.syntax != ConfigSyntax::Blocks
        || !(plan.omits_unchanged(change) || plan.is_partial(change))
    {
        return false;
    }

    without_instances(&change.address) != change.address || !module_of(&change.address).is_empty()
}

/// Whether every value that another instance has on both sides has the same mismatch. A document only has to
/// gain or lose quotes alike.
fn is_retyped_alike(plan: &ReviewedPlan, own: ChangeId, other: ChangeId, paths: &[Path]) -> bool {
    if own == other {
        return true;
    }

    // Text hides the value of an instance in which it stays.
    if plan.happens(own) == Action::Replace && plan.happens(other) == Action::Update {
        return false;
    }

    let (Some(own), Some(other)) = (plan.documents(own), plan.documents(other)) else { return true };

    paths.iter().all(|path| {
        let (Some(old), Some(new)) = (path.find(&other.old), path.find(&other.new)) else { return true };
        let was_string = path.find(&own.old).is_some_and(|node| own.old.kind(node) == NodeKind::String);
        let had_same_type = (other.old.kind(old) == NodeKind::String) == was_string;
        if is_lossless_at(&own, path) {
            return had_same_type && is_lossless_at(&other, path);
        }
        other.old.raw(old) != other.new.raw(new)
            && change_of_quotes(&own, path) == change_of_quotes(&other, path)
    })
}

/// The old and the new JSON, if both sides have a value.
fn values_at<'d>(Documents { old, new, .. }: &'d Documents, path: &Path) -> Option<[&'d str; 2]> {
    Some([old.raw(path.find(old)?), new.raw(path.find(new)?)])
}

/// Whether a string has more or fewer quotes than before.
fn change_of_quotes(documents: &Documents, path: &Path) -> Option<Ordering> {
    let [old, new] =
        values_at(documents, path)?.map(|json| json.bytes().filter(|byte| b"\"'".contains(byte)).count());
    Some(new.cmp(&old))
}

pub fn is_lossless_at(documents: &Documents, path: &Path) -> bool {
    values_at(documents, path).is_some_and(|[old, new]| is_lossless_mismatch(old, new))
}
