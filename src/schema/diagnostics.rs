//! Converts problems to report diagnostics, with UTF-16 positions for editors and JavaScript.

use crate::schema::{Diagnostic, DiagnosticSubjects, Input};
use json_diff::diagnostic::{Problem, Span};
use json_diff::json::{LineIndex, MappedOffset, Source};
use json_diff::kinds::Range;

pub fn diagnostics(problems: Vec<Problem>, input: Input, source: &Source) -> Vec<Diagnostic> {
    if problems.is_empty() {
        return Vec::new();
    }
    let lines = LineIndex::new(source);
    problems.into_iter().map(|problem| diagnostic(problem, input, &lines)).collect()
}

pub fn diagnostic(problem: Problem, document: Input, lines: &LineIndex) -> Diagnostic {
    let Problem { code, message, span, notes, subjects } = problem;
    Diagnostic {
        code: code.as_str(),
        severity: code.severity(),
        message,
        document,
        source: None,
        range: span.map(|span| range(lines, span)),
        notes,
        subjects: subjects
            .into_iter()
            .map(|each| DiagnosticSubjects { label: each.label, names: each.names })
            .collect(),
    }
}

/// Converts a byte span to input positions.
pub fn range(lines: &LineIndex, span: Span) -> Range {
    Range { start: lines.position(span.start), end: lines.position(span.end) }
}

/// How many problems of one kind are listed.
const PROBLEMS_LISTED: usize = 20;

/// The first problems of one kind. The last one counts the rest: `3 more REST`.
pub fn first_of(mut problems: impl ExactSizeIterator<Item = Problem>, rest: &str) -> Vec<Problem> {
    let mut first: Vec<Problem> = problems.by_ref().take(PROBLEMS_LISTED).collect();
    if let (Some(last), more @ 1..) = (first.last_mut(), problems.len()) {
        last.notes.push(format!("{more} more {rest}"));
    }
    first
}

/// Moves a problem to its position in an edited text.
pub fn after_edit(problem: &Problem, offsets: &[MappedOffset]) -> Problem {
    let span = problem.span.map(|span| Span {
        start: edited_offset(span.start, offsets),
        end: edited_offset(span.end, offsets),
    });
    Problem { span, ..problem.clone() }
}

fn edited_offset(offset: u32, offsets: &[MappedOffset]) -> u32 {
    let preceding = offsets.iter().rfind(|mapped| mapped.original <= offset);
    preceding.map_or(0, |mapped| offset - mapped.original + mapped.converted)
}
