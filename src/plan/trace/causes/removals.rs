//! Groups the resources of a module that is no longer in the configuration, and the instances that one value no longer produces.

use super::claim::{Claim, ClaimKey};
use super::links::Links;
use super::stack::{PositionIndex, StackChanges, StackPosition};
use crate::model::ResourceChange;
use crate::model::address::{modules, without_instances};
use crate::plan::trace::renames::is_module_gone;
use crate::schema::{Action, EditSource, EditSourceKind, Event, PlanCauseKind};
use std::collections::BTreeSet;

/// With more values behind a `for_each` or `count`, none is named.
const MAX_SOURCES: usize = 3;

/// One claim for each removed module that has several resources or a source. It is left out if `others` explain any of them.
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
    for (module, resources) in removed {
        let call = without_instances(&module);
        let mut sources = repetition_sources(stack.change(resources[0]), &call);
        if sources.is_empty() && resources.len() == 1 {
            continue;
        }

        let mut claim = Claim::new(resources[0], PlanCauseKind::ModuleRemoval);
        if !sources.is_empty() {
            claim.keys.push(ClaimKey::Repetition(sources.clone()));
            let argument = if module.ends_with("\"]") { "for_each" } else { "count" };
            sources.push(EditSource::new(EditSourceKind::Argument, &call, argument));
            // A plan has no old configuration, so the edit may be in the expression instead.
            claim.cause.probable = true;
        }
        claim.cause.sources = sources;
        claim.cause.forces = resources.iter().map(|at| at.0).collect();
        claim.cause.old = Some(module);
        claims.push(claim);
    }
    claims
}

/// The values that the `for_each` or `count` of a module call around a resource refers to. Empty if the call is gone too.
fn repetition_sources(change: &ResourceChange, call: &str) -> Vec<EditSource> {
    let calls = change.written.iter().flat_map(|written| &written.inputs);
    let origins = calls.filter(|inputs| inputs.module == call).flat_map(|inputs| &inputs.repetition);

    let mut sources = Vec::new();
    for source in origins.filter_map(|origin| origin.source()) {
        if !sources.contains(source) {
            sources.push(source.clone());
        }
    }
    if sources.len() > MAX_SOURCES { Vec::new() } else { sources }
}

fn removed_module(
    stack: &StackChanges,
    change: &ResourceChange,
    remaining: &BTreeSet<String>,
) -> Option<String> {
    let is_stated = is_module_gone(change);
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
