//! Lists of which a tool prints only some elements, each with its index.
//!
//! Both sides have [`GAP`] wherever nothing is printed for them, so that each element stays at its index, and end with one. Such lists
//! are compared by position, and an element opposite a gap is added or removed.

use super::{DocumentRefs, NodePair, PairedElement};
use crate::json::{Document, NodeId};

/// The JSON of an element that is not printed, if there is one at that index at all.
pub const GAP: &str = "\"\u{fdd0}gap\"";

/// Whether a list ends with a gap.
pub fn has_gaps(document: &Document, list: NodeId) -> bool {
    document.bytes(list).strip_suffix(b"]").is_some_and(|elements| elements.ends_with(GAP.as_bytes()))
}

/// Drops each side of a pair of elements that is a gap.
pub fn without_gaps(documents: DocumentRefs, elements: NodePair) -> NodePair {
    NodePair {
        old: elements.old.filter(|old| documents.old.bytes(*old) != GAP.as_bytes()),
        new: elements.new.filter(|new| documents.new.bytes(*new) != GAP.as_bytes()),
    }
}

/// Pairs the elements of two lists with gaps by their indexes.
pub fn pair_as_printed(documents: DocumentRefs, old: NodeId, new: NodeId) -> Vec<PairedElement> {
    let pairs = documents.old.elements(old).zip(documents.new.elements(new));
    let elements = (0..).zip(pairs).map(|(index, (old, new))| PairedElement {
        values: without_gaps(documents, NodePair::both(old, new)),
        index,
        moved_from: None,
    });
    elements.filter(|element| element.values.old.or(element.values.new).is_some()).collect()
}

/// Whether elements are added or removed among others, so that an index can name different elements on the two sides.
pub fn are_shifted(elements: &[PairedElement]) -> bool {
    elements.len() > 1 && elements.iter().any(|element| element.values.old.and(element.values.new).is_none())
}
