//! The keyword `keyed`.

use crate::table::{Outcome, outcome};
use serde_json::json;

#[test]
fn elements_are_matched_by_key() {
    table! {
        rules {"a": "keyed(k)", "a[*].v": "immutable"}
        {"a": [{"k": 1, "v": 1}, {"k": 2, "v": 2}]}, {"a": [{"k": 2, "v": 2}, {"k": 1, "v": 1}]} => NoOp;
        {"a": [{"k": 1, "v": 1}, {"k": 2, "v": 2}]}, {"a": [{"k": 2, "v": 1}, {"k": 1, "v": 2}]} => Replace;
        {"a": [{"k": 1, "v": 1}, {"k": 2, "t": 1}]}, {"a": [{"k": 2, "t": 2}, {"k": 1, "v": 1}]} => Update;
        {"a": [{"k": 1, "v": 1}]},                   {"a": [{"k": 2}, {"k": 1, "v": 1}]}         => Update;
        {"a": [{"k": 1, "v": 1}]},                   {"a": [{"k": 2, "v": 1}, {"k": 1, "v": 1}]} => Refused("elements-undecided");
        {"a": [{"k": 1}, {"k": 2, "v": 1}]},         {"a": [{"k": 2, "v": 1}]}                   => Update;
        {"a": [{"k": 1}, {"k": 2, "v": 1}]},         {"a": [{"k": 1}]}                           => Refused("elements-undecided");
    }
}

#[test]
fn several_keys_identify_an_element_together() {
    table! {
        rules {"a": "keyed(port, via)"}
        {"a": [{"port": 53, "via": "tcp"}, {"port": 53, "via": "udp"}]},
        {"a": [{"port": 53, "via": "udp"}, {"port": 53, "via": "tcp"}]} => NoOp;

        rules {"a": "keyed(user, group)"}
        {"a": [{"user": "x"}, {"group": "x"}]}, {"a": [{"group": "x"}, {"user": "x"}]} => NoOp;
    }
}

#[test]
fn keys_are_compared_under_their_normalizers() {
    table! {
        rules {"a": "keyed(k)", "a[*].k": "case-insensitive"}
        {"a": [{"k": "x"}, {"k": "y"}]}, {"a": [{"k": "Y"}, {"k": "X"}]} => NoOp;

        rules {"a": "keyed(k)"}
        {"a": [{"k": "x"}, {"k": "y"}]}, {"a": [{"k": "Y"}, {"k": "X"}]} => Update;
    }
}

#[test]
fn a_secret_key_is_matched_by_its_content() {
    table! {
        rules {"a": ["keyed(k)", "immutable"]}
        {"a": [{"k": {SECRET: 1}}, {"k": {SECRET: 2}}]}, {"a": [{"k": {SECRET: 2}}, {"k": 1}]} => NoOp;
        {"a": [{"k": {SECRET: 1}}, {"k": {SECRET: 2}}]}, {"a": [{"k": {SECRET: 2}}, {"k": 3}]} => Replace;
    }
}

#[test]
fn exchanging_an_element_costs_as_much_as_editing_it() {
    table! {
        rules {"a": "keyed(k)", "a[*].v": "immutable"}
        {"a": [{"k": "x", "v": 1}]}, {"a": [{"k": "y", "v": 1}]}       => Update;
        {"a": [{"k": "x", "v": 1}]}, {"a": [{"k": "y", "v": 2}]}       => Refused("elements-undecided");
        {"a": [{"k": "x", "v": 1}]}, {"a": [{"k": "y", "v": UNKNOWN}]} => UpdateOrReplace;

        rules {"a": "keyed(k)", "a[k=\"x\"].v": "immutable"}
        {"a": [{"k": "x", "v": 1}]}, {"a": [{"k": "y", "v": 2}]}       => Replace;
        {"a": [{"k": "x", "v": 1}]}, {"a": [{"k": "y", "v": UNKNOWN}]} => UpdateOrReplace;

        rules {"a": "keyed(k)", "a[*].v": ["integer", "immutable"]}
        {"a": [{"k": "x", "v": "1"}]}, {"a": [{"k": "y", "v": 1}]} => Update;

        rules {"a": "keyed(k)", "a[*].k": "ignore"}
        {"a": [{"k": "x", "v": 1}]}, {"a": [{"k": "y", "v": 1}]} => NoOp, {"changedKeys": []};
        {"a": [{"k": "x", "v": 1}]}, {"a": [{"k": "y", "v": 2}]} => Update;
    }
}

