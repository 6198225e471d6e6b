//! Tests what only a Rust caller sees. `tests/package/diff/` tests the decisions through the package.

use super::decision::{DiffOptions, diff};
use super::error::{DiffError, DiffInput};
use super::result::{Diff, DiffAction};
use super::rule_set::RuleSet;
use crate::kinds::OldIs;

const STATE: DiffOptions = DiffOptions { resource_type: None, old_is: OldIs::State };

fn run(old: &str, new: &str, rules: &str) -> Result<Diff, DiffError> {
    diff(old, new, &RuleSet::parse(rules)?, STATE)
}

fn located(error: &DiffError) -> (&'static str, DiffInput, Option<(u32, u32)>) {
    (error.code, error.input, error.position.map(|position| (position.line, position.column)))
}

#[test]
fn a_mistake_in_the_rules_has_its_code_and_position() {
    let table = [
        ("{\"*\": {\n\"a\": \"imutable\"}}", "unknown-word", Some((2, 6))),
        (r#"{"*": {},}"#, "trailing-comma", Some((1, 10))),
        (r#"{"*": {"a": ["ignore", "immutable"]}}"#, "ignored-cost", Some((1, 8))),
        (r#"{"*": {"a": ["set", "integer"]}}"#, "word-for-elements", Some((1, 8))),
        (r#"{"*": {"szie": "immutable"}}"#, "rule-misspelled", Some((1, 8))),
        (r#"{"*": {"size": "increase-only"}}"#, "not-a-number", Some((1, 8))),
        (r#"{"*": {"net": ["ref", "immutable"]}}"#, "ref-key-missing", Some((1, 8))),
        (r#"{"topic": {}}"#, "type-without-rules", None),
    ];
    for (rules, code, position) in table {
        let error =
            run(r#"{"size": "1Gi", "net": "a"}"#, r#"{"size": "2Gi", "net": {}}"#, rules).unwrap_err();
        assert_eq!(located(&error), (code, DiffInput::Rules, position), "{rules}");
    }
}

#[test]
fn a_mistake_in_a_document_has_its_side_and_position() {
    let table = [
        ("null", "{}", "not-an-object", DiffInput::Old, (1, 1)),
        ("{}", " []", "not-an-object", DiffInput::New, (1, 2)),
        ("{}", "{}\n{}", "trailing-text", DiffInput::New, (2, 1)),
        (r#"{"zone": 1}"#, r#"{"zone": 2}"#, "drift-or-edit", DiffInput::Old, (1, 10)),
    ];
    for (old, new, code, input, position) in table {
        let error = run(old, new, r#"{"*": {"zone": "immutable(local)"}}"#).unwrap_err();
        assert_eq!(located(&error), (code, input, Some(position)), "{old} {new}");
    }
}

#[test]
fn one_rule_set_serves_each_of_its_types() {
    let rules = RuleSet::parse(r#"{"topic": {"a": "immutable"}, "queue": {}}"#).unwrap();
    let action = |name| {
        let options = DiffOptions { resource_type: Some(name), ..STATE };
        diff(r#"{"a": 1}"#, r#"{"a": 2}"#, &rules, options).unwrap().action
    };
    let expected = [DiffAction::Replace, DiffAction::Update, DiffAction::Replace];
    assert_eq!(["topic", "queue", "topic"].map(action), expected);
}

#[test]
fn a_number_is_compared_by_value_whatever_its_notation() {
    let old = r#"{"same": 1e3, "ports": ["6", "1.10", "x"]}"#;
    let new = r#"{"same": 1000, "ports": [1.10, 7, 6.0]}"#;
    let result = run(old, new, r#"{"*": {"ports": "set"}}"#).unwrap();

    assert_eq!(result.changed_keys, ["ports"]);
    assert_eq!(result.type_mismatches.iter().map(|each| &each.path).collect::<Vec<_>>(), ["ports[2]"]);
}
