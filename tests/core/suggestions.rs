//! Checks the suggestions for the bug reports, given only their cost rules.
//!
//! A certain suggestion must never change the expected result of a real or unknown change. At least 95% of the spurious ones must
//! be settled by a likely suggestion, or by a question if only outside knowledge can decide. `cargo test --lib core_tests::suggestions --
//! --nocapture` prints the rest.

use json_diff::json::{Document, Limits, NodeId, read};
use serde_json::{Map, Value, json};
use std::fs;
use whyreplace::Comparison;
use whyreplace::schema::{Action, Family, Grade, OldIs, Options};

use crate::core_tests::support::accept::accepted;

/// Keywords that require knowledge of the cloud API.
const ASKED: [&str; 9] =
    ["alias", "allow-extra", "autoname", "computed", "ignore", "write-only", "float64", "nfc", "default"];

/// Patterns with their keywords.
type Rules = Map<String, Value>;

fn family(written: &str) -> Option<Family> {
    let name = written.split('(').next().unwrap();
    whyreplace::catalogue().find(|word| word.name == name).map(|word| word.family)
}

fn listed(words: &Value) -> Vec<String> {
    match words {
        Value::Array(words) => words.iter().map(|word| word.as_str().unwrap().to_owned()).collect(),
        word => vec![word.as_str().unwrap().to_owned()],
    }
}

/// Only the cost keywords.
fn costs(rules: &Rules) -> Rules {
    let is_cost = |word: &String| family(word) == Some(Family::Cost);
    rules
        .iter()
        .map(|(pattern, words)| (pattern.clone(), listed(words).into_iter().filter(is_cost).collect()))
        .collect()
}

fn document(file: &Document, case: NodeId, name: &str) -> Option<Vec<u8>> {
    match file.member(case, &format!("{name}Text")) {
        Some(text) => Some(file.text(text).into_bytes()),
        None => file.member(case, name).map(|value| file.raw(value).as_bytes().to_vec()),
    }
}

/// A case's input: a plan if it has both sides of everything, otherwise two documents.
struct Input {
    old: Vec<u8>,
    new: Vec<u8>,
    plan: Option<Vec<u8>>,
}

impl Input {
    fn of(file: &Document, case: NodeId) -> Input {
        let [old, new] = ["old", "new"].map(|name| document(file, case, name).unwrap());
        let has_two_sides = |plan: &Vec<u8>| String::from_utf8_lossy(plan).contains("resource_changes");
        Input { old, new, plan: document(file, case, "plan").filter(has_two_sides) }
    }

    /// `is_state` means that the old side came from the cloud API.
    fn compared(&self, rules: &Rules, is_state: bool) -> Comparison {
        let old_is = if is_state { OldIs::State } else { OldIs::Inputs };
        let rules = Some(json!({ "*": rules }).to_string().into_bytes());
        match &self.plan {
            Some(plan) => Comparison::review(plan.clone(), rules, Options::default()),
            None => whyreplace::compare(
                self.old.clone(),
                self.new.clone(),
                rules,
                Options { old_is: Some(old_is), rules_applied: true, ..Options::default() },
            ),
        }
    }
}

/// Cases that show no difference without rules: a changed secret mark, or the same file.
const QUIET: [&str; 2] = ["secret_wrapper", "asset_archive"];

/// Whether two documents are one but for the order of keys and the spelling of numbers.
fn are_spelled(old: &[u8], new: &[u8]) -> bool {
    fn plain(value: Value) -> Value {
        match value {
            Value::Number(number) => json!(number.as_f64()),
            Value::Array(list) => list.into_iter().map(plain).collect(),
            Value::Object(map) => map.into_iter().map(|(key, value)| (key, plain(value))).collect(),
            other => other,
        }
    }
    let [old, new] = [old, new].map(|text| plain(serde_json::from_slice(text).unwrap()));
    old == new
}

