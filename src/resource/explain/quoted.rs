//! Formats values for messages: on one line, and truncated around the first difference.

use super::cause::type_name;
use crate::model::is_marker;
use crate::schema::ShownValue;
use json_diff::kinds::ValueType;
use json_diff::pulumi_value::OMITTED;

/// The excerpt length for long values, in characters.
const QUOTED: usize = 60;

/// An excess too short to truncate, in characters.
const CUT: usize = 20;

/// The context quoted before the first difference, in characters.
const BEFORE: usize = 20;

/// Formats a site's values for a message, with their types if these are known and differ.
pub fn value_names<const SIDES: usize>(shown: [Option<&ShownValue>; SIDES]) -> [Option<String>; SIDES] {
    let are_known = shown.iter().flatten().all(|shown| shown.r#type != ValueType::Unknown);
    let types = shown.iter().flatten().map(|shown| shown.r#type);
    let mut types = types.filter(|r#type| *r#type != ValueType::Null);
    let first = types.next();
    let shows_types = are_known && types.any(|other| Some(other) != first);

    let lines = shown.map(|shown| shown?.text.as_deref().or(shown?.redacted_text.as_deref()).map(one_line));
    let start = first_difference(&lines).saturating_sub(BEFORE);

    let mut lines = lines.into_iter();
    shown.map(|shown| {
        let line = lines.next().flatten();
        let shown = shown?;
        let name = type_name(shown.r#type);
        Some(match line {
            Some(line) if line.trim_matches('"') == OMITTED => "(omitted)".to_owned(),
            Some(line) if is_marker(&line) => "(value not shown)".to_owned(),
            // For an unknown value, print the type's name, because its text is only the tool's placeholder.
            _ if shown.r#type == ValueType::Unknown => name.to_owned(),
            None if shown.r#type == ValueType::Null => name.to_owned(),
            None if shown.r#type == ValueType::Secret => "(sensitive value)".to_owned(),
            None => format!("(sensitive {name})"),
            Some(line) if line == name => line,
            Some(line) if shows_types => format!("{name} {}", excerpt(&line, start)),
            Some(line) => excerpt(&line, start),
        })
    })
}

fn one_line(text: &str) -> String {
    if !text.starts_with(['[', '{']) {
        return text.trim().to_owned();
    }
    // Remove the whitespace outside strings, so that a list or object becomes one Markdown code span.
    let (mut is_string, mut is_escaped) = (false, false);
    let is_kept = |character: &char| {
        is_string ^= *character == '"' && !is_escaped;
        is_escaped = *character == '\\' && !is_escaped;
        is_string || !character.is_ascii_whitespace()
    };
    text.chars().filter(is_kept).collect()
}

/// The common prefix length in characters; 0 for a single string.
fn first_difference(lines: &[Option<String>]) -> usize {
    let mut lines = lines.iter().flatten();
    let Some(first) = lines.next() else { return 0 };
    let same = |other: &String| first.chars().zip(other.chars()).take_while(|(a, b)| a == b).count();
    lines.map(same).min().unwrap_or_default()
}

/// A short value in full, or an excerpt of a long one from character `start`. A truncated string keeps both quotes.
fn excerpt(line: &str, start: usize) -> String {
    // The length in bytes is an upper bound, which saves counting the characters of a short line.
    let length = if line.len() <= QUOTED { line.len() } else { line.chars().count() };
    if length <= QUOTED + CUT {
        return line.to_owned();
    }

    let end = if length <= start + QUOTED + CUT { length } else { start + QUOTED };
    let mut quoted = String::new();
    let mut is_in_string = false;
    let mut is_escaped = false;
    for (index, mark) in line.chars().enumerate().take(end) {
        if index == start && start > 0 {
            quoted.push_str(if is_in_string { "\"…" } else { "…" });
        }
        // Do not split an escape sequence.
        if index > start || (index == start && !is_escaped) {
            quoted.push(mark);
        }
        is_in_string ^= mark == '"' && !is_escaped;
        is_escaped = mark == '\\' && !is_escaped;
    }

    if end < length {
        if is_escaped {
            quoted.pop();
        }
        quoted.push_str(if is_in_string { "…\"" } else { "…" });
    }
    quoted
}

#[cfg(test)]
mod tests {
    use super::*;

    fn names(old: &str, new: &str) -> [String; 2] {
        let shown = |text: &str| ShownValue {
            r#type: ValueType::String,
            text: Some(text.to_owned()),
            redacted_text: None,
            spelled_text: None,
            masked: None,
            is_excerpt: None,
            range: None,
        };
        value_names([Some(&shown(old)), Some(&shown(new))]).map(Option::unwrap)
    }

    #[test]
    fn long_values_are_cut_around_what_differs() {
        let long = "x".repeat(100);
        let table = [
            (format!("\"{long}1.whl\""), format!("\"{long}2.whl\""), "\"…xxxxxxxxxxxxxxxxxxxx1.whl\""),
            (format!("\"a{long}\""), format!("\"b{long}\""), &format!("\"a{}…\"", &long[..58])),
            (format!("\"{long}\""), format!("\"{long}x\""), "\"…xxxxxxxxxxxxxxxxxxxx\""),
            (format!("{{\"{long}\":1}}"), format!("{{\"{long}\":2}}"), "\"…xxxxxxxxxxxxxxxxxx\":1}"),
            (
                format!("\"{}a\"", "\\\"".repeat(50)),
                format!("\"{}b\"", "\\\"".repeat(50)),
                &format!("\"…{}a\"", "\\\"".repeat(10)),
            ),
            ("\"short\"".to_owned(), format!("\"{long}\""), "\"short\""),
        ];
        for (old, new, expected) in table {
            let [a, b] = names(&old, &new);
            assert_eq!(a, expected, "{old}");
            assert_ne!(a, b);
        }
    }
}
