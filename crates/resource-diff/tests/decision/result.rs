//! How the differences of a resource combine into one result.

#[test]
fn a_result_has_keys_and_no_values() {
    table! {
        rules {"name": ["immutable", "unique"], "arn": ["computed", "stable"]}
        {"name": "1", "gone": 1, "arn": "x"}, {"name": 1, "added": 1} => Replace, {
            "changes": true,
            "changedKeys": ["added", "gone", "name"],
            "replaces": ["name"],
            "deleteBeforeReplace": true,
            "stables": ["arn"],
            "typeMismatches": [
                {"path": "name", "oldType": "string", "newType": "number", "forcesReplace": true}
            ]
        };
        {"name": "a", "arn": "x"}, {"name": "a"} => NoOp, {
            "changes": false,
            "changedKeys": [],
            "replaces": [],
            "deleteBeforeReplace": false,
            "stables": ["arn"],
            "typeMismatches": []
        };
    }
}

#[test]
fn the_strongest_difference_decides() {
    table! {
        rules {"b": "immutable"}
        {"a": 1, "b": 1}, {"a": 2, "b": 1} => Update,  {"changes": true, "replaces": []};
        {"a": 1, "b": 1}, {"a": 2, "b": 2} => Replace, {"changedKeys": ["a", "b"], "replaces": ["b"]};
        {"b": 1, "c": 1}, {"b": 2, "c": 2} => Replace, {"changedKeys": ["b", "c"], "replaces": ["b"]};
    }
}

#[test]
fn keys_are_top_level_sorted_and_listed_once() {
    table! {
        rules {"*": "immutable"}
        {"z": [1, 1], "a.b": {"x": 1, "y": 1}}, {"z": [2, 2], "a.b": {"x": 2, "y": 2}}
            => Replace, {"changedKeys": ["a.b", "z"], "replaces": ["a.b", "z"]};
    }
}

#[test]
fn an_ignored_or_equivalent_key_is_not_listed() {
    table! {
        rules {"a": "ignore", "b": ["integer", "immutable"], "c": "computed"}
        {"a": 1, "b": "1", "c": 1, "d": 1}, {"a": 2, "b": 1, "d": 2}
            => Update, {"changedKeys": ["d"], "replaces": []};
    }
}
