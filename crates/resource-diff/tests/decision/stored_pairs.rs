//! Runs the stored pairs in the repository's `tests/` folder. Values are read verbatim, to round no number.

use json_diff::json::{Document, Limits, NodeId, NodeKind, read};
use resource_diff::{DiffAction, DiffOptions, OldIs, RuleSet, diff};
use serde_json::{Value, json};
use std::fs;
use std::path::Path;

const TESTS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests");

/// The fields of a case that `diff` has too. The root crate checks the others.
const SHARED_FIELDS: [&str; 4] = ["action", "atLeast", "replaces", "deleteBeforeReplace"];

/// A case with any other member, such as `remote` or `plan`, needs a report.
const SUPPORTED_MEMBERS: [&str; 7] = ["name", "about", "old", "new", "rules", "options", "expect"];

/// `diff` differs from a report by design: the first is no mask, and the second is ignored.
const EXCEPTIONS: [&str; 2] = ["[secret]", "__provider"];

fn read_file(path: impl AsRef<Path>) -> Document {
    read(fs::read(path).unwrap(), Limits::default()).unwrap()
}

#[test]
fn each_normalizer_vector_is_equal_or_unequal() {
    let file = read_file(format!("{TESTS}/vectors/normalizers.json"));
    assert_eq!(file.len(file.root()), 346);

    let mut failures = Vec::new();
    for vector in file.elements(file.root()) {
        let member = |name| file.member(vector, name).unwrap();
        let [old, new] = ["old", "new"].map(|side| format!(r#"{{"p": {}}}"#, file.raw(member(side))));
        let rules = RuleSet::parse(format!(r#"{{"*": {}}}"#, vector_rules(&file, member("rule")))).unwrap();
        let options = DiffOptions { resource_type: None, old_is: OldIs::Inputs };
        let action = diff(old, new, &rules, options).unwrap().action;

        let is_equal = file.raw(member("equal")) == "true";
        if is_equal != (action == DiffAction::NoOp) {
            failures.push(format!("{}: {action:?}", file.raw(vector)));
        }
    }
    assert!(failures.is_empty(), "\n{}", failures.join("\n"));
}

/// Applies a vector's keywords to the property `p`, or to the paths in it that the vector names.
fn vector_rules(file: &Document, rule: NodeId) -> String {
    if file.kind(rule) != NodeKind::Map {
        return format!(r#"{{"p": {}}}"#, file.raw(rule));
    }

    let paths = file.members(rule).map(|member| {
        format!("{}: {}", json!(format!("p{}", file.text(member.key))), file.raw(member.value))
    });
    format!("{{{}}}", paths.collect::<Vec<_>>().join(", "))
}

#[test]
fn each_case_that_needs_no_report_has_its_expected_decision() {
    let mut count = 0;
    let mut failures = Vec::new();
    for entry in fs::read_dir(format!("{TESTS}/cases")).unwrap() {
        let file = read_file(entry.unwrap().path());
        for case in file.elements(file.member(file.root(), "cases").unwrap()) {
            let Some(found) = decide_case(&file, case) else { continue };
            count += 1;

            let expected = parsed(&file, case, "expect");
            let is_wrong = |field: &&str| expected.get(field).is_some_and(|value| *value != found[field]);
            if SHARED_FIELDS.iter().any(is_wrong) {
                failures.push(format!("{}: {found}", parsed(&file, case, "name")));
            }
        }
    }
    assert!(failures.is_empty(), "\n{}", failures.join("\n"));
    assert!(count >= 400, "only {count} cases ran");
}

/// The result as JSON, or `None` if `diff` does not take the case.
fn decide_case(file: &Document, case: NodeId) -> Option<Value> {
    let options = parsed(file, case, "options");
    let mut option_names = options.as_object().into_iter().flat_map(|options| options.keys());
    let is_supported = file.members(case).all(|member| SUPPORTED_MEMBERS.contains(&&*file.text(member.key)))
        && option_names.all(|name| name == "type" || name == "oldIs");
    if !is_supported || EXCEPTIONS.iter().any(|text| file.raw(case).contains(text)) {
        return None;
    }

    // A report that is not told what the old document is ignores an added `write-only` value.
    if options["oldIs"].is_null() && file.raw(case).contains("write-only") {
        return None;
    }

    let text = |name| file.member(case, name).map(|node| file.raw(node));
    let rules = RuleSet::parse(text("rules").unwrap_or("{}")).ok()?;
    let old_is = if options["oldIs"] == "state" { OldIs::State } else { OldIs::Inputs };
    let options = DiffOptions { resource_type: options["type"].as_str(), old_is };
    diff(text("old")?, text("new")?, &rules, options).ok().map(|result| json!(result))
}

/// A member of a case, or null.
fn parsed(file: &Document, case: NodeId, name: &str) -> Value {
    file.member(case, name).map_or(Value::Null, |node| serde_json::from_str(file.raw(node)).unwrap())
}
