//! Two lists → the one stretch of elements that was put in or taken out, if nothing else differs.

use super::DocumentRefs;
use crate::json::{self, NodeId};
use crate::listed::Listed;
use std::ops::Range;

/// The fewest elements that must shift. With fewer, a reader can follow what an engine sees at each position.
const SHIFTED: usize = 32;

/// How a walk compares lists.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ListMode {
    /// Position by position, as engines do.
    Positions,
    /// The same, but that many elements which only shift are unchanged.
    Shifts,
}

/// Elements that one of two lists has more. All others are the same, byte for byte.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Shift {
    /// Their positions in the longer list.
    pub extra: Range<u32>,
    /// Whether that is the new one.
    pub is_insertion: bool,
    /// How many elements it has.
    pub len: u32,
}

/// Finds it in two lists without marks: equal texts with a mark need not be equal values.
pub fn shift(documents: DocumentRefs, old: NodeId, new: NodeId) -> Option<Shift> {
    let (old_len, new_len) = (documents.old.len(old), documents.new.len(new));
    let common = old_len.min(new_len) as usize;
    let has_marks =
        || !documents.old.marks_within(old).is_empty() || !documents.new.marks_within(new).is_empty();
    if old_len == new_len || common < SHIFTED || has_marks() {
        return None;
    }
    let (olds, news) = (documents.old.elements(old).list(), documents.new.elements(new).list());
    let is_same =
        |(old, new): (&NodeId, &NodeId)| json::are_same(documents.old.bytes(*old), documents.new.bytes(*new));
    let start = olds.iter().zip(&news).position(|pair| !is_same(pair))?;
    let mut shifted = olds[start..].iter().rev().zip(news[start..].iter().rev());
    (shifted.len() >= SHIFTED && shifted.all(is_same)).then(|| Shift {
        extra: start as u32..start as u32 + old_len.abs_diff(new_len),
        is_insertion: new_len > old_len,
        len: old_len.max(new_len),
    })
}
