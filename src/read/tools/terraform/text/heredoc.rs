//! Multiline strings. Only the column distinguishes a removed line from a YAML dash, or the terminator from content.

use super::landmark::{Landmark, indentation, is_fence};
use super::paste::is_elision;
use super::tree::DiffMark;
use crate::read::tools::common::literal::is_redacted;
use crate::read::tools::common::log::LogLine;

const INDENT: usize = 4;

pub struct Heredoc<'t> {
    /// The old and the new content.
    pub sides: [String; 2],
    /// The number of lines, including the terminator.
    pub length: usize,
    /// The text after the terminator.
    pub rest: &'t str,
    /// Whether every line is where Terraform prints it.
    pub is_intact: bool,
    has_marked_line: bool,
}

impl Heredoc<'_> {
    /// Whether it shows the whole text, and no line changes. Terraform trims a string before it prints it, so
    /// only the whitespace around that text can differ.
    pub fn is_wholly_unchanged(&self) -> bool {
        let text = &self.sides[0];
        let is_omission = |line: &str| is_elision(line) || line.ends_with(" hidden)") || line == "..";
        let is_whole =
            || !text.is_empty() && !is_redacted(text) && !text.lines().map(str::trim).any(is_omission);
        self.is_intact && !self.has_marked_line && is_whole()
    }
}

/// Reads the `lines` after `opener`, whose attribute starts at `column`.
pub fn read<'t>(opener: &LogLine, column: usize, lines: &'t [LogLine]) -> Heredoc<'t> {
    let terminator = |index: usize| lines.get(index)?.text.trim_start().strip_prefix("EOT");
    let mut margin = column + INDENT;
    let mut end = lines.iter().take_while(|line| split_margin(&line.text, margin).is_some()).count();
    let is_intact = terminator(end).is_some();
    if !is_intact && end < lines.len() {
        let is_end = |line: &str| {
            line.trim_start().starts_with("EOT") || is_fence(line) || Landmark::parse(line).is_some()
        };
        end = lines.iter().take_while(|line| !is_end(&line.text)).count();
        margin = guess_margin(&lines[..end]);
    }
    let mut sides = [String::new(), String::new()];
    let mut has_marked_line = false;
    for line in &lines[..end] {
        let (mark, content) =
            split_margin(&line.text, margin).unwrap_or((DiffMark::Same, line.text.trim_start()));
        has_marked_line |= mark != DiffMark::Same;
        let ending = if line.carriage_returns > opener.carriage_returns { "\r\n" } else { "\n" };
        for (side, _) in sides.iter_mut().zip(mark.sides()).filter(|(_, has_line)| *has_line) {
            side.extend([content, ending]);
        }
    }
    let rest = terminator(end);
    Heredoc {
        sides,
        length: end + usize::from(rest.is_some()),
        rest: rest.unwrap_or_default(),
        is_intact,
        has_marked_line,
    }
}

/// The symbol may be anywhere in the margin, because Atlantis moves it to the first column.
fn split_margin(line: &str, width: usize) -> Option<(DiffMark, &str)> {
    let (margin, content) = line.split_at_checked(width.min(line.len()))?;
    match margin.trim_ascii() {
        "" => Some((DiffMark::Same, content)),
        "+" => Some((DiffMark::Add, content)),
        "-" => Some((DiffMark::Remove, content)),
        _ => None,
    }
}

fn guess_margin(lines: &[LogLine]) -> usize {
    let marked = lines.iter().filter(|line| line.text.trim_ascii_start().starts_with(['+', '-']));
    marked.map(|line| indentation(&line.text) + 2).min().unwrap_or(usize::MAX)
}
