//! Log viewers and editors number their lines. A copy has each number in a gutter or on a line of its own.

use crate::read::tools::common::edit::{TextEdit, lines};
use crate::read::tools::common::extract::is_bare_json;

/// Fewer consecutive numbers may be content.
const MIN_RUN: usize = 4;

/// Multiline values are indented further.
const MAX_GUTTER: usize = 7;

/// A number on its own line is followed by the content, which may be missing or come with a blank line.
const MAX_DISTANCE: usize = 4;

/// Longer separators come first.
const SEPARATORS: [&str; 8] = [" | ", " │ ", " |", " │", "|", "→", "\t", " "];

struct NumberedLine<'t> {
    number: u32,
    index: usize,
    start: usize,
    /// The line from the end of the number.
    rest: &'t str,
    length: usize,
}

impl<'t> NumberedLine<'t> {
    fn parse((index, (start, line)): (usize, (usize, &'t str))) -> Option<Self> {
        let mark = if line.starts_with('\u{feff}') { '\u{feff}'.len_utf8() } else { 0 };
        let (start, line) = (start + mark, &line[mark..]);
        let padding = line.bytes().take(MAX_GUTTER).take_while(|byte| *byte == b' ').count();
        let end = padding + line[padding..].bytes().take_while(u8::is_ascii_digit).count();
        if end > MAX_GUTTER {
            return None;
        }

        let number = line[padding..end].parse().ok()?;
        Some(NumberedLine { number, index, start, rest: &line[end..], length: line.len() })
    }

    fn is_alone(&self) -> bool {
        self.rest.trim_ascii().is_empty()
    }

    /// The length of the number with its padding and separator.
    fn gutter(&self) -> Option<usize> {
        let separator = SEPARATORS.iter().find(|separator| self.rest.starts_with(**separator));
        let width = separator.map(|separator| separator.len()).or(self.is_alone().then_some(0))?;
        Some(self.length - self.rest.len() + width)
    }
}

pub fn edits(text: &str) -> Vec<TextEdit> {
    if is_bare_json(text) {
        return Vec::new();
    }
    let numbered = lines(text).enumerate().filter_map(NumberedLine::parse);
    let numbered: Vec<_> = numbered.filter(|line| line.gutter().is_some()).collect();

    let mut edits = Vec::new();
    let gutters = runs(&numbered, 1).filter(|run| !run.iter().all(NumberedLine::is_alone));
    edits.extend(gutters.flatten().map(|line| (line.start..line.start + line.gutter().unwrap_or(0), "")));
    if edits.is_empty() {
        let alone: Vec<_> = numbered.into_iter().filter(NumberedLine::is_alone).collect();
        edits.extend(
            runs(&alone, MAX_DISTANCE).flatten().map(|line| (line.start..line.start + line.length, "")),
        );
    }
    edits
}

/// The runs of consecutive numbers that are at most `distance` lines apart.
fn runs<'l, 't>(
    lines: &'l [NumberedLine<'t>],
    distance: usize,
) -> impl Iterator<Item = &'l [NumberedLine<'t>]> {
    lines
        .chunk_by(move |line, next| next.number == line.number + 1 && next.index - line.index <= distance)
        .filter(|run| run.len() >= MIN_RUN)
}
