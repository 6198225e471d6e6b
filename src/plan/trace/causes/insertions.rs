//! Tells the new elements of a list from those that only shift.

use super::stack::{StackChanges, StackPosition};
use crate::schema::{Action, InsertedElement, PlanCause, ReallyChanges, ShiftedElement};
use json_diff::path::{Path, PathSyntax};

/// Fills in `inserted` and `shifted`. In `["a", "c"]` to `["a", "b", "c"]`, index 1 gets the new element, and `"c"` shifts to index 2.
pub fn describe(stack: &StackChanges, cause: &mut PlanCause) {
    for at in cause.forces.iter().copied().map(StackPosition) {
        if holds_new_element(stack, at, cause) {
            cause.inserted.extend(inserted(stack, at));
        }
        if let Some(to) = shifts_unchanged_to(stack, at) {
            cause.shifted.push(ShiftedElement { from: at.0, to: to.0 });
        }
    }
}

/// The position that a resource's old object moves to.
fn destination(stack: &StackChanges, at: StackPosition) -> Option<StackPosition> {
    let slot = stack.plan.matching().destination[stack.order[at]]?;
    stack.position(slot.change)
}

fn holds_new_element(stack: &StackChanges, at: StackPosition, cause: &PlanCause) -> bool {
    if stack.action(at) == Action::Delete {
        return false;
    }

    let receives_object = stack.plan.matching().origin[stack.order[at]].is_some();
    let is_vacated = destination(stack, at).is_some() && !receives_object;
    is_vacated || gets_inserted_value(stack, at, cause)
}

fn gets_inserted_value(stack: &StackChanges, at: StackPosition, cause: &PlanCause) -> bool {
    let (Some(path), Some(value)) = (&cause.path, &cause.new) else { return false };
    let Ok(path) = Path::parse(path, PathSyntax::Own) else { return false };
    let Some(sides) = stack.plan.documents(stack.order[at]) else { return false };

    path.find(&sides.new).is_some_and(|node| sides.new.raw(node) == value)
}

fn shifts_unchanged_to(stack: &StackChanges, at: StackPosition) -> Option<StackPosition> {
    let to = destination(stack, at)?;
    let is_unchanged = stack.plan.moves().verdict(stack.order[at]) == Some(ReallyChanges::ProbablyNot);
    // In plan text, do not list a shift into a created resource as unchanged. Text hides the values that the
    // inserted element shares with the next one, and only that creation shows them.
    let is_shown_whole = stack.action(to) == Action::Create && stack.change(at).has_elided_values();

    (is_unchanged && !is_shown_whole).then_some(to)
}

fn inserted(stack: &StackChanges, at: StackPosition) -> Option<InsertedElement> {
    let (plan, index) = (stack.plan, stack.order[at]);
    let reviewed = plan.resource(index)?;
    Some(InsertedElement {
        resource: at.0,
        values: plan.values_as(index, Action::Create),
        security_changes: plan.review_security(index, Action::Create, &reviewed, &[]).changes,
    })
}
