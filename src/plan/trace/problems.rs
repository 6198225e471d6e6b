//! Reports the problems of a plan, its values and its rules.

use super::ReviewedPlan;
use super::id::{ChangeId, with_ids};
use crate::model::{ChangeValues, ComparedSides, Plan, ResourceChange, SegmentStatus};
use crate::schema::diagnostics::diagnostics;
use crate::schema::{Action, Diagnostic, Input, Resource, Severity, Stack};
use crate::secrets::{TableRedactor, redacted_problems};
use json_diff::diagnostic::{Code, Problem};
use json_diff::sort::Gather;
use resource_diff::decide::SiteDecision;
use resource_diff::mistakes::{RuleUsage, SearchedSites, rule_mistakes};
use resource_diff::name_list::listed;
use std::cell::LazyCell;
use std::collections::BTreeSet;

impl ReviewedPlan {
    /// An error makes every stack incomplete, because unread input could belong to any of them.
    pub(super) fn stacks(&self) -> Vec<Stack> {
        let Plan { stacks, segments, problems, .. } = &*self.inputs.plan;
        let is_read = segments.iter().all(|segment| segment.status != SegmentStatus::Unread)
            && problems
                .iter()
                .chain(&self.problems)
                .all(|problem| problem.code.severity() != Severity::Error);

        let redactor = LazyCell::new(|| TableRedactor::new(self.secret_texts()));
        let reported = |stack: &Stack| Stack {
            complete: stack.complete && is_read,
            access_tables: stack.access_tables.iter().map(|table| redactor.redacted(table)).collect(),
            ..stack.clone()
        };
        stacks.iter().map(reported).collect()
    }

