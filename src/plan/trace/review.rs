//! Evaluates a plan under a rule set, and collects its secrets on the way.

use super::ReviewedPlan;
use super::analysis::caches::AnalysisCaches;
use super::diffs::caches::DiffCaches;
use super::evaluate::cache::{CacheBudget, ResourceCache};
use super::evaluate::resource::{DependencyEffects, ResourceOutcome};
use super::graph::cascade;
use super::graph::cascade::{DependencyGraph, caused_by};
use super::graph::fixpoint::PlanInputs;
use super::id::{ChangeId, with_ids};
use super::secrets::PlanSecrets;
use super::values::caches::ValueCaches;
use crate::model::{Plan, ResourceChange};
use crate::read::dispatch::many_resources_warning;
use crate::resource::{PlanRules, ReviewedResource, limits};
use crate::schema::{Action, Certainty, LinkKind, Options, ReplaceOrder, Resource};
use crate::secrets::GuessedSecrets;
use json_diff::diagnostic::{Code, Problem};
use std::cell::{OnceCell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;

impl ReviewedPlan {
    pub fn new(
        plan: Rc<Plan>,
        rules: Option<Vec<u8>>,
        options: Options,
        budget: &CacheBudget,
    ) -> ReviewedPlan {
        let graph = Rc::new(DependencyGraph::new(&plan.changes));
        ReviewedPlan::with_graph(plan, graph, None, rules, options, budget)
    }

    /// Reevaluates the same plan.
    pub fn decide(&self, rules: Option<Vec<u8>>, options: Options, budget: &CacheBudget) -> ReviewedPlan {
        let PlanInputs { plan, graph, .. } = &self.inputs;
        let guessed = Some(Rc::clone(&self.guessed_secrets));
        ReviewedPlan::with_graph(Rc::clone(plan), Rc::clone(graph), guessed, rules, options, budget)
    }

    /// Evaluates every resource, first in isolation and then with its dependencies, and finds the root of each cascade.
    fn with_graph(
        plan: Rc<Plan>,
        graph: Rc<DependencyGraph>,
        guessed_secrets: Option<Rc<GuessedSecrets>>,
        rule_text: Option<Vec<u8>>,
        options: Options,
        budget: &CacheBudget,
    ) -> ReviewedPlan {
        let rules = PlanRules::new(rule_text.clone());
        let mut inputs = PlanInputs {
            plan,
            graph,
            rules,
            options,
            secret_texts: Rc::default(),
            facts: RefCell::default(),
            cache: RefCell::new(ResourceCache::new(budget)),
        };

        let mut secrets = PlanSecrets::new(&inputs.plan, limits(inputs.options.limits), guessed_secrets);
        let (alone, problems) = evaluate_in_isolation(&inputs, &mut secrets);
        let (secret_texts, guessed_secrets) = secrets.finish();
        inputs.secret_texts = Rc::new(secret_texts);
        let mut resources = inputs.decide_all(alone);
        inherit_provider_certainty(&inputs, &mut resources);
        confirm_deleted_dependents(&inputs.plan, &mut resources);

        let parents = inputs.graph.parents(&inputs.outcomes(&resources));
        let roots = cascade_roots(&parents);
        for (index, root) in with_ids(&roots).filter(|(index, root)| index != *root) {
            resources[index].resource.caused_by = Some(caused_by(*root, &inputs.outcomes(&resources)));
        }

        let analyses = AnalysisCaches::new(resources.len());
        ReviewedPlan {
            inputs,
            rule_text,
            guessed_secrets,
            resources,
            parents,
            roots,
            problems,
            is_destructive: OnceCell::new(),
            values: ValueCaches::default(),
            moves: OnceCell::new(),
            analyses,
            causes: OnceCell::new(),
            diffs: DiffCaches::default(),
        }
    }
}

fn cascade_roots(parents: &[Option<ChangeId>]) -> Vec<ChangeId> {
    let positions: Vec<Option<usize>> = parents.iter().map(|parent| parent.map(ChangeId::position)).collect();
    cascade::roots(&positions).into_iter().map(ChangeId::at).collect()
}

/// Evaluates each resource without the effects of its dependencies, and adds its secrets to `secrets`.
fn evaluate_in_isolation(
    inputs: &PlanInputs,
    secrets: &mut PlanSecrets,
) -> (Vec<ResourceOutcome>, Vec<Problem>) {
    let mut outcomes = Vec::with_capacity(inputs.plan.changes.len());
    let mut problems = Vec::new();
    for (index, change) in with_ids(&inputs.plan.changes) {
        if let Some(unchanged) = inputs.unchanged(index) {
            secrets.add_unchanged(change);
            outcomes.push(unchanged);
            continue;
        }

        let effects = DependencyEffects::default();
        let reviewed = inputs.review(index, &effects);
        match &reviewed {
            Ok(reviewed) => {
                secrets.add_reviewed(change, reviewed);
                problems.extend(repeated_key(change, reviewed));
                if change.stated.is_none() && change.r#type.is_empty() {
                    problems.extend(many_resources_warning(&reviewed.documents.old));
                }
            }
            Err(problem) => problems.push(unreadable(change, problem)),
        }
        outcomes.push(ResourceOutcome::new(&inputs.plan, index, reviewed.as_ref().ok(), effects));
        inputs.cache.borrow_mut().keep(index, reviewed.ok());
    }
    (outcomes, problems)
}

