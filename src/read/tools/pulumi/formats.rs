//! Format detection, and hints for unsupported input.

use super::errors::is_error;
use super::profile::PROFILE;
use super::stack_export::deployment;
use super::text::detailed_diff;
use super::{events, grpc_log, preview, step, text, urn};
use crate::read::tools::common::reader::{DocumentUnit, Hint, PlanReader, TextReader, ToolFormats};
use crate::schema::{Action, Format};
use json_diff::json::{self, Limits};
use resource_diff::syntax::cursor::Cursor;

pub static FORMATS: ToolFormats = ToolFormats {
    description: Some("pulumi preview (text or --json), Pulumi engine events and provider logs"),
    readers: &[
        PlanReader {
            format: Format::PulumiPreview,
            tool: &PROFILE,
            matches: is_preview,
            read: preview::read,
            unit: DocumentUnit::Plan { skip_echo: false },
        },
        PlanReader {
            format: Format::PulumiEvents,
            tool: &PROFILE,
            matches: |root| is_event(root) || root.elements_of("events").any(is_event),
            read: events::read,
            unit: DocumentUnit::Record,
        },
        PlanReader {
            format: Format::PulumiEvents,
            tool: &PROFILE,
            matches: is_step,
            read: events::read_steps,
            unit: DocumentUnit::Record,
        },
        PlanReader {
            format: Format::PulumiGrpcLog,
            tool: &PROFILE,
            matches: |root| {
                root.text_of("method").is_some_and(|method| method.starts_with('/')) && root.has("request")
            },
            read: grpc_log::read,
            unit: DocumentUnit::Record,
        },
    ],
    text_readers: &[
        TextReader { format: Format::PulumiText, detect: text::detect, read: text::read },
        TextReader { format: Format::PulumiText, detect: detailed_diff::detect, read: detailed_diff::read },
    ],
    line_prefix: text::line_prefix,
    hints: &[
        (|root| deployment(root).is_some(), EXPORT),
        (|root| root.has("result") && root.elements_of("resources").any(|each| each.has("urn")), SUMMARY),
    ],
    text_hint: |text| {
        let markers = ["Previewing update", "pulumi:pulumi:Stack", "[urn=urn:pulumi:"];
        markers.iter().any(|marker| text.contains(marker)).then_some(TEXT_PREVIEW)
    },
    root_keys: &["changeSummary", "steps", "diagnostics", "deployment", "checkpoint"],
    first_keys: &["config", "steps", "sequence", "events", "method"],
    markers: &["\"changeSummary\":", "\"resourcePreEvent\":", "\"/pulumirpc.ResourceProvider/"],
    ..ToolFormats::NONE
};

const PREVIEW: &str = "Run `pulumi preview --json > plan.json` and use plan.json.";
const TEXT_PREVIEW: Hint = Hint { what: "Pulumi output without a readable step", remedy: PREVIEW };
const EXPORT: Hint = Hint {
    what: "a Pulumi state file",
    remedy: "Run `pulumi preview --json > plan.json` and use plan.json, or compare two stack exports.",
};
const SUMMARY: Hint = Hint { what: "a Pulumi run summary, which omits values", remedy: PREVIEW };

fn is_preview(document: Cursor) -> bool {
    // A preview that fails before its first step has only its errors. A saved report can have errors too.
    let has_errors = || {
        let mut diagnostics = document.elements_of("diagnostics");
        !document.has("schema") && diagnostics.any(|each| each.has("message") && is_error(each))
    };
    document.has("changeSummary")
        || has_errors()
        || document.elements_of("steps").any(|step| step.has("op") && step.has("urn"))
}

/// The metadata of an event. An entry of a tool's own list can have the same keys, but its sides are properties instead of states.
fn is_step(document: Cursor) -> bool {
    let Some(urn) = document.get("urn") else { return false };
    let is_operation = document.text_of("op").is_some_and(|op| step::operation(&op).is_some());
    if !is_operation || !document.has("type") {
        return false;
    }

    // The sides are not parsed yet, so search their text for the step's URN, which a state would repeat.
    let mut sides = ["old", "new"].into_iter().filter_map(|name| document.get(name)).map(Cursor::json);
    if sides.clone().any(|side| side.contains("\"urn\"") && side.contains(urn.json())) {
        return true;
    }

    let has_side = document.has("old") || document.has("new");
    has_side && !document.has("action") && step_action(document).is_some() && sides.all(is_state)
}

fn is_state(side: &str) -> bool {
    let has_values = |state: Cursor| state.has("inputs") || state.has("outputs");
    json::read(side.into(), Limits::default()).is_ok_and(|state| has_values(Cursor::root(&state)))
}

/// The action of an object that has the `op` and the `urn` of a step.
pub fn step_action(document: Cursor) -> Option<Action> {
    let (action, _) = step::operation(&document.text_of("op")?)?;
    urn::fields(&document.text_of("urn")?).map(|_| action)
}

fn is_event(document: Cursor) -> bool {
    const EVENTS: [&str; 8] = [
        "resourcePreEvent",
        "resOutputsEvent",
        "resOpFailedEvent",
        "errorEvent",
        "preludeEvent",
        "summaryEvent",
        "diagnosticEvent",
        "cancelEvent",
    ];
    document.has("timestamp") && EVENTS.iter().any(|name| document.has(name))
}
