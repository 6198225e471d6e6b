//! Documents inside strings.

#[test]
fn a_string_is_parsed_only_if_a_rule_says_so() {
    table! {
        rules {}
        {"p": "{\"a\":1}"}, {"p": "{ \"a\": 1 }"} => Update;

        rules {"p": "json"}
        {"p": "{\"a\":1}"},    {"p": "{ \"a\": 1.0 }"} => NoOp;
        {"p": "{\"a\":1}"},    {"p": {"a": 1}}         => NoOp;
        {"p": "{\"a\":1}"},    {"p": "{\"a\":2}"}      => Update;
        {"p": "{\"a\":null}"}, {"p": "{}"}             => Update;
        {"p": "[]"},           {"p": "{}"}             => Update;
        {"p": "[1]"},          {"p": "{\"0\":1}"}      => Update;
        {"p": "{\"a\":1}"},    {"p": "not JSON"}       => Update;
    }
}

#[test]
fn paths_continue_into_a_parsed_string() {
    table! {
        rules {"p": "json", "p.zone": "immutable", "p.size": "integer", "p.etag": "ignore", "p.ids": "set"}
        {"p": "{\"zone\":1}"},           {"p": "{\"zone\":2}"}           => Replace, {"replaces": ["p"]};
        {"p": "{\"zone\":1,\"tag\":1}"}, {"p": "{\"zone\":1,\"tag\":2}"} => Update;
        {"p": "{\"size\":\"1\"}"},       {"p": "{\"size\":1}"}           => NoOp;
        {"p": "{\"etag\":1}"},           {"p": "{\"etag\":2}"}           => NoOp;
        {"p": "{\"ids\":[1,2]}"},        {"p": "{\"ids\":[2,1]}"}        => NoOp;
        {},                              {"p": "{\"zone\":1}"}           => Replace;
        {},                              {"p": "{\"tag\":1}"}            => Update;

        rules {"p": "yaml", "p.zone": "immutable"}
        {"p": "zone: a\ntag: a"}, {"p": "tag: b\nzone: 'a'"} => Update;
        {"p": "zone: a"},         {"p": "zone: b"}           => Replace;

        rules {"p": ["url-encoded", "json"], "p.a": "immutable"}
        {"p": "%7B%22a%22:1%7D"}, {"p": "%7B%22a%22:2%7D"} => Replace;

        rules {"p": "json", "p.inner": "json", "p.inner.a": "immutable"}
        {"p": "{\"inner\":\"{\\\"a\\\":1}\"}"}, {"p": "{\"inner\":\"{\\\"a\\\":2}\"}"}  => Replace;
        {"p": "{\"inner\":\"{\\\"a\\\":1}\"}"}, {"p": "{\"inner\":\"{\\\"a\\\": 1}\"}"} => NoOp;
    }
}

#[test]
fn paths_do_not_continue_into_any_other_string() {
    table! {
        rules {"p": "mutable", "p.zone": "immutable", "p.etag": "ignore"}
        {"p": "{\"zone\":1}"}, {"p": "{\"zone\":2}"} => Update;
        {"p": "{\"etag\":1}"}, {"p": "{\"etag\":2}"} => Update;
    }
}

#[test]
fn a_document_with_a_duplicate_key_may_have_changed() {
    table! {
        rules {"p": ["json", "immutable"]}
        {"p": "{\"a\":1,\"a\":2}"}, {"p": "{\"a\":1,\"a\":2}"}  => NoOp;
        {"p": "{\"a\":1,\"a\":2}"}, {"p": "{\"a\":1, \"a\":2}"} => NoOpOrReplace;
    }
}
