//! Applies the rules for a list's elements to a value that `one-or-many` makes a list of one.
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
use super::single_rules::{SingleValue, shared_state, single_state};
use crate::kinds::{Classification, SettledBy};
use crate::normalize::{self, NormalValue};
use crate::rules::{EqualityWord, RuleState, Term, has_equality};
use json_diff::diff::{DiffSite, DocumentPair, NodePair, PathPart, Side};
use json_diff::json::NodeKind;
use json_diff::kinds::ChangeKind;
use std::rc::Rc;
use std::slice;

impl Differences {
    /// Compares a single value with another one, or with an empty list, under the rules for elements. Returns
    /// false, and adds nothing, for other values, or if no rule is for elements.
    pub(super) fn compare_single_values(
        &mut self,
        site: DiffSite,
        values: [&NormalValue; 2],
        terms: &[Term],
    ) -> bool {
        match values {
            [old, new] if is_empty_list(old) => self.compare_with_no_element(site, new, Side::New),
            [old, new] if is_empty_list(new) => self.compare_with_no_element(site, old, Side::Old),
            _ => self.compare_as_elements(site, values, terms),
        }
    }

    fn compare_as_elements(&mut self, site: DiffSite, values: [&NormalValue; 2], terms: &[Term]) -> bool {
        let (Some(old), Some(new)) =
            (self.single_value(site, values[0], Side::Old), self.single_value(site, values[1], Side::New))
        else {
            return false;
        };
        // `{}` is an element only against another object.
        if values.into_iter().any(normalize::is_empty_value) && !values.into_iter().all(is_map) {
            return false;
        }

        let singles = [old, new];
        let Some(mut state) = single_state(self.rules(), self.rule_state(site.path), &singles) else {
            return false;
        };

        // Two keyed objects may be different elements. A selector that matches only one must not excuse the other.
        let shared = shared_state(self.rules(), self.rule_state(site.path), &singles);
        let has_one_sided_rule = shared.as_ref().is_none_or(|shared| shared.level() != state.level());
        if has_one_sided_rule && has_equality(terms, EqualityWord::Keyed) {
            let compare =
                |inside: &mut Self| inside.compare_under(site, terms, singles.clone(), state.clone());
            if !self.dry_run(compare).has_effect() {
                let Some(shared) = shared else { return false };
                state = shared;
            }
        }

        self.compare_under(site, terms, singles, state);
        true
    }

    /// Compares two single values under the `state` of an element. `terms` are the list's.
    fn compare_under(
        &mut self,
        site: DiffSite,
        terms: &[Term],
        [old, new]: [SingleValue; 2],
        state: RuleState,
    ) {
        let base = self.open_site(site, terms, old, new);
        self.set_last_rule_state(state);

        if self.are_equal_in_chain(DiffSite { path: base, ..site }, terms) {
            self.push(site, Classification::Same(SettledBy::Rule));
        } else {
            self.compare_inside(site, base, terms);
        }
    }

    /// Whether two values are equal under the element's normalizers, once the list's have run, as `base64` may.
    fn are_equal_in_chain(&self, element: DiffSite, list_terms: &[Term]) -> bool {
        let own = self.rule_state(element.path).resolved.equalities();
        let mut chain: Vec<Term> = list_terms.iter().filter(|term| !term.is_of_lists()).cloned().collect();
        if chain.is_empty() || own.is_empty() {
            return false;
        }

        chain.extend_from_slice(own);
        !self.retry(element, &chain).classification.has_effect()
    }

    /// Classifies the single value of one side as an added or removed element.
    fn compare_with_no_element(&mut self, site: DiffSite, value: &NormalValue, side: Side) -> bool {
        if normalize::is_empty_value(value) {
            return false;
        }
        let Some(single) = self.single_value(site, value, side) else { return false };
        let Some(state) = single_state(self.rules(), self.rule_state(site.path), slice::from_ref(&single))
        else {
            return false;
        };

        let (document, node) = single;
        let DocumentPair { old, new, .. } = self.pair_at(site.path).clone();
        let (kind, values, [old_document, new_document]) = match side {
            Side::Old => (ChangeKind::Delete, NodePair { old: Some(node), new: None }, [document, new]),
            Side::New => (ChangeKind::Add, NodePair { old: None, new: Some(node) }, [old, document]),
        };

        let pair = self.inner_pair(site, old_document, new_document, None);
        let list = self.add_inner_path(site, true, pair, NodePair::default());
        let path = self.paths.below(list, PathPart::Index(0), values);
        self.resolve_new_paths();
        self.set_last_rule_state(state);
        self.classify_leaf(DiffSite { path, kind });
        true
    }

    /// An object, or a scalar that is not empty.
    fn single_value(&self, site: DiffSite, value: &NormalValue, side: Side) -> Option<SingleValue> {
        match value {
            NormalValue::Container(document, node) if is_map(value) => Some((Rc::clone(document), *node)),
            // A normalized scalar is in no document, so take it as written.
            NormalValue::Scalar(_) => {
                let (document, node) =
                    (self.pair_at(site.path).side(side), self.paths.values(site.path).side(side)?);
                (!normalize::is_empty(document, node)).then(|| (Rc::clone(document), node))
            }
            _ => None,
        }
    }
}

fn is_map(value: &NormalValue) -> bool {
    matches!(value, NormalValue::Container(document, node) if document.kind(*node) == NodeKind::Map)
}

fn is_empty_list(value: &NormalValue) -> bool {
    !is_map(value) && matches!(value, NormalValue::Container(document, list) if document.len(*list) == 0)
}
