//! Finds the values that rule patterns match, including inside embedded documents.

use crate::normalize::{self, NormalValue};
use crate::rules::{EqualityWord, Rules, Term, has_equality};
use json_diff::json::{Document, NodeId, NodeKind};
use json_diff::path_set::{self, Level, NestedValue};
use json_diff::pulumi_value::{self, Opened, Scalar};
use std::rc::Rc;

/// Visits the descendants that patterns reach. `level` is the trie level of `value` itself.
pub fn reach(rules: &Rules, document: &Rc<Document>, value: NodeId, level: Level, visit: path_set::Visitor) {
    let look_into = |document: &Rc<Document>, node: NodeId, level: &[u32]| {
        looked_into(document, node, rules.equalities_at(level))
    };
    path_set::reach(rules.patterns(), document, value, level, &look_into, visit);
}

/// Like [`reach`], but also opens the JSON and YAML strings that no rule declares. Rows have paths inside such
/// strings, and users copy those paths into `secret` rules.
pub fn reach_into_strings(
    rules: &Rules,
    document: &Rc<Document>,
    value: NodeId,
    level: Level,
    visit: path_set::Visitor,
) {
    let look_into = |document: &Rc<Document>, node: NodeId, level: &[u32]| {
        let declared = looked_into(document, node, rules.equalities_at(level));
        let is_opened =
            declared.as_ref().is_some_and(|inner| inner.document.kind(inner.node) != NodeKind::String);
        let is_closed_string = !is_opened && document.kind(node) == NodeKind::String;
        if is_closed_string && let Some((inner, _)) = normalize::document_in(&document.str(node)) {
            return Some(NestedValue { node: inner.root(), document: Rc::new(inner), is_one: false });
        }
        declared
    };
    path_set::reach(rules.patterns(), document, value, level, &look_into, visit);
}

/// The value to descend into: a secret's content, an embedded document, or the value itself.
pub fn looked_into(document: &Rc<Document>, node: NodeId, terms: &[Term]) -> Option<NestedValue> {
    let is_one = has_equality(terms, EqualityWord::OneOrMany);
    let (document, node) = if pulumi_value::is_special(document, node) {
        match pulumi_value::open(document, node)? {
            Opened::Here(inner) => (Rc::clone(document), inner),
            Opened::Text(inner) => (Rc::new(inner), NodeId::ROOT),
        }
    } else if document.kind(node) == NodeKind::String && !terms.is_empty() {
        let text = Scalar::at(document, node)?;
        match normalize::as_written(terms, NormalValue::Scalar(text)) {
            Ok(NormalValue::Container(inner, node)) => (inner, node),
            _ if is_one && !pulumi_value::is_unknown(document, node) => (Rc::clone(document), node),
            _ => return None,
        }
    } else {
        (Rc::clone(document), node)
    };
    Some(NestedValue { document, node, is_one })
}
