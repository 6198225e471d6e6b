//! Looks up documents and text in the reader registry.

use crate::read::excerpt::changes_configuration;
use crate::read::tools::TOOLS;
use crate::read::tools::common::reader::{DocumentUnit, Hint, PlanReader};
use crate::read::tools::terraform::formats::HCL;
use json_diff::diagnostic::{Code, Problem};
use json_diff::json::{Document, NodeKind};
use resource_diff::syntax::cursor::Cursor;

/// Returns the reader for a document. A list has the format of its first recognized element.
pub fn reader(document: Cursor) -> Option<&'static PlanReader> {
    reader_among(document, |_| true)
}

fn reader_among(document: Cursor, accepts: fn(DocumentUnit) -> bool) -> Option<&'static PlanReader> {
    let readers = TOOLS.iter().flat_map(|tool| tool.readers).filter(|reader| accepts(reader.unit));

    // Use an explicit stack, because lists can be nested too deeply for recursion.
    let mut open = vec![document];
    while let Some(value) = open.pop() {
        if value.kind() == NodeKind::List {
            open.extend(value.elements().rev());
        } else if let Some(reader) = readers.clone().find(|reader| (reader.matches)(value)) {
            return Some(reader);
        }
    }
    None
}

pub fn hint(document: Cursor) -> Option<Hint> {
    TOOLS.iter().flat_map(|tool| tool.hints).find(|(matches, _)| matches(document)).map(|(_, hint)| *hint)
}

pub fn text_hint(text: &str) -> Option<Hint> {
    TOOLS.iter().find_map(|tool| (tool.text_hint)(text))
}

pub fn supported_formats() -> String {
    let mut formats: Vec<&str> = TOOLS.iter().filter_map(|tool| tool.description).collect();
    let last = formats.pop().unwrap_or_default();
    format!(
        "Supported formats: {}, and {last}. To compare two versions of a resource, pass them separately, or \
         label them `old` and `new` in one input.",
        formats.join(", ")
    )
}

/// A cheap test that rules out most single resources before full detection.
pub fn may_hold_many(document: &Document) -> bool {
    let is_root_key =
        |key: &[u8]| TOOLS.iter().any(|tool| tool.root_keys.iter().any(|known| known.as_bytes() == key));
    document.kind(document.root()) != NodeKind::Map
        || document.members(document.root()).any(|member| is_root_key(&document.content(member.key)))
}

/// Whether a document is unmistakably a tool's plan.
pub fn is_plan(document: &Document) -> bool {
    reader(Cursor::root(document))
        .is_some_and(|reader| matches!(reader.unit, DocumentUnit::Plan { .. } | DocumentUnit::Fragment))
}

/// The error for input without any recognized document.
pub fn refusal(text: &str) -> Problem {
    if let Some(hint) = text_hint(text) {
        return hint.problem(None);
    }

    if text.trim().is_empty() {
        return Problem::new(Code::Empty, "the input is empty", None)
            .with_note("The command that wrote it found no changes, or failed.");
    }

    unrecognized()
}

pub fn unrecognized() -> Problem {
    Problem::new(Code::PlanUnknown, "unrecognized plan format", None)
        .with_note("This is not a plan, or a diff of JSON or YAML. Pass the old and the new document.")
        .with_note(supported_formats())
}

/// The CLI and the page go on to read a diff of JSON or YAML, unless it is one of several inputs.
pub fn line_diff_refusal(text: &str) -> Problem {
    if changes_configuration(text) {
        return HCL.problem(None);
    }

    Problem::new(Code::PlanUnknown, "expected a plan, but found a line diff", None)
        .with_note("Pass it alone to the CLI or the page, or compare the old and the new document.")
}

/// Finds plans nested at most `depth` levels deep, as in `{"plan": ...}` or a policy test's mock.
pub fn wrapped(document: Cursor<'_>, depth: usize) -> Vec<Cursor<'_>> {
    let can_be_wrapped = |unit| matches!(unit, DocumentUnit::Plan { .. } | DocumentUnit::Record);
    if reader_among(document, can_be_wrapped).is_some() {
        vec![document]
    } else if depth == 0 {
        Vec::new()
    } else {
        document.members().flat_map(|(_, member)| wrapped(member, depth - 1)).collect()
    }
}
