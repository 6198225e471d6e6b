//! An unknown value never lowers `action`, nor raises `at_least`.

use crate::examples::examples;
use crate::pair::{Pair, assert_none, is_empty, rule_set};
use crate::places::{PLACES, Place};
use json_diff::pulumi_value::signature::UNKNOWNS;
use resource_diff::{DiffOptions, OldIs, diff};
use serde_json::json;

/// Returns what is wrong with the bounds of a pair with an unknown, given the pair once it is known.
fn violation(unknown: &Pair, known: &Pair, checks_lower_bound: bool) -> Option<String> {
    let action = known.decide().ok()?;
    let rules = rule_set(&unknown.rule_members()).ok()?;
    let [old, new] = unknown.documents();

    match diff(old, new, &rules, DiffOptions { resource_type: None, old_is: OldIs::Inputs }) {
        Ok(bounds) if bounds.action >= action && (bounds.at_least <= action || !checks_lower_bound) => None,
        result => Some(format!("{unknown:?}: {result:?}, but {action:?} for {known:?}")),
    }
}

#[test]
fn an_unknown_value_bounds_the_action_of_the_known_one() {
    let mut violations = Vec::new();
    for example in examples().into_iter().map(Pair::immutable).filter(|pair| pair.new.is_some()) {
        let unknown = Pair { new: Some(json!(UNKNOWNS[0])), ..example.clone() };
        violations.extend(violation(&unknown, &example, true));

        for place in PLACES {
            let (Some(unknown), Some(known)) = (place.around(&unknown), place.around(&example)) else {
                continue;
            };
            // An unknown hides which element it is. Position then pairs the wrong ones, and `at_least` is too high.
            let is_paired_by_position = matches!(place, Place::Set | Place::KeyedKey);
            violations.extend(violation(&unknown, &known, !is_paired_by_position));
        }
    }
    assert_none(&violations);
}

#[test]
fn an_unknown_block_bounds_the_action_of_the_values_that_the_old_one_holds() {
    // By design, an unknown block is not assumed to gain a key. Pulumi would then delete dependents.
    let is_held = |pair: &Pair| pair.old.as_ref().is_some_and(|old| !is_empty(old));

    let mut violations = Vec::new();
    for example in examples().into_iter().map(Pair::immutable).filter(is_held) {
        for known in PLACES.iter().filter_map(|place| place.around(&example)) {
            let unknown = Pair { new: Some(json!(UNKNOWNS[0])), ..known.clone() };
            violations.extend(violation(&unknown, &known, true));
        }
    }
    assert_none(&violations);
}
