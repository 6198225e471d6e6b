//! Normalizers for null, empty and missing values.

use crate::normalize::normal_value::NormalValue;
use crate::rules::{EqualityWord, Term, has_equality};
use json_diff::json::{Document, NodeId, NodeKind};
use json_diff::pulumi_value::{self, Scalar};

/// Whether a value is missing or null.
pub fn is_none(value: &NormalValue) -> bool {
    matches!(value, NormalValue::Missing | NormalValue::Scalar(Scalar::Null))
}

/// Whether a value is missing, null, or an empty string, list or map.
pub fn is_empty_value(value: &NormalValue) -> bool {
    match value {
        NormalValue::Scalar(Scalar::Text(content)) => content.is_empty(),
        NormalValue::Container(document, node) => document.len(*node) == 0,
        other => is_none(other),
    }
}

/// Whether a value is null or `""`.
pub fn is_blank(value: &NormalValue) -> bool {
    matches!(value, NormalValue::Scalar(_)) && is_empty_value(value)
}

/// Whether a scope keyword takes a value for an omitted one. An empty list or map is set, and so is a default
/// that is written out.
pub fn counts_as_omitted(terms: &[Term], value: &NormalValue) -> bool {
    if has_equality(terms, EqualityWord::EmptyIsMissing) {
        return is_blank(value);
    }
    has_equality(terms, EqualityWord::NullIsMissing) && is_none(value)
}

/// Whether a node is null or empty.
pub fn is_empty(document: &Document, node: NodeId) -> bool {
    match document.kind(node) {
        NodeKind::Null => true,
        NodeKind::String => document.is(node, ""),
        NodeKind::List | NodeKind::Map => document.len(node) == 0,
        _ => false,
    }
}

/// Whether one side has no block, and the other has none or a single block of zero values.
pub fn is_default_block(old: &NormalValue, new: &NormalValue) -> bool {
    match (is_no_block(old), is_no_block(new)) {
        (true, true) => true,
        (true, false) => is_unset_block(new),
        (false, true) => is_unset_block(old),
        (false, false) => false,
    }
}

fn is_no_block(value: &NormalValue) -> bool {
    match value {
        NormalValue::Container(document, node) => {
            document.kind(*node) == NodeKind::List && document.len(*node) == 0
        }
        other => is_none(other),
    }
}

fn is_unset_block(value: &NormalValue) -> bool {
    let NormalValue::Container(document, node) = value else { return false };
    let block = match document.kind(*node) {
        NodeKind::List if document.len(*node) == 1 => document.elements(*node).next(),
        NodeKind::Map => Some(*node),
        _ => None,
    };
    block.is_some_and(|block| {
        document.kind(block) == NodeKind::Map
            && document.descendants(block).all(|leaf| is_unset(document, leaf))
    })
}

/// Whether a node is a zero value or a container, whose members are checked separately.
fn is_unset(document: &Document, node: NodeId) -> bool {
    match document.kind(node) {
        NodeKind::Null | NodeKind::False | NodeKind::List => true,
        NodeKind::Map => !pulumi_value::is_special(document, node),
        NodeKind::True => false,
        NodeKind::String => document.content(node).is_empty(),
        NodeKind::Number => pulumi_value::same_number(document.raw(node), "0"),
    }
}
