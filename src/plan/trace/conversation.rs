//! Builds a resource's provider RPC trace from a log.
//!
//! Each request and response is compared as an ordinary pair of documents, so rules and redaction apply.

use super::ReviewedPlan;
use super::evaluate::resource::DependencyEffects;
use super::id::ChangeId;
use crate::model::{ChangeValues, LoggedCall, PulumiDetails, ResourceChange, Section, SideSpans};
use crate::resource::{ProviderAnswers, ReviewedResource, limits};
use crate::schema::diagnostics::first_of;
use crate::schema::{
    Action, CallEnd, Certainty, ChangeKind, Classification, Happens, ProviderCall, ProviderMethod,
    ReallyChanges, SettledBy, Stated, ValueChange,
};
use crate::secrets::shown_values;
use json_diff::diagnostic::{Code, Problem, Span};
use json_diff::path::Path;
use json_diff::pulumi_value;
use resource_diff::engine_keys::is_pulumi_metadata;
use resource_diff::rules::Flag;
use std::collections::BTreeSet;

impl ReviewedPlan {
    /// A resource's provider calls in log order. Empty for other formats.
    pub fn conversation(&self, id: ChangeId) -> Vec<ProviderCall> {
        let Some(change) = self.change(id) else { return Vec::new() };
        (0..change.pulumi.calls.len()).map(|index| self.provider_call(change, index)).collect()
    }

    /// Lost outputs and broken `stables` promises in all logged `Update` calls.
    pub(super) fn update_problems(&self) -> Vec<Problem> {
        let mut problems = Vec::new();
        for change in self.changes() {
            for problem in (0..change.pulumi.calls.len()).flat_map(|index| self.check_update(change, index)) {
                problems.push(Problem {
                    message: format!("`{}`: {}", change.address, problem.message),
                    ..problem
                });
            }
        }
        first_of(problems.into_iter(), "problems with Update responses are not listed.")
    }

    /// Checks the response to a completed `Update` against the prior state.
    fn check_update(&self, change: &ResourceChange, index: usize) -> Vec<Problem> {
        let call = &change.pulumi.calls[index];
        let is_completed =
            call.method == ProviderMethod::Update && call.end == CallEnd::Answered && !call.is_preview;
        if !is_completed {
            return Vec::new();
        }

        let Some(state) = call.values.state else { return Vec::new() };
        let values = SideSpans { old: Some(state), new: call.values.new, ..SideSpans::default() };
        let Some(reviewed) = self.review_call(change, call, values) else { return Vec::new() };

        let diff = change.pulumi.calls[..index].iter().rfind(|call| call.method == ProviderMethod::Diff);
        let mut stables: BTreeSet<String> = diff.iter().flat_map(|diff| diff.stables.clone()).collect();
        stables.extend(reviewed.decision().sites.flagged(reviewed.documents.pair(), Flag::Stable).concat());

        // Collect the properties that the response must keep. An input that was removed from the
        // configuration is not among them.
        let mut expected: BTreeSet<String> = call.values.state_paths.iter().map(Path::first_name).collect();
        let read = |span| {
            pulumi_value::read_part(&self.inputs.plan.source, span, limits(self.inputs.options.limits)).ok()
        };
        expected.extend(call.values.old.and_then(read).map_or_default(|news| news.property_names()));

        let mut problems = Vec::new();
        for (_, context) in
            reviewed.decision().sites.contexts(|site| !matches!(site.classification, Classification::Same(_)))
        {
            let name = context.property();
            if name.starts_with("__") || context.differences.plain(context.site) != Classification::Different
            {
                continue;
            }
            if context.of_property().new.is_none() && expected.remove(&name) {
                let message = format!("Update did not return `{name}`, so it is removed from the state");
                problems.push(Problem::new(Code::OutputLost, message, None));
            } else if stables.remove(&name) {
                let message = format!(
                    "Update changed `{name}`, which was declared stable; dependents were planned with the old value"
                );
                problems.push(Problem::new(Code::StableChanged, message, None));
            }
        }
        problems
    }

