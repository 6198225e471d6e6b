//! Builds messages and hints for syntax errors.

use super::encoding::Source;
use super::number::{self, NumberError};
use super::position::LineIndex;
use crate::diagnostic::{Code, Problem, Span};

/// Why parsing stopped, and at which byte.
#[derive(Clone, Copy, Debug)]
pub enum SyntaxError {
    Unexpected(usize, Expected),
    Number(usize, number::NumberError),
    Escape(usize),
    Control(usize),
    Unterminated { start: usize },
    TooDeep(usize, u32),
    OutOfMemory(usize),
}

/// The tokens that the grammar allows at an offset.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Expected {
    Document,
    Value,
    ValueOrEndOfList,
    ValueAfterComma,
    KeyOrEndOfMap,
    KeyAfterComma,
    Colon,
    CommaOrEndOfList,
    CommaOrEndOfMap,
    Nothing,
}

impl Expected {
    fn sentence(self) -> &'static str {
        match self {
            Expected::Document => "expected a JSON value",
            Expected::Value => "expected a value",
            Expected::ValueOrEndOfList => "expected a value or ']'",
            Expected::ValueAfterComma => "expected a value after ','",
            Expected::KeyOrEndOfMap => "expected a key in double quotes or '}'",
            Expected::KeyAfterComma => "expected a key in double quotes after ','",
            Expected::Colon => "expected ':' after the key",
            Expected::CommaOrEndOfList => "expected ',' or ']' after the value",
            Expected::CommaOrEndOfMap => "expected ',' or '}' after the value",
            Expected::Nothing => "expected end of input after the value",
        }
    }

    fn wants_text(self) -> bool {
        !matches!(
            self,
            Expected::Colon | Expected::CommaOrEndOfList | Expected::CommaOrEndOfMap | Expected::Nothing
        )
    }
}

pub struct StopPoint<'s> {
    pub source: &'s Source,
    /// The input up to the end of the span.
    pub bytes: &'s [u8],
    /// The offsets of unclosed containers.
    pub open: Vec<u32>,
}

/// Converts a syntax error to a problem.
pub fn problem(error: SyntaxError, stop: &StopPoint) -> Problem {
    let StopPoint { source, bytes, .. } = *stop;
    let here = |at: usize| here(at, stop);

    match error {
        SyntaxError::Unexpected(at, expected) => unexpected(at, expected, stop),
        SyntaxError::Number(at, error) => {
            let (message, note) = number_message_and_note(error);
            Problem::new(Code::NumberSyntax, message, here(at)).with_note(note)
        }
        SyntaxError::Escape(at) => Problem::new(Code::Escape, "invalid escape sequence", here(at)).with_note(
            "Write a literal backslash as \\\\. Valid escapes are \\\" \\\\ \\/ \\b \\f \\n \\r \
                \\t and \\u with four hex digits.",
        ),
        SyntaxError::Control(at) => {
            let message = format!("{} must be escaped in a string", control_name(bytes[at]));
            Problem::new(Code::ControlCharacter, message, here(at)).with_note(
                "If a terminal or editor wrapped this line, rejoin it. Otherwise, use an escape \
                    sequence such as \\n.",
            )
        }
        SyntaxError::Unterminated { start } => {
            let problem = Problem::new(Code::UnexpectedEnd, "unterminated string", here(bytes.len()));
            match line_and_column(start as u32, source) {
                Some(position) => problem.with_note(format!("The string starts at {position}.")),
                None => problem,
            }
        }
        SyntaxError::TooDeep(at, limit) => {
            let message = format!("nesting exceeds the limit of {limit} levels");
            Problem::new(Code::TooDeep, message, here(at))
                .with_note("Reduce the nesting. Only the JavaScript API can raise this limit (limits.depth).")
        }
        SyntaxError::OutOfMemory(at) => {
            Problem::new(Code::OutOfMemory, "not enough memory for this document", here(at))
        }
    }
}

fn number_message_and_note(error: NumberError) -> (&'static str, &'static str) {
    match error {
        NumberError::LeadingZero => (
            "invalid number: leading zero",
            "Remove the leading zero, or quote the value if it is an identifier.",
        ),
        NumberError::NoDigitAfterMinus => {
            ("expected a digit after '-'", "JSON does not support -Infinity or -NaN.")
        }
        NumberError::NoDigitAfterPoint => {
            ("expected a digit after the decimal point", "Write 1.0 or 1 instead of 1.")
        }
        NumberError::NoDigitInExponent => ("expected a digit in the exponent", "Write 1e5, 1e+5 or 1e-5."),
    }
}

