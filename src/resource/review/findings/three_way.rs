//! Builds the findings of a three-way comparison.

use crate::model::node_at;
use crate::resource::explain::{self, Assessor, Observation};
use crate::resource::review::differences::AssessedDifference;
use crate::resource::review::explained_decision::{DisplayContext, masking};
use crate::resource::verdict::{
    FieldDecision, JoinedDifference, PolicyDecision, PolicyStep, ResourceDecision, ThreeNodes, ThreeSides,
    ThreeWay,
};
use crate::schema::diagnostics::range;
use crate::schema::{
    Cause, ChangedBy, Classification, FieldAction, Finding, MaskReason, ReallyChanges, SettledBy, Settlement,
    ShownValue,
};
use crate::secrets::{Masking, holds_secret, shown_value, shown_values};
use json_diff::json::{Document, LineIndex, NodeId};
use json_diff::kinds::ChangeKind;
use json_diff::path::Path;
use json_diff::pulumi_value;
use resource_diff::decide::SiteContext;
use resource_diff::rules::Scope;

pub struct ThreeWayReader<'d> {
    three_way: &'d ThreeWay,
    local: &'d ResourceDecision,
    /// Redaction for local changes and for drift.
    masking: [Option<Masking>; 2],
    /// One for the local differences and one for the drift.
    assessors: [Assessor; 2],
    lines: ThreeLineIndexes<'d>,
}

impl<'d> ThreeWayReader<'d> {
    pub fn new(ThreeSides { local, three_way, .. }: ThreeSides<'d>, display: &DisplayContext) -> Self {
        let masking =
            [Some(masking(local, display)), three_way.drift.as_ref().map(|drift| masking(drift, display))];
        let assessors = [Assessor::new(local), Assessor::new(local)];
        ThreeWayReader { three_way, local, assessors, masking, lines: ThreeLineIndexes::default() }
    }

    pub fn fields(&self) -> &'d [FieldDecision] {
        &self.three_way.fields
    }

    /// Assesses a field as old versus new and as remote versus new, and keeps the result that is closer to a real
    /// change.
    pub fn assess(&self, field: &FieldDecision) -> AssessedDifference {
        let FieldDecision { difference, decision, class, .. } = field;
        let contexts = self.three_way.contexts(self.local, difference);
        let [local_context, drift_context] = contexts;
        let context = local_context.or(drift_context);

        let is_unevaluated = *class == Classification::Different
            && context.is_some()
            && contexts
                .iter()
                .flatten()
                .all(|context| explain::is_unevaluated(context, &self.local.plan_metadata));
        let cause = if is_unevaluated {
            Cause::Unknown
        } else {
            cause(decision, context.as_ref(), drift_context.as_ref(), *class)
        };

        let assess = |(context, assessor): (&Option<SiteContext>, &Assessor)| {
            Some(assessor.assess(&Observation {
                context: context.as_ref()?,
                class: *class,
                cause,
                suggestion: None,
                is_masked: &|| self.masked(difference, &contexts).is_some(),
            }))
        };
        let assessments = contexts.iter().zip(&self.assessors).filter_map(assess);
        let assessment =
            assessments.max_by_key(|assessment| assessment.really_changes).unwrap_or_else(|| match class {
                Classification::Different => ReallyChanges::Yes.into(),
                Classification::Same(_) => ReallyChanges::No.into(),
                _ => ReallyChanges::Unknown.into(),
            });

        AssessedDifference {
            kind: kind(difference),
            side: side(difference),
            forces_replace: decision.action == FieldAction::Recreate && !self.three_way.is_gone(),
            ..AssessedDifference::new(difference.path.clone(), *class, cause, assessment)
        }
    }

    pub fn finding(&self, field: &'d FieldDecision, assessed: &AssessedDifference) -> Finding {
        let FieldDecision { difference, decision, class, .. } = field;
        let contexts = self.three_way.contexts(self.local, difference);
        let masked = self.masked(difference, &contexts);
        let [old, new, remote] = self.lines.shown(difference, &self.three_way.remote, masked, &contexts);
        let shown = [old.as_ref(), new.as_ref(), remote.as_ref()];
        let message = sentence(difference, decision, *class, assessed.side, shown);
        Finding {
            action: Some(decision.action),
            reason: decision.reason.clone(),
            settled_by: (decision.action == FieldAction::Skip).then(|| settlement(difference, decision)),
            old,
            new,
            remote,
            ..assessed.finding(message)
        }
    }

    /// Why the values must be redacted. A secret on one side is secret on all: another may hold it in plain text.
    fn masked(
        &self,
        difference: &JoinedDifference,
        contexts: &[Option<SiteContext>; 2],
    ) -> Option<MaskReason> {
        let documents: [&Document; 3] = [&difference.old, &difference.new, &self.three_way.remote];
        let is_marked = |document: &Document| !document.marks_within(document.root()).is_empty();
        let local = self.masking[0].as_ref();
        let is_revealed = contexts.iter().flatten().zip(local).any(|(context, masking)| {
            masking.unrevealed_reason(context).is_none() && masking.reason(context).is_some()
        });
        let is_declared =
            |document: &Document| is_marked(document) && is_declared(document, &difference.path);
        if !is_revealed && documents.into_iter().any(is_declared) {
            return Some(MaskReason::Declared);
        }
        let mut reasons = contexts
            .iter()
            .zip(&self.masking)
            .map(|(context, masking)| masking.as_ref()?.unrevealed_reason(context.as_ref()?));
        reasons.find_map(|reason| reason)
    }
}

