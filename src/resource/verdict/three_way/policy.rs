//! Assigns an action and a reason to one three-way difference.
//!
//! Policy rules are tried in order, and the first match wins. Each is named after its default reason. The two
//! policies follow two versions of the Databricks CLI.

use super::join::JoinedDifference;
use crate::schema::{Action, Classification, FieldAction, Override, SettledBy, ThreeWayPolicy};
use json_diff::json::{Document, NodeId, NodeKind};
use json_diff::path::Step;
use json_diff::pulumi_value::Scalar;
use resource_diff::normalize;
use resource_diff::rules::{Cost, Scope, Term, Word};

/// The step of a policy that decided.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PolicyStep {
    /// `ignoreChanges` resets it to the state.
    Reset,
    /// Remote already matches the configuration.
    AlreadySet,
    /// All sides are empty.
    Empty,
    /// A scope keyword excludes it.
    Ignored,
    /// It is a user-assigned ID.
    OwnId,
    /// A remote default.
    BackendDefault,
    /// A normalizer makes remote and new equal.
    SameByWords,
    /// The API never returns it.
    MissingInRemote,
    /// Changing it replaces the resource or changes its ID.
    Cost,
    /// No other step decided, so the planned action applies.
    Stated,
    /// No step decided, so the difference is a change.
    Change,
    /// A user override decided.
    Override,
}

/// The decision for one difference.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PolicyDecision {
    pub action: FieldAction,
    /// The reason that the rule gives, or the name of the step.
    pub reason: Option<String>,
    pub step: PolicyStep,
}

/// Converts a field action to a resource action.
pub fn resource_action(action: FieldAction) -> Action {
    match action {
        FieldAction::Skip => Action::NoOp,
        FieldAction::Resize | FieldAction::Update | FieldAction::UpdateId => Action::Update,
        FieldAction::Recreate => Action::Replace,
    }
}

/// One step: its decision, if it has one.
type PolicyRule = fn(&JoinedDifference) -> Option<PolicyDecision>;

/// Scope and equality rules precede the cost step. A value that the API never returns is not drift.
const LATEST: &[PolicyRule] = &[
    reset,
    already_set,
    empty,
    ignored,
    out_of_scope,
    own_id,
    backend_default,
    same_by_words,
    missing_in_remote,
    cost_unless_local,
];

/// The earlier policy: an object with only defaults is a change, and so is a value that the API never returns.
const EARLIER: &[PolicyRule] =
    &[reset, already_set_earlier, empty, ignored, out_of_scope, backend_default_value, same_by_words, cost];

/// Decides by the user's override, then the policy, then the plan, and defaults to an update. Returns `None` if
/// the reason hides the difference.
pub fn decide(
    difference: &JoinedDifference,
    policy: ThreeWayPolicy,
    by_user: Option<&Override>,
    stated: Option<&PolicyDecision>,
) -> Option<PolicyDecision> {
    let decision = match by_user {
        Some(Override { action, reason, .. }) => decision(PolicyStep::Override, *action, reason),
        None => match (by_policy(difference, policy), stated) {
            // If a cost rule asks for a stronger action than the tool planned, keep the planned one: the tool
            // knows more than the rules.
            (Some(PolicyDecision { step: PolicyStep::Cost, action, .. }), Some(stated))
                if stated.action < action =>
            {
                stated.clone()
            }
            (Some(decision), _) => decision,
            (None, Some(stated)) => stated.clone(),
            (None, None) => update(),
        },
    };
    (decision.reason.as_deref() != Some(DROP)).then_some(decision)
}

fn by_policy(difference: &JoinedDifference, policy: ThreeWayPolicy) -> Option<PolicyDecision> {
    let rules = match policy {
        ThreeWayPolicy::Latest => LATEST,
        ThreeWayPolicy::Earlier => EARLIER,
    };
    rules.iter().find_map(|rule| rule(difference))
}

fn update() -> PolicyDecision {
    PolicyDecision { action: FieldAction::Update, reason: None, step: PolicyStep::Change }
}

/// The reason that removes a difference from the report.
const DROP: &str = "!drop";

fn decision(step: PolicyStep, action: FieldAction, reason: &str) -> PolicyDecision {
    PolicyDecision { action, reason: Some(reason.to_owned()), step }
}

fn skip(step: PolicyStep, reason: &str) -> PolicyDecision {
    decision(step, FieldAction::Skip, reason)
}

/// A rule's stated reason, or its keyword.
fn reason(term: &Term) -> &str {
    term.reason().unwrap_or(term.word.entry().name)
}

/// `ignoreChanges`: the configured value counts as the one in state.
fn reset(difference: &JoinedDifference) -> Option<PolicyDecision> {
    difference.is_reset.then(|| skip(PolicyStep::Reset, "ignoreChanges"))
}

fn already_set(difference: &JoinedDifference) -> Option<PolicyDecision> {
    let is_excepted =
        difference.rule(Word::Scope(Scope::IgnoreRemote)).is_some() || difference.is_write_only();
    if is_excepted { None } else { already_set_earlier(difference) }
}

