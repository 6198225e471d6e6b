//! Finds the caveat on a reported loss. Gates ignore it, and assume the worst.

use super::catalog::ResourceType;
use super::facts::TYPES;
use crate::model::OldObject;
use crate::plan::ReviewedPlan;
use crate::schema::{Action, Ending, Stake, StakeCaveat};

pub fn caveat(
    plan: &ReviewedPlan,
    index: usize,
    resource_type: &ResourceType,
    stake: &Stake,
) -> Option<StakeCaveat> {
    let action = plan.happens(index);
    if action == Action::Update {
        return None;
    }
    if stake.kind == "address" || resource_type.is_in(&TYPES.identifiers) {
        return Some(StakeCaveat::Identifier);
    }
    if stake.kind == "secret store" && action == Action::Replace && plan.is_rewritten(index) {
        return Some(StakeCaveat::Rewritten);
    }

    let is_managed = plan.changes()[index].old_object == OldObject::Managed;
    match stake.ending {
        Ending::Kept if is_managed && plan.destroyed_parent(index).is_some() => Some(StakeCaveat::WithParent),
        Ending::Deleted if is_deleted_only_if_empty(plan, index) => Some(StakeCaveat::OnlyIfEmpty),
        _ => stake.caveat,
    }
}

/// A custom resource can empty a bucket first, so there must be none, also in a part of the stack that the input omits.
fn is_deleted_only_if_empty(plan: &ReviewedPlan, index: usize) -> bool {
    let change = &plan.changes()[index];
    if !TYPES.deleted_only_if_empty.contains(&change.r#type) || plan.is_partial(change) {
        return false;
    }

    !plan.changes().iter().enumerate().any(|(position, other)| {
        let is_custom = other.r#type.starts_with("Custom::") || other.r#type.ends_with("::CustomResource");
        is_custom && plan.happens(position) != Action::NoOp
    })
}
