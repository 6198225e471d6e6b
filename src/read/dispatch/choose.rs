//! Selects the reader and the documents that it receives.

use super::detect;
use crate::read::tools::common::reader::{DocumentUnit, Hint, PlanReader};
use crate::schema::Format;
use json_diff::diagnostic::Span;
use json_diff::json::{Document, NodeKind, Source};
use resource_diff::syntax::cursor::{Cursor, documents};

const MAX_WRAPPER_DEPTH: usize = 4;

/// The documents to read.
pub struct ChosenPlan<'d> {
    /// The reader of the first plan. Log lines that resemble pairs come last.
    pub reader: &'static PlanReader,
    pub documents: Vec<Cursor<'d>>,
    /// Whether the documents are probably log lines that only resemble pairs.
    pub is_log_line: bool,
    /// The number of skipped duplicates.
    pub repeated: usize,
    pub others: Vec<OtherDocument>,
}

/// A document that needs another reader, and is not read.
pub struct OtherDocument {
    pub format: Format,
    pub span: Span,
    /// Whether it is probably a log line that only resembles a pair.
    pub is_log_line: bool,
}

/// An object that may be a plan.
#[derive(Clone, Copy)]
pub struct Unwrapped<'d> {
    document: Cursor<'d>,
    /// False if it is inside a list or a wrapper.
    is_root: bool,
}

/// Takes the objects that may be plans out of their lists and wrappers.
pub fn unwrap_plans(documents: &[Document]) -> Vec<Unwrapped<'_>> {
    let mut unwrapped = Vec::new();
    for root in documents.iter().map(Cursor::root) {
        for document in plans(root) {
            unwrapped.push(Unwrapped { document, is_root: document.span() == root.span() });
        }
    }
    unwrapped
}

/// A document that a reader recognizes.
struct Candidate<'d> {
    reader: &'static PlanReader,
    document: Cursor<'d>,
    /// False if it is inside a list or a wrapper.
    is_root: bool,
}

impl Candidate<'_> {
    /// For example, `{"msg": "log level changed", "old": "info", "new": "debug"}`.
    fn is_log_line(&self) -> bool {
        if self.reader.unit != DocumentUnit::Item || !self.is_root {
            return false;
        }

        let document = self.document;
        let has_object = ["old", "new"].iter().any(|side| document.get(side).is_some_and(Cursor::is_map));
        let has_any = |names: &[&str]| names.iter().any(|name| document.has(name));
        let is_resource = has_object && has_any(&["address", "urn", "type"]);
        let states_action = (has_object || document.has("address")) && has_any(&["action", "replaces"]);
        let is_deletion = has_object && document.get("new").is_none();
        !(is_resource || states_action || is_deletion)
    }
}

/// Picks the reader of the first plan, preferring one that is not a log line, and collects all documents that
/// it reads. Returns `None` if no document has a supported format.
pub fn choose<'d>(source: &Source, unwrapped: &[Unwrapped<'d>]) -> Option<ChosenPlan<'d>> {
    let mut candidates = Vec::new();
    for &Unwrapped { document, is_root } in unwrapped {
        candidates.extend(detect::reader(document).map(|reader| Candidate { reader, document, is_root }));
    }

    let first = candidates.iter().min_by_key(|candidate| candidate.is_log_line())?;
    let mut chosen = ChosenPlan {
        reader: first.reader,
        is_log_line: first.is_log_line(),
        documents: Vec::new(),
        repeated: 0,
        others: Vec::new(),
    };

    for candidate in candidates {
        let Candidate { reader, document, is_root } = candidate;
        // CI logs may echo a command's output, so skip a top-level plan that repeats an earlier one. Equal
        // plans nested in one document are separate plans, and are kept.
        let may_be_echo = is_root && reader.unit == DocumentUnit::Plan { skip_echo: true };
        let has_same_text = |other: &Cursor| source.slice(other.span()) == source.slice(document.span());
        if !also_reads(chosen.reader, reader) {
            chosen.others.push(OtherDocument {
                format: reader.format,
                span: document.span(),
                is_log_line: candidate.is_log_line(),
            });
        } else if may_be_echo && chosen.documents.iter().any(has_same_text) {
            chosen.repeated += 1;
        } else {
            chosen.documents.push(document);
        }
    }
    Some(chosen)
}

/// Whether a document is or wraps a plan in a supported format.
pub fn has_plan(document: &Document) -> bool {
    plans(Cursor::root(document)).into_iter().any(|plan| detect::reader(plan).is_some())
}

/// The hint for the first recognized but unsupported document.
pub fn first_hint(unwrapped: &[Unwrapped]) -> Option<(Hint, Span)> {
    unwrapped.iter().find_map(|Unwrapped { document, .. }| Some((detect::hint(*document)?, document.span())))
}

/// Unwraps lists and wrapper objects.
fn plans(root: Cursor<'_>) -> Vec<Cursor<'_>> {
    if root.kind() == NodeKind::List {
        return root.elements().filter(|element| element.is_map()).flat_map(plans).collect();
    }
    if detect::reader(root).is_some() || detect::hint(root).is_some() {
        vec![root]
    } else {
        documents(&detect::wrapped(root, MAX_WRAPPER_DEPTH))
            .into_iter()
            .filter(|plan| plan.is_map())
            .collect()
    }
}

/// Whether `reader` understands the documents that `other` matches. An equal format is not enough: Pulumi's events and a list of
/// their steps share one.
fn also_reads(reader: &PlanReader, other: &PlanReader) -> bool {
    let has_fragment = [reader, other].iter().any(|each| each.unit == DocumentUnit::Fragment);
    std::ptr::eq(reader, other) || (has_fragment && reader.format == other.format)
}
