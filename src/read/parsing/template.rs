//! Recognizes the syntax errors of an unrendered template, such as a file of a Helm chart.

use json_diff::diagnostic::{Code, Problem};
use json_diff::json::{self, ParseFailure};

const HOW_TO_RENDER: &str = "If `{{` is part of an unrendered template, compare the rendered files instead. \
    For a chart, run `helm template`.";

const SYNTAX_ERRORS: [Code; 4] = [Code::Unexpected, Code::TrailingText, Code::Quotes, Code::YamlSyntax];

/// Adds a note to a syntax error at a placeholder. Other lines are no evidence, because valid documents have
/// `{{` in strings. The parser's message stays, because the error may be an ordinary typo near such a string.
pub fn explain_failure(failure: ParseFailure) -> ParseFailure {
    let Problem { code, span, .. } = failure.problem;
    let around = span.and_then(|span| failure.source.text().split_at_checked(span.start as usize));
    let Some((before, after)) = around else { return failure };
    if !SYNTAX_ERRORS.contains(&code) || !is_at_placeholder(before, after) {
        return failure;
    }

    ParseFailure { problem: failure.problem.with_note(HOW_TO_RENDER), ..failure }
}

/// `before` and `after` are the text on both sides of the error.
fn is_at_placeholder(before: &str, after: &str) -> bool {
    let (line_start, line_end) = (last_line(before), after.lines().next().unwrap_or_default());
    // YAML takes a line such as `{{ if .enabled }}` for a key, and fails only at the start of the next one.
    let follows_directive =
        line_start.trim().is_empty() && last_line(before.trim_end()).trim_start().starts_with("{{");

    follows_directive
        || has_unquoted_placeholder(&[line_start, line_end].concat())
        || is_inside_placeholder(line_start, line_end)
}

fn last_line(text: &str) -> &str {
    text.rsplit('\n').next().unwrap_or_default()
}

/// Whether a line has `{{` outside quotes and comments. `{{"` is more likely JSON with a stray brace.
fn has_unquoted_placeholder(line: &str) -> bool {
    let mut rest = line.as_bytes();
    let mut quote = None;
    while let [byte, tail @ ..] = rest {
        rest = tail;
        match (quote, *byte, tail) {
            (Some(b'"'), b'\\', [_, after_escape @ ..]) => rest = after_escape,
            (Some(opening), closing, _) if opening == closing => quote = None,
            (None, b'"' | b'\'', _) => quote = Some(*byte),
            (None, b' ', [b'#', ..]) => return false,
            (None, b'{', [b'{', next, ..]) if *next != b'"' => return true,
            _ => {}
        }
    }
    false
}

/// Whether the error is between `{{` and `}}`, as it is in `"{{ include "name" . }}"`.
fn is_inside_placeholder(line_start: &str, line_end: &str) -> bool {
    let is_open = line_start.rsplit_once("{{").is_some_and(|(_, inside)| !json::contains(inside, "}}"));
    is_open && json::contains(line_end, "}}")
}
