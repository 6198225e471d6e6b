//! Rules that have no effect or do not fit their values, and their near misses.

#[test]
fn an_invalid_rule_is_refused_even_for_equal_documents() {
    table! {
        rules {"a": "imutable"}
        {}, {} => Refused("unknown-word");

        rules {"a": ["mutable", "immutable"]}
        {}, {} => Refused("rule-conflict");

        rules {"*": "ignore", "a": "immutable"}
        {}, {} => Refused("ignored-cost");

        rules {"a": ["set", "integer"]}
        {}, {} => Refused("word-for-elements");
    }
}

#[test]
fn a_direction_is_refused_for_two_values_without_an_order() {
    table! {
        rules {"size": "increase-only", "limit": "decrease-only"}
        {"size": "1Gi"},  {"size": "2Gi"}  => Refused("not-a-number");
        {"limit": "2Gi"}, {"limit": "1Gi"} => Refused("not-a-number");
        {"size": 1},      {"size": "2Gi"}  => Refused("not-a-number");
        {"size": 1},      {"size": null}   => Refused("not-a-number");
        {"size": "1Gi"},  {"size": "1Gi"}  => NoOp;
        {"size": "1Gi"},  {}               => Replace;
        {},               {"size": "1Gi"}  => Replace;
        {"size": "1Gi"},  {"size": UNKNOWN} => NoOpOrReplace;

        rules {"size": ["default(\"1Gi\")", "increase-only"]}
        {"size": "1Gi"}, {"size": "2Gi"} => Refused("not-a-number");
        {},              {"size": "2Gi"} => Refused("not-a-number");

        rules {"size": "immutable"}
        {"size": "1Gi"}, {"size": "2Gi"} => Replace;
    }
}

#[test]
fn a_reference_without_its_key_is_refused_if_it_would_force_replacement() {
    table! {
        rules {"net": ["ref", "immutable"]}
        {"net": {"vpc": 1}},  {"net": {"vpc": 2}}   => Refused("ref-key-missing");
        {"net": "n-1"},       {"net": {"id": null}} => Refused("ref-key-missing");
        {"net": {"vpc": 1}},  {"net": "n-1"}        => Refused("ref-key-missing");
        {"net": [{"id": 1}]}, {"net": [{"id": 2}]}  => Refused("ref-key-missing");
        {"net": ["n-1"]},     {"net": ["n-2"]}      => Replace;
        {"net": {"id": 1}},   {"net": {"id": 2}}    => Replace;

        rules {"net": ["one-or-many", "ref", "immutable"]}
        {"net": [{"id": 1}]}, {"net": [{"id": 2}]} => Replace;

        rules {"net": "ref", "zone": "immutable"}
        {"net": "n-1"},            {"net": {}}            => Update;
        {"net": "n-1", "zone": 1}, {"net": {}, "zone": 2} => Replace;
    }
}

#[test]
fn a_replacement_that_may_be_drift_is_refused() {
    table! {
        rules {"a": "immutable(local)", "b": ["ignore-remote", "immutable"], "c.zone": "immutable(local)"}
        for State
        {"a": 1}, {"a": 2}           => Refused("drift-or-edit"), {"quotes": ["a", "live"]};
        {"b": 1}, {"b": 2}           => Refused("drift-or-edit");
        {},       {"c": {"zone": 1}} => Refused("drift-or-edit"), {"quotes": ["c", "live"]};
        {},       {"c": {"tag": 1}}  => Update;
        {"a": 1}, {"a": 1}           => NoOp;

        rules {"a": "immutable(local)", "b": ["ignore-remote", "immutable"]}
        {"a": 1}, {"a": 2} => Replace;
        {"b": 1}, {"b": 2} => Replace;

        rules {"a": "ignore-remote", "b": "changes-id(local)", "c.zone": "immutable"} for State
        {"a": 1}, {"a": 2}           => Update;
        {"b": 1}, {"b": 2}           => Update;
        {},       {"c": {"zone": 1}} => Replace;

        rules {"a.zone": ["ignore-remote", "immutable"], "b.zone": ["optional", "immutable"]} for State
        {}, {"a": {"zone": 1}} => Refused("drift-or-edit");
        {}, {"b": {"zone": 1}} => Replace;

        rules {"a": "changes-id(local)", "a.zone": "immutable"} for State
        {}, {"a": {"zone": 1}} => Replace;
    }
}
