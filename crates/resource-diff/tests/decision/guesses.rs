//! A replacement never rests on a guess about what the documents do not show.

#[test]
fn two_strings_that_have_another_order_as_versions_are_refused() {
    table! {
        rules {"v": "increase-only", "w": "decrease-only", "name": "immutable"}
        {"v": "14.9"},            {"v": "14.10"}            => Refused("order-ambiguous");
        {"v": "14.10"},           {"v": "14.9"}             => Refused("order-ambiguous");
        {"w": "14.10"},           {"w": "14.9"}             => Refused("order-ambiguous");
        {"v": "14.2"},            {"v": "15.1"}             => Update;
        {"v": "14.2"},            {"v": "14.1"}             => Replace;
        {"v": 0.25},              {"v": 0.5}                => Update;
        {"v": "14.9", "name": 1}, {"v": "14.10", "name": 2} => Replace;

        rules {"a": ["number", "increase-only"], "b": ["version-prefix", "increase-only"], "c": ["quantity", "increase-only"]}
        {"a": "14.9"}, {"a": "14.10"} => Replace;
        {"b": "14.9"}, {"b": "14.10"} => Update;
        {"c": "0.25"}, {"c": "0.5"}   => Update;
    }
}

#[test]
fn a_value_that_its_keyword_cannot_order_forces_no_replacement() {
    table! {
        rules {"v": ["semver", "increase-only"], "t": ["duration", "increase-only"]}
        {"v": "22.04"}, {"v": "22.10"} => Refused("not-a-number");
        {"v": "22.04"}, {"v": "20.04"} => Refused("not-a-number");
        {"v": "20.04"}, {"v": "22.04"} => Update;
        {"v": "1.10"},  {"v": "1.9"}   => Replace;
        {"t": "1h"},    {"t": 7200}    => Refused("not-a-number");

        rules {"v": ["semver", "version-prefix"]}
        {}, {} => Refused("word-order");

        rules {"v": ["version-prefix", "semver", "immutable"]}
        {"v": "8.0.35"}, {"v": "8.0"} => NoOp;
    }
}

#[test]
fn a_pairing_by_position_is_refused_if_another_would_avoid_the_replacement() {
    table! {
        rules {"a": "set", "a[*].kind": "immutable", "name": "immutable"}
        {"a": [{"kind": 1, "size": 1}, {"kind": 2, "size": 1}]},
        {"a": [{"kind": 2, "size": 2}, {"kind": 1, "size": 2}]} => Refused("pairing-ambiguous");
        {"a": {SECRET: [{"kind": 1, "size": 1}, {"kind": 2, "size": 1}]}},
        {"a": {SECRET: [{"kind": 2, "size": 2}, {"kind": 1, "size": 2}]}} => Refused("pairing-ambiguous"), {"quotes": ["a", "keyed"]};
        {"a": [{"size": 1}, {"kind": 2, "size": 1}]}, {"a": [{"kind": 2, "size": 2}]} => Refused("pairing-ambiguous");
        {"a": [{"kind": 1, "size": 1}, {"kind": 2, "size": 1}]},
        {"a": [{"kind": 1, "size": 2}, {"kind": 2, "size": 2}]} => Update;
        {"a": [{"kind": 1, "size": 1}, {"kind": 2, "size": 1}]},
        {"a": [{"kind": 3, "size": 2}, {"kind": 1, "size": 2}]} => Replace;
        {"a": [{"kind": 1, "size": 1}, {"kind": 2, "size": 1}], "name": 1},
        {"a": [{"kind": 2, "size": 2}, {"kind": 1, "size": 2}], "name": 2} => Replace;

        rules {"a": ["set", "immutable"]}
        {"a": [1, 2]}, {"a": [3, 4]} => Replace;
    }
}