/// Whether a document marks a secret at, above or below a path.
pub fn is_declared(document: &Document, path: &Path) -> bool {
    (0..=path.0.len()).any(|length| {
        let node = node_at(document, &Path(path.0[..length].to_vec()));
        let is_end = length == path.0.len();
        node.is_some_and(|node| {
            pulumi_value::is_declared_secret(document, node) || (is_end && holds_secret(document, node))
        })
    })
}

/// The change kind: the old value (or, for drift, the remote one) against the new one.
fn kind(difference: &JoinedDifference) -> ChangeKind {
    let ThreeNodes { old, new, remote } = difference.values;
    let now = if difference.is_local { old } else { remote };
    match (now, new) {
        (None, Some(_)) => ChangeKind::Add,
        (Some(_), None) => ChangeKind::Delete,
        _ => ChangeKind::Update,
    }
}

fn side(difference: &JoinedDifference) -> ChangedBy {
    match (difference.is_local, difference.is_drift) {
        (true, true) if difference.is_recorded() => ChangedBy::Local,
        (true, true) => ChangedBy::Both,
        (true, false) => ChangedBy::Local,
        (false, _) => ChangedBy::Remote,
    }
}

/// Maps a plan's reasons for skipping a difference to causes.
const STATED: [(&str, Cause); 3] = [
    ("backend_default", Cause::BackendFilled),
    ("missing_in_remote", Cause::WriteOnly),
    ("empty", Cause::Empty),
];

/// The cause implied by the policy step that decided a field.
fn cause(
    decision: &PolicyDecision,
    context: Option<&SiteContext>,
    drift_context: Option<&SiteContext>,
    class: Classification,
) -> Cause {
    match decision.step {
        PolicyStep::BackendDefault => Cause::BackendFilled,
        PolicyStep::MissingInRemote => Cause::WriteOnly,
        PolicyStep::Empty => Cause::Empty,
        PolicyStep::SameByWords => drift_context.map_or(Cause::Real, |context| {
            explain::cause(context, Classification::Same(SettledBy::Rule), None)
        }),
        PolicyStep::Stated if decision.action == FieldAction::Skip => {
            let reason = decision.reason.as_deref();
            let known = STATED.iter().find(|(name, _)| reason == Some(*name));
            known.map_or(Cause::Real, |(_, cause)| *cause)
        }
        PolicyStep::Stated | PolicyStep::Change | PolicyStep::Cost => {
            context.map_or(Cause::Real, |context| explain::cause(context, class, None))
        }
        PolicyStep::AlreadySet
        | PolicyStep::Ignored
        | PolicyStep::OwnId
        | PolicyStep::Override
        | PolicyStep::Reset => Cause::Real,
    }
}

fn settlement(difference: &JoinedDifference, decision: &PolicyDecision) -> Settlement {
    let kind = match decision.step {
        PolicyStep::AlreadySet | PolicyStep::Empty => SettledBy::BuiltIn,
        PolicyStep::SameByWords => SettledBy::Rule,
        PolicyStep::Override | PolicyStep::Reset => SettledBy::Option,
        _ => SettledBy::Scope,
    };
    let is_by_rule = matches!(kind, SettledBy::Rule | SettledBy::Scope);
    let source = difference.settled_by_facts.as_deref().filter(|_| is_by_rule).map(str::to_owned);
    Settlement { kind, text: decision.reason.clone().unwrap_or_default(), source, server_set: None }
}

