//! Collects generated JSON together with its source map.

use json_diff::diagnostic::{Code, Problem, Span};
use json_diff::json::{MappedOffset, push_quoted};
use json_diff::pulumi_value::OMITTED;
use std::ops::Range;

#[derive(Debug, Default)]
pub struct JsonWriter {
    pub json: String,
    /// Sorted by position in `json`.
    pub offsets: Vec<MappedOffset>,
    /// Their spans are in `json`.
    pub warnings: Vec<Problem>,
    /// The unquoted scalars whose JSON hides how they are written, sorted by position in `json`.
    pub spellings: Vec<(u32, String)>,
}

impl JsonWriter {
    /// Maps the current end of the JSON to a byte offset of the input.
    pub fn mark(&mut self, original: usize) {
        self.offsets.push(MappedOffset { converted: self.json.len() as u32, original: original as u32 });
    }

    /// Records how the input spells the next scalar.
    pub(crate) fn spell(&mut self, spelling: &str) {
        self.spellings.push((self.json.len() as u32, spelling.to_owned()));
    }

    /// A part of the JSON, with its spellings.
    pub(crate) fn part(&self, range: Range<usize>) -> JsonWriter {
        let mut part = JsonWriter::default();
        part.push_part(self, range);
        part
    }

    /// Copies a part of other JSON, with its spellings.
    pub(crate) fn push_part(&mut self, other: &JsonWriter, range: Range<usize>) {
        let before = |end: usize| other.spellings.partition_point(|(offset, _)| (*offset as usize) < end);
        for (offset, spelling) in &other.spellings[before(range.start)..before(range.end)] {
            self.spellings.push((offset - range.start as u32 + self.json.len() as u32, spelling.clone()));
        }
        self.json.push_str(&other.json[range]);
    }

    /// The span from `start` to the current end.
    pub(crate) fn span_from(&self, start: usize) -> Span {
        Span { start: start as u32, end: self.json.len() as u32 }
    }

    /// Writes a value that equals nothing, in place of a placeholder.
    pub fn push_omitted(&mut self, advice: &str) {
        let start = self.json.len();
        push_quoted(&mut self.json, OMITTED);

        let message = "this value is abbreviated or has no JSON form, so it cannot be compared";
        let problem = Problem::new(Code::ValueOmitted, message, self.span_from(start));
        self.warnings.push(if self.warnings.is_empty() { problem.with_note(advice) } else { problem });
    }

    /// Warns that the type of the YAML value from `start` on depends on the parser.
    pub fn warn_of_ambiguity(&mut self, start: usize) {
        let message =
            "this unquoted value is read as a string, but some YAML parsers read it as a boolean or a number";
        self.warnings.push(Problem::new(Code::YamlAmbiguous, message, self.span_from(start)));
    }

    pub(crate) fn is_ambiguous(&self) -> bool {
        self.warnings.iter().any(|warning| warning.code == Code::YamlAmbiguous)
    }

    pub(crate) fn truncate(&mut self, length: usize) {
        self.json.truncate(length);
        while self.offsets.pop_if(|offset| offset.converted as usize > length).is_some() {}
        while self.spellings.pop_if(|(offset, _)| *offset as usize >= length).is_some() {}
    }

    /// Writes a comma, unless the enclosing container is still empty.
    pub fn separate(&mut self) {
        if !self.json.ends_with(['{', '[']) {
            self.json.push(',');
        }
    }
}

/// An empty span at a byte offset.
pub fn point(offset: usize) -> Span {
    Span { start: offset as u32, end: offset as u32 }
}
