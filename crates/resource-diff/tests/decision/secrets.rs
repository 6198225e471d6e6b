//! Values in Pulumi's secret wrapper.

use crate::table::{Outcome, outcome};

#[test]
fn a_secret_is_compared_by_its_content() {
    table! {
        rules {}
        {"a": {SECRET: "x"}},           {"a": "x"}                    => NoOp;
        {"a": "x"},                     {"a": {SECRET_JSON: "\"x\""}} => NoOp;
        {"a": {SECRET: {SECRET: "x"}}}, {"a": "x"}                    => NoOp;
        {"a": {SECRET: "x"}},           {"a": {SECRET: "y"}}          => Update;
        {"a": {SECRET: {"b": [1]}}},    {"a": {"b": [1.0]}}           => NoOp;
        {"a": {SECRET: [1]}},           {"a": [1]}                    => NoOp;
        {"a": {SECRET: {BYTES: "/w=="}}}, {"a": {BYTES: "/w=="}}      => NoOp;
        {"a": {SECRET: {"b": 1}}},      {"a": {"b": 2}}               => Update;
        {"a": {SECRET: {"b": 1}}},      {"a": {}}                     => Update;
        {"a": {SECRET: {}}},            {"a": {"b": 1}}               => Update;
        {"a": {SECRET: {}}},            {"a": []}                     => Update;
        {"a": {SECRET: [1, 2]}},        {"a": [1, UNKNOWN]}           => NoOpOrUpdate;
        {"a": {SECRET: [1, 2]}},        {"a": [UNKNOWN, 3]}           => Update;
        // Only reports of other tools use this string as a mask.
        {"a": "[secret]"},              {"a": "[secret]"}             => NoOp;
    }
}

#[test]
fn a_mask_that_was_stored_in_place_of_a_secret_is_refused() {
    table! {
        rules {"i": "immutable", "w": "write-only", "j": "json", "s": "set", "k": "keyed(name)", "r": "ref"}
        {"a": "[secret]"},        {"a": {SECRET: "x"}}        => Refused("stored-mask");
        {"i": "[secret]"},        {"i": {SECRET: "x"}}        => Refused("stored-mask");
        {"w": "[secret]"},        {"w": {SECRET: "x"}}        => Refused("stored-mask");
        {"j": "[secret]"},        {"j": {SECRET: "{}"}}       => Refused("stored-mask");
        {"a": "[secret]"},        {"a": {SECRET: {"b": 1}}}   => Refused("stored-mask");
        {"a": {"b": "[secret]"}}, {"a": {"b": {SECRET: 1}}}   => Refused("stored-mask");
        {"s": ["[secret]", "a"]}, {"s": ["a", {SECRET: "x"}]} => Refused("stored-mask");
        {"r": {"id": "[secret]"}}, {"r": {"id": {SECRET: "x"}}} => Refused("stored-mask");
        {"k": "[secret]"},        {"k": {SECRET: [{"name": 1}]}} => Refused("stored-mask");
        {"k": ["[secret]"]},      {"k": [{SECRET: {"name": 1}}]} => Refused("stored-mask");
        {"k": [{"name": "[secret]"}]}, {"k": [{"name": {SECRET: "x"}}]} => Refused("stored-mask");
        {"k": [{"name": 1, "key": "[secret]"}, {"name": 2}]},
        {"k": [{"name": 2}, {"name": 1, "key": {SECRET: "x"}}]} => Refused("stored-mask");
    }
}

#[test]
fn a_mask_is_an_ordinary_string_anywhere_else() {
    table! {
        rules {"i": "ignore", "k": "keyed(name)", "k[*].key": "ignore"}
        {"a": "[secret]"},           {"a": {SECRET: "[secret]"}} => NoOp;
        {"a": "[secret]"},           {"a": "x"}                  => Update;
        {"a": {SECRET: "x"}},        {"a": "[secret]"}           => Update;
        {"a": {SECRET: "[secret]"}}, {"a": {SECRET: "x"}}        => Update;
        {"a": "[secret]"},           {"b": {SECRET: "x"}}        => Update;
        {"i": "[secret]"},           {"i": {SECRET: "x"}}        => NoOp;
        {"k": [{"name": 1, "key": "[secret]"}]}, {"k": [{"name": 2, "key": {SECRET: "x"}}]} => Update;
    }
}

