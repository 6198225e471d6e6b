//! Tells whether the other users of an expression have the same type mismatch.
//!
//! If `module.web` goes from `"80"` to `80` while `module.api` keeps `81`, a `tostring()` inside their module
//! saves the first resource and replaces the second.

use super::location::MAX_INSTANCES;
use crate::advice::attributes::ChangedAttributes;
use crate::advice::situation::OtherInstances;
use crate::diff::decide::Documents;
use crate::diff::equivalence::is_lossless_mismatch;
use crate::model::ConfigSyntax;
use crate::model::address::{module_of, without_instances};
use crate::plan::{ChangeId, ReviewedPlan};
use crate::schema::Action;
use json_diff::json::NodeKind;
use json_diff::path::Path;

/// Whether another call of the resource's module lacks the mismatch. Of many calls, only the actions tell.
pub fn has_unaffected_call(changed: &ChangedAttributes, paths: &[Path]) -> bool {
    let (plan, own) = (changed.plan, changed.index);
    let all = plan.instances_in_all_calls(own);
    let mut others = all.iter().filter(|other| plan.changes()[**other].name != changed.change.name);

    others.any(|other| {
        has_milder_action(plan, own, *other)
            || (all.len() <= MAX_INSTANCES && !is_retyped_alike(plan, own, *other, paths))
    })
}

fn has_milder_action(plan: &ReviewedPlan, own: ChangeId, other: ChangeId) -> bool {
    matches!((plan.happens(own), plan.happens(other)), (_, Action::NoOp) | (Action::Replace, Action::Update))
}

pub fn other_instances(changed: &ChangedAttributes, paths: &[Path], is_literal: bool) -> OtherInstances {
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
/// gain or lose quotes alike, as its length tells.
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
        other.old.raw(old) != other.new.raw(new) && grows(&own, path) == grows(&other, path)
    })
}

fn grows(Documents { old, new, .. }: &Documents, path: &Path) -> bool {
    let [before, after] = [old, new].map(|side| path.find(side).map(|node| side.raw(node).len()));
    before < after
}

pub fn is_lossless_at(Documents { old, new, .. }: &Documents, path: &Path) -> bool {
    let (Some(before), Some(after)) = (path.find(old), path.find(new)) else { return false };
    is_lossless_mismatch(old.raw(before), new.raw(after))
}
