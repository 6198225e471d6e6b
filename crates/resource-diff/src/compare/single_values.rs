//! Applies the rules for a list's elements to two values that `one-or-many` makes lists of one.
//!
//! ```text
//! rules  disk: one-or-many, disk[*].kind: immutable
//! old    {"disk": {"kind": "ssd"}}
//! new    {"disk": {"kind": "hdd"}}
//!
//! disk.kind  Different, immutable
//! ```
//!
//! Neither document has an index, so the path gets none. Only the rules take that step.

use super::differences::Differences;
use crate::normalize::{self, NormalValue};
use crate::rules::{EqualityWord, RuleState, Rules, Term, has_equality};
use json_diff::diff::{DiffSite, Side};
use json_diff::json::{Document, NodeId, NodeKind};
use json_diff::kinds::ValueType;
use json_diff::path_set::{ReachedStep, has_member};
use json_diff::pulumi_value::type_of;
use std::rc::Rc;

type SingleValue = (Rc<Document>, NodeId);

impl Differences {
    /// Compares two single values as elements. Returns false, and adds nothing, if they are not two single
    /// values, or if no rule is for elements.
    pub(super) fn compare_single_values(
        &mut self,
        site: DiffSite,
        values: [&NormalValue; 2],
        terms: &[Term],
    ) -> bool {
        let Some([old, new]) = self.single_values(site, values) else { return false };
        let state_of =
            |values: &[&SingleValue]| single_state(self.rules(), self.rule_state(site.path), values);
        let Some(state) = state_of(&[&old, &new]) else { return false };

        // In a keyed list, a selector that matches only one of the two must not excuse the other.
        let has_same_rules = |value| state_of(&[value]).is_some_and(|own| own.level() == state.level());
        if has_equality(terms, EqualityWord::Keyed) && !(has_same_rules(&old) && has_same_rules(&new)) {
            self.compare_as_lists(site, values[0].clone(), values[1].clone(), terms);
            return true;
        }

        let base = self.open_site(site, terms, old, new);
        self.set_last_rule_state(state);
        self.compare_inside(site, base, terms);
        true
    }

    /// An empty value is no element, except for `{}` against another object.
    fn single_values(&self, site: DiffSite, [old, new]: [&NormalValue; 2]) -> Option<[SingleValue; 2]> {
        let are_maps = is_map(old) && is_map(new);
        let single = |value: &NormalValue, side: Side| match value {
            NormalValue::Container(document, node) if is_map(value) => {
                (are_maps || document.len(*node) > 0).then(|| (Rc::clone(document), *node))
            }
            // The keywords of the list do not apply to its elements, so take the scalar as written.
            NormalValue::Scalar(_) if !normalize::is_empty_value(value) => {
                let (document, node) =
                    (self.pair_at(site.path).side(side), self.paths.values(site.path).side(side)?);
                (!normalize::is_empty(document, node)).then(|| (Rc::clone(document), node))
            }
            _ => None,
        };
        Some([single(old, Side::Old)?, single(new, Side::New)?])
    }
}

/// The rules for an element that has one of these values; `None` if no rule is for elements.
pub fn single_state(rules: &Rules, list: &RuleState, values: &[&SingleValue]) -> Option<RuleState> {
    let has = |key: &str, wanted: &_| {
        values.iter().any(|(document, node)| has_member(document, *node, key, wanted))
    };
    let has_keys = values.iter().any(|(document, node)| type_of(document, *node) == ValueType::Map);
    rules.as_element(list, &ReachedStep::Element(Some(0), &has), has_keys)
}

fn is_map(value: &NormalValue) -> bool {
    matches!(value, NormalValue::Container(document, node) if document.kind(*node) == NodeKind::Map)
}