fn already_set_earlier(difference: &JoinedDifference) -> Option<PolicyDecision> {
    (!difference.is_drift).then(|| skip(PolicyStep::AlreadySet, "remote_already_set"))
}

fn empty(difference: &JoinedDifference) -> Option<PolicyDecision> {
    let is_empty = |(document, node): (&Document, Option<NodeId>)| {
        node.is_none_or(|node| is_zero_or_empty(document, node))
    };
    // Other tools tell `false` from an unset value. Their facts say where they do not.
    let is_unset = difference.sides().into_iter().all(is_empty) && !difference.has_provider_facts();
    is_unset.then(|| skip(PolicyStep::Empty, "empty"))
}

/// Null, false, 0, and empty strings, lists and objects.
fn is_zero_or_empty(document: &Document, node: NodeId) -> bool {
    let is_zero = || Scalar::at(document, node).is_some_and(|number| number == Scalar::Number("0".into()));
    normalize::is_empty(document, node) || document.kind(node) == NodeKind::False || is_zero()
}

fn ignored(difference: &JoinedDifference) -> Option<PolicyDecision> {
    let of_side = if difference.is_local { Scope::IgnoreLocal } else { Scope::IgnoreRemote };
    let mut terms =
        [of_side, Scope::Ignore].into_iter().filter_map(|scope| difference.rule(Word::Scope(scope)));
    terms.next().map(|term| skip(PolicyStep::Ignored, reason(term)))
}

/// Scope keywords that apply only to remote values.
const SERVICE_SCOPES: [Scope; 4] = [Scope::Computed, Scope::Optional, Scope::AllowExtra, Scope::IgnoreKeys];

/// A value that provider facts exclude, or a remote-only one that a scope keyword does.
fn out_of_scope(difference: &JoinedDifference) -> Option<PolicyDecision> {
    if let (Some(source), None) = (&difference.settled_by_facts, &difference.same_by_words) {
        return Some(skip(PolicyStep::Ignored, source));
    }

    let [None, Some((_, classification))] = difference.found else { return None };
    if !matches!(classification, Classification::Computed | Classification::Ignored(SettledBy::Scope)) {
        return None;
    }

    let word = SERVICE_SCOPES.into_iter().map(Word::Scope).find(|word| difference.rule(*word).is_some())?;
    Some(skip(PolicyStep::Ignored, word.entry().name))
}

/// Costs beyond a plain update, with their actions.
const COSTS: [(Cost, FieldAction); 2] =
    [(Cost::Immutable, FieldAction::Recreate), (Cost::ChangesId, FieldAction::UpdateId)];

/// A user-assigned ID: only a configuration change has a cost.
fn own_id(difference: &JoinedDifference) -> Option<PolicyDecision> {
    COSTS.into_iter().find_map(|(cost, action)| {
        let term = difference.rule_that(Word::Cost(cost), |term| term.has("local"))?;
        let action = if difference.is_local { action } else { FieldAction::Skip };
        Some(decision(PolicyStep::OwnId, action, reason(term)))
    })
}

/// A backend default, or an object that contains only those.
fn backend_default(difference: &JoinedDifference) -> Option<PolicyDecision> {
    backend_default_value(difference).or_else(|| backend_default_object(difference))
}

fn backend_default_object(difference: &JoinedDifference) -> Option<PolicyDecision> {
    let remote = difference.remote.as_ref()?;
    let node = difference.values.remote?;
    if !difference.is_unset() || remote.kind(node) != NodeKind::Map || remote.len(node) == 0 {
        return None;
    }

    let has_only_defaults = remote.members(node).all(|member| {
        difference
            .has_backend_default(&difference.path.join(Step::Key(remote.text(member.key))), member.value)
    });
    has_only_defaults.then(|| skip(PolicyStep::BackendDefault, "backend_default"))
}

fn backend_default_value(difference: &JoinedDifference) -> Option<PolicyDecision> {
    let node = difference.values.remote?;
    let is_default = difference.is_unset() && difference.has_backend_default(&difference.path, node);
    is_default.then(|| skip(PolicyStep::BackendDefault, "backend_default"))
}

fn same_by_words(difference: &JoinedDifference) -> Option<PolicyDecision> {
    difference.same_by_words.as_deref().map(|words| skip(PolicyStep::SameByWords, words))
}

fn missing_in_remote(difference: &JoinedDifference) -> Option<PolicyDecision> {
    let is_missing = difference.is_write_only() && !difference.is_local;
    is_missing.then(|| skip(PolicyStep::MissingInRemote, "missing_in_remote"))
}

fn cost_unless_local(difference: &JoinedDifference) -> Option<PolicyDecision> {
    cost_where(difference, |term| !term.has("local"))
}

fn cost(difference: &JoinedDifference) -> Option<PolicyDecision> {
    cost_where(difference, |_| true)
}

fn cost_where(difference: &JoinedDifference, is_wanted: fn(&Term) -> bool) -> Option<PolicyDecision> {
    COSTS.into_iter().find_map(|(cost, action)| {
        let term = difference.rule_that(Word::Cost(cost), is_wanted)?;
        Some(decision(PolicyStep::Cost, action, reason(term)))
    })
}
