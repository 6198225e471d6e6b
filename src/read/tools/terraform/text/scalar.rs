//! Values that fit on one line.

use super::tree::DiffValue;
use crate::read::tools::common::literal::go_string;

/// Parses a value as Terraform prints it, and returns the text after it.
pub fn printed(text: &str) -> Option<(DiffValue<'_>, &str)> {
    match text.as_bytes().first()? {
        b'"' => go_string(text).map(|(string, rest)| (DiffValue::String(string), rest)),
        b'{' | b'[' => None,
        b'(' | b'<' => {
            let (word, rest) = text[1..].split_once([')', '>', '(', '<'])?;
            let value = match word {
                "known after apply" | "computed" => DiffValue::Unknown,
                "sensitive value" | "sensitive" => DiffValue::Sensitive,
                "write-only attribute" | "sensitive, write-only attribute" => DiffValue::Hidden(0),
                _ => return None,
            };
            Some((value, rest))
        }
        _ => {
            let (word, rest) = text.split_at(text.find([' ', ',', ')', ']', '}']).unwrap_or(text.len()));
            Some((DiffValue::literal(word)?, rest))
        }
    }
}

/// Parses an edited value: one in other quotes, or any text up to an arrow or a marker.
pub fn edited(text: &str) -> (DiffValue<'_>, &str) {
    if text.len() > 1 && ["(known after apply)", "<computed>"].iter().any(|whole| whole.starts_with(text)) {
        return (DiffValue::Unknown, "");
    }
    for (opener, closer) in [('\'', '\''), ('“', '”')] {
        if let Some((string, rest)) = text.strip_prefix(opener).and_then(|rest| rest.split_once(closer)) {
            return (DiffValue::String(string.into()), rest);
        }
    }
    let is_end =
        |start: &usize| [" ->", " =>", " # ", " (forces "].iter().any(|end| text[*start..].starts_with(end));
    let (value, rest) =
        text.split_at(text.match_indices(' ').map(|(start, _)| start).find(is_end).unwrap_or(text.len()));
    let is_truncated = value.starts_with('"') && !value[1..].contains('"');
    let value = match value.trim_matches(['"', ',', ' ']) {
        value if !value.contains(char::is_alphanumeric) => DiffValue::Omitted,
        // The closing quote is missing, so end the string with `...`, which marks it as a placeholder.
        value if is_truncated => DiffValue::String(format!("{}...", value.trim_end_matches('.')).into()),
        value => DiffValue::String(value.into()),
    };
    (value, rest)
}
