//! Says what becomes of the old object when a new revision or upload takes its place.

use super::attributes::ResourceSettings;
use super::deletion::evaluate;
use crate::model::{OldObject, Truth};
use crate::plan::trace::{ChangeId, ReviewedPlan};
use crate::providers::routine::RoutineType;
use crate::providers::stateful::ResourceType;
use crate::schema::{Action, Counterpart, CounterpartRelation, Ending, OldObjectFate};

impl ReviewedPlan {
    pub fn counterpart(&self, id: ChangeId) -> Option<Counterpart> {
        let (other, relation) = self.other_half(id)?;
        let is_routine = relation != CounterpartRelation::Swap;
        let fate = if is_routine { old_object_fate(self, id) } else { None };
        Some(Counterpart { address: self.changes()[other].address.clone(), relation, fate })
    }
}

/// `None` for the created half of a pair, and if the input does not tell.
pub fn old_object_fate(plan: &ReviewedPlan, id: ChangeId) -> Option<OldObjectFate> {
    let change = &plan.changes()[id];
    if plan.happens(id) == Action::Create {
        return None;
    }

    let resource_type = ResourceType::get(change.tool, &change.r#type);
    let settings = ResourceSettings::new(change, &resource_type, Some(plan.resource_values(id)?));
    let is_abandoned = settings.general_guards().any(|guard| {
        guard.then.ending == Ending::Kept
            && evaluate(&guard.r#if, &guard.except, &resource_type, &settings, Truth::No) == Truth::Yes
    });
    if change.old_object == OldObject::Survives || is_abandoned {
        return Some(OldObjectFate::Kept);
    }

    // Plan text hides an unchanged `skip_destroy`, so it cannot tell whether the old object is kept.
    if change.has_elided_values() {
        return None;
    }
    let is_deregistered = RoutineType::of(&change.r#type)?.is_deregistered;
    Some(if is_deregistered { OldObjectFate::Deregistered } else { OldObjectFate::Deleted })
}
