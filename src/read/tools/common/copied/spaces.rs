//! Web pages and chat programs substitute no-break and other Unicode spaces to preserve indentation.

use crate::read::tools::common::edit::{TextEdit, lines};
use crate::read::tools::common::garbled::is_garbled;
use json_diff::json;
use std::ops::Range;

pub fn edits(text: &str) -> Vec<TextEdit> {
    let mut edits = Vec::new();
    if find_space(text).is_none() {
        return edits;
    }

    let is_plan = is_terraform_text(text);
    let (mut is_json, mut is_heredoc) = (false, false);
    for (start, line) in lines(text) {
        is_heredoc &= !line.trim_start().starts_with("EOT");
        if has_substitutes(line) {
            edit_line(line, start, &mut is_json, &mut edits);
        } else if is_plan && !is_heredoc && !is_garbled(line) {
            edit_line_outside_strings(line, start, &mut edits);
        }
        is_heredoc |= line.contains("<<-EOT");
    }
    edits
}

/// In Terraform's text, a value with spaces is quoted or in a heredoc, so any other space is layout.
fn is_terraform_text(text: &str) -> bool {
    let has_notation = |line: &str| {
        let words: Vec<&str> = line.split_whitespace().collect();
        matches!(
            words[..],
            ["~" | "+" | "-" | "-/+" | "+/-", "resource", _, _, "{"] | [.., "#", "forces", "replacement"]
        )
    };
    text.lines().any(has_notation)
}

fn edit_line_outside_strings(line: &str, offset: usize, edits: &mut Vec<TextEdit>) {
    let unquoted = substitutes_in(line).into_iter().filter(|each| !each.is_quoted);
    edits.extend(unquoted.map(|each| each.edit(offset)));
}

fn replacement(character: char) -> Option<&'static str> {
    match character {
        '\u{a0}' | '\u{2000}'..='\u{200a}' | '\u{202f}' | '\u{205f}' | '\u{3000}' => Some(" "),
        '\u{200b}' | '\u{2060}' => Some(""),
        _ => None,
    }
}

fn find_space(text: &str) -> Option<usize> {
    let mut offset = 0;
    loop {
        offset += json::ascii_prefix(&text.as_bytes()[offset..]);
        let character = text[offset..].chars().next()?;
        if replacement(character).is_some() {
            return Some(offset);
        }
        offset += character.len_utf8();
    }
}

/// In compact JSON and after ordinary indentation, such spaces belong to a value.
fn has_substitutes(line: &str) -> bool {
    let is_compact = || {
        line.starts_with("{\"")
            && line.trim_ascii_end().ends_with('}')
            && line
                .split_once("\":")
                .is_some_and(|(_, value)| value.starts_with(|first: char| first.is_ascii()))
    };
    // Leading spaces before a digit may pad a line number, so they do not count as ordinary indentation.
    let is_indented = line.starts_with("    ")
        && !line.trim_ascii_start().starts_with(|first: char| first.is_ascii_digit());
    !is_indented
        && !is_compact()
        && find_space(line).is_some_and(|first| !line[..first].contains("      "))
        && !is_garbled(line)
}

/// Plan text escapes these spaces in quoted strings, so they are substitutes there too. JSON does not, so its strings are kept.
fn edit_line(line: &str, offset: usize, is_json: &mut bool, edits: &mut Vec<TextEdit>) {
    let mut has_key = false;
    for (index, character, is_quoted) in characters(line) {
        has_key |= character == '"' && !is_quoted && line[index + 1..].trim_start().starts_with(':');
        *is_json &= is_quoted || !matches!(character, '=' | '~');
    }
    *is_json |= has_key;

    let found = substitutes_in(line);
    let edits_strings = !*is_json && found.iter().any(|each| !each.is_quoted);
    edits.extend(
        found.into_iter().filter(|each| edits_strings || !each.is_quoted).map(|each| each.edit(offset)),
    );
}

struct Substitute {
    range: Range<usize>,
    space: &'static str,
    is_quoted: bool,
}

impl Substitute {
    fn edit(self, offset: usize) -> TextEdit {
        (offset + self.range.start..offset + self.range.end, self.space)
    }
}

fn substitutes_in(line: &str) -> Vec<Substitute> {
    let substitute = |(index, character, is_quoted): (usize, char, bool)| {
        Some(Substitute {
            range: index..index + character.len_utf8(),
            space: replacement(character)?,
            is_quoted,
        })
    };
    characters(line).filter_map(substitute).collect()
}

/// Each character with its offset, and whether a string is open after it.
fn characters(line: &str) -> impl Iterator<Item = (usize, char, bool)> {
    let (mut is_quoted, mut is_escaped) = (false, false);
    line.char_indices().map(move |(index, character)| {
        is_quoted ^= character == '"' && !is_escaped;
        is_escaped = character == '\\' && !is_escaped;
        (index, character, is_quoted)
    })
}
