//! Groups the resources of a module that is no longer in the configuration.

use super::claim::Claim;
use super::links::Links;
use super::stack::{PositionIndex, StackChanges, StackPosition};
use crate::model::ResourceChange;
use crate::model::address::modules;
use crate::schema::{Action, Event, PlanCauseKind};
use std::collections::BTreeSet;

/// One claim for each removed module with several resources. A module is left out if `others` explain any of them.
pub fn claims(stack: &StackChanges, links: &[Links], others: &[Claim]) -> Vec<Claim> {
    let mut is_removed = stack.table::<bool>();
    for at in stack.with_action(Action::Delete) {
        let event = stack.plan.because(stack.order[at]).first().and_then(|because| because.event);
        let may_move = stack.plan.matching().destination[stack.order[at]].is_some();
        is_removed[at] = event == Some(Event::Removed) && links[at].has_own && !may_move;
    }
    for at in others.iter().flat_map(|claim| &claim.cause.forces) {
        is_removed[StackPosition(*at)] = false;
    }
    if !is_removed.contains(&true) {
        return Vec::new();
    }

    // The root module, whose address is empty, always remains.
    let mut remaining = BTreeSet::from([String::new()]);
    for at in stack.positions().filter(|at| !is_removed[*at]) {
        remaining.extend(modules(&stack.change(at).address));
    }
    let mut removed = PositionIndex::new();
    for at in stack.positions().filter(|at| is_removed[*at]) {
        if let Some(module) = removed_module(stack, stack.change(at), &remaining) {
            removed.entry(module).or_default().push(at);
        }
    }

    let mut claims = Vec::new();
    for (module, resources) in removed.into_iter().filter(|(_, resources)| resources.len() > 1) {
        let mut claim = Claim::new(resources[0], PlanCauseKind::ModuleRemoval);
        claim.cause.forces = resources.iter().map(|at| at.0).collect();
        claim.cause.old = Some(module);
        claims.push(claim);
    }
    claims
}

fn removed_module(
    stack: &StackChanges,
    change: &ResourceChange,
    remaining: &BTreeSet<String>,
) -> Option<String> {
    let is_stated = change.stated.as_ref()?.reasons.iter().any(|reason| reason == "delete_because_no_module");
    let mut gone =
        modules(&change.address).into_iter().enumerate().filter(|(_, module)| !remaining.contains(module));

    // Text and partial plans omit unchanged resources, so an outer module may only seem empty. There, take
    // the innermost module, and only if the plan states that a module is gone.
    let found = if change.has_elided_values() || stack.plan.is_partial(change) {
        if is_stated { gone.next_back() } else { None }
    } else {
        gone.find(|(depth, module)| {
            let is_removed_instance = is_stated && module.ends_with(']');
            // Each level of modules takes two parts of an address: `module` and its name.
            let is_undeclared = change.terraform.declared_parts < 2 * depth;
            is_removed_instance || is_undeclared
        })
    };
    found.map(|(_, module)| module)
}