#[test]
fn a_selector_applies_to_one_element() {
    table! {
        rules {"env": "keyed(name)", "env[name=\"PORT\"].value": "immutable"}
        {"env": [{"name": "PORT", "value": 1}]}, {"env": [{"name": "PORT", "value": 2}]} => Replace;
        {"env": [{"name": "HOST", "value": 1}]}, {"env": [{"name": "HOST", "value": 2}]} => Update;
        {"env": []},                             {"env": [{"name": "PORT", "value": 1}]} => Replace;
        {"env": [{"name": "PORT", "value": 1}]}, {"env": []}                             => Replace;

        // Ignoring one element says nothing about the one that takes its place.
        rules {"a": "keyed(k)", "a[k=1]": "ignore"}
        {"a": [{"k": 1}, {"k": 2}]}, {"a": [{"k": 2}]} => NoOp;
        {"a": [{"k": 1}]},           {"a": [{"k": 2}]} => Update;
        {"a": [{"k": 2}]},           {"a": [{"k": 1}]} => Update;

        rules {"a": "keyed(k)", "a[k=1]": "ignore", "a[k=2]": "ignore"}
        {"a": [{"k": 1}]}, {"a": [{"k": 2}]} => NoOp;
    }
}

#[test]
fn a_rule_with_an_index_does_not_apply() {
    table! {
        rules {"a": "keyed(k)", "a[0].v": "ignore"}
        {"a": [{"k": "x", "v": 1}]}, {"a": [{"k": "x", "v": 2}]} => Update;
    }
}

#[test]
fn a_list_with_a_repeated_key_is_compared_by_position() {
    table! {
        rules {"a": "keyed(k)"}
        {"a": [{"k": 1, "v": 1}, {"k": 1, "v": 2}]}, {"a": [{"k": 1, "v": 2}, {"k": 1, "v": 1}]} => Update;

        rules {"a": "keyed(k)", "a[*].k": "ignore", "a[*].v": "integer"}
        {"a": [{"k": 1, "v": "1"}, {"k": 1, "v": 2}, {"k": 2, "v": 3}]},
        {"a": [{"k": 2, "v": 1},   {"k": 3, "v": 2}, {"k": 4, "v": 3}]} => NoOp;
        {"a": [{"k": 2, "v": "1"}, {"k": 3, "v": 2}, {"k": 4, "v": 3}]},
        {"a": [{"k": 1, "v": 1},   {"k": 1, "v": 2}, {"k": 2, "v": 3}]} => NoOp;
    }
}

#[test]
fn an_element_without_a_known_key_is_compared_with_the_one_in_its_place() {
    table! {
        rules {"a": "keyed(k)"}
        {"a": [{"k": 1}, {"k": 2}]},         {"a": [{"k": 2}, {"k": UNKNOWN}]}       => NoOpOrUpdate;
        {"a": [{"k": 1}, {"k": 2}]},         {"a": [{"k": 2}, UNKNOWN]}              => NoOpOrUpdate;
        {"a": [{"k": 1, "v": 1}]},           {"a": [{"k": UNKNOWN, "v": 2}]}         => Update;
        {"a": [{"k": 1, "v": UNKNOWN}]},     {"a": [{"k": 1, "v": UNKNOWN}]}         => NoOpOrUpdate;
        {"a": [{"k": {ENCRYPTED: "x"}}]},    {"a": [{"k": 1}]}                       => NoOpOrUpdate;
        {"a": [{"k": 1}, {"k": 2}]},         {"a": [{"k": 2}, {SECRET: {"k": 1}}]}   => NoOp;
        {"a": [{"k": 1}, {"v": 1}, "x"]},    {"a": [{"v": 1}, {"k": 1}, "x"]}        => NoOp;
    }
}

