//! Finds the text around the hunks of a diff, which may be a log with a plan.
//!
//! The reader ignores the counts after `@@`, because people edit what they paste. Here a hunk ends with them: a plan's lines start
//! with a space or a sign too.

use super::files::helm_file;
use super::split::{is_normal_header, plain_lines};
use json_diff::json::Needles;

/// Text that accompanies each kind of hunk: unified, Helm's, and the added lines of a normal diff.
const HINTS: Needles = Needles::new(&[("@@ -", 0), (") has ", 0), ("\n> ", 0)]);

/// The unchanged lines that git prints around a change.
const DEFAULT_CONTEXT: usize = 3;

/// The most comments above a resource of a plan: its address, and its reasons.
const MAX_HEADER_LINES: usize = 4;

/// The part of a hunk that is still to come.
struct OpenHunk {
    margin: usize,
    old_lines: usize,
    new_lines: usize,
}

impl OpenHunk {
    fn after(header: &str) -> Option<OpenHunk> {
        let text = header.trim_start_matches(' ');
        let margin = header.len() - text.len();
        if is_normal_header(text) || helm_file(text).is_some() {
            return Some(OpenHunk { margin, old_lines: usize::MAX, new_lines: usize::MAX });
        }

        let (ranges, _) = text.strip_prefix("@@ -")?.split_once(" @@")?;
        let (old, new) = ranges.split_once(" +")?;
        let count = |range: &str| range.split_once(',').map_or(Some(1), |(_, count)| count.parse().ok());
        Some(OpenHunk { margin, old_lines: count(old)?, new_lines: count(new)? })
    }

    fn is_complete(&self) -> bool {
        self.old_lines == 0 && self.new_lines == 0
    }

    /// Counts a line, or returns false if it is past the end.
    fn take(&mut self, line: &str) -> bool {
        let (margin, text) = line.split_at_checked(self.margin).unwrap_or((line, ""));
        if self.is_complete() || !margin.trim().is_empty() {
            return false;
        }

        let (old, new) = match text.bytes().next() {
            None | Some(b' ') => (1, 1),
            Some(b'-' | b'<') => (1, 0),
            Some(b'+' | b'>') => (0, 1),
            Some(b'\\' | b'.') => (0, 0),
            Some(_) => return false,
        };
        self.old_lines = self.old_lines.saturating_sub(old);
        self.new_lines = self.new_lines.saturating_sub(new);
        true
    }
}

/// For each line of a log, whether it is the content of a file: part of a hunk below a `+++` line, as `git diff` prints it.
pub fn file_content(lines: &[&str]) -> Vec<bool> {
    let mut is_content = Vec::with_capacity(lines.len());
    let mut is_in_file = false;
    while let [line, rest @ ..] = &lines[is_content.len()..] {
        let hunk = if is_in_file && line.starts_with("@@ ") { OpenHunk::after(line) } else { None };
        is_in_file = hunk.is_some() || line.starts_with("+++ ");
        is_content.push(hunk.is_some());
        if let Some(hunk) = hunk {
            is_content.extend(hunk_content(hunk, rest));
        }
    }
    is_content
}

/// For each of the leading lines that a hunk's counts include, whether it is certain to belong to that hunk.
///
/// If a hunk is cut, as by `head`, an indented plan after it looks like context. So only a whole hunk's context is certain,
/// and any comment that heads no resource.
fn hunk_content(mut hunk: OpenHunk, lines: &[&str]) -> Vec<bool> {
    let counted = lines.iter().take_while(|line| !starts_resource(line) && hunk.take(line));
    let is_changed: Vec<bool> = counted.map(|line| line.starts_with(['+', '-'])).collect();

    // The counts of a cut hunk can also run out, but then it ends with more context than it starts with.
    let leading = is_changed.iter().take_while(|is_changed| !**is_changed).count();
    let trailing = is_changed.iter().rev().take_while(|is_changed| !**is_changed).count();
    let has_usual_context = leading < is_changed.len() && trailing <= leading.max(DEFAULT_CONTEXT);
    let is_whole = hunk.is_complete() && has_usual_context;
    (0..is_changed.len()).map(|at| is_whole || is_changed[at] || starts_with_remark(&lines[at..])).collect()
}

/// Whether the first line is a comment such as `# image.tag will be replaced`, with no resource of a plan below it.
fn starts_with_remark(lines: &[&str]) -> bool {
    let [first, below @ ..] = lines else { return false };
    first.trim_start().starts_with('#') && !below.iter().take(MAX_HEADER_LINES).any(|line| opens_block(line))
}

/// Whether a line opens a resource after some margin, unlike the context of a configuration.
fn opens_block(line: &str) -> bool {
    [" resource \"", " data \""].iter().any(|keyword| line.find(keyword).is_some_and(|column| column > 0))
}

/// Whether a line starts a resource of a plan that is not indented.
fn starts_resource(line: &str) -> bool {
    let is_header = line.starts_with("  # ") && line.contains(" be ");
    is_header || line.starts_with("-/+ ") || line.starts_with("+/- ")
}

/// Returns `None` if the text has no hunk.
pub fn outside_hunks(text: &str) -> Option<String> {
    if !HINTS.any(text.as_bytes(), &mut |_, _| true) {
        return None;
    }

    // A cut hunk of a file does not include its uncertain context. Any other hunk ends with its counts.
    let lines = plain_lines(text);
    let texts: Vec<&str> = lines.iter().map(|line| &*line.text).collect();
    let is_content = file_content(&texts);

    let mut outside = String::new();
    let mut has_hunk = is_content.contains(&true);
    let mut hunk: Option<OpenHunk> = None;
    for (line, is_content) in texts.into_iter().zip(is_content) {
        if is_content || hunk.as_mut().is_some_and(|hunk| hunk.take(line)) {
            continue;
        }

        hunk = OpenHunk::after(line);
        has_hunk |= hunk.is_some();
        if hunk.is_none() {
            outside.extend([line, "\n"]);
        }
    }
    has_hunk.then_some(outside)
}