/// A resource that is replaced only because of its provider is no more certain to be replaced than the provider.
fn inherit_provider_certainty(inputs: &PlanInputs, resources: &mut [ResourceOutcome]) {
    for (index, change) in with_ids(&inputs.plan.changes).filter(|(_, change)| change.follows_provider()) {
        let is_uncertain = inputs.graph.used(index).any(|(used, dependency)| {
            let Resource { happens, counts, .. } = &resources[used].resource;
            change.dependencies[dependency].kind == LinkKind::Provider
                && counts.real + counts.masked == 0
                && happens.as_ref().is_some_and(|happens| {
                    happens.action == Action::Replace && happens.certainty == Certainty::Possible
                })
        });
        if is_uncertain && let Some(happens) = &mut resources[index].resource.happens {
            happens.certainty = Certainty::Possible;
        }
    }
}

/// Pulumi deletes the dependents of a delete-first replacement before their new values are known, so they are
/// as certain as that source. Events do not name it, so every candidate in the stack must be certain.
fn confirm_deleted_dependents(plan: &Plan, resources: &mut [ResourceOutcome]) {
    let mut dependents = Vec::new();
    let mut has_certain_sources = BTreeMap::new();
    for (index, change) in with_ids(&plan.changes) {
        let Some(happens) = &resources[index].resource.happens else { continue };
        if change.pulumi.is_deleted_with_source {
            dependents.push((index, change.stack));
        } else if happens.order == Some(ReplaceOrder::DeleteFirst) {
            let is_certain = happens.certainty == Certainty::Definite;
            *has_certain_sources.entry(change.stack).or_insert(true) &= is_certain;
        }
    }

    for (index, stack) in dependents {
        if has_certain_sources.get(&stack) == Some(&true)
            && let Some(happens) = &mut resources[index].resource.happens
        {
            happens.certainty = Certainty::Definite;
        }
    }
}

fn repeated_key(change: &ResourceChange, reviewed: &ReviewedResource) -> Option<Problem> {
    let message =
        format!("the values of `{}` contain a duplicate key; the last value is used", change.address);
    let has_one = !reviewed.decision().sites.differences.repeated_keys.is_empty();
    has_one.then(|| Problem::new(Code::DuplicateKey, message, None))
}

fn unreadable(change: &ResourceChange, problem: &Problem) -> Problem {
    let message = format!("cannot read the values of `{}`: {}", change.address, problem.message);
    Problem { message, ..problem.clone() }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::{ChangeValues, SegmentStatus};
    use crate::read::dispatch;
    use crate::schema::ReallyChanges;

    const PLAN: &str = r#"{"resource_changes":[{"address":"a.b","change":{"actions":["update"],
        "before":{"n":1,"size":1},"after":{"n":1},"after_unknown":{"size":true,"zone":true}}}]}"#;

    fn read(text: &str) -> Plan {
        dispatch::read(text.into(), dispatch::ReadOptions::default()).ok().unwrap()
    }

    #[test]
    fn elided_values_are_unknown() {
        let mut plan = read(PLAN);
        let ChangeValues::Pair(sides) = &mut plan.changes[0].values else { panic!("no values") };
        sides.elided = sides.unknown.take();
        let plan = ReviewedPlan::new(Rc::new(plan), None, Options::default(), &CacheBudget::default());
        let Resource { counts, verdict, .. } = &plan.resources[0].resource;
        assert_eq!((counts.unknown, counts.real, counts.unchanged), (2, 0, 1));
        assert_eq!(verdict.action, Action::Update);
        assert!(matches!(plan.really_changes(ChangeId::at(0)), ReallyChanges::Unknown | ReallyChanges::Yes));
    }

    #[test]
    fn segments_cover_the_input() {
        use SegmentStatus::{Ignored, Read, Unread};
        let text = format!("starting\n{PLAN}\n# db.main will be destroyed\n{{\"msg\":\"done\"}}");
        let Plan { segments, source, .. } = read(&text);
        assert_eq!(segments.iter().map(|each| source.slice(each.span)).collect::<String>(), text);
        assert_eq!(
            segments.iter().map(|each| each.status).collect::<Vec<_>>(),
            [Ignored, Read, Unread, Ignored]
        );
    }
}