#[test]
fn rules_apply_to_the_content() {
    table! {
        rules {"a": ["integer", "increase-only"]}
        {"a": {SECRET: "1"}},      {"a": 1}           => NoOp;
        {"a": {SECRET_JSON: "1"}}, {"a": "1"}         => NoOp;
        {"a": {SECRET: 1}},        {"a": {SECRET: 2}} => Update;
        {"a": {SECRET: 2}},        {"a": {SECRET: 1}} => Replace;

        rules {"a": "set"}
        {"a": {SECRET: [1, 2]}}, {"a": {SECRET: [2, 1]}} => NoOp;
        {"a": [1, 2]},           {"a": {SECRET: [2, 3]}} => Update;
        {"a": {SECRET: [1, 2]}}, {"a": [2, UNKNOWN]}     => NoOpOrUpdate;

        rules {"a": "allow-extra"}
        {"a": {SECRET: {"x": 1, "y": 1}}}, {"a": {"x": 1}} => NoOp;

        rules {"a": "json", "a.etag": "ignore"}
        {"a": {SECRET: "{\"etag\": 1}"}}, {"a": "{\"etag\": 2}"} => NoOp;

        rules {"a.port": "integer", "a.token": "ignore", "a.user": "immutable"}
        {"a": {SECRET: {"port": "1"}}}, {"a": {"port": 1}}                    => NoOp;
        {"a": {"token": 1}},            {"a": {SECRET: {"token": 2}}}         => NoOp;
        {"a": {SECRET: {"user": 1}}},   {"a": {SECRET: {"user": 2}}}          => Replace;
        {"a": {SECRET: {"tag": 1}}},    {"a": {SECRET: {"tag": 2}}}           => Update;
        {},                             {"a": {SECRET: {"user": 1}}}          => Replace;
        {},                             {"a": {SECRET_JSON: "{\"user\": 1}"}} => Replace;
        {"a": {SECRET: {"user": 1}}},   {"a": "none"}                         => Replace;
    }
}

#[test]
fn a_secret_object_costs_what_its_content_does() {
    table! {
        rules {"login.user": "immutable"}
        {"login": {SECRET: {"user": 1, "password": 1}}}, {"login": {SECRET: {"user": 1, "password": 2}}} => Update;
        {"login": {SECRET: {"user": 1, "password": 1}}}, {"login": {"user": 1, "password": 2}}           => Update;
        {"login": {"user": 1, "password": 1}},           {"login": {SECRET: {"user": 1, "password": 2}}} => Update;
        {"login": {SECRET: {"user": 1}}},                {"login": {SECRET: {"user": "1"}}}
            => Replace, {"mismatches": []};
        {"login": {SECRET: {"user": 1, "password": 1}}}, {"login": {SECRET: {"user": UNKNOWN, "password": 2}}}
            => UpdateOrReplace;

        rules {"users": "keyed(name)", "users[name=\"a\"].role": "immutable"}
        {"users": [{SECRET: {"name": "a", "role": 1}}]}, {"users": [{SECRET: {"name": "a", "role": 2}}]} => Replace;
        {"users": [{SECRET: {"name": "b", "role": 1}}]}, {"users": [{SECRET: {"name": "b", "role": 2}}]} => Update;
        {"users": [{"name": {SECRET: "a"}, "role": 1}]}, {"users": [{"name": {SECRET: "a"}, "role": 2}]} => Replace;

        rules {"users": ["keyed(name)", "immutable"]}
        {"users": [{SECRET: {"name": 1}}, {SECRET: {"name": 2}}]},
        {"users": [{SECRET: {"name": 2}}, {SECRET: {"name": 1}}]} => NoOp;

        // The list is not a secret, although it holds one.
        rules {"users": "keyed(name)", "users[*].role": "immutable"}
        {"users": [{"name": 1, "key": {SECRET: 1}}, {"name": 2}]},
        {"users": [{"name": 2}, {"name": 1, "key": {SECRET: 2}}]} => Update;

        rules {"login": "ignore", "login.user": "optional"}
        {"login": {SECRET: {"user": 1}}}, {"login": {SECRET: {"user": 2}}} => Update;
        {"login": {SECRET: {"etag": 1}}}, {"login": {SECRET: {"etag": 2}}} => NoOp;

        rules {"login": "json", "login.user": "immutable"}
        {"login": {SECRET: "{\"user\": 1}"}}, {"login": {SECRET: "{\"user\": 2}"}} => Replace;
        {"login": {SECRET: "{\"user\": 1}"}}, {"login": {SECRET: "{\"user\": 1, \"a\": 2}"}} => Update;

        // Pulumi's own keys stay ignored.
        rules {"*.user": "immutable"}
        {"__internal": {SECRET: {"user": 1}}}, {"__internal": {SECRET: {"user": 2}}} => NoOp;
    }
}

#[test]
fn secrets_that_are_nested_too_deeply_to_open_may_have_changed() {
    let side = |value| format!(r#"{{"a": {}{value}{}}}"#, "{SECRET: ".repeat(990), "}".repeat(990));
    assert_eq!(outcome("{}", &side(1), &side(2)), Outcome::NoOpOrUpdate);
}

#[test]
fn a_null_or_empty_secret_counts_as_its_content() {
    table! {
        rules {"a": "one-or-many", "a[*]": ["quantity", "increase-only"]}
        {"a": {SECRET: null}}, {"a": [null]}  => Update;
        {"a": {SECRET: null}}, {"a": ["2Gi"]} => Update;

        rules {"a": ["write-only", "null-is-missing", "immutable"], "a[*]": "string"} for State
        {"a": null}, {"a": {SECRET: ["x"]}} => NoOp;

        rules {"a": ["computed", "empty-is-missing"], "a[*]": "string"}
        {"a": ["x"]}, {"a": {SECRET: ""}} => NoOp;

        rules {"a.k": ["null-is-missing", "immutable"]}
        {}, {"a": {"k": {SECRET: null}}} => Update;
        {}, {"a": {"k": {SECRET: "x"}}}  => Replace;
    }
}
