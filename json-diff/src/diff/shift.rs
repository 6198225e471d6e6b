//! Detects lists that differ only by one inserted run of elements.
//!
//! Removals are not detected: the cloud API may have added those elements, and suggesting a rule for that
//! requires positional differences.

use super::DocumentRefs;
use crate::json::{self, NodeId};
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

/// The positions of the elements that the new list has more, if all others are the same, byte for byte. Lists with marks have none:
/// their equal texts need not be equal values.
pub fn inserted(documents: DocumentRefs, old: NodeId, new: NodeId) -> Option<Range<u32>> {
    let (a, b) = (documents.old.node(old), documents.new.node(new));
    let more = documents.new.len(new).saturating_sub(documents.old.len(old));
    if more == 0 || a.text_length() >= b.text_length() || a.has_mark || b.has_mark {
        return None;
    }
    let (olds, news) =
        (documents.old.elements(old).collect::<Vec<_>>(), documents.new.elements(new).collect::<Vec<_>>());
    let is_same =
        |(old, new): (&NodeId, &NodeId)| json::are_same(documents.old.bytes(*old), documents.new.bytes(*new));
    let start = olds.iter().zip(&news).position(|pair| !is_same(pair))?;
    let mut shifted = olds[start..].iter().zip(&news[start + more as usize..]);
    (shifted.len() >= SHIFTED && shifted.all(is_same)).then(|| start as u32..start as u32 + more)
}
