//! Reads the digest from `pulumi preview --json` (upstream: `pkg/display/json.go`).

use super::errors::{RunErrors, distrust_protection, is_error};
use super::step::{PreviewStep, Spelling, Steps};
use super::unchecked::UncheckedUpdates;
use crate::read::tools::common::builder::PlanBuilder;
use json_diff::diagnostic::Code;
use json_diff::sort::Gather;
use resource_diff::syntax::cursor::{Cursor, documents};
use std::collections::BTreeSet;

/// Stands for the provider's own warning, which may hold secrets.
pub const PARTIAL_PREVIEW: &str =
    "Pulumi warns that the preview is incomplete, so some resources may not be listed";

/// Whether a warning says that a provider could not preview everything, as for a Helm chart with unknown inputs.
pub fn is_partial_preview_warning(message: &str) -> bool {
    message.contains("review is incomplete")
}

pub fn warns_of_partial_preview(diagnostic: Cursor) -> bool {
    diagnostic.text_of("severity").as_deref() == Some("warning")
        && diagnostic.text_of("message").is_some_and(|message| is_partial_preview_warning(&message))
}

/// Records the stack's configuration, in which a password need not be marked. A key's namespace says nothing about its value.
pub fn add_configuration(builder: &mut PlanBuilder, holder: Cursor) {
    for (key, value) in holder.members_of("config") {
        let name = key.split_once(':').map_or(key.as_str(), |(_, name)| name);
        builder.named_values.push((name.to_owned(), value.span()));
    }
}

/// Adds the steps of `pulumi preview --json` to the plan, as planned changes or as drift.
pub fn read(builder: &mut PlanBuilder, roots: &[Cursor]) {
    let mut steps = Steps::default();
    let mut errors = RunErrors::default();
    let mut unchecked = UncheckedUpdates::default();
    let mut is_partial = false;
    let mut has_refresh = false;
    for digest in documents(roots) {
        add_configuration(builder, digest);
        builder.expect_list(digest, "steps");
        let read: Vec<_> = digest
            .elements_of("steps")
            .filter_map(|step| PreviewStep::read(builder, step, Spelling::Preview))
            .collect();
        report_missing_steps(builder, digest);

        has_refresh |= is_refresh_only(&read, digest);
        let gone = vanished_objects(&read, digest);
        for (index, step) in read.into_iter().enumerate() {
            if gone.contains(&index) || step.finds_drift(builder.source) {
                let drift = step.drift(builder);
                builder.changes.push(drift);
            } else {
                steps.add(step);
            }
        }
        digest.elements_of("diagnostics").filter(|each| is_error(*each)).for_each(|error| errors.add(error));
        digest.elements_of("diagnostics").for_each(|each| unchecked.add_diagnostic(each));
        is_partial |= digest.elements_of("diagnostics").any(warns_of_partial_preview);
    }
    if is_partial {
        builder.report(Code::PreviewPartial, PARTIAL_PREVIEW, None);
    }
    errors.report(builder);
    steps.push_changes(builder);
    if !errors.has_refusal() {
        distrust_protection(&mut builder.changes);
    }
    builder.problems.extend(unchecked.mark(&mut builder.changes));
    builder.stacks.values_mut().for_each(|stack| stack.omits_unchanged = !has_refresh);
    builder.report_plan_count(roots.len());
}

/// Whether a summary counts more changes of some operation than the input lists.
pub fn counts_more(summary: Option<Cursor>, listed: &dyn Fn(&str) -> usize) -> bool {
    ["create", "update", "replace", "delete"].into_iter().any(|op| {
        let counted = summary.and_then(|counts| counts.get(op)?.json().parse().ok());
        counted > Some(listed(op))
    })
}

fn report_missing_steps(builder: &mut PlanBuilder, digest: Cursor) {
    let ops: Vec<String> = digest.elements_of("steps").filter_map(|step| step.text_of("op")).collect();
    let listed = |op: &str| ops.iter().filter(|each| *each == op).count();

    let message = if digest.has("stdout") && !digest.has("steps") {
        "a `PreviewResult` has no steps: pass its `stdout`, or the events that `onEvent` receives"
    } else if counts_more(digest.get("changeSummary"), &listed) {
        "the preview is incomplete: its summary counts more changes than it contains"
    } else {
        return;
    };
    builder.report(Code::PlanIncomplete, message, digest.span_of("changeSummary"));
}

/// The `delete` steps which say that a refresh found the object gone.
fn vanished_objects(steps: &[PreviewStep], digest: Cursor) -> BTreeSet<usize> {
    if !is_refresh_only(steps, digest) {
        return refresh_deletions(steps, digest);
    }

    let is_gone = |index: &usize| steps[*index].op == "delete";
    (0..steps.len()).filter(is_gone).gather()
}

/// Another command has a second step for the stack itself, unless it fails first or destroys only some resources.
fn is_refresh_only(steps: &[PreviewStep], digest: Cursor) -> bool {
    let of_stack: Vec<&PreviewStep> = steps.iter().filter(|step| step.is_stack()).collect();
    let is_stack_refreshed = !of_stack.is_empty() && of_stack.iter().all(|step| step.op == "refresh");
    let has_only_results = steps.iter().all(|step| matches!(&*step.op, "refresh" | "update" | "delete"));

    let has_error = digest.elements_of("diagnostics").any(is_error);

    is_stack_refreshed && has_only_results && !has_error && !deletes_refreshed_object(steps)
}

/// The result of a refresh overwrites its step. If both remain, the refresh found the object, and its deletion is planned.
fn deletes_refreshed_object(steps: &[PreviewStep]) -> bool {
    let urns_of = |op| steps.iter().filter(move |step| step.op == op).map(|step| step.urn.as_str());
    let refreshed: BTreeSet<&str> = urns_of("refresh").gather();
    urns_of("delete").any(|urn| refreshed.contains(urn))
}

/// Finds `delete` steps that precede a `create` of the same URN: a refresh found the object gone. The summary must
/// confirm this by not counting them as deletions.
fn refresh_deletions(steps: &[PreviewStep], digest: Cursor) -> BTreeSet<usize> {
    let (mut created, mut gone, mut planned) = (BTreeSet::new(), BTreeSet::new(), 0);
    for (index, step) in steps.iter().enumerate().rev() {
        if step.op == "create" {
            created.insert(&step.urn);
        } else if step.op == "delete" && step.deposed_id().is_none() && created.contains(&step.urn) {
            gone.insert(index);
        } else if step.op == "delete" {
            planned += 1;
        }
    }
    let counted = digest
        .get("changeSummary")
        .and_then(|summary| summary.get("delete").map_or("0", Cursor::json).parse::<usize>().ok());
    if counted.is_some_and(|counted| counted <= planned) { gone } else { BTreeSet::new() }
}
