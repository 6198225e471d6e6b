//! Diagnoses dynamic provider pitfalls: altered inputs and dropped response fields (upstream:
//! `sdk/python/lib/pulumi/dynamic`, `sdk/nodejs/dynamic`).

use crate::model::dynamic_provider::Language;
use crate::providers::pulumi_engine::{DiffChanges, DiffResponse};
use crate::resource::verdict::{Documents, ResourceDecision};
use crate::schema::OldIs;
use json_diff::diagnostic::{Code, Problem};
use json_diff::json::{Document, NodeId, NodeKind};
use json_diff::kinds::ChangeKind;
use json_diff::pulumi_value::{self, Scalar};
use resource_diff::decide::{SiteContext, SiteDecision};
use resource_diff::engine_keys::PROVIDER_CODE;

/// Reports values altered on the way to user code.
pub fn value_problems(language: Language, decision: &ResourceDecision) -> Vec<Problem> {
    let mut problems = Vec::new();
    let mut report = |code, message: String| problems.push(Problem::new(code, message, None));

    if decision.options.old_is != Some(OldIs::State) {
        report(
            Code::OldsAreOutputs,
            "a dynamic provider's diff receives the outputs of create, update or read as olds, not the old \
             inputs; compare those outputs with oldIs: \"state\""
                .to_owned(),
        );
    }

    if language == Language::Python {
        for (_, context) in decision.sites.contexts(SiteDecision::is_finding) {
            let path = context.path();
            if is_float_as_text(&context) {
                let message = format!(
                    "`{path}`: Python providers receive every number as a float, so str() turns 8080 into \
                     \"8080.0\"; convert it with int() first"
                );
                report(Code::PythonFloat, message);
            } else if is_null_alone(&context) {
                let message = format!(
                    "`{path}`: Python providers do not receive null properties, so they cannot distinguish \
                     null from a missing key"
                );
                report(Code::PythonNullDropped, message);
            }
        }
    }
    problems
}

/// Reports response fields that never reach the engine.
pub fn response_problems(
    response: &DiffResponse,
    documents: &Documents,
    decision: &ResourceDecision,
) -> Vec<Problem> {
    let mut problems = Vec::new();
    let mut report = |code, message: &str| problems.push(Problem::new(code, message, None));

    if !response.stables.is_empty() {
        report(
            Code::AnswerDropped,
            "the engine does not receive a dynamic provider's stables, so every output is unknown while an \
             update is pending",
        );
    }
    if !response.result.changed_keys.is_empty() || response.result.detailed.is_some() {
        report(
            Code::AnswerDropped,
            "the engine receives only changes, replaces and deleteBeforeReplace from a dynamic provider; \
             diffs and detailedDiff are dropped",
        );
    }

    let is_code_changed =
        decision.sites.properties(SiteDecision::has_effect).iter().any(|property| property == PROVIDER_CODE);
    match response.result.changes {
        DiffChanges::None if is_code_changed => report(
            Code::ProviderCodeStale,
            "the provider's code changed, but Diff reports no changes; refresh and delete will keep running \
             the old code stored in state",
        ),
        DiffChanges::Unknown if is_code_changed && documents.lifecycle().is_none() => report(
            Code::ProviderCodeCompared,
            "the Diff response omits `changes`, so the engine compares the inputs, including the provider's \
             serialized code",
        ),
        _ => {}
    }
    problems
}

fn scalar(document: &Document, node: Option<NodeId>) -> Option<Scalar<'_>> {
    Scalar::at(document, node?)
}

/// Whether one side is an integer and the other is Python's `str()` of it as a float.
fn is_float_as_text(context: &SiteContext) -> bool {
    let (old, new) = (scalar(context.documents.old, context.old), scalar(context.documents.new, context.new));
    let Some((old, new)) = old.zip(new) else { return false };
    let is_pair = |text: &Scalar, number: &Scalar| {
        let whole = text.as_text().and_then(|text| text.strip_suffix(".0"));
        matches!((whole, number), (Some(whole), Scalar::Number(written)) if pulumi_value::same_number(whole, written))
    };
    is_pair(&old, &new) || is_pair(&new, &old)
}

/// Whether a member is null on one side and missing on the other.
fn is_null_alone(context: &SiteContext) -> bool {
    let is_null = |document: &Document, node: Option<NodeId>| {
        node.is_some_and(|node| document.kind(node) == NodeKind::Null)
    };
    match context.site.kind {
        ChangeKind::Add => is_null(context.documents.new, context.new),
        ChangeKind::Delete => is_null(context.documents.old, context.old),
        ChangeKind::Update | ChangeKind::Move => false,
    }
}