/// The message of a three-way finding: its three values, and the reason for the decision.
fn sentence(
    difference: &JoinedDifference,
    decision: &PolicyDecision,
    class: Classification,
    side: ChangedBy,
    shown: [Option<&ShownValue>; 3],
) -> String {
    let [old, new, remote] = explain::value_names(shown);
    let value = |text: Option<String>| text.unwrap_or_else(|| "missing".to_owned());
    let reason = decision.reason.as_deref().unwrap_or_default();

    let meaning = match (decision.step, decision.action) {
        (PolicyStep::AlreadySet, _) if new.is_none() => "; it is already absent remotely".to_owned(),
        (PolicyStep::AlreadySet, _) => "; the remote value already matches".to_owned(),
        (PolicyStep::Empty, _) => "; an empty value is treated as unset".to_owned(),
        (PolicyStep::BackendDefault, _) => "; the cloud API set a default".to_owned(),
        (PolicyStep::MissingInRemote, _) => "; the cloud API never returns it".to_owned(),
        (PolicyStep::SameByWords, _) => format!("; the last two are equivalent under `{reason}`"),
        (PolicyStep::Override, action) => {
            because(&format!("; an override sets the action to {}", action.as_str()), reason)
        }
        (PolicyStep::Stated, FieldAction::Skip) => because("; no action is planned", reason),
        (_, FieldAction::Skip) => because("; a rule ignores the difference", reason),
        (_, FieldAction::Recreate) => because(". Forces replacement", reason),
        (_, FieldAction::UpdateId) => because(". This changes the resource's ID", reason),
        _ if class == Classification::Masked => "; redacted values cannot be compared".to_owned(),
        _ if class == Classification::Unknown => {
            "; the value is known only after apply and may be unchanged".to_owned()
        }
        _ => match side {
            ChangedBy::Local => ". The configuration changed".to_owned(),
            ChangedBy::Remote => ". It drifted, and applying the configuration reverts it".to_owned(),
            ChangedBy::Both => ". The configuration changed and the remote value drifted".to_owned(),
        },
    };

    let path = difference.path.to_string();
    let whole = if path.is_empty() { "The document".to_owned() } else { format!("`{path}`") };
    format!(
        "{whole} is {} in state, {} in the configuration and {} remotely{meaning}.",
        value(old),
        value(new),
        value(remote)
    )
}

/// Appends the reason, if there is one.
fn because(what: &str, reason: &str) -> String {
    if reason.is_empty() { what.to_owned() } else { format!("{what}: {reason}") }
}

/// Lazy line indexes for the three documents.
#[derive(Default)]
struct ThreeLineIndexes<'d> {
    indexes: [std::cell::OnceCell<LineIndex<'d>>; 3],
}

impl<'d> ThreeLineIndexes<'d> {
    /// The old, new and remote values for display, with their ranges. Embedded values have no range.
    fn shown(
        &self,
        difference: &'d JoinedDifference,
        remote: &'d Document,
        masked: Option<MaskReason>,
        [local_context, drift_context]: &[Option<SiteContext>; 2],
    ) -> [Option<ShownValue>; 3] {
        let ThreeNodes { old, new, remote: at_remote } = difference.values;
        if old.is_none() && new.is_none() && at_remote.is_none() {
            // A difference inside an embedded document has no node in the three documents, so take its values
            // from the local and drift comparisons.
            let values = |context: &Option<SiteContext>| match context {
                Some(context) => shown_values(context, masked),
                None => [None, None],
            };
            let [old, new] = values(local_context);
            let [remote, new_in_drift] = values(drift_context);
            return [old, new.or(new_in_drift), remote];
        }

        let mut contexts = [local_context, drift_context].into_iter().flatten();
        let is_hashed = contexts.any(|context| context.resolved().scope(Scope::Hashed).is_some());
        let shown = |side: usize, document: &'d Document, node: Option<NodeId>| {
            let node = node?;
            let lines = self.indexes[side].get_or_init(|| document.line_index());
            Some(ShownValue {
                range: Some(range(lines, document.span(node))),
                ..shown_value(document, node, is_hashed, masked)
            })
        };
        [shown(0, &difference.old, old), shown(1, &difference.new, new), shown(2, remote, at_remote)]
    }
}
