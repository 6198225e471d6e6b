//! Finds the rules for a value that `one-or-many` makes the only element of a list.

use crate::rules::{RuleState, Rules};
use json_diff::json::{Document, NodeId};
use json_diff::kinds::ValueType;
use json_diff::path_set::{ReachedStep, has_member};
use json_diff::pulumi_value::type_of;
use std::rc::Rc;

pub(super) type SingleValue = (Rc<Document>, NodeId);

/// The rules for an element that has one of these values; `None` if no rule is for elements.
pub fn single_state(rules: &Rules, list: &RuleState, values: &[SingleValue]) -> Option<RuleState> {
    let has = |key: &str, wanted: &_| {
        values.iter().any(|(document, node)| has_member(document, *node, key, wanted))
    };
    rules.as_element(list, &ReachedStep::Element(Some(0), &has), has_keys(values))
}

/// The same, with only the selectors that match all of these values.
pub(super) fn shared_state(rules: &Rules, list: &RuleState, values: &[SingleValue]) -> Option<RuleState> {
    let has = |key: &str, wanted: &_| {
        values.iter().all(|(document, node)| has_member(document, *node, key, wanted))
    };
    rules.as_element(list, &ReachedStep::Element(Some(0), &has), has_keys(values))
}

fn has_keys(values: &[SingleValue]) -> bool {
    values.iter().any(|(document, node)| type_of(document, *node) == ValueType::Map)
}
