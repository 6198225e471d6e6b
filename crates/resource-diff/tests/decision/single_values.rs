//! Single values under `one-or-many`.

#[test]
fn the_rules_for_elements_apply_to_two_single_values() {
    table! {
        rules {"a": ["one-or-many", "immutable"], "a[*]": "case-insensitive"}
        {"a": "x"}, {"a": "X"} => NoOp;
        {"a": "x"}, {"a": "y"} => Replace;

        rules {"a": "one-or-many", "a[*]": "immutable"}
        {"a": "x"}, {"a": "y"} => Replace;
        {},         {"a": "x"} => Replace;
        {"a": "x"}, {"a": []}  => Replace;
        {"a": "1"}, {"a": 1}   => Replace, {"mismatches": ["a"]};

        rules {"a": "one-or-many", "a[*]": ["quantity", "increase-only"]}
        {"a": "1Gi"}, {"a": "2Gi"} => Update;
        {"a": "2Gi"}, {"a": "1Gi"} => Replace;

        rules {"a": "one-or-many", "a[*].kind": "immutable", "a[*].id": "computed", "a.zone": "immutable"}
        {"a": {"kind": 1}},           {"a": {"kind": 2}}           => Replace;
        {"a": {"kind": "1"}},         {"a": {"kind": 1}}           => Replace, {"mismatches": ["a.kind"]};
        {"a": {"kind": 1, "tag": 1}}, {"a": {"kind": 1, "tag": 2}} => Update;
        {"a": {"kind": 1, "id": 1}},  {"a": {"kind": 1}}           => NoOp;
        // A rule that names a key of the object directly still applies.
        {"a": {"zone": 1}},           {"a": {"zone": 2}}           => Replace;
        {},                           {"a": {"zone": 2}}           => Replace;

        rules {"a": ["one-or-many", "keys-case-insensitive", "computed"], "a[*].kind": "immutable"}
        {"a": {"Tag": 1, "id": 1}}, {"a": {"tag": 1}} => NoOp;

        rules {"a": ["one-or-many", "json"], "a[*].kind": "immutable"}
        {"a": "{\"kind\":1}"}, {"a": "{\"kind\":2}"} => Replace;

        rules {"a": "set", "a[*]": "one-or-many", "a[*][*]": "case-insensitive"}
        {"a": ["x", "y"]}, {"a": ["Y", ["X"]]} => NoOp;

        rules {"a": "set", "a[*]": ["base64", "one-or-many"], "a[*][*]": "case-insensitive"}
        {"a": ["YWJj", "eHl6"]}, {"a": ["WFla", "QUJD"]} => NoOp;

        rules {"*": "one-or-many", "*.*": "one-or-many", "*.*.*": "one-or-many"}
        {"a": {"b": 1}}, {"a": {"b": 2}} => Update;
        {},              {"a": {"b": 2}} => Update;
    }
}

#[test]
fn the_rules_for_elements_hide_no_edit_of_a_single_object() {
    table! {
        // A list that both sides set is compared whole.
        rules {"a": "one-or-many", "a[*].cidrs": ["computed", "set"], "a[*].routes": "computed", "a[*].keys": "write-only"}
        {"a": {"cidrs": ["x", "y"]}},              {"a": {"cidrs": ["x"]}}        => Update;
        {"a": {"keys": ["x"]}},                    {"a": {"keys": ["x", "y"]}}    => Update;
        {"a": {"routes": [{"to": 1, "via": 2}]}},  {"a": {"routes": [{"to": 1}]}} => Update;
        {"a": {"routes": {"to": 1, "via": 2}}},    {"a": {"routes": {"to": 1}}}   => NoOp;

        rules {"a": "one-or-many", "a[*].groups": "backend-default"} for State
        {"a": {"groups": ["x"]}}, {"a": {"groups": []}} => Update;

        rules {"a": ["one-or-many", "keyed(id)"], "a[id=\"default\"]": "ignore"} for State
        {"a": {"id": "default", "days": 1}}, {"a": {"id": "mine", "days": 30}}    => Update;
        {"a": {"id": "mine", "days": 30}},   {"a": {"id": "default", "days": 1}}  => Update;
        {"a": {"id": "default", "days": 1}}, {"a": {"id": "default", "days": 30}} => NoOp;

        rules {"a": ["one-or-many", "keyed(id)"], "a[id=1].k": "ignore", "a[*].note": "trim", "a.kind": "immutable"}
        {"a": {"id": 1, "kind": 1}}, {"a": {"id": 2, "kind": 2}} => Replace;

        // The wildcard names the object's keys, not the object.
        rules {"disk": "one-or-many", "disk.*": "ignore", "disk.size": ["optional", "immutable"]}
        {"disk": {"size": 1, "status": "ok"}}, {"disk": {"size": 2}} => Replace;
        {"disk": {"size": 1, "status": "ok"}}, {"disk": {"size": 1}} => NoOp;
    }
}

