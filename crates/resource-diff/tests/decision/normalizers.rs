//! How normalizers apply. `stored_pairs.rs` runs the equal and unequal values of each one.

#[test]
fn a_normalizer_applies_only_at_its_own_path() {
    table! {
        rules {"a": "integer"}
        {"a": "1"},        {"a": 1}        => NoOp;
        {"b": "1"},        {"b": 1}        => Update;
        {"a": {"b": "1"}}, {"a": {"b": 1}} => Update;
        {"a": ["1"]},      {"a": [1]}      => Update;
        {"a": "1"},        {}              => Update;
    }
}

#[test]
fn normalizers_run_from_left_to_right() {
    table! {
        rules {"a": ["trim", "integer"], "b": ["integer", "trim"]}
        {"a": " 1"}, {"a": 1} => NoOp;
        {"b": " 1"}, {"b": 1} => Update;

        rules {"a": ["empty-is-missing", "default(30)"]}
        {"a": ""}, {"a": 30} => NoOp;
    }
}

#[test]
fn default_stands_in_for_missing_and_null() {
    table! {
        rules {"a": "default(30)"}
        {},          {"a": 30} => NoOp;
        {"a": 30},   {}        => NoOp;
        {"a": null}, {"a": 30} => NoOp;
        {"a": null}, {}        => NoOp;
        {},          {"a": 60} => Update;
        {"a": ""},   {"a": 30} => Update;
    }
}

#[test]
fn null_and_empty_values_can_equal_a_missing_one() {
    table! {
        rules {"a": "null-is-missing"}
        {"a": null}, {}          => NoOp;
        {},          {"a": null} => NoOp;
        {"a": null}, {"a": ""}   => Update;

        rules {"a": "empty-is-missing"}
        {"a": ""},  {}        => NoOp;
        {},         {"a": []} => NoOp;
        {"a": {}},  {}        => NoOp;
        {"a": []},  {"a": {}} => Update;
        {"a": 0},   {}        => Update;
        {"a": [1]}, {}        => Update;

        rules {"a": "default-block"}
        {"a": [{"enabled": false, "name": ""}]}, {"a": []} => NoOp;
        {"a": [{"enabled": true}]},              {"a": []} => Update;
    }
}

#[test]
fn an_added_or_removed_element_is_never_a_missing_value() {
    table! {
        rules {"a[*]": "default(30)"}
        {"a": []},     {"a": [30]} => Update;
        {"a": [30]},   {"a": []}   => Update;
        {"a": [null]}, {"a": [30]} => NoOp;
    }
}

#[test]
fn one_or_many_treats_a_value_as_its_one_element_list() {
    table! {
        rules {"a": "one-or-many"}
        {"a": "x"},      {"a": ["x"]}      => NoOp;
        {"a": ["x"]},    {"a": "x"}        => NoOp;
        {"a": {"k": 1}}, {"a": [{"k": 1}]} => NoOp;
        {"a": "x"},      {"a": ["y"]}      => Update;
        {"a": "x"},      {"a": ["x", "x"]} => Update;
        {"a": "x"},      {"a": []}         => Update;
        {"a": ""},       {"a": [""]}       => Update;
        {"a": {}},       {"a": [{}]}       => Update;

        rules {"a": "set"}
        {"a": "x"},      {"a": ["x"]}      => Update;
        {"a": {"k": 1}}, {"a": [{"k": 1}]} => Update;

        rules {"a": "one-or-many", "a[*].size": "integer", "a[*].zone": "immutable"}
        {"a": {"size": "1"}},         {"a": [{"size": 1}]}           => NoOp;
        {"a": {"zone": 1, "tag": 1}}, {"a": [{"zone": 1, "tag": 2}]} => Update;
        {"a": {"zone": 1}},           {"a": [{"zone": 2}]}           => Replace;
        {},                           {"a": {"zone": 1}}             => Replace;
    }
}

#[test]
fn keys_case_insensitive_pairs_keys_and_compares_their_values() {
    table! {
        rules {"tags": "keys-case-insensitive"}
        {"tags": {"Env": "a", "B": 1}}, {"tags": {"b": 1, "ENV": "a"}}   => NoOp;
        {"tags": {"Env": "a"}},         {"tags": {"ENV": "A"}}           => Update;
        {"tags": {"Env": "a"}},         {"tags": {"ENV": "a", "b": 1}}   => Update;
        {"tags": {"Env": "a", "b": 1}}, {"tags": {"ENV": "a"}}           => Update;
        {"tags": {"Env": null}},        {"tags": {}}                     => Update;
        {"tags": {"a": 1, "a": 2}},     {"tags": {"A": 2}}               => NoOp;
        // Keys of one map that differ only in case remain distinct.
        {"tags": {"a": 1, "A": 2, "b": 1}}, {"tags": {"A": 2, "a": 1, "B": 1}} => NoOp;
        {"tags": {"a": 1, "A": 2}},         {"tags": {"a": 2, "A": 1}}         => Update;

        rules {"tags": "keys-case-insensitive", "tags.Zone": "immutable"}
        {"tags": {"Zone": 1}}, {"tags": {"zone": 2}} => Replace;
        {"tags": {"zone": 1}}, {"tags": {"Zone": 2}} => Replace;
    }
}

