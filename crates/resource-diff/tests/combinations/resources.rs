//! A nested resource has the strongest action of its values. So an unedited one is a no-op, no edit is lost,
//! and only an immutable one replaces.

use crate::examples::examples;
use crate::pair::{Pair, decide};
use crate::places::{PLACES, Place};
use proptest::prelude::*;
use proptest::sample::select;
use resource_diff::{DiffAction, OldIs};
use serde_json::{Map, Value};

/// A value, and the strongest action that any of its parts has alone.
type Part = (Pair, DiffAction);

/// The manual's rules for an API that returns strings at every depth.
const WILDCARDS: [&str; 3] = [r#""*": "string""#, r#""*.*": "string""#, r#""*.*.*": "string""#];

/// An example of a keyword. Most are unedited, so that one edit decides the action of a resource.
fn example() -> impl Strategy<Value = Part> {
    let pairs = examples().into_iter().flat_map(|pair| [pair.clone().immutable(), pair]);
    let parts = pairs.map(|pair| {
        let action = pair.decide().unwrap();
        (pair, action)
    });
    // Adding a `write-only` value is an edit only beside inputs.
    let parts = parts.filter(|(pair, action)| {
        let beside_state = decide(&pair.rule_members(), pair.documents(), OldIs::State);
        *action == DiffAction::NoOp || beside_state != Ok(DiffAction::NoOp)
    });
    let (unedited, edited): (Vec<_>, Vec<_>) = parts.partition(|(_, action)| *action == DiffAction::NoOp);
    prop_oneof![4 => select(unedited), 1 => select(edited)]
}

fn object_of(parts: Vec<Part>) -> Part {
    let (mut old, mut new, mut rules) = (Map::new(), Map::new(), Vec::new());
    let mut strongest = DiffAction::NoOp;
    for (key, (pair, action)) in ["alpha", "beta", "gamma"].into_iter().zip(parts) {
        old.extend(pair.old.map(|value| (key.to_owned(), value)));
        new.extend(pair.new.map(|value| (key.to_owned(), value)));
        rules.extend(pair.rules.into_iter().map(|(path, keywords)| (format!(".{key}{path}"), keywords)));
        strongest = strongest.max(action);
    }
    (Pair { old: Some(Value::Object(old)), new: Some(Value::Object(new)), rules }, strongest)
}

fn placed((pair, action): Part, place: Place) -> Part {
    // The edited elements of a set are paired by position, which can replace. `keyed` is the remedy.
    if place == Place::Set && action != DiffAction::NoOp {
        return (pair, action);
    }
    (place.around(&pair).unwrap_or(pair), action)
}

fn resource() -> impl Strategy<Value = Part> {
    let nested = example().prop_recursive(4, 12, 3, |inner| {
        prop_oneof![
            1 => prop::collection::vec(inner.clone(), 1..=3).prop_map(object_of),
            2 => (inner, select(&PLACES[..])).prop_map(|(part, place)| placed(part, place)),
        ]
    });
    prop::collection::vec(nested, 1..=3).prop_map(object_of)
}

proptest! {
    #![proptest_config(ProptestConfig { failure_persistence: None, ..ProptestConfig::with_cases(1500) })]

    #[test]
    fn a_resource_has_the_strongest_action_of_its_values(
        (pair, action) in resource(),
        has_wildcards: bool,
        old_is in select(&[OldIs::Inputs, OldIs::State][..]),
    ) {
        let mut rules = pair.rule_members();
        // The unequal example of `yaml` differs only in a type, which `string` would hide.
        if has_wildcards && !pair.uses(&["yaml"]) {
            rules.extend(WILDCARDS.map(str::to_owned));
        }
        let decided = decide(&rules, pair.documents(), old_is);
        // A nested key that only a state has may be the service's, so its removal is refused.
        let may_refuse = old_is == OldIs::State && action == DiffAction::Replace;
        if !(may_refuse && decided.as_ref().is_err_and(|code| *code == "default-or-edit")) {
            prop_assert_eq!(decided, Ok(action));
        }
    }
}
