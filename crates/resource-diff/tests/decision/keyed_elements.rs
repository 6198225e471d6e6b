//! Whether the elements of a `keyed` list come and go in place.

use crate::table::Outcome;

const ASKED: Outcome = Outcome::Refused("elements-undecided");

#[test]
fn under_a_mutable_key_a_members_cost_applies_only_while_its_element_exists() {
    table! {
        rules {"a": "keyed(k)", "a[*].k": "mutable", "a[*].v": ["immutable", "delete-first"],
               "a[*].size": "increase-only", "a[*].disk.kind": "immutable"}
        {"a": [{"k": 1, "v": 1}]},              {"a": [{"k": 2, "v": 2}, {"k": 1, "v": 1}]} => Update, {"deleteBeforeReplace": false};
        {"a": [{"k": 1, "v": 1}]},              {"a": [{"k": 2, "v": 2}, {"k": 1, "v": 2}]} => Replace;
        {"a": [{"k": 1, "v": 1}]},              {"a": [{"k": 2, "v": 2}]}                   => Update;
        {"a": [{"k": 1}]},                      {"a": [{"k": 1, "v": 1}]}                   => Replace;
        {"a": [{"k": 1, "size": 2}]},           {"a": [{"k": 1, "size": 1}]}                => Replace;
        {"a": [{"k": 1, "size": 2}]},           {"a": [{"k": 2, "size": 1}]}                => Update;
        {"a": [{"k": 1, "size": 2}]},           {"a": []}                                   => Update;
        {"a": [{"k": 1, "disk": {"kind": 1}}]}, {"a": []}                                   => Update;
        {"a": [{"k": 1, "disk": {"kind": 1}}]}, {"a": [{"k": 1}]}                           => Replace;
        {"a": [{"k": 1, "v": 1}]},              {"a": UNKNOWN}                              => NoOpOrReplace;
        {"a": [{"k": 1, "v": 1}]},              {"a": [UNKNOWN]}                            => NoOpOrReplace;
        {"a": [{"k": 1, "v": 1}]},              {"a": [{"k": UNKNOWN, "v": 2}]}             => Replace;
        {"a": []},                              {"a": [{"k": UNKNOWN, "v": 2}]}             => Update;
    }
}

#[test]
fn the_first_and_the_last_element_cost_the_same() {
    table! {
        rules {"b.a": "keyed(k)", "b.a[*].k": "mutable", "b.a[*].v": "immutable", "b.zone": "immutable"}
        {"b": {}},                        {"b": {"a": [{"k": 1, "v": 1}]}}            => Update;
        {"b": {"a": [{"k": 1, "v": 1}]}}, {"b": {"a": null}}                          => Update;
        {},                               {"b": {"a": [{"k": 1, "v": 1}]}}            => Update;
        {},                               {"b": {"a": [{"k": 1, "v": 1}], "zone": 1}} => Replace;

        rules {"a": ["json", "keyed(k)"], "a[*].k": "mutable", "a[*].v": "immutable"}
        {},          {"a": "[{\"k\": 1, \"v\": 1}]"} => Update;
        {"a": "[]"}, {"a": "[{\"k\": 1, \"v\": 1}]"} => Update;

        rules {"a": ["one-or-many", "keyed(k)"], "a[*].k": "mutable", "a[*].v": "immutable"}
        {},                      {"a": {"k": 1, "v": 1}}                     => Update;
        {"a": []},               {"a": {"k": 1, "v": 1}}                     => Update;
        {"a": {"k": 1, "v": 1}}, {"a": [{"k": 1, "v": 1}, {"k": 2, "v": 2}]} => Update;
        {"a": {"k": 1, "v": 1}}, {"a": {"k": 2, "v": 2}}                     => Replace;

        rules {"a": "keyed(k)", "a[*].k": "mutable", "a[*].v": "immutable"}
        {"a": {SECRET: []}},                 {"a": {SECRET: [{"k": 1, "v": 1}]}} => Update;
        {"a": {SECRET: [{"k": 2, "v": 2}]}}, {"a": {SECRET: [{"k": 1, "v": 1}]}} => Update;
        {"a": []},                           {"a": [{SECRET: {"k": 1, "v": 1}}]} => Update;
    }
}

#[test]
fn a_forcing_cost_on_the_list_or_a_key_fixes_the_elements() {
    table! {
        rules {"a": ["keyed(k)", "immutable"], "a[*].k": "mutable", "a[*].v": "immutable"}
        {"a": []}, {"a": [{"k": 1, "v": 1}]} => Replace;

        rules {"a": "keyed(k)", "a[*]": "immutable", "b": "keyed(k)", "b[*].*": "immutable"}
        {"a": []}, {"a": [{"k": 1, "v": 1}]} => Replace;
        {"b": []}, {"b": [{"k": 1, "v": 1}]} => Replace;

        rules {"a": "keyed(k, via)", "a[*].k": "immutable", "a[*].via": "mutable", "a[*].v": "immutable"}
        {"a": []},         {"a": [{"via": 1, "v": 1}]} => Replace;
        {"a": [{"k": 1}]}, {}                          => Replace;
        {"a": [{"k": 1}]}, {"a": [{"k": 2}]}           => Replace;

        rules {"a": "keyed(k)", "a[*].k": "json", "a[*].k.zone": "immutable"}
        {"a": [{"k": "{\"zone\": 1}"}]}, {"a": [{"k": "{\"zone\": 2}"}]} => Replace;
    }
}