#[test]
fn ref_compares_an_object_by_its_id() {
    table! {
        rules {"net": ["ref", "immutable"], "tunnel": "ref(tunnelId)"}
        {"net": "n-1"},                    {"net": {"id": "n-1", "name": "a"}} => NoOp;
        {"net": {"id": "n-1", "name": 1}}, {"net": {"id": "n-1", "name": 2}}   => NoOp;
        {"net": "n-1"},                    {"net": {"id": "n-2"}}              => Replace;
        {"tunnel": "t-1"},                 {"tunnel": {"tunnelId": "t-1"}}     => NoOp;
    }
}

#[test]
fn a_default_is_normalized_by_the_keywords_before_it() {
    table! {
        rules {"a": ["duration", "default(\"1h\")", "immutable"]}
        {},           {"a": "1h"}  => NoOp;
        {"a": "60m"}, {}           => NoOp;
        {},           {"a": "2h"}  => Replace;

        rules {"a": ["quantity", "default(\"1Gi\")", "increase-only"]}
        {}, {"a": "2Gi"}   => Update;
        {}, {"a": "512Mi"} => Replace;

        rules {"a": ["json", "default(\"{}\")"]}
        {}, {"a": "{ }"}       => NoOp;
        {}, {"a": "{\"k\":1}"} => Update;

        // After a decoder, the argument is the decoded text.
        rules {"a": ["base64", "case-insensitive", "default(\"None\")"]}
        {}, {"a": "bm9uZQ=="} => NoOp;
    }
}

#[test]
fn a_default_does_not_make_an_omitted_property_of_a_state_managed() {
    table! {
        rules {"a": ["json", "default(\"{}\")", "immutable"], "b": ["iam-policy", "default(\"{}\")"]} for State
        {"a": "{\"engine\":2}"},                                               {}          => NoOp;
        {"a": "{\"engine\":2}"},                                               {"a": "{}"} => Refused("default-or-edit");
        {"b": "{\"Statement\":[{\"Effect\":\"Allow\",\"Action\":\"read\"}]}"}, {}          => NoOp;

        rules {"a": ["default(\"{}\")", "json", "immutable"]} for State
        {"a": "{\"engine\":2}"}, {} => NoOp;

        rules {"a": ["json", "default(\"{}\")", "immutable"]}
        {"a": "{\"engine\":2}"}, {} => Replace;
    }
}

#[test]
fn the_arguments_of_alias_pass_through_the_normalizers_before_it() {
    table! {
        rules {"a": ["immutable", "case-insensitive", "alias(\"UTF8\", \"UTF-8\")"], "d": ["duration", "alias(\"1h\", \"hourly\")"]}
        {"a": "UTF8"}, {"a": "UTF-8"}  => NoOp;
        {"a": "utf8"}, {"a": "Utf-8"}  => NoOp;
        {"a": "UTF8"}, {"a": "UTF-16"} => Replace;
        {"d": "60m"},  {"d": "hourly"} => NoOp;
        {"d": "61m"},  {"d": "hourly"} => Update;

        rules {"a": ["alias(\"x\", \"y\")", "alias(\"y\", \"z\")"], "j": ["json", "alias(\"{}\", \"none\")"], "b": ["base64", "alias(\"on\", \"yes\")"]}
        {"a": "x"},    {"a": "z"}    => NoOp;
        {"a": "y"},    {"a": "z"}    => NoOp;
        {"j": "{ }"},  {"j": "none"} => NoOp;
        {"j": "[]"},   {"j": "none"} => Update;
        {"b": "b24="}, {"b": "eWVz"} => NoOp;
    }
}

#[test]
fn a_long_chain_of_aliases_joins_its_ends() {
    use crate::table::{Outcome, outcome};

    let terms: Vec<String> = (0..40).map(|name| format!(r#""alias({name}, {})""#, name + 1)).collect();
    let rules = format!(r#"{{"a": [{}]}}"#, terms.join(","));

    assert_eq!(outcome(&rules, r#"{"a": 0}"#, r#"{"a": 40}"#), Outcome::NoOp);
}
