//! Runs the cases in `tests/cases/` on the core. `tests/package/api/api.test.ts` runs them through the package.
//!
//! Documents are read verbatim, so that no number is rounded. Only expected fields are compared. A `fails` field marks an expected
//! failure with its reason, and must be removed once the case passes.
//!
//! `CASE="letter case" cargo test --lib core_tests::cases -- --nocapture` runs the cases whose names contain the text, and prints every
//! field that they can assert.

use crate::core_tests::support::outcome::{
    finding_outcome, inner_rules, loose, mismatch, suggestion_outcome,
};
use json_diff::json::{Document, Limits, NodeId, NodeKind, read};
use serde_json::{Value, json};
use std::path::Path;
use std::{env, fs};
use whyreplace::schema::{Cause, Finding, Group, Options};
use whyreplace::{Comparison, ExtraInputs};

/// A member of a case, or else of the file's defaults.
fn member(file: &Document, case: NodeId, name: &str) -> Option<NodeId> {
    let defaults = file.member(file.root(), "defaults");
    file.member(case, name).or_else(|| defaults.and_then(|defaults| file.member(defaults, name)))
}

/// A document of a case: `name` as written, or the content of the text `nameText`.
fn document(file: &Document, case: NodeId, name: &str) -> Option<Vec<u8>> {
    match file.member(case, &format!("{name}Text")) {
        Some(text) => Some(file.text(text).into_bytes()),
        None => member(file, case, name).map(|value| file.raw(value).as_bytes().to_vec()),
    }
}

fn options(value: &Value) -> Options {
    let known = [
        "type",
        "oldIs",
        "dialect",
        "ignoreChanges",
        "replaceOnChanges",
        "deleteBeforeReplace",
        "reveal",
        "limits",
        "threeWayPolicy",
        "updateMask",
        "excludedFromUpdate",
        "overrides",
    ];
    for name in value.as_object().into_iter().flatten().map(|(name, _)| name) {
        assert!(known.contains(&name.as_str()), "the runner does not know the option {name}");
    }
    let mut fields = value.as_object().cloned().unwrap_or_default();
    // The package passes `"*"` as no mask.
    fields.retain(|name, value| name != "updateMask" || value != "*");
    // The cases state what the rules decide.
    fields.insert("rulesApplied".to_owned(), true.into());
    serde_json::from_value(fields.into()).unwrap()
}

fn group_outcome(group: &Group) -> Value {
    json!({
        "path": group.path,
        "cause": group.cause,
        "message": group.message,
        "keys": group.keys,
        "moved": group.moved,
        "suggestion": group.suggestion.as_ref().map(suggestion_outcome),
        "sameIf": group.suggestion.as_ref().map(|suggestion| &suggestion.same_if),
        "inside": group.suggestion.as_ref().map(inner_rules),
    })
}

/// All that a case may expect.
fn outcome(file: &Document, case: NodeId) -> Value {
    let [old, new] = ["old", "new"].map(|name| document(file, case, name).unwrap());
    let options_text = member(file, case, "options").map_or("{}", |options| file.raw(options));
    let options = options(&serde_json::from_str(options_text).unwrap());
    let [rules, answer, outs, remote] =
        ["rules", "providerDiff", "updateOutputs", "remote"].map(|name| document(file, case, name));
    let comparison = match document(file, case, "plan") {
        Some(plan) => Comparison::review(plan, rules, options),
        None => Comparison::new(
            old,
            new,
            ExtraInputs { rules, provider_diff: answer, update_outputs: outs, remote },
            options,
        ),
    };
    let report = comparison.report();
    let diagnostics = comparison.diagnostics();
    let codes: Vec<&str> = diagnostics.iter().map(|diagnostic| diagnostic.code).collect();
    let first = diagnostics.first().and_then(|diagnostic| diagnostic.range);
    let mut outcome = json!({
        "format": report.format,
        "identical": report.identical,
        "diagnostics": codes,
        "messages": diagnostics.iter().map(|diagnostic| &diagnostic.message).collect::<Vec<_>>(),
        "at": first.map(|range| format!("{}:{}", range.start.line, range.start.column)),
    });
    if let Some(resource) = report.resources.first() {
        let verdict = serde_json::to_value(&resource.verdict).unwrap();
        outcome.as_object_mut().unwrap().extend(verdict.as_object().unwrap().clone());
        outcome["detailedDiff"] = json!(comparison.detailed_diff(resource.id));
        outcome["plain"] = json!(resource.plain.action);
        outcome["stated"] = json!(resource.happens);
        outcome["updateBody"] = json!(comparison.update_body());
        outcome["counts"] = json!(resource.counts);
        let open = comparison.findings(resource.id).into_iter().filter(is_open);
        outcome["changed"] = open.map(|finding| loose(&finding.path)).collect();
        outcome["findings"] = comparison.findings(resource.id).iter().map(finding_outcome).collect();
        outcome["groups"] = comparison.groups(resource.id).iter().map(group_outcome).collect();
        outcome["detail"] = json!(comparison.detail(0));
    }
    outcome
}

