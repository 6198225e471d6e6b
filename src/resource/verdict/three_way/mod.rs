//! Three-way comparison of state, configuration and remote values.
//!
//! Configuration changes (old versus new) and drift (remote versus new) are compared separately. `join`
//! merges them by path, and `policy` assigns actions. `stated_changes` handles plans that list only changed
//! paths.
//!
//! To match the Databricks CLI, every rule that covers a path applies, not only the most specific one, and
//! handwritten rules take precedence over `generated` ones. Provider facts describe other tools, so they mean what they
//! do between two documents.

pub mod join;
mod nested_costs;
pub mod policy;
pub mod stated_changes;

use super::documents::Documents;
use super::option_path::option_path;
use super::plan_metadata::PlanMetadata;
use super::resource::ResourceDecision;
use crate::schema::{
    Action, Classification, Counts, FieldAction, OldIs, Outcome, Override, SettledBy, ThreeWayPolicy, Verdict,
};
use join::JoinedDifference;
use json_diff::diagnostic::{Code, Problem};
use json_diff::diff::{DiffSite, NodePair, PathId};
use json_diff::json::{Document, NodeId, NodeKind};
use json_diff::kinds::ChangeKind;
use json_diff::path::{Path, PathSyntax};
use json_diff::path_set::PatternSet;
use json_diff::pulumi_value::Scalar;
use nested_costs::NestedCosts;
use policy::{PolicyDecision, PolicyStep, resource_action};
use resource_diff::decide::{SiteContext, insert_sorted};
use resource_diff::rules::{Cost, Rules};
use std::rc::Rc;

/// A three-way decision.
pub struct ThreeWay {
    pub remote: Rc<Document>,
    /// Remote versus new; `None` if the remote resource no longer exists.
    pub drift: Option<Rc<ResourceDecision>>,
    pub fields: Vec<FieldDecision>,
    /// Top-level keys in the old or remote state that the configuration does not set.
    unmanaged: u32,
    /// Problems with the overrides.
    pub option_problems: Vec<Problem>,
    /// The single planned change that this decides, if any.
    change: Option<(Path, StatedDecision)>,
}

/// Three documents with their decisions.
#[derive(Clone, Copy)]
pub struct ThreeSides<'s> {
    pub documents: &'s Documents,
    pub local: &'s Rc<ResourceDecision>,
    pub three_way: &'s ThreeWay,
}

/// The decision for a path at which the three sides differ.
pub struct FieldDecision {
    pub difference: JoinedDifference,
    pub decision: PolicyDecision,
    /// The action without normalizers.
    plain: FieldAction,
    pub class: Classification,
}

/// A plan's decision on a change.
#[derive(Clone)]
pub struct StatedDecision {
    /// The fallback if no policy rule matches.
    pub stated: Option<PolicyDecision>,
    /// A decision that ignores the values.
    pub regardless_of_values: Option<(PolicyDecision, Classification)>,
}

impl ResourceDecision {
    /// The verdict of this decision, or the three-way one if there is a remote state.
    pub fn verdict_against(&self, documents: &Documents, remote: Option<&Rc<Document>>) -> Verdict {
        let local = self.verdict(documents);
        let Some(remote) = remote else { return local };

        let shown = ThreeWay::new(documents, self, Rc::clone(remote));
        shown.with_undisplayed_keys(documents, self).unwrap_or(shown).verdict(documents, self, local)
    }
}

impl FieldDecision {
    fn new(
        difference: JoinedDifference,
        decision: PolicyDecision,
        policy: ThreeWayPolicy,
        stated: Option<&PolicyDecision>,
    ) -> FieldDecision {
        let class = class(&difference, &decision);
        let plain = match decision.step {
            PolicyStep::SameByWords => policy::decide(&difference.without_words(), policy, None, stated),
            _ => None,
        };
        let plain = plain.map_or(decision.action, |decision| decision.action);
        FieldDecision { difference, decision, plain, class }
    }
}

