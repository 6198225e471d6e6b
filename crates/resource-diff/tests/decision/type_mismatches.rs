//! The changes in which only the type differs.

#[test]
fn a_mismatch_has_its_types_and_the_cost_at_its_own_path() {
    table! {
        rules {"a.fixed": "immutable"}
        {"a": {"fixed": 1, "free": true}}, {"a": {"fixed": 2, "free": "true"}} => Replace, {
            "typeMismatches": [
                {"path": "a.free", "oldType": "boolean", "newType": "string", "forcesReplace": false}
            ]
        };
        {"a": {"fixed": 1}}, {"a": {"fixed": "1"}} => Replace, {
            "typeMismatches": [
                {"path": "a.fixed", "oldType": "number", "newType": "string", "forcesReplace": true}
            ]
        };
    }
}

#[test]
fn only_a_lossless_conversion_is_a_mismatch() {
    table! {
        rules {}
        {"x.y": [1.5, true]}, {"x.y": ["1.5", "true"]}
            => Update, {"mismatches": ["[\"x.y\"][0]", "[\"x.y\"][1]"]};
        {"a": "80"},          {"a": 443}               => Update, {"mismatches": []};
        {"a": "007"},         {"a": 7}                 => Update, {"mismatches": []};
        {"a": "1.10"},        {"a": 1.1}               => Update, {"mismatches": []};
        {"a": null},          {"a": "null"}            => Update, {"mismatches": []};
        {"a": 1},             {"a": UNKNOWN}           => NoOpOrUpdate, {"mismatches": []};

        rules {"a": "integer", "b": "ignore"}
        {"a": "1", "b": "1"}, {"a": 1, "b": 1} => NoOp, {"mismatches": []};

        rules {"a": "ref"}
        {"a": "1"}, {"a": {"id": 1, "name": "x"}} => Update, {"mismatches": ["a"]};
    }
}

#[test]
fn elements_are_paired_as_for_the_decision() {
    table! {
        rules {}
        {"a": ["443", "80"]}, {"a": [80, 443]} => Update, {"mismatches": []};

        rules {"a": "keyed(k)"}
        {"a": [{"k": "P", "v": "8"}, {"k": "H"}]}, {"a": [{"k": "H"}, {"k": "P", "v": 8}]}
            => Update, {"mismatches": ["a[1].v"]};
        {"a": [{"k": "1"}]}, {"a": [{"k": 1}]} => Update, {"mismatches": []};
        {"a": [{"k": "P", "v": "8"}]}, {"a": [{"k": UNKNOWN, "v": 8}]} => Update, {"mismatches": ["a[0].v"]};

        rules {"tags": "keys-case-insensitive"}
        {"tags": {"Port": "80"}}, {"tags": {"PORT": 80}} => Update, {"mismatches": ["tags.PORT"]};
    }
}

#[test]
fn in_a_set_an_added_scalar_pairs_with_a_removed_one() {
    table! {
        rules {"a": "set"}
        {"a": ["443", "80", 22]}, {"a": [1, 80, "22", 443]}
            => Update, {"mismatches": ["a[1]", "a[2]", "a[3]"]};
        {"a": ["80"]},             {"a": [80, 80]}           => Update, {"mismatches": ["a[0]"]};
        {"a": ["6", "1.10", "x"]}, {"a": [1.10, 7, 6.0]}     => Update, {"mismatches": ["a[2]"]};

        rules {"*": "set"}
        {"a": ["80"], "b": []},        {"a": [], "b": [80]}      => Update, {"mismatches": []};
        {"a": {"x": "1", "y": "2"}},   {"a": {"x": 2, "y": 1}}   => Update, {"mismatches": []};
    }
}

#[test]
fn a_path_enters_a_parsed_string_but_never_a_secret() {
    table! {
        rules {"a": "json"}
        {"a": "{\"b\":5}"},           {"a": "{\"b\":\"5\"}"} => Update, {"mismatches": ["a.b"]};
        {"c": "{\"b\":5}"},           {"c": "{\"b\":\"5\"}"} => Update, {"mismatches": []};
        {"a": {SECRET: "{\"b\":5}"}}, {"a": "{\"b\":\"5\"}"} => Update, {"mismatches": []};
        {"c": {SECRET: "80"}},        {"c": 80}              => Update, {"mismatches": ["c"]};

        rules {"a.b": "trim", "c": "keys-case-insensitive"}
        {"a": {SECRET: {"b": "80"}}}, {"a": {"b": 80}}           => Update, {"mismatches": []};
        {"c": {"b": "80"}},           {"c": {SECRET: {"b": 80}}} => Update, {"mismatches": []};
    }
}
