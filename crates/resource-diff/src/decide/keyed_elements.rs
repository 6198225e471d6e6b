//! Reads from the cost of a `keyed` list's key whether its elements come and go in place.
//!
//! ```text
//! rules  disks: keyed(name), disks[*].kind: immutable
//! edit   {"name": "logs", "kind": "ssd"} is added or removed
//!
//! disks[*].name: mutable     update: `kind` is fixed only while its element exists
//! disks[*].name: immutable   replace
//! neither                    replace, but as a guess, because services differ
//! ```

use super::change_effect::ChangeEffect;
use crate::compare::key_names;
use crate::rules::{Cost, Rule, RuleState, Rules};
use json_diff::path::Step;
use json_diff::path_set::ReachedStep;
use std::rc::Rc;

/// An added or removed element whose key forces no replacement.
#[derive(Clone, Copy)]
pub struct KeyedElement<'a> {
    /// The `keyed` rule.
    list: &'a Rc<Rule>,
    /// Whether each key is `mutable`, here or in an element around this one.
    is_in_place: bool,
}

impl<'a> KeyedElement<'a> {
    /// The innermost such element, once a value with this `state` is entered from `outer`.
    pub fn entered(rules: &Rules, state: &'a RuleState, outer: Option<Self>) -> Option<Self> {
        let Some(list) = &state.element_of else { return outer };

        let mut are_mutable = true;
        for name in key_names(&list.equalities).unwrap_or_default() {
            let key = rules.below(state, &ReachedStep::Key(&name)).resolved;
            if key.cost() >= Cost::LOWEST_FORCING {
                return outer;
            }

            let is_named = |rule: &Rule| matches!(rule.pattern.0.last(), Some(Step::Key(_)));
            are_mutable &= !key.inherits_cost(&state.resolved)
                && key.cost.is_some_and(|(_, rule)| rule.source.is_none() && is_named(&rule));
        }
        Some(KeyedElement { list, is_in_place: are_mutable || outer.is_some_and(|outer| outer.is_in_place) })
    }

    /// The effect of a member's forcing `rule` if its element is added or removed. A provider's fact counts, and so
    /// does a rule that selects its element, or that is for a part of the key.
    pub fn member_effect(self, rules: &Rules, rule: &Rule, replacement: ChangeEffect) -> ChangeEffect {
        let inner_steps = rule.pattern.0.get(self.list.pattern.0.len()..).unwrap_or_default();
        let selects = inner_steps.iter().any(|step| matches!(step, Step::Match(_) | Step::Index(_)));
        let is_key = |name| key_names(&self.list.equalities).is_some_and(|names| names.contains(name));
        let is_in_key = matches!(inner_steps, [_, Step::Key(name), _, ..] if is_key(name));
        if rule.source.is_some() || selects || is_in_key {
            return replacement;
        }
        if self.is_in_place {
            return ChangeEffect::NONE;
        }

        let index = rules.rules().iter().position(|other| Rc::ptr_eq(other, self.list));
        ChangeEffect { undecided_list: index.map(|index| index as u32), ..replacement }
    }
}
