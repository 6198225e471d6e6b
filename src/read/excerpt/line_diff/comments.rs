//! Counts the comments that a hunk of YAML changes. They may hold secrets, and are never printed.

use super::hunks::Unread;
use json_diff::sort::Gather;
use std::collections::BTreeSet;

const HASH_LINE: Unread =
    "a changed line starts with `#`, and may be a comment or a part of a multi-line string";
const HASH_END: Unread =
    "the text after a `#` changes, and may be a comment or a part of a multi-line string";
const DIRECTIVE: Unread = "a changed line starts with `#`, and tells a program how to read the file";

/// A comment in a changed line.
pub struct YamlComment<'t> {
    pub text: &'t str,
    /// In the input.
    pub offset: usize,
    /// Whether it may instead be a line of a multi-line string whose start the hunk does not show.
    pub may_be_text: bool,
    /// Whether it follows a key or a value.
    pub is_trailing: bool,
}

impl YamlComment<'_> {
    /// Why it may be more than a comment.
    fn doubt(&self) -> Option<Unread> {
        if self.may_be_text {
            return Some(if self.is_trailing { HASH_END } else { HASH_LINE });
        }
        ["#!", "#cloud-config"].iter().any(|start| self.text.starts_with(start)).then_some(DIRECTIVE)
    }
}

#[derive(Clone, Copy, Default)]
pub struct ChangedComments {
    pub count: usize,
    /// The position of the first change that may be more than a comment, and the reason.
    pub ambiguous_line: Option<(usize, Unread)>,
}

impl ChangedComments {
    pub fn new(old: &[YamlComment], new: &[YamlComment]) -> ChangedComments {
        let changed = [changed_in(old, new), changed_in(new, old)];
        let [removed, added] =
            changed.each_ref().map(|side| side.iter().filter(|each| each.doubt().is_none()).count());
        let ambiguous = changed.iter().flatten().filter_map(|each| Some((each.offset, each.doubt()?)));
        ChangedComments {
            // An edited comment is both removed and added, so take the maximum to count it once.
            count: removed.max(added),
            ambiguous_line: ambiguous.min(),
        }
    }

    pub fn is_empty(self) -> bool {
        self.count == 0 && self.ambiguous_line.is_none()
    }
}

/// The comments that the other side lacks. A whole line that may be text also counts if it only moves.
fn changed_in<'c, 't>(comments: &'c [YamlComment<'t>], others: &[YamlComment]) -> Vec<&'c YamlComment<'t>> {
    let kept: BTreeSet<&str> = others.iter().map(|comment| comment.text).gather();
    let may_be_moved_text = |comment: &YamlComment| comment.doubt().is_some() && !comment.is_trailing;
    comments.iter().filter(|comment| may_be_moved_text(comment) || !kept.contains(comment.text)).collect()
}
