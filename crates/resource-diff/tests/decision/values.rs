//! The default comparison, without rules.

#[test]
fn scalars_are_compared_by_type_and_value() {
    table! {
        rules {}
        {"a": "x"},   {"a": "x"}    => NoOp;
        {"a": "x"},   {"a": "X"}    => Update;
        {"a": "80"},  {"a": 80}     => Update;
        {"a": true},  {"a": false}  => Update;
        {"a": true},  {"a": "true"} => Update;
        {"a": null},  {}            => Update;
        {},           {"a": null}   => Update;
        {"a": null},  {"a": ""}     => Update;
        {"a": []},    {"a": {}}     => Update;
        {"a": "x"},   {"a": ["x"]}  => Update;
    }
}

#[test]
fn numbers_are_compared_by_their_exact_decimal_value() {
    table! {
        rules {}
        {"a": 1e3},              {"a": 1000}             => NoOp;
        {"a": 1.50},             {"a": 1.5}              => NoOp;
        {"a": 9007199254740993}, {"a": 9007199254740992} => Update;

        rules {"a": "number"}
        {"a": "9007199254740993"}, {"a": 9007199254740992} => Update;

        rules {"a": "hashed"}
        {"a": 9007199254740993}, {"a": 9007199254740992} => Update;
    }
}

#[test]
fn the_order_of_a_list_matters_but_not_that_of_a_map() {
    table! {
        rules {}
        {"a": {"x": 1, "y": 2}}, {"a": {"y": 2, "x": 1}} => NoOp;
        {"a": [1, 2]},           {"a": [2, 1]}           => Update;
        {"a": [1, 2]},           {"a": [1, 2, 3]}        => Update;
        {"a": [1, 2]},           {"a": [1]}              => Update;
    }
}

#[test]
fn the_last_of_two_equal_keys_counts() {
    table! {
        rules {}
        {"a": 1, "a": 2}, {"a": 2} => NoOp;
        {"a": 1, "a": 2}, {"a": 1} => Update;
    }
}

#[test]
fn a_top_level_key_that_only_a_state_has_is_ignored() {
    table! {
        rules {"a": "immutable"}
        {"a": 1}, {} => Replace;

        rules {"a": "immutable"} for State
        {"a": 1},        {}          => NoOp;
        {},              {"a": 1}    => Replace;
        {"a": 1},        {"a": 2}    => Replace;
        {"a": 1},        {"a": null} => Replace;
        {"a": {"b": 1}}, {"a": {}}   => Refused("default-or-edit");
        {"a": [1, 2]},   {"a": [1]}  => Replace;

        rules {"a": "json"} for State
        {"a": "{\"b\": 1}"}, {"a": "{}"} => Update;
    }
}

#[test]
fn pulumis_top_level_keys_are_ignored_unless_a_rule_names_them() {
    table! {
        rules {"*": "immutable"}
        {"__provider": "a"},        {"__provider": "b"}        => NoOp, {"changedKeys": []};
        {"__defaults": ["a"]},      {}                         => NoOp;
        {"__internal": {"a": 1}},   {"__internal": {"a": 2}}   => NoOp;
        {"a": {"__provider": "a"}}, {"a": {"__provider": "b"}} => Replace;
        {"a": {"__defaults": []}},  {"a": {}}                  => Replace;
        {"__other": "a"},           {"__other": "b"}           => Replace;

        rules {"name": "immutable"}
        {"__provider": "a"}, {"__provider": "b"} => NoOp;

        rules {"__provider": "mutable"}
        {"__provider": "a"}, {"__provider": "b"} => Update;
    }
}

#[test]
fn a_kubernetes_manifest_is_an_ordinary_object() {
    table! {
        rules {}
        {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "a"}, "status": {"ready": true}},
        {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "a"}}
            => Update, {"changedKeys": ["status"]};
    }
}

#[test]
fn assets_and_archives_are_compared_by_content() {
    table! {
        rules {}
        {"a": {ASSET, "hash": "h", "path": "x"}}, {"a": {ASSET, "hash": "h", "path": "y"}} => NoOp;
        {"a": {ASSET, "hash": "h"}},              {"a": {ASSET, "hash": "g"}}              => Update;
        {"a": {ASSET, "text": "x"}},              {"a": {ASSET, "text": "y"}}              => Update;
        {"a": {ARCHIVE, "hash": "h", "uri": "x"}}, {"a": {ARCHIVE, "hash": "h"}}           => NoOp;
        {"a": {ASSET, "hash": "h"}},              {"a": {ARCHIVE, "hash": "h"}}            => Update;
        {"a": {ASSET, "hash": "h"}},              {"a": "h"}                               => Update;
        // Without a hash, the file may have changed.
        {"a": {ASSET, "path": "x"}},              {"a": {ASSET, "path": "x"}}              => NoOpOrUpdate;
    }
}

#[test]
fn bytes_and_infinities_are_compared_by_value_and_nan_equals_nothing() {
    table! {
        rules {}
        {"a": {BYTES: "/w=="}},                  {"a": {BYTES: "/w=="}}                  => NoOp;
        {"a": {BYTES: "/w=="}},                  {"a": {BYTES: "/g=="}}                  => Update;
        {"a": {BYTES: "/w=="}},                  {"a": "/w=="}                           => Update;
        {"a": {FLOAT_BITS: "7ff0000000000000"}}, {"a": {FLOAT_BITS: "7ff0000000000000"}} => NoOp;
        {"a": {FLOAT_BITS: "7ff0000000000000"}}, {"a": {FLOAT_BITS: "fff0000000000000"}} => Update;
        {"a": {FLOAT_BITS: "7ff8000000000001"}}, {"a": {FLOAT_BITS: "7ff8000000000001"}} => Update;
    }
}
