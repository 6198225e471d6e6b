//! Every step of both three-way policies has a case in `tests/cases/three-way.json`, which `cases.rs` runs.

use serde_json::Value;
use std::fs;

/// Each step in order, with a reason that only this step gives in the cases.
const LATEST: &[(&str, &str)] = &[
    ("reset", "ignoreChanges"),
    ("already_set", "remote_already_set"),
    ("empty", "empty"),
    ("ignored", "managed"),
    ("out_of_scope", "computed"),
    ("own_id", "id_field"),
    ("backend_default", "backend_default"),
    ("same_by_words", "trailing-slash"),
    ("missing_in_remote", "missing_in_remote"),
    ("cost_unless_local", "frozen"),
];

const EARLIER: &[(&str, &str)] = &[
    ("reset", "ignoreChanges"),
    ("already_set_earlier", "remote_already_set"),
    ("empty", "empty"),
    ("ignored", "managed"),
    ("out_of_scope", "computed"),
    ("backend_default_value", "backend_default"),
    ("same_by_words", "case-insensitive"),
    ("cost", "id_field"),
];

/// The steps are private functions, so their names are read from the source.
fn steps_in_source(policy: &str) -> Vec<String> {
    let source = fs::read_to_string("src/resource/verdict/three_way/policy.rs").unwrap();
    let (_, rest) = source.split_once(&format!("const {}: &[PolicyRule] =", policy.to_uppercase())).unwrap();
    let names = rest.split(';').next().unwrap().split(|c: char| !c.is_alphanumeric() && c != '_');
    names.filter(|name| !name.is_empty()).map(str::to_owned).collect()
}

#[test]
fn every_policy_step_has_a_case() {
    let file: Value =
        serde_json::from_str(&fs::read_to_string("tests/cases/three-way.json").unwrap()).unwrap();
    for (policy, steps) in [("latest", LATEST), ("earlier", EARLIER)] {
        let names: Vec<&str> = steps.iter().map(|(name, _)| *name).collect();
        assert_eq!(steps_in_source(policy), names, "add a case for each new step of the {policy} policy");
        let cases = file["cases"].as_array().unwrap().iter();
        let reasons: Vec<&str> = cases
            .filter(|case| case["options"]["threeWayPolicy"].as_str().unwrap_or("latest") == policy)
            .flat_map(|case| case["expect"]["findings"].as_array().into_iter().flatten())
            .filter_map(|finding| finding["reason"].as_str())
            .collect();
        for (name, reason) in steps {
            assert!(reasons.contains(reason), "no case reaches `{name}` in the {policy} policy");
        }
    }
}
