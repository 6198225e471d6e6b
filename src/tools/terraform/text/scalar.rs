//! Values that fit on one line.

use super::tree::PrintedValue;
use crate::input::literal::go_string;

/// Parses a value as Terraform prints it, and returns the text after it.
pub fn printed(text: &str) -> Option<(PrintedValue<'_>, &str)> {
    match text.as_bytes().first()? {
        b'"' => go_string(text).map(|(string, rest)| (PrintedValue::String(string), rest)),
        b'{' | b'[' => None,
        b'(' | b'<' => {
            let (word, rest) = text[1..].split_once([')', '>', '(', '<'])?;
            let value = match word {
                "known after apply" | "computed" => PrintedValue::Unknown,
                "sensitive value" | "sensitive" => PrintedValue::Sensitive,
                "write-only attribute" | "sensitive, write-only attribute" => PrintedValue::Hidden(0),
                _ => return None,
            };
            Some((value, rest))
        }
        _ => {
            let (word, rest) = text.split_at(text.find([' ', ',', ')', ']', '}']).unwrap_or(text.len()));
            Some((PrintedValue::literal(word)?, rest))
        }
    }
}

/// Parses an edited value: one in other quotes, or any text up to an arrow or a marker.
pub fn edited(text: &str) -> (PrintedValue<'_>, &str) {
    if text.len() > 1 && ["(known after apply)", "<computed>"].iter().any(|whole| whole.starts_with(text)) {
        return (PrintedValue::Unknown, "");
    }
    for (opener, closer) in [('\'', '\''), ('“', '”')] {
        if let Some((string, rest)) = text.strip_prefix(opener).and_then(|rest| rest.split_once(closer)) {
            return (PrintedValue::String(string.into()), rest);
        }
    }
    let is_end =
        |start: &usize| [" ->", " =>", " # ", " (forces "].iter().any(|end| text[*start..].starts_with(end));
    let (value, rest) =
        text.split_at(text.match_indices(' ').map(|(start, _)| start).find(is_end).unwrap_or(text.len()));
    let value = value.trim_matches(['"', ',', ' ']);
    (
        if value.contains(char::is_alphanumeric) {
            PrintedValue::String(value.into())
        } else {
            PrintedValue::Omitted
        },
        rest,
    )
}