#[test]
fn suggestions_for_bug_reports() {
    let file = read(fs::read("tests/cases/bug-reports.json").unwrap(), Limits::default()).unwrap();
    let cases = file.member(file.root(), "cases").unwrap();
    let (mut real, mut spurious, mut likely, mut asked) = (0, 0, 0, 0);
    let (mut stronger, mut hidden, mut open, mut silent) = (Vec::new(), Vec::new(), Vec::new(), Vec::new());
    for case in file.elements(cases).filter(|case| file.member(*case, "fails").is_none()) {
        let text = |name: &str| file.text(file.member(case, name).unwrap());
        let expected: Value = serde_json::from_str(file.raw(file.member(case, "expect").unwrap())).unwrap();
        let rules: Rules = document(&file, case, "rules").map_or_else(Map::new, |rules| {
            serde_json::from_slice::<Value>(&rules).unwrap()["*"].as_object().unwrap().clone()
        });
        let input = Input::of(&file, case);
        let costs = costs(&rules);
        // A write-only value is missing from the state.
        let is_state = rules.values().flat_map(listed).any(|word| word == "write-only");
        let comparison = input.compared(&costs, is_state);
        let findings = comparison.findings(0);
        let [with_certain, with_likely, with_all] = [Grade::Certain, Grade::Likely, Grade::Ask].map(|most| {
            input.compared(&accepted(&costs, &findings, most), is_state).report().resources[0].verdict.action
        });
        let is_expected = |action: Action| json!(action) == expected["action"];
        let (name, about) = (text("name"), text("about"));
        if !about.starts_with("spurious") {
            real += 1;
            if !is_expected(with_certain) {
                stronger.push(format!("{name}: {}", with_certain.as_str()));
            }
            if !is_expected(with_likely) {
                hidden.push(format!("{name} {about}: {}", suggested_rules(&comparison)));
            }
            continue;
        }
        spurious += 1;
        let is_quiet =
            || QUIET.iter().any(|kind| about.contains(kind)) || are_spelled(&input.old, &input.new);
        if comparison.report().resources[0].plain.action == Action::NoOp && !is_quiet() {
            silent.push(name.clone());
        }
        let needs_to_ask =
            rules.values().flat_map(listed).any(|word| ASKED.contains(&word.split('(').next().unwrap()));
        let asks = findings.iter().any(|finding| {
            finding.suggestion.as_ref().is_some_and(|suggestion| suggestion.grade == Grade::Ask)
        });
        if is_expected(with_likely) {
            likely += 1;
        } else if needs_to_ask && asks && is_expected(with_all) {
            asked += 1;
        } else {
            open.push(format!("{name} {about}: {}", suggested_rules(&comparison)));
        }
    }
    eprintln!(
        "of {spurious} spurious reports, {likely} are settled by what is likely and {asked} by what is asked for; open:"
    );
    eprintln!(
        "{}\nof {real} real ones, likely would hide {}:\n{}",
        open.join("\n"),
        hidden.len(),
        hidden.join("\n")
    );
    assert!(real > 40 && spurious > 70, "{real} real, {spurious} spurious");
    assert_eq!(stronger, Vec::<String>::new());
    assert_eq!(silent, Vec::<String>::new());
    assert!((likely + asked) * 100 >= spurious * 95, "only {likely} and {asked} of {spurious}");
}

/// All suggestions, in one line.
fn suggested_rules(comparison: &Comparison) -> String {
    let findings = comparison.findings(0);
    let rules = findings.iter().filter_map(|finding| finding.suggestion.as_ref()).map(|suggestion| {
        let inside: Vec<String> = suggestion
            .inside
            .iter()
            .map(|inner| format!("{}: {}", inner.path, inner.rule.join(", ")))
            .collect();
        format!(
            "{} {}: {} [{}]",
            suggestion.grade.as_str(),
            suggestion.path,
            suggestion.rule.join(", "),
            inside.join("; ")
        )
    });
    let mut rules: Vec<String> = rules.collect();
    rules.dedup();
    rules.join(" | ")
}