#[test]
fn keys_are_matched_under_rules_that_need_both_sides() {
    table! {
        rules {"a": "keyed(k, via)", "a[*].k": "immutable", "a[*].via": "default(\"tcp\")", "a[*].v": "increase-only"}
        {"a": [{"k": 1, "via": "tcp"}, {"k": 2, "via": "tcp"}]}, {"a": [{"k": 2}, {"k": 1}]}                 => NoOp;
        {"a": [{"k": 1, "via": "tcp"}, {"k": 2, "via": "tcp"}]}, {"a": [{"k": 2, "v": 1}, {"k": 1, "v": 1}]} => Update;
        {"a": [{"k": 1, "via": "tcp"}, {"k": 2, "via": "udp"}]}, {"a": [{"k": 2}, {"k": 1}]}                 => Update;
        {"a": [{"k": 1, "v": 1}, {"k": 2, "v": 2}]},
        {"a": [{"k": 2, "via": "tcp", "v": 1}, {"k": 1, "via": "tcp", "v": 2}]} => Replace;

        rules {"a": "keyed(k)", "a[*].k": "path-suffix", "a[k=\"x\"]": "ignore"}
        {"a": [{"k": "p/y"}, {"k": "p/z"}]}, {"a": [{"k": "z"}, {"k": "y"}]} => NoOp;
        {"a": [{"k": "x"}, {"k": "p/z"}]},   {"a": [{"k": "z"}, {"k": "y"}]} => Update;

        rules {"a": "keyed(k, via)", "a[*].via": "default(1)", "a[*].v": "immutable"}
        {"a": [{"k": 1, "via": 1, "v": 1}, {"k": 2, "via": 1, "v": 2}]},
        {"a": [{"k": 2, "via": null, "v": 2}, {"k": 1, "via": null, "v": 1}]} => NoOp;

        // Null is a value, so it does not omit the field.
        rules {"a": "keyed(k, via)", "a[*].via": "computed", "a[*].k": "immutable"}
        {"a": [{"k": 1, "via": 1}, {"k": 2, "via": 1}]},
        {"a": [{"k": 2, "via": null}, {"k": 1, "via": null}]} => Replace;

        rules {"a": ["keyed(k)", "immutable"], "a[*].k": "json"}
        {"a": [{"k": "[1]"}, {"k": "[2]"}]}, {"a": [{"k": "[ 2 ]"}, {"k": "[ 1 ]"}]} => NoOp;

        rules {"a": "set", "a[*]": "keyed(k)", "a[*][*].k": "json"}
        {"a": [[{"k": "[1]"}, {"k": "[2]"}], []]}, {"a": [[], [{"k": "[ 2 ]"}, {"k": "[ 1 ]"}]]} => NoOp;
    }
}

#[test]
fn an_omitted_key_field_does_not_take_another_partner() {
    table! {
        rules {"a": "keyed(port, via)", "a[*].via": "computed", "a[*].name": "immutable"} for State
        {"a": [{"port": 53, "via": "udp", "name": "u"}, {"port": 53, "via": "tcp", "name": "t"}]},
        {"a": [{"port": 53, "via": "udp", "name": "u"}, {"port": 53, "name": "t"}]} => NoOp;

        // The element is edited, although its key is written in another way.
        rules {"a": "keyed(k, via)", "a[*]": "backend-default", "a[*].v": "increase-only"}
        {"a": [{"k": 1, "via": "tcp", "v": 9}]}, {"a": [{"k": 1, "v": 1}]} => Replace;
    }
}

#[test]
fn a_renamed_element_costs_as_an_edit_even_if_removals_are_ignored() {
    table! {
        rules {"members": "keyed(name)", "members[*]": "backend-default", "members[*].role": "immutable"} for State
        {"members": [{"name": "a", "role": "r"}]}, {"members": [{"name": "b", "role": "r"}]} => Update;

        rules {"ports": "keyed(port)", "ports[*]": "backend-default", "ports[*].via": "immutable"} for State
        {"ports": [{"port": 80, "via": "tcp"}]}, {"ports": [{"port": 8080, "via": "tcp"}]} => Update;
    }
}

#[test]
fn a_reordering_is_refused_above_200_elements_that_match_only_under_rules() {
    let rules = r#"{"a": ["keyed(k, via)", "immutable"], "a[*].via": "default(1)"}"#;
    let reversed = |count: usize| {
        let olds: Vec<_> = (0..count).map(|k| json!({"k": k, "via": 1})).collect();
        let news: Vec<_> = (0..count).rev().map(|k| json!({"k": k})).collect();
        outcome(rules, &json!({"a": olds}).to_string(), &json!({"a": news}).to_string())
    };

    assert_eq!(reversed(200), Outcome::NoOp);
    assert_eq!(reversed(201), Outcome::Refused("pairing-ambiguous"));
}