impl ThreeWay {
    /// Compares remote with new, joins the result with `local` (old versus new), and decides each differing field.
    pub fn new(documents: &Documents, local: &ResourceDecision, remote: Rc<Document>) -> ThreeWay {
        let options = &local.options;
        let (overridden, overrides, option_problems) = overrides(&options.overrides);

        let is_gone = remote.kind(remote.root()) == NodeKind::Null;
        let drift = (!is_gone && documents.lifecycle().is_none()).then(|| {
            let rules: &Rc<Rules> = local.sites.differences.rules();
            let sides = against_new(&remote, documents);
            let plan_metadata = Rc::clone(&local.plan_metadata);
            Rc::new(ResourceDecision::new(&sides, Rc::clone(rules), options.clone(), plan_metadata))
        });
        let differences = if documents.lifecycle().is_none() {
            join::join(&local.sites.differences, drift.as_ref().map(|drift| &drift.sites.differences))
        } else {
            Vec::new()
        };

        let nested_costs = NestedCosts::new(local, drift.as_deref());
        let mut three_way =
            ThreeWay { remote, drift, fields: Vec::new(), unmanaged: 0, option_problems, change: None };
        for difference in differences {
            if is_unmanaged(&difference, options.old_is.unwrap_or_default()) {
                three_way.unmanaged += 1;
                continue;
            }

            let by_user = overridden.first_covering(&difference.path).map(|index| overrides[index]);
            let policy = options.three_way_policy;
            if let Some(decision) = policy::decide(&difference, policy, by_user, None) {
                let mut decision = three_way.with_cost_of_values(local, &difference, decision);
                if decision.step == PolicyStep::Change {
                    decision = nested_costs.decide(&difference.path).unwrap_or(decision);
                }
                three_way.fields.push(FieldDecision::new(difference, decision, policy, None));
            }
        }
        three_way
    }

    /// Raises the cost of a change that no policy rule decided, based on its values or an option. Remote versus
    /// new takes precedence.
    fn with_cost_of_values(
        &self,
        local: &ResourceDecision,
        difference: &JoinedDifference,
        decision: PolicyDecision,
    ) -> PolicyDecision {
        if decision.step != PolicyStep::Change {
            return decision;
        }

        let [local_context, drift_context] = self.contexts(local, difference);
        let reason = |context: &SiteContext| match context.resolved().cost() {
            _ if context.effect().most != Action::Replace => None,
            Cost::IncreaseOnly => Some("increase-only"),
            Cost::DecreaseOnly => Some("decrease-only"),
            _ => context.differences.is_in_replace_on_changes(context.site).then_some("replaceOnChanges"),
        };

        let context = drift_context.or(local_context);
        match context.as_ref().and_then(reason) {
            Some(reason) => PolicyDecision {
                action: FieldAction::Recreate,
                reason: Some(reason.to_owned()),
                step: PolicyStep::Cost,
            },
            None => decision,
        }
    }

    /// Decides one planned change, in documents that hold nothing else. Falls back to the planned action.
    pub fn of_change(
        documents: &Documents,
        local: &Rc<ResourceDecision>,
        remote: Rc<Document>,
        path: Path,
        by_plan: StatedDecision,
    ) -> ThreeWay {
        let policy = local.options.three_way_policy;
        let drift = if Rc::ptr_eq(&remote, &documents.old) {
            // Remote matches state, so reuse the comparison of Old with New as the drift comparison.
            Rc::clone(local)
        } else {
            let sides = against_new(&remote, documents);
            let rules = Rc::clone(local.sites.differences.rules());
            Rc::new(ResourceDecision::new(
                &sides,
                rules,
                local.options.clone(),
                Rc::clone(&local.plan_metadata),
            ))
        };

        let difference =
            join::at_path(&local.sites.differences, Some(&drift.sites.differences), path.clone());
        let stated = by_plan.stated.as_ref();
        let field = match &by_plan.regardless_of_values {
            Some((decision, class)) => {
                let plain = stated.unwrap_or(decision).action;
                Some(FieldDecision { difference, decision: decision.clone(), plain, class: *class })
            }
            None => policy::decide(&difference, policy, None, stated)
                .map(|decision| FieldDecision::new(difference, decision, policy, stated)),
        };

        let fields = field.into_iter().collect();
        let change = Some((path, by_plan));
        ThreeWay { remote, drift: Some(drift), fields, unmanaged: 0, option_problems: Vec::new(), change }
    }

    /// Reevaluates with different rules.
    pub fn decide_again(&self, documents: &Documents, local: &Rc<ResourceDecision>) -> ThreeWay {
        let remote = Rc::clone(&self.remote);
        match &self.change {
            Some((path, by_plan)) => {
                ThreeWay::of_change(documents, local, remote, path.clone(), by_plan.clone())
            }
            None => ThreeWay::new(documents, local, remote),
        }
    }

