//! The records through which a tool registers its input formats.

use super::builder::PlanBuilder;
use super::log::{LogStream, Prefix};
use super::text_plan::TextPlan;
use crate::model::{Plan, ToolProfile};
use crate::schema::{Confidence, DetectedFormat, Format};
use json_diff::diagnostic::{Code, Problem, Span};
use json_diff::json;
use resource_diff::syntax::cursor::Cursor;

pub type ShapeTest = fn(Cursor) -> bool;

pub struct ToolFormats {
    /// Names the supported formats in error messages.
    pub description: Option<&'static str>,
    pub readers: &'static [PlanReader],
    pub text_readers: &'static [TextReader],
    /// If a line unmistakably ends with this tool's output, returns whatever a logger put before it.
    pub line_prefix: fn(&str) -> Prefix,
    /// Reads input that contains no JSON plan.
    pub read_text: fn(&str) -> Option<Plan>,
    /// Tried in order after the readers of all tools.
    pub hints: &'static [(ShapeTest, Hint)],
    pub text_hint: fn(&str) -> Option<Hint>,
    /// Every plan or state has one of these top-level keys, and few resources do.
    pub root_keys: &'static [&'static str],
    /// Keys that documents start with. They distinguish a truncated document from log noise.
    pub first_keys: &'static [&'static str],
    /// Substrings that identify a plan in unparsed text.
    pub markers: &'static [&'static str],
}

impl ToolFormats {
    pub const NONE: ToolFormats = ToolFormats {
        description: None,
        readers: &[],
        text_readers: &[],
        line_prefix: |_| Prefix::NoEvidence,
        read_text: |_| None,
        hints: &[],
        text_hint: |_| None,
        root_keys: &[],
        first_keys: &[],
        markers: &[],
    };
}

/// Reads one JSON format.
pub struct PlanReader {
    pub format: Format,
    pub tool: &'static ToolProfile,
    pub matches: ShapeTest,
    /// Receives all matching documents, in input order.
    pub read: fn(&mut PlanBuilder, &[Cursor]),
    pub unit: DocumentUnit,
}

/// Reads one line-oriented format.
pub struct TextReader {
    pub format: Format,
    pub detect: fn(&[LogStream]) -> Confidence,
    /// Claims every line that it understands. The input is refused if it adds no stack.
    pub read: fn(&mut TextPlan, &[LogStream]),
}

/// The content of one document.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum DocumentUnit {
    /// A whole plan. With `skip_echo`, an identical copy is treated as a CI log's echo of it.
    Plan { skip_echo: bool },
    /// One record of a stream.
    Record,
    /// One entry cut out of a plan. Not recognized inside other objects.
    Fragment,
    /// One item of a list in which every item must match. Not recognized inside other objects.
    Item,
}

pub fn has_line_starting(text: &str, prefix: &str) -> bool {
    json::contains(text, prefix) && text.lines().any(|line| line.trim_start().starts_with(prefix))
}

/// Describes recognized but unsupported input, and how to get a supported format.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Hint {
    pub what: &'static str,
    pub remedy: &'static str,
}

impl Hint {
    pub fn problem(self, span: Option<Span>) -> Problem {
        Problem::new(Code::PlanOther, format!("expected a plan, but found {}", self.what), span)
            .with_note(self.remedy)
    }

    pub fn detected(self, confidence: Confidence) -> DetectedFormat {
        let hint = format!("The input is {}. {}", self.what, self.remedy);
        DetectedFormat { format: Format::Refused, confidence, hint, pairable: None }
    }
}