#[test]
fn a_rule_without_the_index_takes_precedence_only_if_it_names_the_key() {
    table! {
        rules {"a": "one-or-many", "a.kind": "mutable", "a[*].kind": "immutable", "a.b.c": "mutable", "a[*].b.*": "immutable"}
        {"a": {"kind": 1}},     {"a": {"kind": 2}}     => Update;
        {"a": {"b": {"c": 1}}}, {"a": {"b": {"c": 2}}} => Update;
        {"a": {"b": {"d": 1}}}, {"a": {"b": {"d": 2}}} => Replace;

        rules {"*.*": "string", "*.*.*": "string", "a": "one-or-many", "a[*].ttl": ["duration", "immutable"], "a[*].b.ttl": "duration"}
        {"a": {"ttl": "1h0m0s"}},     {"a": {"ttl": "1h"}}        => NoOp;
        {"a": {"b": {"ttl": "60m"}}}, {"a": {"b": {"ttl": "1h"}}} => NoOp;
        {"a": {"port": "80"}},        {"a": {"port": 80}}         => NoOp;
        {"a": "80"},                  {"a": 80}                   => NoOp;
    }
}

#[test]
fn an_empty_object_is_an_element_against_another_object() {
    table! {
        rules {"net": "one-or-many", "net[*]": "immutable", "net[*].subnet": "computed"} for State
        {"net": {"subnet": "s"}}, {"net": {}}              => NoOp;
        {"net": {}},              {"net": {"subnet": "s"}} => Replace;
    }
}

#[test]
fn a_default_keeps_its_meaning_beside_the_rules_for_elements() {
    table! {
        rules {"a": ["one-or-many", "default(30)", "increase-only"], "a[*]": "integer"}
        {},          {"a": 40} => Update;
        {},          {"a": 20} => Replace;
        {"a": null}, {"a": 20} => Replace;

        rules {"a": ["json", "one-or-many", "default(\"{}\")"], "a[*].path": "immutable"}
        {}, {"a": "{\"path\": 1}"} => Replace;
    }
}

#[test]
fn against_an_empty_list_a_single_value_is_an_added_or_removed_element() {
    table! {
        rules {"a": ["one-or-many", "immutable"], "a[*]": "backend-default"}
        {"a": "x"}, {"a": []}  => NoOp;
        {"a": []},  {"a": "x"} => Replace;
        {"a": ""},  {"a": []}  => Replace;

        rules {"a": ["json", "one-or-many"], "a[*].size": "increase-only", "a.kind": "immutable"}
        {"a": "[]"},            {"a": "{\"size\": 1}"} => Update;
        {"a": "{\"size\": 1}"}, {"a": "[]"}            => Replace;
        {"a": "{\"kind\": 1}"}, {"a": "[]"}            => Replace;
    }
}

#[test]
fn the_normalizers_of_the_list_precede_those_of_a_single_element() {
    table! {
        rules {"a": ["base64", "one-or-many"], "a[*]": ["case-insensitive", "immutable"]}
        {"a": "YWJj"}, {"a": "QUJD"} => NoOp;
        {"a": "YWJj"}, {"a": "YWJk"} => Replace;

        rules {"a": ["ref", "one-or-many"], "a[*]": ["case-insensitive", "immutable"]}
        {"a": {"id": "x"}}, {"a": "X"} => NoOp;
        {"a": {"id": "x"}}, {"a": "y"} => Replace;
        {"a": {"id": "x"}}, {"a": {"id": "X"}} => NoOp;
    }
}
