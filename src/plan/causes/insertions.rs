//! Tells the new elements of a list from those that only shift.

use super::stack::{StackChanges, StackPosition};
use crate::schema::{Action, InsertedElement, PlanCause, ReallyChanges, ShiftedElement};
use json_diff::path::{Path, PathSyntax};

pub fn describe(stack: &StackChanges, cause: &mut PlanCause) {
    let moves = stack.plan.moves();
    for at in cause.forces.iter().copied().map(StackPosition) {
        let index = stack.order[at];
        let target = moves.matching.later[index].and_then(|slot| stack.position(slot.change));
        let is_vacated = target.is_some() && moves.matching.former[index].is_none();
        if stack.action(at) != Action::Delete
            && (is_vacated || has_new_element(stack, at, cause) == Some(true))
        {
            cause.inserted.extend(inserted(stack, at));
        }
        // Plan text hides the values that the new element shares with the next. Only the created resource shows them.
        let is_shown_whole =
            |to: &StackPosition| stack.action(*to) == Action::Create && stack.change(at).has_elided_values();
        if let Some(to) = target
            && moves.verdict(index) == Some(ReallyChanges::ProbablyNot)
            && !is_shown_whole(&to)
        {
            cause.shifted.push(ShiftedElement { from: at.0, to: to.0 });
        }
    }
}

fn has_new_element(stack: &StackChanges, at: StackPosition, cause: &PlanCause) -> Option<bool> {
    let path = Path::parse(cause.path.as_ref()?, PathSyntax::Own).ok()?;
    let new = stack.plan.documents(stack.order[at])?.new;
    Some(new.raw(path.find(&new)?) == cause.new.as_ref()?)
}

fn inserted(stack: &StackChanges, at: StackPosition) -> Option<InsertedElement> {
    let (plan, index) = (stack.plan, stack.order[at]);
    let reviewed = plan.resource(index as u32)?;
    Some(InsertedElement {
        resource: at.0,
        values: plan.values_as(index as u32, Action::Create),
        security_changes: plan.security_changes(index, Action::Create, &reviewed, &[]),
    })
}
