//! Evaluates all resources until their outcomes reach a fixed point.
//!
//! A replacement or unknown value may exist only because a dependency changes, and disappears if that change
//! is spurious. Each resource is evaluated alone first, then again whenever a dependency's outcome changes.

use super::cascade::{DependencyGraph, PlanOutcomes};
use super::no_op;
use super::resource::{self, DependencyEffects, ResourceOutcome};
use crate::decide::{PlanRules, limits};
use crate::explain::SecretTexts;
use crate::model::{Plan, ResourceChange, Section};
use crate::report::ReviewedResource;
use crate::schema::{Options, Resource};
use json_diff::diagnostic::Problem;
use std::collections::BTreeSet;
use std::rc::Rc;

/// Times that a resource is decided about again because of others. What others mean only ever gets less, so that circles end; the
/// limit is for the day on which that does not hold.
const ROUNDS: usize = 50;

/// All that the decisions about the resources of a plan are made from.
pub struct PlanInputs {
    pub plan: Rc<Plan>,
    pub graph: Rc<DependencyGraph>,
    pub rules: PlanRules,
    pub options: Options,
    /// Contents of the secret values of all resources.
    pub secret_texts: Rc<SecretTexts>,
}

impl PlanInputs {
    /// The outcome of a resource that need not be decided about.
    pub fn unchanged(&self, index: usize) -> Option<ResourceOutcome> {
        let change = &self.plan.changes[index];
        if self.rules.speak_of_unchanged(&change.address, &change.r#type) {
            return None;
        }
        let resource = no_op::unchanged(&self.plan, change, limits(self.options.limits))?;
        // Debug builds check the shortcut against the full decision.
        debug_assert!(self.review(index, &DependencyEffects::default()).is_ok_and(|reviewed| {
            reviewed.finding_count() == 0
                && Resource { r#type: String::new(), ..reviewed.resource() } == resource
        }));
        Some(ResourceOutcome::without_findings(&self.plan, index, resource))
    }

    /// A resource with everything that is decided about it; what of it cannot be read is a problem.
    pub fn review(&self, index: usize, effects: &DependencyEffects) -> Result<ReviewedResource, Problem> {
        self.review_change(&self.plan.changes[index], effects)
    }

    /// The same of a change that the plan does not list by itself.
    pub fn review_change(
        &self,
        change: &ResourceChange,
        effects: &DependencyEffects,
    ) -> Result<ReviewedResource, Problem> {
        let rules = self.rules.rules(&change.address, &change.r#type, &change.replace_paths);
        resource::decide(&self.plan, change, rules, &self.options, effects, &self.secret_texts)
    }

    /// The resources with what they mean for one another, out of what each of them comes to by itself.
    pub fn decide_all(&self, alone: Vec<ResourceOutcome>) -> Vec<ResourceOutcome> {
        let decided = self.fixpoint(alone, &BTreeSet::default());
        let open_unknowns = self.open_unknowns(&decided);
        if open_unknowns.is_empty() { decided } else { self.fixpoint(decided, &open_unknowns) }
    }

    pub fn outcomes<'r>(&'r self, resources: &'r [ResourceOutcome]) -> PlanOutcomes<'r> {
        PlanOutcomes { plan: &self.plan, limits: limits(self.options.limits), resources }
    }

    /// Decides again about each resource for which others mean something else now, until there is none.
    fn fixpoint(
        &self,
        mut resources: Vec<ResourceOutcome>,
        open_unknowns: &BTreeSet<usize>,
    ) -> Vec<ResourceOutcome> {
        let mut waiting: Vec<usize> = (0..resources.len()).rev().collect();
        let mut is_waiting = vec![true; resources.len()];
        let mut rounds = vec![0; resources.len()];
        while let Some(index) = waiting.pop() {
            is_waiting[index] = false;
            let effects = DependencyEffects {
                unknowns_may_change: open_unknowns.contains(&index),
                ..self.graph.effects_on(index, &self.outcomes(&resources))
            };
            if resources[index].effects == effects || rounds[index] == ROUNDS {
                continue;
            }
            rounds[index] += 1;
            let reviewed = self.review(index, &effects).ok();
            let decided = ResourceOutcome::new(&self.plan, index, reviewed.as_ref(), effects);
            let before = std::mem::replace(&mut resources[index], decided);
            if resources[index].resource.verdict != before.resource.verdict {
                for user in self.graph.users(index) {
                    if !std::mem::replace(&mut is_waiting[user], true) {
                        waiting.push(user);
                    }
                }
            }
        }
        resources
    }

    /// Resources whose unknown values come from nobody knows where: from anything else that changes, perhaps.
    fn open_unknowns(&self, resources: &[ResourceOutcome]) -> BTreeSet<usize> {
        let outcomes = self.outcomes(resources);
        let mut changing = vec![0; self.plan.stacks.len()];
        for index in (0..resources.len()).filter(|index| outcomes.may_still_change(*index)) {
            changing[outcomes.change(index).stack] += 1;
        }
        let has_open_unknowns = |change: &ResourceChange| {
            change.section == Section::Planned
                && change.configured.is_none()
                && change.unknown_is_computed
                && !change.unknown.is_empty()
        };
        let others_change = |index: usize| {
            changing[outcomes.change(index).stack] > usize::from(outcomes.may_still_change(index))
        };
        let changes = self.plan.changes.iter().enumerate();
        let open = changes.filter(|(index, change)| {
            has_open_unknowns(change) && !resources[*index].has_known_change && others_change(*index)
        });
        open.map(|(index, _)| index).collect()
    }
}