#[test]
fn without_a_cost_on_the_key_a_replacement_is_refused() {
    table! {
        rules {"a": "keyed(k)", "a[*].v": "immutable"}
        {"a": []},                 {"a": [{"k": 1, "v": 1}]} => ASKED, {"quotes": ["a", "a[*].k", "mutable", "immutable"]};
        {"a": [{"k": 1, "v": 1}]}, {}                        => ASKED;
        {"a": [{"k": 1, "v": 1}]}, {"a": [{"k": 2, "v": 2}]} => ASKED;
        {"a": []},                 {"a": [{"k": 1}]}         => Update;
        {"a": [{"k": 1, "v": 1}]}, {"a": UNKNOWN}            => NoOpOrReplace;

        // An unknown value defers the question only if it may belong to an element that seems removed.
        {"a": [{"k": 1, "v": 1}]}, {"a": [{"k": 2, "v": UNKNOWN}]}     => UpdateOrReplace;
        {"a": [{"k": 1, "v": 1}]}, {"a": [{"k": 2, "v": 2}, UNKNOWN]} => UpdateOrReplace;
        {"a": []},                 {"a": [{"k": 1, "v": UNKNOWN}]}     => ASKED;

        // An inherited or unnamed `mutable` is no answer.
        rules {"a": ["keyed(k)", "mutable"], "a[*].v": "immutable", "b": "keyed(k)", "b[*].*": "mutable", "b[*].v": "immutable"}
        {"a": []}, {"a": [{"k": 1, "v": 1}]} => ASKED;
        {"b": []}, {"b": [{"k": 1, "v": 1}]} => ASKED;

        rules {"a": "keyed(k, via)", "a[*].k": "mutable", "a[*].v": "immutable"}
        {"a": []}, {"a": [{"k": 1, "v": 1}]} => ASKED, {"quotes": ["a", "a[*].k", "a[*].via", "mutable", "immutable"]};
    }
}

#[test]
fn no_answer_is_needed_if_another_change_replaces() {
    table! {
        rules {"b.a": "keyed(k)", "b.a[*].v": "immutable", "b.zone": "immutable", "name": "immutable"}
        {"name": 1}, {"name": 2, "b": {"a": [{"k": 1, "v": 1}]}}       => Replace;
        {"name": 1}, {"name": UNKNOWN, "b": {"a": [{"k": 1, "v": 1}]}} => UpdateOrReplace;
        {"name": UNKNOWN}, {"name": 2, "b": {"a": [{"k": 1, "v": 1}]}} => UpdateOrReplace;
        {},          {"b": {"a": [{"k": 1, "v": 1}], "zone": 1}}       => Replace;
        {},          {"b": {"zone": UNKNOWN, "a": [{"k": 1, "v": 1}]}} => ASKED;

        // Two guesses do not confirm each other.
        rules {"a": "keyed(k)", "a[*].v": "immutable", "s": "set", "s[*].v": "immutable"}
        {"s": [{"v": 1, "n": 1}, {"v": 2, "n": 1}]},
        {"s": [{"v": 2, "n": 2}, {"v": 1, "n": 2}], "a": [{"k": 1, "v": 1}]} => Refused("pairing-ambiguous");
    }
}

#[test]
fn an_inner_list_comes_and_goes_with_its_element() {
    table! {
        rules {"a": "keyed(k)", "a[*].k": "mutable", "a[*].b": "keyed(k)", "a[*].b[*].k": "immutable",
               "a[*].c": "keyed(k)", "a[*].c[*].v": "immutable"}
        {"a": []},         {"a": [{"k": 1, "b": [{"k": 1}], "c": [{"k": 1, "v": 1}]}]} => Update;
        {"a": [{"k": 1}]}, {"a": [{"k": 1, "b": [{"k": 1}]}]}                          => Replace;
        {"a": [{"k": 1}]}, {"a": [{"k": 1, "c": [{"k": 1, "v": 1}]}]}                  => ASKED;
    }
}

#[test]
fn a_rule_that_selects_an_element_always_counts() {
    table! {
        rules {"a": "keyed(k)", "a[*].k": "mutable", "a[*].v": "immutable", "a[k=1].v": "immutable", "a[k=2].v": "integer"}
        {"a": []},                 {"a": [{"k": 1, "v": 1}]} => Replace;
        {"a": []},                 {"a": [{"k": 2, "v": 1}]} => Update;
        {"a": [{"k": 1, "v": 1}]}, {"a": [{"k": 3, "v": 2}]} => Replace;

        rules {"a": "keyed(k)", "a[*].b": "keyed(k)", "a[*].b[*].k": "mutable", "a[k=1].b[*].v": "immutable"}
        {"a": [{"k": 1, "b": []}]}, {"a": [{"k": 1, "b": [{"k": 1, "v": 1}]}]} => Update;
    }
}

#[test]
fn without_keyed_an_element_is_a_block() {
    table! {
        rules {"*.*.k": "mutable", "*.*.v": "immutable", "s": "set"}
        {"a": []}, {"a": [{"k": 1, "v": 1}]}      => Replace;
        {"s": []}, {"s": [{"k": 1, "v": 1}]}      => Replace;
        {"m": {}}, {"m": {"x": {"k": 1, "v": 1}}} => Replace;
    }
}
