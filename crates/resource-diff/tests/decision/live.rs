//! `diff_live`. A row has the last inputs, the new inputs, the live object and, optionally, the response after
//! the last apply.

use crate::table::{Outcome, encoded, has_fields};
use resource_diff::{Responses, RuleSet, diff_live};

macro_rules! live_table {
    ($(rules $rules:tt $({$($last:tt)*}, $new:tt, $live:tt $(, $after:tt)? => $outcome:ident $(, $fields:tt)?;)+)+) => {
        $($(check(
            stringify!($rules),
            [stringify!({$($last)*}), stringify!($new), stringify!($live), stringify!($($after)?)],
            Outcome::$outcome,
            stringify!($($fields)?),
        );)+)+
    };
}

#[track_caller]
fn check(rules: &str, row @ [last, new, live, after]: [&str; 4], outcome: Outcome, fields: &str) {
    let responses = Responses {
        live: encoded(live).into(),
        live_after_apply: (!after.is_empty()).then(|| encoded(after).into()),
    };
    let set = RuleSet::parse(format!(r#"{{"*": {rules}}}"#)).unwrap();

    let result = diff_live(encoded(last), encoded(new), responses, &set, None);
    assert!(
        Outcome::of(&result) == outcome && has_fields(&result, fields),
        "{rules}\n{row:#?}\nfound {result:?}"
    );
}

#[test]
fn only_an_edit_replaces() {
    live_table! {
        rules {"*": "immutable"}
        {"a": "X"},      {"a": "X"},      {"a": "x", "id": 1}       => NoOp, {"unrepaired": ["a"]};
        {"a": {"b": 1}}, {"a": {"b": 1}}, {"a": {"b": "1", "c": 2}} => NoOp, {"unrepaired": []};
        {"a": 1},        {"a": 2},        {"a": 1}                  => Replace, {"unrepaired": []};
        {"a": 1},        {},              {"a": 1}                  => Replace;
    }
}

#[test]
fn no_keyword_for_responses_hides_an_edit() {
    live_table! {
        rules {"a": "write-only", "b": "allow-extra", "c": "backend-default", "d.e": ["write-only", "immutable"], "f": "computed"}
        {},              {"a": 1},        {}              => Update;
        {"b": {"k": 1}}, {"b": {}},       {"b": {"k": 1}} => Update;
        {"c": 1},        {},              {"c": 1}        => Update;
        {},              {"d": {"e": 1}}, {"d": {"e": 1}} => Replace;
        {"f": 1},        {},              {"f": 1}        => NoOp;
    }
}

#[test]
fn a_live_value_cancels_only_a_replacement_that_it_confirms() {
    live_table! {
        rules {"a": "immutable", "b": "immutable", "w": ["write-only", "immutable"], "d": ["default(1)", "immutable"]}
        {},              {"a": false},       {"a": "false"}       => NoOp;
        {"a": 1},        {"a": 2},           {"a": 2}             => NoOp;
        {},              {"m": 1},           {"m": 1}             => Update;
        {"a": "3"},      {"a": 3},           {"a": "3"}           => Replace;
        {"a": "3"},      {"a": 3},           {"a": 3}             => NoOp;
        {"m": "3"},      {"m": 3, "b": 1},   {"m": "3", "b": "1"} => Update;
        {},              {"a": 1},           {}                   => Replace;
        {"d": 2},        {"d": 1},           {}                   => Replace;
        {"w": 1},        {"w": 2},           {"w": 2}             => Replace;
        {"a": 1},        {},                 {}                   => Replace;
        {"a": "x"},      {"a": ""},          {"a": ""}            => Replace;
        {"a": 1},        {"a": UNKNOWN},     {"a": 1}             => NoOpOrReplace;
        {"a": [1]},      {"a": [1, 2]},      {"a": [1, 2, 3]}     => Replace;
        {"a": {SECRET: 1}}, {"a": {SECRET: 2}}, {"a": 2}          => NoOp;

        rules {"a": "keyed(name)", "a[*].kind": "immutable"}
        {"a": [{"name": 1}, {"name": 2}]}, {"a": [{"name": 1, "kind": 7}, {"name": 2}]},
        {"a": [{"name": 2}, {"name": 1, "kind": 7}]} => NoOp;
        {"a": [{"name": 1}, {"name": 2}]}, {"a": [{"name": 1, "kind": 7}, {"name": 2}]},
        {"a": [{"name": 2, "kind": 7}, {"name": 1}]} => Replace;
    }
}

#[test]
fn an_added_key_that_asks_for_nothing_updates_if_the_service_has_no_value() {
    live_table! {
        rules {"*": "immutable", "w.k": "write-only", "j": ["json", "immutable"]}
        {},                {"a": null},                     {}                        => Update, {"changedKeys": ["a"], "replaces": []};
        {},                {"a": null},                     {"a": null}               => Update, {"changedKeys": ["a"]};
        {},                {"a": null},                     {"a": []}                 => Update;
        {"a": {}},         {"a": {"k": null}},              {}                        => Update;
        {"a": [{"n": 1}]}, {"a": [{"n": 1, "k": null}]},    {"a": [{"n": 1, "m": 1}]} => Update, {"unrepaired": []};
        {"a": {}},         {"a": {"k": null, "m": 1}},      {"a": {"m": 1}}           => Update;
        {},                {"a": {"k": null, "m": 1}},      {"a": {"m": 1}}           => Update;
        {"a": [1, 2]},     {"a": [1, 2, {"k": null}]},      {"a": [1, 2, {}]}         => Update;
        {"a": null},       {"a": null},                     {}                        => NoOp, {"unrepaired": []};

        {},                {"a": null},                     {"a": 1}                  => Replace;
        {"a": {}},         {"a": {"k": null, "m": 1}},      {"a": {}}                 => Replace;
        {},                {"a": {"k": null}},              {}                        => Replace;
        {"a": 1},          {"a": null},                     {}                        => Replace;
        {},                {"a": []},                       {}                        => Replace;
        {},                {"a": {}},                       {}                        => Replace;
        {},                {"a": ""},                       {}                        => Replace;
        {"a": [1]},        {"a": [1, null]},                {"a": [1]}                => Replace;
        {"w": {}},         {"w": {"k": null}},              {"w": {}}                 => Replace;
        {"j": "{}"},       {"j": "{\"k\":null}"},           {"j": "{}"}               => Replace;
        {"a": [{}]},       {"a": [{"k": null}]},            {"a": [{}, {"k": 1}]}     => Replace;

        rules {"l": ["optional", "immutable"], "m": ["optional({})", "immutable"]}
        {},        {"l": []},       {} => Update, {"changedKeys": ["l"]};
        {},        {"m": {}},       {} => Update, {"changedKeys": ["m"]};
        {"l": []}, {"l": []},       {} => NoOp, {"unrepaired": []};
        {"m": {}}, {"m": {}},       {} => NoOp, {"unrepaired": []};
        {},        {"l": {}},       {} => Replace;
        {},        {"m": {"k": ""}}, {} => Replace;
    }
}

#[test]
fn an_element_that_came_or_went_elsewhere_updates_if_its_key_is_mutable() {
    live_table! {
        rules {"a": "keyed(k)", "a[*].k": "mutable", "a[*].v": "immutable"}
        {"a": [{"k": 1, "v": 1}]}, {"a": [{"k": 1, "v": 1}]}, {"a": []}                                   => Update;
        {"a": [{"k": 1, "v": 1}]}, {"a": [{"k": 1, "v": 1}]}, {"a": [{"k": 2, "v": 2}]}                   => Update;
        {"a": [{"k": 1, "v": 1}]}, {"a": [{"k": 1, "v": 1}]}, {"a": [{"k": 2, "v": 2}, {"k": 1, "v": 1}]} => Update;
        {"a": [{"k": 1, "v": 1}]}, {"a": [{"k": 1, "v": 1}]}, {"a": [{"k": 1, "v": 2}]}                   => NoOp, {"unrepaired": ["a[0].v"]};
        {"a": [{"k": 1, "v": 1}]}, {"a": [{"k": 1, "v": 2}]}, {"a": []}                                   => Replace;

        // Only an edit that would replace needs the answer.
        rules {"a": "keyed(k)", "a[*].v": "immutable"}
        {"a": [{"k": 1, "v": 1}]}, {"a": [{"k": 1, "v": 1}]}, {"a": []}                 => NoOp, {"unrepaired": ["a[0]"]};
        {"a": []},                 {"a": [{"k": 1, "v": 1}]}, {"a": [{"k": 1, "v": 1}]} => NoOp;
    }
}

#[test]
fn a_new_block_updates_if_the_service_has_its_immutable_members() {
    live_table! {
        rules {"a.tier": "immutable", "b.size": "increase-only", "l": "keyed(name)", "l[*].name": "immutable", "l[*].kind": "immutable"}
        {},          {"a": {"tier": 1, "size": 2}},       {"a": {"tier": 1, "size": 1}} => Update;
        {},          {"a": {"tier": 1, "size": 2}},       {"a": {"tier": 1}}            => Update;
        {"a": null}, {"a": {"tier": 1, "size": 2}},       {"a": {"tier": 1}}            => Update;
        {},          {"a": {"tier": 1, "size": UNKNOWN}}, {"a": {"tier": 1}}            => Update;
        {},          {"a": {"tier": 1, "size": 2}},       {"a": {"tier": 2, "size": 2}} => Replace;
        {},          {"a": {"tier": 1, "size": 2}},       {"a": {"size": 2}}            => Replace;
        {},          {"a": {"tier": 1, "size": 2}},       {}                            => Replace;
        {"b": {"size": 2}}, {"b": {"size": 1}},           {}                            => Replace;
        {"l": []},   {"l": [{"name": 1, "kind": 7, "size": 2}]}, {"l": [{"name": 1, "kind": 7}]} => Update;
        {"l": []},   {"l": [{"name": 1, "kind": 7, "size": 2}]}, {"l": [{"name": 1, "size": 2}]} => Replace;
    }
}

#[test]
fn drift_updates_unless_the_last_apply_left_it() {
    live_table! {
        rules {"a": "stable", "w": "write-only", "r": "ignore-remote", "o": "optional"}
        {"a": 1},    {"a": 1},    {"a": 2}           => Update, {"changedKeys": ["a"], "stables": []};
        {"a": 1},    {"a": 1},    {}                 => Update;
        {"a": [1]},  {"a": [1]},  {"a": [1, 2]}      => Update;
        {},          {},          {"o": 1}           => Update, {"changedKeys": ["o"]};
        {"a": null}, {"a": null}, {}                 => NoOp;
        {"w": 1},    {"w": 1},    {}                 => NoOp;
        {"r": 1},    {"r": 1},    {"r": 2}           => NoOp;
        {"a": 1},    {"a": 1},    {"a": 2}, {"a": 2} => NoOp, {"unrepaired": ["a"]};
        {"a": 1},    {"a": 1},    {"a": 3}, {"a": 2} => Update, {"unrepaired": []};
    }
}

#[test]
fn a_key_that_appears_in_a_parsed_string_after_the_apply_is_drift() {
    live_table! {
        rules {"*": "json", "y": "yaml", "i": ["json", "immutable"]}
        {"a": "{}"},       {"a": "{}"},       {"a": "{\"k\":1}"},         {"a": "{}"}        => Update, {"changedKeys": ["a"]};
        {"a": {}},         {"a": {}},         {"a": "{\"k\":1}"},         {"a": "{}"}        => Update;
        {"a": "{}"},       {"a": "{}"},       {"a": {"k": 1}},            {"a": {}}          => Update;
        {"a": "[{}]"},     {"a": "[{}]"},     {"a": "[{\"k\":1}]"},       {"a": "[{}]"}      => Update;
        {"a": "{}"},       {"a": "{}"},       {"a": "{\"v\":2,\"k\":1}"}, {"a": "{\"v\":1}"} => Update;
        {"a": "{}"},       {"a": "{}"},       {"a": "{\"m\":{\"k\":1}}"}, {"a": "{\"m\":{}}"} => Update;
        {"y": "n: 1"},     {"y": "n: 1"},     {"y": "n: 1\nk: 1"},        {"y": "n: 1"}      => Update;
        {"i": "{}"},       {"i": "{}"},       {"i": "{\"k\":1}"},         {"i": "{}"}        => NoOp, {"unrepaired": ["i.k"]};
        {"i": {SECRET: "{}"}}, {"i": {SECRET: "{}"}}, {"i": "{\"k\":1}"}, {"i": "{}"}        => NoOp, {"unrepaired": ["i"]};
        {"a": {SECRET: "{}"}}, {"a": {SECRET: "{}"}}, {"a": {SECRET: "{\"k\":1}"}}, {"a": {SECRET: "{}"}} => Update;

        rules {"p": "iam-policy", "c": "ecs-containers"}
        {"p": {"Statement": [{"Principal": {"Service": "s"}}]}}, {"p": {"Statement": [{"Principal": {"Service": "s"}}]}},
        {"p": {"Statement": [{"Principal": {"Service": "s", "AWS": "*"}}]}},
        {"p": {"Statement": [{"Principal": {"Service": "s"}}]}} => Update;
        {"c": "[{\"name\":\"a\"}]"}, {"c": "[{\"name\":\"a\"}]"},
        {"c": "[{\"name\":\"a\",\"cpu\":0,\"privileged\":true}]"}, {"c": "[{\"name\":\"a\",\"cpu\":0}]"} => Update;
        {"c": "[{\"name\":\"a\"}]"}, {"c": "[{\"name\":\"a\"}]"},
        {"c": "[{\"name\":\"a\",\"environment\":[{\"name\":\"X\"}]}]"}, {"c": "[{\"name\":\"a\",\"environment\":[]}]"} => Update;
    }
}

#[test]
fn no_other_key_that_only_the_live_object_has_is_drift() {
    live_table! {
        rules {"*": "json", "i": ["json", "immutable"], "s": ["json", "set"], "c": "ecs-containers"}
        {"a": "{}"}, {"a": "{}"},        {"a": "{\"k\":1}"}                     => NoOp;
        {"a": "{}"}, {"a": "{}"},        {"a": "{\"k\":1}"}, {}                 => NoOp;
        {"a": "{}"}, {"a": "{}"},        {"a": "{\"v\":2}"}, {"a": "{\"v\":1}"} => NoOp, {"unrepaired": []};
        {"a": {}},   {"a": {}},          {"a": {"k": 1}},    {"a": {}}          => NoOp;
        {},          {},                 {"a": "{\"k\":1}"}, {"a": "{}"}        => NoOp;
        {"i": "{}"}, {"i": "{\"k\":1}"}, {"i": "{\"k\":1}"}, {"i": "{}"}        => NoOp, {"unrepaired": []};
        {"a": "{\"k\":1}"}, {"a": "{\"k\":1}"}, {"a": "{\"k\":1,\"v\":1}"}, {"a": "{\"v\":1}"} => NoOp;
        {"a": {SECRET: "{}"}}, {"a": {SECRET: "{}"}}, {"a": {SECRET: "{\"v\":2}"}}, {"a": {SECRET: "{\"v\":1}"}} => NoOp;
        {"s": [{"n": 1}, {"n": 2}]}, {"s": [{"n": 1}, {"n": 2}]},
        {"s": "[{\"n\":2,\"id\":8},{\"n\":1}]"}, {"s": "[{\"n\":1},{\"n\":2,\"id\":8}]"} => NoOp;
        {"c": "[{\"name\":\"a\"}]"}, {"c": "[{\"name\":\"a\"}]"},
        {"c": "[{\"name\":\"a\",\"v\":1,\"cpu\":0}]"}, {"c": "[{\"name\":\"a\",\"v\":1}]"} => NoOp;

        rules {"a": ["json", "allow-extra"], "b": ["json", "ignore-keys(\"x-*\")"], "c": ["json", "ignore-remote"], "d": "json", "d.k": "computed"}
        {"a": "{}"}, {"a": "{}"}, {"a": "{\"k\":1}"},   {"a": "{}"} => NoOp;
        {"b": "{}"}, {"b": "{}"}, {"b": "{\"x-k\":1}"}, {"b": "{}"} => NoOp;
        {"b": "{}"}, {"b": "{}"}, {"b": "{\"k\":1}"},   {"b": "{}"} => Update;
        {"c": "{}"}, {"c": "{}"}, {"c": "{\"k\":1}"},   {"c": "{}"} => NoOp;
        {"d": "{}"}, {"d": "{}"}, {"d": "{\"k\":1}"},   {"d": "{}"} => NoOp;
    }
}

#[test]
fn a_key_that_moves_with_its_element_in_a_set_is_not_added() {
    live_table! {
        rules {"s": ["json", "set"]}
        {"s": [{"n": "a", "p": 1}, {"n": "b"}]}, {"s": [{"n": "a", "p": 1}, {"n": "b"}]},
        {"s": "[{\"n\":\"b\",\"v\":2},{\"n\":\"a\",\"p\":1,\"v\":2}]"},
        {"s": "[{\"n\":\"a\",\"p\":1,\"v\":1},{\"n\":\"b\",\"v\":1}]"} => NoOp;
        {"s": [{"n": "a", "p": 1}, {"n": "b"}]}, {"s": [{"n": "a", "p": 1}, {"n": "b"}]},
        {"s": "[{\"n\":\"b\",\"p\":1,\"v\":2},{\"n\":\"a\",\"p\":1,\"v\":2}]"},
        {"s": "[{\"n\":\"a\",\"p\":1,\"v\":1},{\"n\":\"b\",\"v\":1}]"} => Update;
        {"s": [{"n": "a", "p": 1}, {"n": "b"}]}, {"s": [{"n": "a", "p": 1}, {"n": "b"}]},
        {"s": "[{\"n\":\"a\",\"v\":2},{\"n\":\"b\",\"p\":1,\"v\":2}]"},
        {"s": "[{\"n\":\"a\",\"p\":1,\"v\":1},{\"n\":\"b\",\"v\":1}]"} => Update;
    }
}

#[test]
fn a_key_that_one_element_omits_hides_no_drift_in_another() {
    live_table! {
        rules {"a": "json", "s": ["json", "set"]}
        {"a": [{"n": 1, "p": false}, {"n": 2}]}, {"a": [{"n": 1, "p": false}, {"n": 2}]},
        {"a": "[{\"n\":1},{\"n\":2,\"p\":true}]"}, {"a": "[{\"n\":1},{\"n\":2}]"} => Update;
        {"a": [{"n": 1, "p": false}, {"n": 2}]}, {"a": [{"n": 1, "p": false}, {"n": 2}]},
        {"a": "[{\"n\":1},{\"n\":2}]"}, {"a": "[{\"n\":1},{\"n\":2}]"} => NoOp;
        {"s": [{"n": 1, "p": false}, {"n": 2}]}, {"s": [{"n": 1, "p": false}, {"n": 2}]},
        {"s": "[{\"n\":1},{\"n\":2,\"p\":true}]"}, {"s": "[{\"n\":1},{\"n\":2}]"} => Update;
        {"l": [{"p": 1}, {"p": 1}]}, {"l": [{"p": 1}, {"p": 1}]}, {"l": [{}, {}]}, {"l": [{}, {"p": 1}]} => Update;
        {"l": [{"p": 1}, {"p": 1}]}, {"l": [{"p": 1}, {"p": 1}]}, {"l": [{}, {}]}, {"l": [{}, {}]}       => NoOp;
    }
}

#[test]
fn optional_watches_a_map_or_an_omitted_list() {
    live_table! {
        rules {"tags.*": "optional", "roles": ["empty-is-missing", "optional"]}
        {"tags": {}},  {"tags": {}},  {"tags": {"k": 1}} => Update;
        {},            {},            {"roles": [1]}     => Update;
        {},            {},            {"roles": []}      => NoOp;
        {"roles": []}, {"roles": []}, {}                 => NoOp;
    }
}

#[test]
fn a_decrease_replaces_only_below_both_the_last_input_and_the_live_value() {
    live_table! {
        rules {"n": "increase-only"}
        {"n": 3},  {"n": 3},  {"n": 12} => NoOp,   {"unrepaired": ["n"]};
        {"n": 3},  {"n": 6},  {"n": 12} => Update, {"unrepaired": ["n"]};
        {"n": 3},  {"n": 12}, {"n": 12} => Update, {"unrepaired": []};
        {"n": 12}, {"n": 6},  {"n": 3}  => Update;
        {"n": 12}, {"n": 6},  {"n": 12} => Replace;
    }
}

#[test]
fn refusals_see_only_the_edits_that_stand() {
    live_table! {
        rules {"size": "increase-only"}
        {"size": "1Gi"}, {"size": "2Gi"}, {"size": "2Gi"} => NoOp;
    }
}
