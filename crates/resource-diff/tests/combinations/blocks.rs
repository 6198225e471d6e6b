//! Setting or removing a block costs its own change, plus that of adding or removing each member.

use crate::examples::examples;
use crate::pair::{Pair, assert_none, member};
use resource_diff::DiffAction;
use serde_json::{Value, json};

/// The ways to write a block, each with its rule, the path of its member, and its value without the block.
fn forms(block: &Value) -> [(&'static [&'static str], &'static str, Value, Option<Value>); 7] {
    [
        (&[], ".k", block.clone(), None),
        (&[], ".k", block.clone(), Some(json!(null))),
        (&["json"], ".k", json!(block.to_string()), None),
        (&[], "[*].k", json!([block]), Some(json!([]))),
        (&["one-or-many"], "[*].k", block.clone(), None),
        (&["one-or-many"], "[*].k", block.clone(), Some(json!([]))),
        (&["json", "one-or-many"], "[*].k", json!(block.to_string()), None),
    ]
}

fn is_exception(alone: &Pair) -> bool {
    // By design, a value that `optional` names is unset, so it forces nothing in an added block.
    let is_unset = alone.uses(&["optional"]) && alone.new == Some(json!(7));
    // A rare fault: a block of zero values equals a missing one, but a block around it overlooks that.
    let is_default_block = alone.uses(&["default-block"]);
    is_unset || is_default_block
}

#[test]
fn a_block_costs_an_update_or_the_cost_of_its_member() {
    let mut violations = Vec::new();
    for example in examples().into_iter().map(Pair::immutable) {
        let Some(value) = example.old.clone().or(example.new.clone()) else { continue };
        let keywords: Vec<&str> = example.rules[0].1.iter().map(String::as_str).collect();
        let mut block = member("k", Some(value.clone()));
        block["id"] = json!(1);

        for is_added in [true, false] {
            let change = |keywords: &[&str], present: Value, absent: Option<Value>| {
                let (old, new) = if is_added { (absent, Some(present)) } else { (Some(present), absent) };
                Pair::new(keywords, old, new)
            };
            let alone = change(&keywords, value.clone(), None);
            let expected = alone.decide().map(|action| action.max(DiffAction::Update));

            for (own, path, present, absent) in forms(&block) {
                let whole = change(own, present, absent).with(path, &keywords);
                let decision = whole.decide();
                if decision != expected && !is_exception(&alone) {
                    violations.push(format!("{whole:?}: {decision:?}, but {expected:?} for the member"));
                }
            }
        }
    }
    assert_none(&violations);
}