    fn review_call(
        &self,
        change: &ResourceChange,
        call: &LoggedCall,
        values: SideSpans,
    ) -> Option<ReviewedResource> {
        let is_diff = call.method == ProviderMethod::Diff;
        let ignore_changes = if is_diff { call.ignore_changes.clone() } else { Vec::new() };
        let exchange = ResourceChange {
            values: ChangeValues::Pair(values),
            pulumi: PulumiDetails { ignore_changes, ..PulumiDetails::default() },
            // Use the provider's replace paths, so the rules need not repeat them.
            replace_paths: if is_diff { change.replace_paths.clone() } else { Vec::new() },
            secrets: change.secrets.clone(),
            ..ResourceChange::new(
                change.tool,
                Section::Planned,
                change.address.clone(),
                change.r#type.clone(),
            )
        };
        self.inputs.review_change(&exchange, &DependencyEffects::default()).ok()
    }

    fn provider_call(&self, change: &ResourceChange, index: usize) -> ProviderCall {
        let call = &change.pulumi.calls[index];
        let reviewed = self.review_call(change, call, call.values.clone());
        let (happens, mut disagreements) = match (&reviewed, call.provider_diff) {
            (Some(reviewed), Some(response)) => self.diff_answer(response, reviewed),
            (Some(_), None) => (deletion_found_by(call), Vec::new()),
            (None, _) => (None, Vec::new()),
        };
        disagreements.extend(self.check_update(change, index).into_iter().map(|problem| problem.message));

        ProviderCall {
            method: call.method,
            end: call.end,
            preview: call.is_preview,
            has_old: call.has_old,
            refused: call.refused.clone(),
            ignore_changes: call.ignore_changes.clone(),
            happens,
            disagreements,
            changes: reviewed.as_ref().map_or_default(value_changes),
        }
    }

    /// The action that a `Diff` response states, and the messages on where it disagrees with the values.
    fn diff_answer(&self, response: Span, reviewed: &ReviewedResource) -> (Option<Happens>, Vec<String>) {
        let text = self.inputs.plan.source.slice(response).as_bytes().to_vec();
        let (answers, _) = ProviderAnswers::read(Some(text), None, limits(self.inputs.options.limits));
        let stated = answers.stated(&reviewed.documents, reviewed.decision());
        let happens = stated.map(|stated| stated.happens(Certainty::Definite));

        // If no value is known to change, the provider may be right to report no change, so do not say that
        // it skipped an update.
        let mut disagreements = answers.disagreements(&reviewed.documents, reviewed.decision());
        if may_be_equivalent(reviewed) {
            disagreements.retain(|diagnostic| diagnostic.code != Code::UpdateSkipped.as_str());
        }

        (happens, disagreements.into_iter().map(|diagnostic| diagnostic.message).collect())
    }
}

/// A deletion, if the call is a `Read` that found no resource.
fn deletion_found_by(call: &LoggedCall) -> Option<Happens> {
    let is_gone =
        call.method == ProviderMethod::Read && call.end == CallEnd::Answered && call.values.new.is_none();
    is_gone.then(|| Stated::of(Action::Delete).happens(Certainty::Definite))
}

/// Whether each difference has no effect, or may be another spelling of the same value.
fn may_be_equivalent(reviewed: &ReviewedResource) -> bool {
    reviewed.independent(reviewed.differences()).iter().all(|difference| match difference.class {
        Classification::Different => difference.really_changes() != ReallyChanges::Yes,
        class => !class.has_effect(),
    })
}

/// The values that a call changes, except state-only properties and Pulumi's internal keys.
fn value_changes(reviewed: &ReviewedResource) -> Vec<ValueChange> {
    let is_change = |classification, kind| match classification {
        Classification::Same(SettledBy::BuiltIn) | Classification::Unmanaged => false,
        // An unknown value may be unchanged, but an addition or removal is still a change.
        Classification::Unknown => kind != ChangeKind::Update,
        _ => true,
    };
    let contexts = reviewed.decision().sites.contexts(|_| true);
    let changed = contexts.filter(|(decision, context)| {
        is_change(decision.classification, context.site.kind) && !context.has_key(&is_pulumi_metadata)
    });
    let change = |context| {
        let masked = reviewed.explained.masking.unrevealed_reason(&context);
        let [old, new] = shown_values(&context, masked);
        ValueChange { path: context.path().to_string(), kind: context.site.kind, old, new }
    };
    changed.map(|(_, context)| change(context)).collect()
}
