//! Finds the changes that a diff states, but that no comparison of its hunks would show.

use super::files::HelmNotice;
use super::hunks::{Hunk, HunkLine, Sign, Unread};

const NO_LINES: Unread = "the diff does not show its lines";

/// How `helm diff --output simple` lists an object.
const HELM_SUMMARIES: [&str; 4] =
    [") to be added.", ") to be changed.", ") to be removed.", ") to change ownership."];

/// A change that is missing from the documents.
pub struct StrayChange {
    /// Its position in the input.
    pub offset: usize,
    pub reason: Unread,
    /// An index into the diff's files. A notice without a heading belongs to none.
    pub file: Option<usize>,
}

/// Recognizes what `diff`, git, `helm diff` and kubectl print in place of a hunk.
pub fn notice_reason(line: &str) -> Option<Unread> {
    let starts_with_any = |starts: &[&str]| starts.iter().any(|start| line.starts_with(start));

    let is_suppressed = line.contains("diff is empty after suppression");
    let is_summary = !line.starts_with([' ', '-', '+'])
        && HELM_SUMMARIES.iter().any(|ending| line.trim_end().ends_with(ending));
    let names_only_file = starts_with_any(&["Binary files ", "Only in ", "similarity index 100%"]);
    if is_suppressed || is_summary || names_only_file {
        return Some(NO_LINES);
    }

    let is_rejected = line.starts_with("The ") && line.contains("\" is invalid");
    if is_rejected || line.starts_with("Error from server") {
        return Some("the API server returned an error for it");
    }
    None
}

pub fn helm_reason(notice: HelmNotice) -> Unread {
    match notice {
        HelmNotice::Suppressed => NO_LINES,
        HelmNotice::Ownership => "the diff shows only that the Helm release takes ownership of the object",
    }
}

pub fn strays_in(hunk: &Hunk) -> impl Iterator<Item = StrayChange> {
    let stray = |line: &HunkLine, reason| StrayChange {
        offset: line.offset_of(line.text),
        reason,
        file: Some(hunk.file),
    };
    let indented = indented_sign(hunk).map(|line| stray(line, "its signs are not in the first column"));
    let masked = masked_change(hunk).map(|line| stray(line, "its removed and added lines look the same"));
    indented.into_iter().chain(masked)
}

/// A part that was pasted with more indentation looks like context. Its `-` proves nothing, because a YAML list has one too.
fn indented_sign<'h, 't>(hunk: &'h Hunk<'t>) -> Option<&'h HunkLine<'t>> {
    let is_marked = |text: &str| text.starts_with("+ ") || text.starts_with("@@ -");
    hunk.lines.iter().find(|line| !line.is_changed() && is_marked(line.text.trim_start()))
}

/// If the author has replaced both values with one placeholder, only the signs show the change.
fn masked_change<'h, 't>(hunk: &'h Hunk<'t>) -> Option<&'h HunkLine<'t>> {
    let mut runs = hunk.lines.split(|line| !line.is_changed());
    if hunk.lacks_final_newline {
        runs.next_back();
    }

    let has_equal_sides = |run: &&[HunkLine]| {
        let side = |sign| run.iter().filter(move |line| line.sign == sign).map(|line| line.text);
        side(Sign::Removed).eq(side(Sign::Added))
    };
    runs.filter(has_equal_sides).flatten().find(|line| !line.is_blank())
}
