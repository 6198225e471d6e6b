//! Reads engine events, as JSON Lines or `{"events": [...]}` (upstream: `sdk/go/common/apitype/events.go`).

use super::errors::{RunErrors, distrust_protection, is_error};
use super::preview::{PARTIAL_PREVIEW, counts_more, warns_of_partial_preview};
use super::step::{PreviewStep, Spelling, Steps};
use super::unchecked::UncheckedUpdates;
use crate::read::tools::common::builder::PlanBuilder;
use json_diff::diagnostic::Code;
use json_diff::json::NodeKind;
use resource_diff::syntax::cursor::{Cursor, documents};
use std::collections::BTreeMap;

/// Adds the steps of an engine event stream to the plan, and reports a failed or incomplete run.
pub fn read(builder: &mut PlanBuilder, roots: &[Cursor]) {
    let mut steps = Steps::default();
    let events = || documents(roots).into_iter().flat_map(events_in);
    for event in events() {
        if let Some(step) = step(builder, event, "resourcePreEvent") {
            steps.add(step);
        } else if let Some(step) = step(builder, event, "resOutputsEvent") {
            complete_step(builder, &mut steps, step);
        } else if let Some(prelude) = event.get("preludeEvent") {
            super::preview::add_configuration(builder, prelude);
        }
    }

    let mut errors = RunErrors::default();
    events().filter_map(error_in).for_each(|error| errors.add(error));
    errors.report(builder);

    // Pulumi ends every stream with `cancelEvent`, so it means an interruption only if there is no summary.
    let has = |name| events().any(|event| event.has(name));
    if has("cancelEvent") && !has("summaryEvent") {
        let message = "the run was interrupted, so changes may be missing";
        builder.report(Code::PlanIncomplete, message, None);
    } else if errors.is_empty() && is_truncated(events()) {
        let message = "the event stream is truncated: a run has no summary event, so changes may be missing";
        builder.report(Code::PlanIncomplete, message, None);
    } else if lacks_steps(events()) {
        let message = "the event stream is incomplete: its summary counts more changes than it contains";
        builder.report(Code::PlanIncomplete, message, None);
    }

    if events().filter_map(|event| event.get("diagnosticEvent")).any(warns_of_partial_preview) {
        builder.report(Code::PreviewPartial, PARTIAL_PREVIEW, None);
    }

    // The changes count as already applied if the last summary is that of a successful update.
    builder.is_past =
        events().filter_map(|event| event.get("summaryEvent")).last().is_some_and(is_successful_update);
    steps.push_changes(builder);
    if !errors.has_refusal() {
        distrust_protection(&mut builder.changes);
    }

    let mut unchecked = UncheckedUpdates::default();
    events().filter_map(|event| event.get("diagnosticEvent")).for_each(|each| unchecked.add_diagnostic(each));
    builder.problems.extend(unchecked.mark(&mut builder.changes));
}

/// Reads a list of completed steps without their events, as `sst diff --json` prints it.
pub fn read_steps(builder: &mut PlanBuilder, roots: &[Cursor]) {
    let mut steps = Steps::default();
    for metadata in documents(roots) {
        if let Some(step) = PreviewStep::read(builder, metadata, Spelling::Events) {
            steps.add(step);
        }
    }
    steps.push_changes(builder);
    distrust_protection(&mut builder.changes);

    let message = "a list of steps has no summary, so it looks the same if the preview failed; \
        check the exit code of `sst diff`";
    builder.report(Code::PlanUnconfirmed, message, None);
    builder.stacks.values_mut().for_each(|stack| stack.complete = false);
}

/// Whether any run in the stream ends without a summary.
fn is_truncated<'d>(events: impl Iterator<Item = Cursor<'d>>) -> bool {
    let (mut is_running, mut has_summary) = (false, false);
    for event in events {
        if event.has("summaryEvent") {
            (is_running, has_summary) = (false, true);
        } else if event.has("preludeEvent") && is_running {
            return true;
        } else if event.has("preludeEvent") || event.has("resourcePreEvent") {
            is_running = true;
        }
    }
    is_running || !has_summary
}

/// Whether a summary counts changes that have no event, as when a log keeps only its last lines.
fn lacks_steps<'d>(events: impl Iterator<Item = Cursor<'d>>) -> bool {
    // Count each operation's start and end events separately, and use the larger count. A step has up to two
    // events, and a refresh changes its operation between them.
    let mut seen: BTreeMap<String, [usize; 2]> = BTreeMap::new();
    for event in events {
        for (index, name) in ["resourcePreEvent", "resOutputsEvent"].into_iter().enumerate() {
            if let Some(op) = event.get(name).and_then(|payload| payload.get("metadata")?.text_of("op")) {
                seen.entry(op).or_default()[index] += 1;
            }
        }
        let Some(summary) = event.get("summaryEvent") else { continue };
        let listed = |op: &str| seen.get(op).map_or(0, |[begun, done]| *begun.max(done));
        if counts_more(summary.get("resourceChanges"), &listed) {
            return true;
        }
        seen.clear();
    }
    false
}

fn events_in(document: Cursor) -> Vec<Cursor> {
    if document.has("events") { document.elements_of("events").collect() } else { vec![document] }
}

fn step(builder: &mut PlanBuilder, event: Cursor, name: &str) -> Option<PreviewStep> {
    let payload = event.get(name)?;
    let Some(metadata) = payload.get("metadata") else {
        builder.report(Code::PlanEntry, "skipping an event without step metadata", payload.span());
        return None;
    };
    PreviewStep::read(builder, metadata, Spelling::Events)
}

/// The diagnostic or the failed step of an event that reports an error.
fn error_in(event: Cursor) -> Option<Cursor> {
    if let Some(diagnostic) = event.get("diagnosticEvent").filter(|diagnostic| is_error(*diagnostic)) {
        return Some(diagnostic);
    }
    if !event.has("errorEvent") && !event.has("resOpFailedEvent") {
        return None;
    }

    let step = event.get("resOpFailedEvent").and_then(|failure| failure.get("metadata"));
    Some(step.unwrap_or(event))
}

/// Whether the summary is from a successful update rather than a preview.
fn is_successful_update(summary: Cursor) -> bool {
    summary.get("isPreview").is_some_and(|is_preview| is_preview.kind() == NodeKind::False)
        && summary.text_of("result").as_deref() == Some("succeeded")
}

/// Records a completed step's outputs, or the drift that a refresh found.
fn complete_step(builder: &mut PlanBuilder, steps: &mut Steps, step: PreviewStep) {
    match steps.begun(&step) {
        None => steps.add(step),
        Some(begun) if begun.op == "refresh" && matches!(&*step.op, "update" | "delete") => {
            let drift = step.drift(builder);
            builder.changes.push(drift);
        }
        Some(begun) => begun.add_outputs(builder, step),
    }
}