    /// Whether any of these patterns may affect this decision.
    pub fn is_reached_by<'p>(&self, mut patterns: impl Iterator<Item = &'p Path>) -> bool {
        let Some((path, _)) = &self.change else { return true };
        patterns.any(|pattern| PatternSet::from_iter([pattern.clone()]).meet(path))
    }

    /// Differences in state only: remote already matches the configuration.
    pub fn outdated_in_state<'d>(&'d self, local: &'d ResourceDecision) -> Vec<SiteContext<'d>> {
        let wanted = self.fields.iter().filter(|field| field.decision.step == PolicyStep::AlreadySet);
        wanted.filter_map(|field| self.contexts(local, &field.difference)[0]).collect()
    }

    pub fn is_gone(&self) -> bool {
        self.remote.kind(self.remote.root()) == NodeKind::Null
    }

    /// A path's underlying differences: old versus new, and remote versus new.
    pub fn contexts<'d>(
        &'d self,
        local: &'d ResourceDecision,
        difference: &JoinedDifference,
    ) -> [Option<SiteContext<'d>>; 2] {
        let context = |pair: &'d ResourceDecision, (path, _): (PathId, Classification)| {
            pair.sites.context(DiffSite { path, kind: kind_of(pair.sites.differences.paths.values(path)) })
        };
        let [in_local, in_drift] = difference.found;
        [
            in_local.map(|found| context(local, found)),
            in_drift.zip(self.drift.as_ref()).map(|(found, drift)| context(drift, found)),
        ]
    }

    /// The outcome for the resource, which may no longer exist.
    pub fn outcome(&self, documents: &Documents) -> Outcome {
        self.outcome_by(documents, |field| field.decision.action)
    }

    /// The same without normalizers.
    pub fn plain_outcome(&self, documents: &Documents) -> Outcome {
        self.outcome_by(documents, |field| field.plain)
    }

    fn outcome_by(&self, documents: &Documents, action: impl Fn(&FieldDecision) -> FieldAction) -> Outcome {
        let whole = documents.lifecycle().map(|(action, _)| action);
        let is_asked_for = documents.new.kind(documents.new.root()) != NodeKind::Null;
        if let Some(action) = whole.or((self.is_gone() && is_asked_for).then_some(Action::Create)) {
            return Outcome::definite(action);
        }
        self.field_outcome_by(action)
    }

    /// The outcome of the differences alone.
    pub fn field_outcome(&self) -> Outcome {
        self.field_outcome_by(|field| field.decision.action)
    }

    /// The same without normalizers.
    pub fn plain_field_outcome(&self) -> Outcome {
        self.field_outcome_by(|field| field.plain)
    }

    pub fn strongest_action(&self) -> Option<FieldAction> {
        self.fields.iter().map(|field| field.decision.action).max()
    }

    fn field_outcome_by(&self, action: impl Fn(&FieldDecision) -> FieldAction) -> Outcome {
        let mut outcome = Outcome::default();
        for field in &self.fields {
            let action = resource_action(action(field));
            outcome.action = outcome.action.max(action);
            if !matches!(field.class, Classification::Unknown | Classification::Masked) {
                outcome.at_least = outcome.at_least.max(action);
            }
            if action == Action::Replace {
                insert_sorted(&mut outcome.replaces, field.difference.path.first_name());
            }
        }
        Outcome::new(outcome.action, outcome.at_least, outcome.replaces)
    }

    /// The differences in a value with sensitive keys are shown as one, but the policy must decide each key by its own rules.
    /// `None` if there is no such value.
    pub fn with_undisplayed_keys(&self, documents: &Documents, local: &ResourceDecision) -> Option<ThreeWay> {
        if local.plan_metadata.undisplayed.is_empty() {
            return None;
        }

        let metadata =
            PlanMetadata { undisplayed: PatternSet::default(), ..PlanMetadata::clone(&local.plan_metadata) };
        let rules = Rc::clone(local.sites.differences.rules());
        let by_key = ResourceDecision::new(documents, rules, local.options.clone(), Rc::new(metadata));
        Some(ThreeWay::new(documents, &by_key, Rc::clone(&self.remote)))
    }

    /// Derives the three-way verdict from the decision on local changes, and its verdict.
    pub fn verdict(&self, documents: &Documents, decision: &ResourceDecision, local: Verdict) -> Verdict {
        let Outcome { action, at_least, certainty, replaces } =
            decision.at_least_minimum(self.outcome(documents));
        let most = self.strongest_action();
        Verdict {
            changes: action != Action::NoOp,
            changes_id: action == Action::Update && most == Some(FieldAction::UpdateId),
            delete_before_replace: action == Action::Replace && local.delete_before_replace,
            action,
            at_least,
            certainty,
            replaces,
            ..local
        }
    }

    /// The paths that are not skipped.
    pub fn changed_paths(&self) -> Vec<Path> {
        let changed = self.fields.iter().filter(|field| field.decision.action != FieldAction::Skip);
        changed.map(|field| field.difference.path.clone()).collect()
    }

    pub fn counts(&self, documents: &Documents, local: Counts) -> Counts {
        if documents.lifecycle().is_some() {
            return local;
        }
        // The local comparison counted fields that only drifted as unchanged, because Old and New agree on
        // them. Subtract them from that count.
        let only_drifted = self.fields.iter().filter(|field| {
            let JoinedDifference { values, found: [local, _], .. } = &field.difference;
            local.is_none() && values.old.is_some() && values.new.is_some()
        });
        let unchanged = local.unchanged.saturating_sub(only_drifted.count() as u32);
        let spelling = local.spelling;
        Counts { unmanaged: self.unmanaged, unchanged, spelling, ..self.class_counts() }
    }

    /// How many differences of each class.
    pub fn class_counts(&self) -> Counts {
        let mut counts = Counts::default();
        for field in &self.fields {
            counts.add_one(field.class);
        }
        counts
    }

    pub fn finding_count(&self) -> u32 {
        self.fields.len() as u32
    }
}

