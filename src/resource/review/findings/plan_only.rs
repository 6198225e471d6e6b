//! Findings for paths that the plan marks as changed without a visible difference.

use crate::model::node_at;
use crate::resource::review::differences::AssessedDifference;
use crate::resource::review::explained_decision::ExplainedDecision;
use crate::resource::verdict::{Documents, PlanMismatch, ResourceDecision};
use crate::schema::diagnostics::range;
use crate::schema::{Cause, Classification, Finding, MaskReason, OldIs, ReallyChanges, ShownValue};
use crate::secrets::{holds_secret, shown_value};
use json_diff::json::{Document, LineIndex, NodeId, NodeKind};
use json_diff::kinds::{ChangeKind, ValueType};
use json_diff::path::Path;

pub fn count(decision: &ResourceDecision) -> u32 {
    (decision.mismatch.unseen_replace_paths.len() + decision.mismatch.unseen_changed_paths.len()) as u32
}

pub fn assess_differences(decision: &ResourceDecision, documents: &Documents) -> Vec<AssessedDifference> {
    let PlanMismatch { unseen_replace_paths, unseen_changed_paths, .. } = &decision.mismatch;
    let assess = |path: &Path, forces_replace| {
        let is_secret = decision.plan_metadata.secrets.paths().meet(path);
        let sides = sides(documents, path);
        let holds_secret = |(document, node): &ValueAt| node.is_some_and(|node| holds_secret(document, node));
        let (class, cause) = if sides.iter().all(|(document, node)| is_none(document, *node)) {
            (if is_secret { Classification::Masked } else { Classification::Unknown }, Cause::WriteOnly)
        } else if is_secret || sides.iter().any(holds_secret) {
            (Classification::Masked, Cause::Masked)
        } else {
            (Classification::Unknown, Cause::Contract)
        };
        let kind = match sides {
            _ if !decision.plan_metadata.marked_nulls.end_at(path) => ChangeKind::Update,
            [(_, None), _] => ChangeKind::Add,
            _ => ChangeKind::Delete,
        };

        let assessment = ReallyChanges::Unknown.into();
        AssessedDifference {
            kind,
            forces_replace,
            ..AssessedDifference::new(path.clone(), class, cause, assessment)
        }
    };
    let replacing = unseen_replace_paths.iter().map(|path| assess(path, true));
    replacing.chain(unseen_changed_paths.iter().map(|path| assess(path, false))).collect()
}

type ValueAt<'d> = (&'d Document, Option<NodeId>);

fn sides<'d>(documents: &'d Documents, path: &Path) -> [ValueAt<'d>; 2] {
    [&*documents.old, &*documents.new].map(|document| (document, node_at(document, path)))
}

/// Builds the finding for a path that the plan marks as changed, although the values show no difference.
pub fn finding(
    explained: &ExplainedDecision,
    documents: &Documents,
    assessed: &AssessedDifference,
) -> Finding {
    let AssessedDifference { path, cause, .. } = assessed;
    let decision = &explained.decision;

    let sides = sides(documents, path);
    let reasons = sides
        .map(|(document, _)| explained.masking.reason_at(decision.sites.differences.rules(), document, path));
    let masked = [MaskReason::Declared, MaskReason::Guessed]
        .into_iter()
        .find(|reason| reasons.contains(&Some(*reason)));
    // If the text omits every member, show no value, because it would look empty.
    let [old, new] = if documents.sides().iter().all(|side| side.hides_all_members(path)) {
        [None, None]
    } else {
        sides.map(|(document, node)| node.map(|node| shown(document, node, masked)))
    };

    let name = path.to_string();
    let [has_old, has_new] =
        sides.map(|(document, node)| node.is_some_and(|node| document.kind(node) != NodeKind::Null));
    let is_output = decision.options.old_is == Some(OldIs::State) && has_old && !has_new;
    let message = match cause {
        _ if is_output => format!("`{name}` is in the state, but is not an input."),
        Cause::WriteOnly => {
            format!("`{name}` is marked as changed, but the plan omits its value.")
        }
        Cause::Masked => format!("`{name}` changes (sensitive value)."),
        _ if decision.plan_metadata.reformatted.meet(path) => {
            format!("Only the whitespace of `{name}` changes.")
        }
        _ if decision.plan_metadata.gaps.is_some() => {
            format!("`{name}` is marked as changed, but the text does not show the difference.")
        }
        _ => format!(
            "`{name}` is marked as changed, but both values look identical. The difference may be one that \
             JSON cannot show, such as list versus set."
        ),
    };
    Finding { old, new, ..assessed.finding(message) }
}

fn is_none(document: &Document, node: Option<NodeId>) -> bool {
    node.is_none_or(|node| document.kind(node) == NodeKind::Null)
}

fn shown(document: &Document, node: NodeId, masked: Option<MaskReason>) -> ShownValue {
    let shown = shown_value(document, node, false, masked);
    let is_null = shown.r#type == ValueType::Null;
    let span = document.span(node);
    let range = document.source().has(span).then(|| range(&LineIndex::new(document.source()), span));
    ShownValue { range, masked: if is_null { None } else { shown.masked }, ..shown }
}
