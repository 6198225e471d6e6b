//! The cost of a value that differs as a whole (an added object, a resized list) under rules for paths inside it.

use super::policy::{PolicyDecision, PolicyStep};
use crate::resource::verdict::resource::ResourceDecision;
use crate::schema::FieldAction;
use json_diff::path::Path;
use json_diff::path_set::PatternSet;
use resource_diff::decide::SiteDecision;
use resource_diff::rules::{Cost, Rule, Rules, Scope, Word};
use std::collections::BTreeMap;

/// The strongest action at or below each path, according to the two-way comparisons.
pub struct NestedCosts<'d> {
    rules: &'d Rules,
    local: BTreeMap<Path, FieldAction>,
    drift: BTreeMap<Path, FieldAction>,
}

impl<'d> NestedCosts<'d> {
    pub fn new(local: &'d ResourceDecision, drift: Option<&ResourceDecision>) -> Self {
        NestedCosts {
            rules: local.sites.differences.rules(),
            local: costs_by_path(local),
            drift: drift.map_or_default(costs_by_path),
        }
    }

    /// The decision for `path`, if bringing the remote value up to date takes more than an update.
    pub fn decide(&self, path: &Path) -> Option<PolicyDecision> {
        let action = *self.drift.get(path)?;
        let is_local = self.local.get(path).is_some_and(|local| *local >= action);
        let costs: &[Cost] = match action {
            FieldAction::Recreate => &[Cost::Immutable, Cost::IncreaseOnly, Cost::DecreaseOnly],
            _ => &[Cost::ChangesId],
        };

        let reason = self.rules.rules().iter().find_map(|rule| {
            let term =
                rule.words.iter().find(|term| term.word.cost().is_some_and(|cost| costs.contains(&cost)))?;
            let covers_drift = || !term.has("local") && !self.tolerates_drift(rule);
            let applies =
                PatternSet::from_iter([rule.pattern.clone()]).meet(path) && (is_local || covers_drift());
            applies.then(|| term.reason().unwrap_or(term.word.entry().name).to_owned())
        });

        (is_local || reason.is_some()).then_some(PolicyDecision { action, reason, step: PolicyStep::Cost })
    }

    fn tolerates_drift(&self, rule: &Rule) -> bool {
        let scopes = [Scope::IgnoreRemote, Scope::WriteOnly, Scope::BackendDefault];
        self.rules.rules().iter().any(|other| {
            scopes.iter().any(|scope| other.has(Word::Scope(*scope)))
                && (other.pattern == rule.pattern || other.pattern.contains(&rule.pattern))
        })
    }
}

fn costs_by_path(decision: &ResourceDecision) -> BTreeMap<Path, FieldAction> {
    let mut costs = BTreeMap::new();
    let is_costly =
        |site: SiteDecision| site.forces_replace() || (site.has_effect() && site.effect.changes_id);
    for (site, context) in decision.sites.contexts(is_costly) {
        let action = if site.forces_replace() { FieldAction::Recreate } else { FieldAction::UpdateId };
        let mut path = context.path();
        while costs.get(&path).is_none_or(|known| *known < action) {
            costs.insert(path.clone(), action);
            path.0.pop();
        }
    }
    costs
}
