//! Finds the text around the hunks of a diff, which may be a log with a plan.
//!
//! The reader ignores the counts after `@@`, because people edit what they paste. Here a hunk ends with them: a plan's lines start
//! with a space or a sign too.

use super::files::helm_file;
use super::split::{is_normal_header, plain_lines};
use json_diff::json::Needles;

/// Text that accompanies each kind of hunk: unified, Helm's, and the added lines of a normal diff.
const HINTS: Needles = Needles::new(&[("@@ -", 0), (") has ", 0), ("\n> ", 0)]);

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

    /// Counts a line, or returns false if it is past the end.
    fn take(&mut self, line: &str) -> bool {
        let (margin, text) = line.split_at_checked(self.margin).unwrap_or((line, ""));
        let is_complete = self.old_lines == 0 && self.new_lines == 0;
        if is_complete || !margin.trim().is_empty() {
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

/// Follows a log line by line, to find the hunks below the `+++` line of a file, as `git diff` prints them.
#[derive(Default)]
pub struct FileHunks {
    /// Whether the last line was a `+++` line, or part of a hunk below one.
    is_in_file: bool,
    hunk: Option<OpenHunk>,
}

impl FileHunks {
    /// Whether the next line of the log is the content of a file.
    pub fn contains(&mut self, line: &str) -> bool {
        // If a hunk is cut, as by `head`, its counts would include the plan after it.
        let is_resource_header = line.starts_with("  # ") && line.contains(" be ");
        if !is_resource_header && self.hunk.as_mut().is_some_and(|hunk| hunk.take(line)) {
            return true;
        }

        self.hunk = if self.is_in_file && line.starts_with("@@ ") { OpenHunk::after(line) } else { None };
        self.is_in_file = self.hunk.is_some() || line.starts_with("+++ ");
        self.hunk.is_some()
    }
}

/// Returns `None` if the text has no hunk.
pub fn outside_hunks(text: &str) -> Option<String> {
    if !HINTS.any(text.as_bytes(), &mut |_, _| true) {
        return None;
    }

    let mut outside = String::new();
    let mut has_hunk = false;
    let mut hunk: Option<OpenHunk> = None;
    for line in plain_lines(text) {
        if hunk.as_mut().is_some_and(|hunk| hunk.take(&line.text)) {
            continue;
        }

        hunk = OpenHunk::after(&line.text);
        has_hunk |= hunk.is_some();
        if hunk.is_none() {
            outside.extend([&line.text, "\n"]);
        }
    }
    has_hunk.then_some(outside)
}