/// Describes an unexpected byte or end of input, with a hint for common mistakes.
fn unexpected(at: usize, expected: Expected, stop: &StopPoint) -> Problem {
    let bytes = stop.bytes;
    let Some(found) = bytes.get(at).copied() else {
        return match expected {
            Expected::Document => {
                Problem::new(Code::Empty, "expected JSON, but the input is empty", here(at, stop))
            }
            _ => unclosed(at, expected, stop),
        };
    };

    let closes = matches!(found, b']' | b'}');
    let (code, note) = match expected {
        Expected::ValueAfterComma | Expected::KeyAfterComma if closes => {
            (Code::TrailingComma, Some("Remove the trailing comma."))
        }
        _ if matches!(found, b'/' | b'#') => (Code::Comment, Some("JSON does not allow comments.")),
        _ if expected.wants_text() && found == b'\'' => {
            (Code::Quotes, Some("JSON strings require double quotes."))
        }
        Expected::KeyOrEndOfMap | Expected::KeyAfterComma => {
            (Code::Quotes, Some("JSON keys require double quotes."))
        }
        Expected::Nothing => {
            (Code::TrailingText, Some("The JSON document ends here. Remove the content after it."))
        }
        _ => (Code::Unexpected, word_note(&bytes[at..])),
    };

    let message = format!("{}, found {}", expected.sentence(), found_name(&bytes[at..]));
    let problem = Problem::new(code, message, here(at, stop));
    match note {
        Some(note) => problem.with_note(note),
        None => problem,
    }
}

fn unclosed(at: usize, expected: Expected, stop: &StopPoint) -> Problem {
    let StopPoint { source, bytes, open } = stop;
    let message = format!("{}, found end of input", expected.sentence());
    let problem = Problem::new(Code::UnexpectedEnd, message, here(at, stop));
    let Some(innermost) = open.last() else { return problem };
    let name = if bytes.get(*innermost as usize) == Some(&b'[') { "list" } else { "object" };
    let opened = line_and_column(*innermost, source)
        .map_or_else(String::new, |position| format!(" opened at {position}"));
    let problem = problem.with_note(format!("The {name}{opened} is not closed. The input may be truncated."));
    if open.len() == 1 {
        return problem;
    }
    problem.with_note(format!("In total, {} lists and objects are unclosed.", open.len()))
}

/// Describes the next token by kind, never by content, which may be a secret.
fn found_name(rest: &[u8]) -> String {
    match rest[0] {
        b'"' => "a string".into(),
        b'-' | b'0'..=b'9' => "a number".into(),
        mark @ (b'{' | b'}' | b'[' | b']' | b',' | b':' | b'\'' | b'/' | b'#' | b'+' | b'.' | b'=' | b';'
        | b'(' | b')' | b'<' | b'>' | b'*') => {
            format!("'{}'", char::from(mark))
        }
        letter if letter.is_ascii_alphabetic() => "an unquoted word".into(),
        control @ (..b' ' | 0x7f) => control_name(control),
        0x80.. => "a non-ASCII character".into(),
        _ => "an unexpected character".into(),
    }
}

/// Literals from other syntaxes, with hints.
const FOREIGN_WORDS: [(&str, &str); 8] = [
    ("True", "This looks like a Python literal. In JSON, use true."),
    ("False", "This looks like a Python literal. In JSON, use false."),
    ("None", "This looks like a Python literal. In JSON, use null."),
    ("nil", "In JSON, use null."),
    ("undefined", "JSON does not support undefined. Omit the key or use null."),
    ("NaN", "JSON does not support NaN. Use null or a string."),
    ("Infinity", "JSON does not support Infinity. Use null or a string."),
    (
        "(known after apply)",
        "This looks like Terraform's text output. For JSON, run `terraform show -json FILE`.",
    ),
];

fn word_note(rest: &[u8]) -> Option<&'static str> {
    FOREIGN_WORDS.iter().find(|(word, _)| rest.starts_with(word.as_bytes())).map(|(_, note)| *note)
}

fn control_name(byte: u8) -> String {
    match byte {
        b'\n' | b'\r' => "a line break".into(),
        b'\t' => "a tab".into(),
        0 => "a NUL byte".into(),
        other => format!("the control character U+{other:04X}"),
    }
}

/// The most lone surrogates to list. The rest are counted.
const SURROGATES_LISTED: usize = 20;

/// Warnings for unpaired surrogate escapes.
pub fn lone_surrogates(spans: &[Span]) -> Vec<Problem> {
    let message = "unpaired surrogate in an escape sequence; it is compared as written";
    let mut problems = Vec::new();
    for span in spans.iter().take(SURROGATES_LISTED) {
        problems.push(Problem::new(Code::LoneSurrogate, message, *span));
    }
    if let (Some(last), more @ 1..) = (problems.last_mut(), spans.len().saturating_sub(SURROGATES_LISTED)) {
        last.notes.push(format!("The input contains {more} more."));
    }
    problems
}

/// The character at `at`, or an empty span at the end.
fn here(at: usize, StopPoint { source, bytes, .. }: &StopPoint) -> Span {
    let rest = source.slice(Span { start: at as u32, end: bytes.len() as u32 });
    let length = rest.chars().next().map_or(0, char::len_utf8);
    Span { start: at as u32, end: (at + length) as u32 }
}

/// Formats an offset's position; `None` in the synthetic tail.
fn line_and_column(at: u32, source: &Source) -> Option<String> {
    let position = || LineIndex::new(source).position(at);
    source
        .has(Span { start: at, end: at })
        .then(position)
        .map(|position| format!("line {}, column {}", position.line, position.column))
}
