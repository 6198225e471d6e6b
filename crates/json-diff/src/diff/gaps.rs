//! Lists of which a tool prints only some elements, each with its index.
//!
//! Both sides have [`GAP`] wherever nothing is printed for them, so that each element stays at its index, and end with one. Such lists
//! are compared by position, and an element opposite a gap is added or removed.

use super::{DocumentRefs, NodePair, PairedElement};
use crate::json::{Document, NodeId};

/// The JSON of an element that is not printed, if there is one at that index at all.
///
/// It starts with [`HIDDEN`](super::HIDDEN), so it counts as a hidden value and never reaches any output.
pub const GAP: &str = "\"\u{fdd0}gap\"";

fn has_gaps(document: &Document, list: NodeId) -> bool {
    document.bytes(list).strip_suffix(b"]").is_some_and(|elements| elements.ends_with(GAP.as_bytes()))
}

/// Drops each side of a pair of elements that is a gap.
fn without_gaps(documents: DocumentRefs, elements: NodePair) -> NodePair {
    NodePair {
        old: elements.old.filter(|old| documents.old.bytes(*old) != GAP.as_bytes()),
        new: elements.new.filter(|new| documents.new.bytes(*new) != GAP.as_bytes()),
    }
}

/// Pairs the elements of two lists by their indexes. Returns `None` unless both have gaps.
pub fn pair_as_printed(documents: DocumentRefs, old: NodeId, new: NodeId) -> Option<Vec<PairedElement>> {
    if !has_gaps(documents.old, old) || !has_gaps(documents.new, new) {
        return None;
    }

    let pairs = documents.old.elements(old).zip(documents.new.elements(new));
    let elements = (0..).zip(pairs).map(|(index, (old, new))| PairedElement {
        values: without_gaps(documents, NodePair::both(old, new)),
        index,
        moved_from: None,
    });
    Some(elements.filter(|element| element.values.old.or(element.values.new).is_some()).collect())
}

/// Whether two lists have gaps, and an element is added or removed. They cannot be matched by content, because the text does not say
/// where the others go. Elements that are only edited may have traded places.
pub fn must_keep_indexes(documents: DocumentRefs, old: NodeId, new: NodeId) -> bool {
    let is_lone = |element: &PairedElement| element.values.old.and(element.values.new).is_none();
    pair_as_printed(documents, old, new).is_some_and(|elements| elements.iter().any(is_lone))
}
