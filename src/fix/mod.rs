//! What a reader can do about a change of a plan, the smallest step first: plain data, which the package writes in the language of their
//! tool.
//!
//! The step for a cascade stands at its root, so the whole plan is needed: who follows whom, and which objects only have another address.

mod moves;
mod properties;
mod step;

use crate::plan::{ReviewedPlan, is_change};
use crate::schema::{Action, Event, Fix, FixKind};
use step::step;

/// What can be done about an event.
const STEPS: [(Event, FixKind); 10] = [
    (Event::Removed, FixKind::Forget),
    (Event::Repetition, FixKind::ForgetInstance),
    (Event::CountIndex, FixKind::ForgetInstance),
    (Event::EachKey, FixKind::ForgetInstance),
    (Event::Deposed, FixKind::Finish),
    (Event::Destroy, FixKind::PlanAgain),
    (Event::Request, FixKind::PlanAgain),
    (Event::Taint, FixKind::Untaint),
    (Event::Incomplete, FixKind::Untaint),
    (Event::Trigger, FixKind::Trigger),
];

/// The steps that can be taken about what happens to a resource. What is created or stays needs none, and what has happened has none.
pub fn fixes(plan: &ReviewedPlan, id: u32) -> Vec<Fix> {
    let index = id as usize;
    let Some(change) = plan.changes().get(index) else { return Vec::new() };
    if plan.has_happened(change) || !is_change(plan.happens(index)) {
        return Vec::new();
    }
    let own_fixes = |index| plan.own_fixes(index, || own_fixes(plan, index)).iter().cloned();
    let mut fixes: Vec<Fix> = own_fixes(index).collect();
    for root in plan.roots_of(index).into_iter().filter(|root| is_change(plan.happens(*root))) {
        fixes.extend(own_fixes(root));
    }
    if plan.happens(index) == Action::Replace {
        fixes.push(step(plan, FixKind::Protect, index));
    }
    fixes
}

/// What can be done at the resource itself.
fn own_fixes(plan: &ReviewedPlan, index: usize) -> Vec<Fix> {
    let mut fixes = moves::fixes(plan, index);
    let because = plan.because(index as u32);
    let is = |event: Event| because.iter().any(|because| because.event == Some(event));
    let steps = STEPS.iter().filter(|(event, _)| is(*event)).map(|(_, kind)| step(plan, *kind, index));
    // What is marked to be replaced may have another reason, of which such a plan says nothing.
    fixes.extend(steps.map(|step| match step.kind {
        FixKind::Untaint | FixKind::PlanAgain | FixKind::Trigger => {
            Fix { properties: properties::differing(plan, index), ..step }
        }
        _ => step,
    }));
    if fixes.is_empty() && plan.happens(index) == Action::Delete {
        // Old plans give no reason. What is still in the code has instances.
        let is_there = plan.changes()[index].written.is_some();
        let kind = if is_there { FixKind::ForgetInstance } else { FixKind::Forget };
        fixes.push(step(plan, kind, index));
    } else if fixes.is_empty() {
        fixes.extend(properties::fixes(plan, index));
    }
    fixes
}