/// The documents for drift, with remote as the old side.
fn against_new(remote: &Rc<Document>, documents: &Documents) -> Documents {
    Documents::new(Rc::clone(remote), Rc::clone(&documents.new))
}

fn class(difference: &JoinedDifference, decision: &PolicyDecision) -> Classification {
    match decision.step {
        PolicyStep::AlreadySet | PolicyStep::Empty => return Classification::Same(SettledBy::BuiltIn),
        PolicyStep::SameByWords => return Classification::Same(SettledBy::Rule),
        PolicyStep::Override | PolicyStep::Reset if decision.action == FieldAction::Skip => {
            return Classification::Ignored(SettledBy::Option);
        }
        _ if decision.action == FieldAction::Skip => return Classification::Ignored(SettledBy::Scope),
        _ => {}
    }
    let [in_local, in_drift] = difference.found;
    match in_local.or(in_drift).map(|(_, classification)| classification) {
        Some(Classification::Masked) => Classification::Masked,
        Some(Classification::Unknown) => Classification::Unknown,
        _ if has_open_reference(&difference.new, difference.values.new) => Classification::Unknown,
        _ => Classification::Different,
    }
}

/// Returns the valid overrides' paths, those overrides, and the problems with the rest.
fn overrides(all: &[Override]) -> (PatternSet, Vec<&Override>, Vec<Problem>) {
    let (mut paths, mut used, mut problems) = (Vec::new(), Vec::new(), Vec::new());
    for by_user in all {
        if by_user.reason.trim().is_empty() {
            let message = format!("ignoring the override for `{}`: a reason is required", by_user.path);
            problems.push(Problem::new(Code::OverrideReason, message, None));
        } else if let Some(path) = option_path(&by_user.path, "overrides", PathSyntax::Own, &mut problems) {
            paths.push(path);
            used.push(by_user);
        }
    }
    (paths.into_iter().collect(), used, problems)
}

/// Whether a string has an unresolved reference, which may resolve to the value in state.
fn has_open_reference(document: &Document, node: Option<NodeId>) -> bool {
    let text = node.and_then(|node| Scalar::at(document, node));
    text.as_ref().and_then(Scalar::as_text).is_some_and(|text| text.contains("${"))
}

/// Whether a path is a top-level key in state that the configuration does not set.
fn is_unmanaged(difference: &JoinedDifference, old_is: OldIs) -> bool {
    old_is == OldIs::State && difference.path.0.len() == 1 && difference.values.new.is_none()
}

fn kind_of(values: NodePair) -> ChangeKind {
    match (values.old, values.new) {
        (None, Some(_)) => ChangeKind::Add,
        (Some(_), None) => ChangeKind::Delete,
        _ => ChangeKind::Update,
    }
}
