//! The order of keys, of rules, and of the elements of a keyed list changes nothing.

use crate::examples::examples;
use crate::pair::{Pair, assert_none, decide, member};
use crate::places::PLACES;
use resource_diff::OldIs;
use serde_json::{Value, json};

fn with_keys_reversed(value: &Value) -> String {
    match value {
        Value::Object(members) => {
            let reversed = members.iter().rev();
            let texts: Vec<_> = reversed
                .map(|(key, inner)| format!("{}:{}", json!(key), with_keys_reversed(inner)))
                .collect();
            format!("{{{}}}", texts.join(","))
        }
        Value::Array(elements) => {
            format!("[{}]", elements.iter().map(with_keys_reversed).collect::<Vec<_>>().join(","))
        }
        scalar => scalar.to_string(),
    }
}

#[test]
fn the_order_of_keys_and_rules_changes_nothing() {
    let mut violations = Vec::new();
    for example in examples().into_iter().map(Pair::immutable) {
        for pair in PLACES.iter().filter_map(|place| place.around(&example)) {
            // The wildcard overlaps the other rules, so precedence has to decide.
            let pair = pair.with(".*", &["string"]);
            let [old, _] = pair.documents();
            let new = with_keys_reversed(&member("p", pair.new.clone()));
            let mut rules = pair.rule_members();
            rules.reverse();

            if decide(&rules, [old, new], OldIs::Inputs) != pair.decide() {
                violations.push(format!("{pair:?}"));
            }
        }
    }
    assert_none(&violations);
}

/// The new list keeps every key. If one is removed and another added, position says which takes its place.
#[test]
fn the_order_of_a_keyed_list_changes_nothing() {
    const ORDERS: [[usize; 3]; 5] = [[0, 2, 1], [1, 0, 2], [1, 2, 0], [2, 0, 1], [2, 1, 0]];
    let old = json!([{"id": 1, "via": "tcp", "k": 1}, {"id": 2, "via": "tcp", "k": 2}, {"id": 3, "k": 3}]);

    for keywords in [&["immutable"][..], &["increase-only"], &["computed", "immutable"]] {
        for edited in [None, Some(json!(1)), Some(json!(2)), Some(json!(3))] {
            let mut elements = [json!({"k": 1}), member("k", edited), json!({"via": "tcp", "k": 3})];
            for (id, element) in (1..).zip(&mut elements) {
                element["id"] = json!(id);
            }
            let pair = |order: [usize; 3]| {
                Pair::new(&["keyed(id, via)"], Some(old.clone()), Some(json!(order.map(|at| &elements[at]))))
                    .with("[*].via", &[r#"default("tcp")"#])
                    .with("[*].k", keywords)
            };

            let in_order = pair([0, 1, 2]).decide();
            for order in ORDERS {
                assert_eq!(pair(order).decide(), in_order, "{:?}", pair(order));
            }
        }
    }
}
