//! Error messages and their positions.

use crate::table::encoded;
use resource_diff::{Diff, DiffError, DiffInput, DiffOptions, OldIs, RuleSet, diff};
use std::{env, fs};

fn run(rules: &str, old: &str, new: &str, resource_type: Option<&str>) -> Result<Diff, DiffError> {
    diff(old, new, &RuleSet::parse(rules)?, DiffOptions { resource_type, old_is: OldIs::State })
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
            run(rules, r#"{"size": "1Gi", "net": "a"}"#, r#"{"size": "2Gi", "net": {}}"#, None).unwrap_err();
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
        // A value inside a string has the position of that string.
        (r#"{"zone": "[0, 1]"}"#, r#"{"zone": "[0, 2]"}"#, "drift-or-edit", DiffInput::Old, (1, 10)),
    ];
    for (old, new, code, input, position) in table {
        let error = run(r#"{"*": {"zone": ["json", "immutable(local)"]}}"#, old, new, None).unwrap_err();
        assert_eq!(located(&error), (code, input, Some(position)), "{old} {new}");
    }
}

#[test]
fn if_the_rules_name_types_the_resource_needs_an_entry() {
    let table = [
        (r#"{"*": {}}"#, None, true),
        (r#"{"*": {}}"#, Some("queue"), true),
        (r#"{"queue": {}, "topic": {}}"#, Some("queue"), true),
        (r#"{"*": {}, "topic": {}}"#, Some("queue"), false),
        (r#"{"*": {}, "topic": {}}"#, None, false),
    ];
    for (rules, resource_type, is_accepted) in table {
        let code = run(rules, "{}", "{}", resource_type).err().map(|error| error.code);
        assert_eq!(code, (!is_accepted).then_some("type-without-rules"), "{rules} {resource_type:?}");
    }
}

/// Each has a name, the rules, the old and the new document. No message may quote `hunter2`.
const MISTAKES: &[[&str; 4]] = &[
    ["a list as the old document", "{}", r#"["hunter2"]"#, "{}"],
    ["a syntax error in the new document", "{}", "{}", r#"{"key": "hunter2",}"#],
    ["a stored mask", "{}", r#"{"db": {"key": "[secret]"}}"#, r#"{"db": {"key": {SECRET: "hunter2"}}}"#],
    ["a list as the rules", "[]", "{}", "{}"],
    ["rules without a type level", r#"{"key": "immutable"}"#, "{}", "{}"],
    ["a type without an entry", r#"{"queue": {}, "table": {}}"#, "{}", "{}"],
    [
        "a misspelled keyword of another type",
        r#"{"topic": {}, "b": {"a": "set", "key": "imutable"}}"#,
        "{}",
        "{}",
    ],
    ["an invalid path", r#"{"*": {"key[": "immutable"}}"#, "{}", "{}"],
    ["two costs", r#"{"*": {"key": ["mutable", "immutable"]}}"#, "{}", "{}"],
    ["a cost that ignore cancels", r#"{"*": {"*": "ignore", "key": "immutable"}}"#, "{}", "{}"],
    ["a keyword for scalars on a list", r#"{"*": {"key": ["set", "integer"]}}"#, "{}", "{}"],
    [
        "a misspelled path",
        r#"{"*": {"regoin": "immutable"}}"#,
        r#"{"region": "hunter2"}"#,
        r#"{"region": "b"}"#,
    ],
    [
        "a misspelled path in a keyed list",
        r#"{"*": {"disks": "keyed(name)", "disks[*].szie": "immutable"}}"#,
        r#"{"disks": [{"name": "hunter2", "size": 1}]}"#,
        r#"{"disks": [{"name": "hunter2", "size": 2}]}"#,
    ],
    [
        "a misspelled exception",
        r#"{"*": {"*": "immutable", "tgas": "mutable"}}"#,
        r#"{"tags": "hunter2"}"#,
        r#"{"tags": "b"}"#,
    ],
    [
        "values without an order",
        r#"{"*": {"disks": "keyed(name)", "disks[*].size": "increase-only"}}"#,
        r#"{"disks": [{"name": "hunter2", "size": "1Gi"}]}"#,
        r#"{"disks": [{"name": "hunter2", "size": "2Gi"}]}"#,
    ],
    [
        "an element whose key has no cost",
        r#"{"*": {"disks": "keyed(name)", "disks[*].kind": "immutable"}}"#,
        r#"{"disks": [{"name": "hunter2", "kind": "hunter2"}]}"#,
        r#"{"disks": []}"#,
    ],
    [
        "a key on a list",
        r#"{"*": {"disks.0.type": "immutable"}}"#,
        r#"{"disks": {SECRET: [{"type": "hunter2"}]}}"#,
        r#"{"disks": [{"type": "b"}]}"#,
    ],
    ["an index on an object", r#"{"*": {"a[0]": "immutable"}}"#, "{}", r#"{"a": {"hunter2": 1}}"#],
    ["a step into a string", r#"{"*": {"a.b": "immutable"}}"#, "{}", r#"{"a": "hunter2"}"#],
    ["a path in another notation", r#"{"*": {"$.name": "immutable"}}"#, "{}", "{}"],
    ["a recursive descent", r#"{"*": {"$..name": "string"}}"#, "{}", "{}"],
    ["keywords in the wrong order", r#"{"*": {"v": ["semver", "version-prefix"]}}"#, "{}", "{}"],
    ["a decimal or a version", r#"{"*": {"v": "increase-only"}}"#, r#"{"v": "14.9"}"#, r#"{"v": "14.10"}"#],
    [
        "a nested key that only the state has",
        r#"{"*": {"grant": "immutable"}}"#,
        r#"{"grant": {SECRET: {"type": 1, "hunter2": true}}}"#,
        r#"{"grant": {"type": 1}}"#,
    ],
    [
        "elements that are paired by position",
        r#"{"*": {"a": "set", "a[*].kind": "immutable"}}"#,
        r#"{"a": [{"kind": "hunter2"}, {"kind": "b"}]}"#,
        r#"{"a": [{"kind": "b", "size": 1}, {"kind": "hunter2", "size": 1}]}"#,
    ],
    [
        "a reference without its key",
        r#"{"*": {"net": ["ref", "immutable"]}}"#,
        r#"{"net": {"vpc": "hunter2"}}"#,
        r#"{"net": {"vpc": "b"}}"#,
    ],
    [
        "a keyword for scalars on an object",
        r#"{"*": {"env": ["string", "immutable"]}}"#,
        r#"{"env": {"PORT": "80", "KEY": "hunter2"}}"#,
        r#"{"env": {"PORT": 80, "KEY": "hunter2"}}"#,
    ],
    [
        "a keyword for scalars on a secret object",
        r#"{"*": {"env": ["string", "immutable"]}}"#,
        r#"{"env": {SECRET: {"hunter2": "80"}}}"#,
        r#"{"env": {SECRET: {"hunter2": 80}}}"#,
    ],
    [
        "a reordered list without its keys",
        r#"{"*": {"tags": ["keyed(key)", "immutable"]}}"#,
        r#"{"tags": [{"Key": "hunter2"}, {"Key": "b"}]}"#,
        r#"{"tags": [{"Key": "b"}, {"Key": "hunter2"}]}"#,
    ],
    [
        "a local cost against state",
        r#"{"*": {"key": "immutable(local)"}}"#,
        r#"{"key": "hunter2"}"#,
        r#"{"key": "b"}"#,
    ],
];

/// `UPDATE=1 cargo test -p resource-diff` rewrites the snapshot.
#[test]
fn each_message_names_the_mistake_and_a_remedy_but_no_value() {
    let mut entries = Vec::new();
    for [name, rules, old, new] in MISTAKES {
        let error = run(rules, &encoded(old), &encoded(new), Some("topic")).unwrap_err();
        entries.push(format!("{name}\n  {error}\n"));
    }
    let messages = entries.concat();
    assert!(!messages.contains("hunter2"), "{messages}");

    let snapshot = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/decision/errors.txt");
    if env::var_os("UPDATE").is_some() {
        fs::write(snapshot, &messages).unwrap();
    }
    assert_eq!(messages, fs::read_to_string(snapshot).unwrap());
}