    /// Checks the rules, which all `plans` share, against their resources.
    pub(super) fn rule_diagnostics(plans: &[&ReviewedPlan]) -> Vec<Diagnostic> {
        let Some(first) = plans.first() else { return Vec::new() };

        let mut resources = Vec::new();
        let mut needing_rules = Vec::new();
        let mut mistakes: Vec<Problem> = Vec::new();
        for plan in plans.iter().filter(|plan| plan.rule_text.is_some()) {
            for ((id, change), decided) in with_ids(plan.changes()).zip(&plan.resources) {
                resources.push((change.address.as_str(), change.r#type.as_str()));
                if !plan.is_decided_by_rules(change) {
                    continue;
                }

                match decided.resource.verdict.action {
                    Action::Update => needing_rules.push((change.address.as_str(), change.r#type.as_str())),
                    Action::Replace => {}
                    _ => continue,
                }
                for mistake in plan.rule_mistakes(id) {
                    if mistakes.iter().all(|known| known.identity() != mistake.identity()) {
                        mistakes.push(mistake);
                    }
                }
            }
        }

        // A tool that lists its own resources has rules for all its types, so do not warn of rules that match
        // nothing in this plan.
        let are_lists =
            plans.iter().all(|plan| plan.changes().iter().all(|change| change.tool.lists_own_resources));
        let resources = if are_lists { None } else { Some(&resources[..]) };
        first.inputs.rules.diagnostics(resources, &needing_rules, mistakes)
    }

    /// Whether a change is an entry of a tool's own list, and states no action.
    fn is_decided_by_rules(&self, change: &ResourceChange) -> bool {
        let has_stated_action = change.tool.info.cli.is_some() || change.stated.is_some();
        !has_stated_action && self.inputs.plan.sides == ComparedSides::Planned
    }

    /// Warns of the entries that are listed as updates only because nothing says otherwise.
    fn undecided_entries(&self) -> Option<Problem> {
        // The empty rule set asks to assume an update, as it does for a gate.
        let has_rules = self.rule_text.is_some();
        if has_rules && self.inputs.rules.is_empty() {
            return None;
        }

        let is_settled =
            |id| has_rules && self.resource(id).is_some_and(|each| each.decision().is_settled_by_rules());
        let mut addresses = Vec::new();
        for ((id, change), decided) in with_ids(self.changes()).zip(&self.resources) {
            let is_update = decided.is_readable && decided.resource.verdict.action == Action::Update;
            if is_update && self.is_decided_by_rules(change) && !is_settled(id) {
                addresses.push(change.address.as_str());
            }
        }
        if addresses.is_empty() {
            return None;
        }

        let message = format!(
            "{} may be replaced instead of updated, because no rule says whether a changed key forces replacement",
            listed(addresses.into_iter(), ", ")
        );
        let remedy = "Mark the key `mutable` or `immutable` in the rules, or state the entry's `action`.";
        Some(Problem::new(Code::EntryUndecided, message, None).with_note(remedy))
    }

    fn rule_mistakes(&self, id: ChangeId) -> Vec<Problem> {
        let Some(resource) = self.resource(id) else { return Vec::new() };
        let sites = &resource.decision().sites;
        let usage = RuleUsage::new(&sites.differences, &resource.documents.new);
        rule_mistakes(sites, SearchedSites::Among(SiteDecision::has_effect), &usage.unused, &|_| false)
    }

    /// Problems with the plan and its values.
    pub(super) fn diagnostics(&self) -> Vec<Diagnostic> {
        let plan = &self.inputs.plan;
        let mut problems = redacted_problems(plan, self.secret_texts());
        // Deduplicate syntax errors, keeping the one that names the resource.
        let named: BTreeSet<_> = self.problems.iter().map(Problem::identity).gather();
        problems.retain(|problem| problem.span.is_none() || !named.contains(&problem.identity()));
        problems.extend(self.problems.iter().cloned());
        problems.extend(self.update_problems());
        problems.extend(self.undecided_entries());
        for (change, decided) in
            plan.changes.iter().zip(&self.resources).filter(|(_, decided)| decided.is_readable)
        {
            problems.extend(contradiction(change, &decided.resource));
        }
        for (destroyed, other) in self.shared_objects() {
            let is_reported = other < destroyed && self.shared_objects().get(other) == Some(destroyed);
            if !is_reported && !plan.is_past {
                problems.push(shared_object(&plan.changes[*destroyed], &plan.changes[*other]));
            }
        }
        diagnostics(problems, Input::Plan, &plan.source)
    }
}

fn shared_object(destroyed: &ResourceChange, other: &ResourceChange) -> Problem {
    let message = format!(
        "`{}` and `{}` hold the same object, so destroying either deletes it",
        destroyed.address, other.address
    );
    Problem::new(Code::SharedObject, message, None)
        .with_note("To keep the object, none of its addresses may be destroyed: remove each unwanted one from the state instead.")
}

/// Reports an action that the values contradict.
fn contradiction(change: &ResourceChange, resource: &Resource) -> Option<Problem> {
    let stated = change.stated.as_ref()?.action;
    let address = &change.address;
    let shows_all_values = change.tool.plans_state
        && !change.has_elided_values()
        && !matches!(change.values, ChangeValues::None);

    let (code, message) = match (stated, resource.verdict.action) {
        (Action::NoOp, action) if action > stated => (
            Code::StatedIsLess,
            format!(
                "the plan lists `{address}` as unchanged, but its values differ, which implies {}",
                with_article(action)
            ),
        ),
        (Action::Update, Action::Replace) => (
            Code::StatedIsLess,
            format!("the plan updates `{address}` in place, but the rules require a replacement"),
        ),
        (Action::Update, Action::Update) if resource.counts.is_empty() && shows_all_values => {
            let message = if resource.verdict.reasons.is_empty() {
                format!("the plan updates `{address}`, but none of its values differ")
            } else {
                format!("`{address}` is updated only because the sensitivity of its values changed")
            };
            (Code::PlanNoDifference, message)
        }
        _ => return None,
    };
    Some(Problem::new(code, message, None))
}

fn with_article(action: Action) -> &'static str {
    match action {
        Action::Update => "an update",
        Action::Replace => "a replacement",
        _ => "a change",
    }
}
