//! Judges what a cost depends on after normalizing: the direction of a change, and whether a value is set.

use crate::normalize::{self, Magnitude, NormalValue};
use crate::rules::{Cost, EqualityWord, Term, has_equality};
use json_diff::json::{Document, NodeId, NodeKind};
use json_diff::pulumi_value::{self, Scalar};

/// One side of a change to a value that may move in only one direction.
pub enum Amount {
    Unset,
    Ordered(Magnitude),
    Unordered,
}

impl Amount {
    pub fn of(terms: &[Term], document: &Document, node: Option<NodeId>) -> Amount {
        let Some(node) = node.filter(|node| !equals_missing(terms, document, *node)) else {
            return Magnitude::of(terms, NormalValue::Missing).map_or(Amount::Unset, Amount::Ordered);
        };

        let read = |document: &Document, node| {
            Magnitude::of(terms, NormalValue::Scalar(Scalar::at(document, node)?))
        };
        pulumi_value::opened(document, node, read).flatten().map_or(Amount::Unordered, Amount::Ordered)
    }

    pub fn is_ordered(&self) -> bool {
        matches!(self, Amount::Ordered(_))
    }
}

/// Setting a value is an increase, and unsetting it is a decrease. A prefix of the old version is neither.
pub fn goes_allowed_way(cost: Cost, [old, new]: &[Amount; 2]) -> bool {
    if matches!((old, new), (Amount::Ordered(old), Amount::Ordered(new)) if old.has_prefix(new)) {
        return true;
    }

    let (low, high) = if cost == Cost::DecreaseOnly { (new, old) } else { (old, new) };
    match (low, high) {
        (Amount::Ordered(low), Amount::Ordered(high)) => low.is_at_most(high),
        (Amount::Unset, Amount::Ordered(_)) => true,
        _ => false,
    }
}

/// Whether the normalizers make a member of an object equal to a missing one. They never excuse a list element.
pub fn equals_missing(terms: &[Term], document: &Document, node: NodeId) -> bool {
    if terms.is_empty() || !document.is_member_value(node) {
        return false;
    }
    pulumi_value::opened(document, node, |document, node| content_equals_missing(terms, document, node))
        == Some(true)
}

fn content_equals_missing(terms: &[Term], document: &Document, node: NodeId) -> bool {
    if matches!(document.kind(node), NodeKind::List | NodeKind::Map) {
        return document.len(node) == 0 && has_equality(terms, EqualityWord::EmptyIsMissing);
    }

    let Some(scalar) = Scalar::at(document, node) else { return false };
    normalize::apply(terms, NormalValue::Missing, NormalValue::Scalar(scalar))
        .is_ok_and(|pair| pair.is_one_value())
}
