//! Separates the settings from the possible credentials in the YAML block below a secret's name.
//!
//! Most such blocks are redacted whole, unless they only describe the secret. Below a mechanism such as `externalSecrets`, a line that is
//! plainly a named setting stays readable. Any other is redacted, with the lines that belong to it.

use crate::secrets::names::{NameKind, is_reference};
use std::ops::Range;

pub const QUOTES: [char; 2] = ['"', '\''];

/// A line that is not blank.
struct BlockLine<'t> {
    /// Without the whitespace around it.
    content: &'t str,
    /// The position of `content` in the text.
    start: usize,
    indentation: usize,
}

impl BlockLine<'_> {
    fn end(&self) -> usize {
        self.start + self.content.len()
    }

    fn is_element(&self) -> bool {
        self.content.starts_with('-')
    }

    fn is_comment(&self) -> bool {
        self.content.starts_with('#')
    }

    /// Whether it is part of the value that starts on the `first` line. A list need not be indented below its name.
    fn continues(&self, first: &BlockLine) -> bool {
        let is_listed = self.indentation == first.indentation && self.is_element() && !first.is_element();
        self.indentation > first.indentation || is_listed || self.is_comment()
    }
}

/// A line such as `runAsUser: 999 # nobody`.
struct NamedValue<'t> {
    kind: NameKind,
    /// Without its comment.
    value: &'t str,
    /// The position of `value` in the text.
    start: usize,
}

impl<'t> NamedValue<'t> {
    fn parse(line: &BlockLine<'t>) -> Option<NamedValue<'t>> {
        let (name, rest) =
            line.content.split_once(": ").or_else(|| Some((line.content.strip_suffix(':')?, "")))?;
        let name = name.trim_matches(QUOTES);
        let is_name = name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"_.-/".contains(&byte));
        if !is_name || line.is_element() {
            return None;
        }

        let rest = rest.trim_ascii_start();
        let value = if rest.starts_with('#') { "" } else { rest.split(" #").next().unwrap_or(rest) };
        Some(NamedValue {
            kind: NameKind::Mechanism.member(name),
            value: value.trim_ascii_end(),
            start: line.end() - rest.len(),
        })
    }

    /// Whether it is a setting, or starts a block of settings. `below` are the further lines of its value.
    fn is_readable(&self, below: &[BlockLine]) -> bool {
        if self.value.is_empty() {
            return !self.kind.is_secret() || self.kind.is_mechanism() || only_describe(below);
        }

        let is_continued = !below.iter().all(BlockLine::is_comment);
        let is_empty = matches!(self.value, "{}" | "[]");
        !is_continued && (is_empty || !self.kind.holds(self.value.trim_matches(QUOTES)))
    }
}

/// Locates the parts of a mechanism's block that may be credentials.
pub fn redacted_parts(text: &str, block: Range<usize>) -> Vec<Range<usize>> {
    let lines = block_lines(text, block);
    let mut redacted = Vec::new();

    let mut remaining = &lines[..];
    while let [line, following @ ..] = remaining {
        remaining = following;
        if line.is_comment() {
            redacted.push(line.start..line.end());
            continue;
        }

        let (below, after) =
            following.split_at(following.iter().take_while(|next| next.continues(line)).count());
        let named = NamedValue::parse(line);
        if let Some(setting) = named.as_ref().filter(|named| named.is_readable(below)) {
            let comment = text[setting.start + setting.value.len()..line.end()].trim_ascii_start();
            if !comment.is_empty() {
                redacted.push(line.end() - comment.len()..line.end());
            }
            continue;
        }

        remaining = after;
        if line.is_element() && only_describe(std::slice::from_ref(line)) && only_describe(below) {
            continue;
        }

        let start = match named {
            Some(named) if named.start < line.end() => named.start,
            Some(_) => below.first().map_or(line.end(), |first| first.start),
            None => line.start,
        };
        redacted.push(start..below.last().unwrap_or(line).end());
    }
    redacted
}

/// Whether a line of the YAML block below a secret's name holds no part of the secret.
pub fn describes_secret(line: &str, kind: NameKind) -> bool {
    let line = line.trim_ascii().trim_start_matches("- ");
    let pair = line.split_once(": ").or_else(|| Some((line.strip_suffix(':')?, "")));
    line.is_empty()
        || is_reference(line)
        || pair.is_some_and(|(name, value)| {
            !kind.member(name.trim_matches(QUOTES)).holds(value.trim_matches(QUOTES))
        })
}

/// Whether lines only name or describe secrets, as `- name: database` does.
fn only_describe(lines: &[BlockLine]) -> bool {
    lines.iter().all(|line| describes_secret(line.content, NameKind::Related))
}

fn block_lines(text: &str, block: Range<usize>) -> Vec<BlockLine<'_>> {
    let mut lines = Vec::new();
    let mut start = block.start;
    for line in text[block].split('\n') {
        let content = line.trim_ascii();
        let indentation = line.len() - line.trim_ascii_start().len();
        if !content.is_empty() {
            lines.push(BlockLine { content, start: start + indentation, indentation });
        }
        start += line.len() + 1;
    }
    lines
}