/// Whether nothing settled a finding.
fn is_open(finding: &Finding) -> bool {
    finding.class.has_effect() && !finding.consequence
}

#[test]
fn every_case_of_the_corpus() {
    let chosen = env::var("CASE").unwrap_or_default();
    let mut files: Vec<_> =
        fs::read_dir(Path::new("tests/cases")).unwrap().map(|entry| entry.unwrap().path()).collect();
    files.sort();
    let (mut cases, mut failures, mut expected_failures) = (0, Vec::new(), Vec::new());
    for path in files {
        let file = read(fs::read(&path).unwrap(), Limits::default()).unwrap();
        let list = file.member(file.root(), "cases").unwrap();
        assert_eq!(file.kind(list), NodeKind::List);
        for case in file.elements(list) {
            let name = file.text(file.member(case, "name").unwrap());
            if !name.contains(&chosen) {
                continue;
            }
            let expected = serde_json::from_str(file.raw(file.member(case, "expect").unwrap())).unwrap();
            let outcome = outcome(&file, case);
            if !chosen.is_empty() {
                eprintln!("{}: {name}\n{outcome:#}", path.display());
            }
            let mismatch = mismatch(&expected, &outcome, "");
            cases += 1;
            match (file.member(case, "fails"), mismatch) {
                (None, None) => {}
                (None, Some(what)) => failures.push(format!("{name}: {what}")),
                (Some(_), None) => failures.push(format!("{name} passes now: take its `fails` away")),
                (Some(reason), Some(_)) => expected_failures.push(format!("{name}: {}", file.text(reason))),
            }
        }
    }
    eprintln!("{cases} cases, of which {} are expected failures:", expected_failures.len());
    eprintln!("{}", expected_failures.join("\n"));
    let expected_count = if chosen.is_empty() { 500 } else { 1 };
    assert!(cases >= expected_count, "only {cases} cases were found");
    assert!(failures.is_empty(), "{} of {cases} cases fail:\n{}", failures.len(), failures.join("\n"));
}

#[test]
fn every_cause_has_a_sentence_in_the_corpus() {
    let file: Value =
        serde_json::from_str(&fs::read_to_string("tests/cases/diagnoses.json").unwrap()).unwrap();
    let cases = file["cases"].as_array().unwrap();
    let shown_in = |case: &Value| [case["expect"]["findings"].clone(), case["expect"]["groups"].clone()];
    let shown: Vec<Value> = cases
        .iter()
        .flat_map(shown_in)
        .flat_map(|list| list.as_array().cloned().unwrap_or_default())
        .collect();
    for cause in Cause::ALL {
        let has =
            |difference: &Value| difference["cause"] == cause.as_str() && difference["message"].is_string();
        assert!(shown.iter().any(has), "no case of diagnoses.json shows the cause {}", cause.as_str());
    }
}
