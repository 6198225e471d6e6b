//! What is odd about dynamic providers: what user code really receives, and what of its answer reaches the engine
//! (upstream: `sdk/python/lib/pulumi/dynamic`, `sdk/nodejs/dynamic`).

use crate::decide::{Documents, ResourceDecision, SiteContext, SiteDecision};
use crate::schema::OldIs;
use crate::tools::pulumi::engine::{DiffChanges, DiffResponse, Language};
use json_diff::diagnostic::{Code, Problem};
use json_diff::json::{Document, NodeId, NodeKind};
use json_diff::kinds::ChangeKind;
use json_diff::pulumi_value::{self, Scalar};

/// The property that holds a dynamic provider's own code.
const CODE: &str = "__provider";

/// What user code receives otherwise than it looks.
pub fn value_problems(language: Language, decision: &ResourceDecision) -> Vec<Problem> {
    let mut problems = Vec::new();
    let mut say = |code, message: String| problems.push(Problem::new(code, message, None));
    if decision.options.old_is == OldIs::Inputs {
        say(
            Code::OldsAreOutputs,
            "diff of a dynamic provider gets what create, update or read returned as olds, and never the old inputs: compare that, with oldIs: \"state\"".to_owned(),
        );
    }
    if language == Language::Python {
        for (_, context) in decision.contexts(SiteDecision::is_finding) {
            let path = context.path();
            if is_float_as_text(&context) {
                let message = format!(
                    "`{path}`: Python gets every number as a float, so str() of 8080 is \"8080.0\"; make an int of it first"
                );
                say(Code::PythonFloat, message);
            } else if is_null_alone(&context) {
                let message = format!(
                    "`{path}`: null members are dropped before Python sees them, so the provider cannot tell null from a missing key"
                );
                say(Code::PythonNullDropped, message);
            }
        }
    }
    problems
}

/// What of the provider's answer does not reach the engine.
pub fn response_problems(
    response: &DiffResponse,
    documents: &Documents,
    decision: &ResourceDecision,
) -> Vec<Problem> {
    let mut problems = Vec::new();
    let mut say = |code, message: &str| problems.push(Problem::new(code, message, None));
    if !response.stables.is_empty() {
        say(
            Code::AnswerDropped,
            "stables of a dynamic provider do not reach the engine: while an update is pending, every output is unknown",
        );
    }
    if !response.result.changed_keys.is_empty() || response.result.detailed.is_some() {
        say(
            Code::AnswerDropped,
            "of a dynamic provider's answer only changes, replaces and deleteBeforeReplace reach the engine: not diffs, nor detailedDiff",
        );
    }
    let is_code_changed =
        decision.properties(SiteDecision::has_effect).iter().any(|property| property == CODE);
    match response.result.changes {
        DiffChanges::None if is_code_changed => say(
            Code::ProviderCodeStale,
            "the provider's code changed, but its Diff says that nothing does: the state keeps the old code, which refresh and delete go on to run",
        ),
        DiffChanges::Unknown if is_code_changed && documents.lifecycle().is_none() => say(
            Code::ProviderCodeCompared,
            "the provider's Diff does not say whether anything changed, so the engine compares the inputs, the provider's code among them",
        ),
        _ => {}
    }
    problems
}

fn scalar(document: &Document, node: Option<NodeId>) -> Option<Scalar<'_>> {
    Scalar::at(document, node?)
}

/// Whether one side is a whole number, and the other the text that Python makes of it as a float.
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