#[test]
fn above_the_limit_of_keyed_a_real_edit_still_replaces() {
    use crate::table::{Outcome, outcome};

    let rules = r#"{"a": ["keyed(port, protocol)", "immutable"], "a[*].protocol": "computed"}"#;
    let list = |ports: Vec<u32>, rest: &str| {
        let elements: Vec<String> = ports.iter().map(|port| format!(r#"{{"port": {port}{rest}}}"#)).collect();
        format!(r#"{{"a": [{}]}}"#, elements.join(","))
    };
    let old = list((0..201).collect(), r#", "protocol": "TCP""#);

    assert_eq!(outcome(rules, &old, &list((1..202).rev().collect(), "")), Outcome::Replace);
}

#[test]
fn nested_keys_that_only_a_state_has_force_no_replacement() {
    table! {
        rules {"grant": "immutable", "targets": ["set", "immutable"]} for State
        {"grant": {"type": 1, "pkce": true}},           {"grant": {"type": 1}} => Refused("default-or-edit");
        {"grant": {SECRET: {"type": 1, "pkce": true}}}, {"grant": {"type": 1}} => Refused("default-or-edit");
        {"grant": {"type": 1, "pkce": true}},           {"grant": {"type": 2}} => Replace;
        {"targets": [1, 2]},                            {"targets": [1]}       => Replace;
        {"labels": {"a": 1, "b": 1}},                   {"labels": {"a": 1}}   => Update;
        {"targets": [{"to": 1, "uid": 7}, {"to": 2, "uid": 8}]}, {"targets": [{"to": 2}, {"to": 1}]}
            => Refused("default-or-edit");

        rules {"a": "immutable", "a.b": "optional", "a.c": "computed", "a.d": "default(1)"} for State
        {"a": {"b": 1}}, {"a": {}} => Replace;
        {"a": {"c": 1}}, {"a": {}} => NoOp;
        {"a": {"d": 2}}, {"a": {}} => Replace;

        rules {"a": "immutable", "a.b": "write-only", "a.c": "backend-default(1)"} for State
        {"a": {"b": 1}}, {"a": {}} => Replace;
        {"a": {"c": 1}}, {"a": {}} => NoOp;
        {"a": {"c": 2}}, {"a": {}} => Replace;

        rules {"grant": "immutable"}
        {"grant": {"type": 1, "pkce": true}}, {"grant": {"type": 1}} => Replace;
    }
}

#[test]
fn adding_a_write_only_input_updates_and_never_replaces() {
    table! {
        rules {"password": "write-only", "seed": ["write-only", "immutable"], "a.seed": ["write-only", "immutable"], "name": "immutable"}
        {},          {"password": 1}        => Update, {"changedKeys": ["password"]};
        {},          {"seed": 1}            => Refused("write-only-added");
        {},          {"a": {"seed": 1}}     => Refused("write-only-added");
        {},          {"a": {"size": 1}}     => Update;
        {"seed": 1}, {"seed": 2}            => Replace;
        {"name": 1}, {"name": 2, "seed": 1} => Replace, {"replaces": ["name"]};

        rules {"password": "write-only", "seed": ["write-only", "immutable"]} for State
        {}, {"password": 1, "seed": 1} => NoOp;
    }
}

#[test]
fn an_unknown_value_does_not_make_a_pairing_certain() {
    table! {
        rules {"a": "set", "a[*].kind": "immutable", "name": "immutable"}
        {"a": [{"kind": 1, "size": 1}, {"kind": 2, "size": 1}], "name": 1},
        {"a": [{"kind": 2, "size": 2}, {"kind": 1, "size": 2}], "name": UNKNOWN} => Refused("pairing-ambiguous");
        {"a": [{"kind": 1}]}, {"a": [{"kind": UNKNOWN}, {"kind": 1, "size": 2}]} => Replace;
        {"a": [{"kind": 1, "size": 1}, {"kind": 2, "size": 1}], "name": 1},
        {"a": [{"kind": 3, "size": 2}, {"kind": 1, "size": 2}], "name": UNKNOWN} => Replace;
        {"a": [{"kind": 1}], "name": 1}, {"a": [{"kind": 1}], "name": UNKNOWN} => NoOpOrReplace;
    }
}

#[test]
fn an_unknown_value_does_not_settle_whether_a_difference_is_an_edit() {
    table! {
        rules {"tags": "immutable", "zone": "immutable"} for State
        {"tags": {"tier": 1}, "zone": 1}, {"tags": {}, "zone": UNKNOWN}          => Refused("default-or-edit");
        {"tags": {"tier": 1}, "zone": 1}, {"tags": {}, "zone": 2}                => Replace;
        {"tags": {"tier": 1}, "zone": 1}, {"tags": {"tier": 2}, "zone": UNKNOWN} => Replace;
        {"tags": {"tier": 1}, "zone": 1}, {"tags": {"tier": 1}, "zone": UNKNOWN} => NoOpOrReplace;

        rules {"seed": ["write-only", "immutable"], "password": "write-only", "zone": "immutable"}
        {"zone": 1}, {"zone": UNKNOWN, "seed": 1}     => Refused("write-only-added");
        {"zone": 1}, {"zone": UNKNOWN, "password": 1} => UpdateOrReplace;
    }
}
