//! Which rule applies to a value.

use resource_diff::{DiffAction, DiffOptions, OldIs, RuleSet, diff};

#[test]
fn a_pattern_selects_keys_and_elements() {
    table! {
        rules {"backup.days": "immutable"}
        {"backup": {"days": 1}}, {"backup": {"days": 2}} => Replace;
        {"backup": {"hour": 1}}, {"backup": {"hour": 2}} => Update;
        {"days": 1},             {"days": 2}             => Update;

        rules {"tags[\"app.io/name\"]": "immutable"}
        {"tags": {"app.io/name": 1}}, {"tags": {"app.io/name": 2}} => Replace;

        rules {"tags.*": "immutable"}
        {"tags": {"a": 1}}, {"tags": {"a": 2}} => Replace;
        {"tags": [1]},      {"tags": [2]}      => Replace;
        {"tags": 1},        {"tags": 2}        => Refused("rule-misspelled");

        rules {"ports[0]": "immutable"}
        {"ports": [1, 1]}, {"ports": [2, 1]} => Replace;
        {"ports": [1, 1]}, {"ports": [1, 2]} => Update;

        rules {"pods[*].image": "immutable"}
        {"pods": [{}, {"image": 1}]}, {"pods": [{}, {"image": 2}]} => Replace;
    }
}

#[test]
fn the_most_specific_pattern_wins() {
    table! {
        rules {"a": "immutable", "a.label": "mutable"}
        {"a": {"label": 1}}, {"a": {"label": 2}} => Update;
        {"a": {"zone": 1}},  {"a": {"zone": 2}}  => Replace;

        rules {"*": "immutable", "label": "mutable"}
        {"label": 1}, {"label": 2} => Update;
        {"zone": 1},  {"zone": 2}  => Replace;

        rules {"a": "mutable", "*.zone": "immutable"}
        {"a": {"zone": 1}}, {"a": {"zone": 2}} => Replace;
    }
}

#[test]
fn each_family_of_keywords_has_its_own_winner() {
    table! {
        rules {"a": "immutable", "a.port": "integer"}
        {"a": {"port": "1"}}, {"a": {"port": 1}} => NoOp;
        {"a": {"port": "1"}}, {"a": {"port": 2}} => Replace;

        rules {"*": "ignore", "name": ["optional", "immutable"]}
        {"name": 1},  {"name": 2}  => Replace;
        {"other": 1}, {"other": 2} => NoOp;

        rules {"a": "ignore", "a.size": "optional"}
        {"a": {"size": 1}},  {"a": {"size": 2}}  => Update;
        {"a": {"other": 1}}, {"a": {"other": 2}} => NoOp;
    }
}

#[test]
fn the_rule_for_a_type_wins_over_that_for_all_types() {
    let rules = r#"{"*": {"a": "immutable"}, "topic": {"a": "mutable"}, "queue": {}}"#;
    let rules = RuleSet::parse(rules).unwrap();
    let action = |name| {
        let options = DiffOptions { resource_type: Some(name), old_is: OldIs::Inputs };
        diff(r#"{"a": 1}"#, r#"{"a": 2}"#, &rules, options).unwrap().action
    };

    let expected = [DiffAction::Update, DiffAction::Replace, DiffAction::Update];
    assert_eq!(["topic", "queue", "topic"].map(action), expected);
}
