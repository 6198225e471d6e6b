//! Runs the cases in `tests/plans/`.
//!
//! A plan is given as JSON (`plan`) or as a string (`text`). Only expected fields are compared, for each resource in plan order.

use crate::core_tests::support::outcome::{finding_outcome, mismatch};
use json_diff::json::{Document, Limits, NodeId, read};
use serde_json::{Map, Value, json};
use std::fs;
use whyreplace::Advice;
use whyreplace::schema::{Action, ActionCounts, Affected, Because, ChangedBy, Grade, Options, Resource};
use whyreplace::{Comparison, ExtraInputs};

fn document(file: &Document, case: NodeId, name: &str) -> Option<Vec<u8>> {
    file.member(case, name).map(|value| file.raw(value).as_bytes().to_vec())
}

fn counts(counts: &ActionCounts) -> Value {
    let entries = counts.occurring().map(|(action, count)| (action.as_str().to_owned(), json!(count)));
    Value::Object(entries.collect::<Map<_, _>>())
}

/// Formats `path, event of ADDRESS, outside`, omitting absent parts.
fn because(because: &Because) -> String {
    let Because { path, event, of, by, .. } = because;
    let event = event.map(|event| event.as_str().to_owned());
    let parts = [path.clone(), event, (*by != ChangedBy::Local).then(|| "outside".to_owned())];
    let parts: Vec<String> = parts.into_iter().flatten().collect();
    format!("{}{}", parts.join(", "), of.as_ref().map_or_default(|of| format!(" of {of}")))
}

/// Formats `kind property=RECORDED from -> to`, omitting absent parts.
fn fix(fix: &Advice) -> String {
    let situation = serde_json::to_value(&fix.situation).unwrap();
    let list = |value: &Value| value.as_array().cloned().unwrap_or_default();
    let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
    let properties =
        [&situation["properties"], &situation["edit"]["properties"], &situation["id"]].map(list).concat();
    let properties = properties.iter().map(|property| {
        let path: Vec<String> =
            list(&property["blocks"]).iter().chain([&property["name"]]).map(text).collect();
        let recorded: String = text(&property["recorded"]).split_whitespace().collect();
        format!(" {}{}{recorded}", path.join("."), if recorded.is_empty() { "" } else { "=" })
    });
    let moves = list(&situation["moves"]);
    let moves = moves.iter().map(|each| format!(" {} -> {}", text(&each["from"]), text(&each["to"])));
    let grade = if fix.grade == Grade::Certain { "" } else { fix.grade.as_str() };
    let parts: String = properties.chain(moves).collect();
    format!("{} {}{parts}", fix.kind.as_str(), grade).replace("  ", " ").trim().to_owned()
}

fn resource(comparison: &Comparison, resource: &Resource) -> Value {
    let verdict = &resource.verdict;
    let stated = resource.happens.as_ref();
    let affected = comparison.affects(resource.id).listed.into_iter().map(|Affected { address, .. }| address);
    let mut findings: Vec<Value> = comparison.findings(resource.id).iter().map(finding_outcome).collect();
    for (value, finding) in findings.iter_mut().zip(comparison.findings(resource.id)) {
        value["forcesReplace"] = json!(finding.forces_replace);
    }
    json!({
        "address": resource.address,
        "type": resource.r#type,
        "previousAddress": resource.previous_address,
        "deposed": resource.deposed,
        "deferred": resource.deferred,
        "stated": stated.map(|stated| stated.action),
        "happens": stated.map(|happens| format!("{} {}", happens.certainty.as_str(), happens.action.as_str())),
        "because": comparison.because(resource.id).iter().map(because).collect::<Vec<_>>(),
        "fixes": comparison.fixes(resource.id).iter().map(fix).collect::<Vec<_>>(),
        "reallyChanges": comparison.really_changes(resource.id),
        "statedReasons": stated.map(|stated| &stated.reasons),
        "order": stated.map(|stated| stated.order),
        "plain": resource.plain.action,
        "verdict": verdict.action,
        "atLeast": verdict.at_least,
        "certainty": verdict.certainty,
        "replaces": verdict.replaces,
        "reasons": verdict.reasons,
        "deleteBeforeReplace": verdict.delete_before_replace,
        "counts": resource.counts,
        "causedBy": resource.caused_by,
        "affects": affected.collect::<Vec<_>>(),
        "findings": findings,
    })
}

fn outcome(comparison: &Comparison) -> Value {
    let report = comparison.report();
    let diagnostics = comparison.diagnostics();
    let all = |resources: &[Resource]| -> Vec<Value> {
        resources.iter().map(|each| resource(comparison, each)).collect()
    };
    let notes: Vec<&String> = diagnostics.iter().flat_map(|diagnostic| &diagnostic.notes).collect();
    json!({
        "format": report.format,
        "stated": counts(&report.summary.happens),
        "decided": counts(&report.summary.verdicts),
        "diagnostics": diagnostics.iter().map(|diagnostic| diagnostic.code).collect::<Vec<_>>(),
        "messages": diagnostics.iter().map(|diagnostic| &diagnostic.message).collect::<Vec<_>>(),
        "notes": notes,
        "resources": all(&report.resources),
        "drift": all(&report.drift),
        "outputs": all(&report.outputs),
    })
}

/// Whether a note contains the expected command.
fn missing_note(expected: &mut Value, outcome: &Value) -> Option<String> {
    let part = expected.as_object_mut()?.remove("notes")?;
    let has = outcome["notes"].to_string().contains(part.as_str()?);
    (!has).then(|| format!("no note has {part}: {}", outcome["notes"]))
}

/// The first of a case's secrets that appears in the report or a finding's detail.
fn shown_secret(file: &Document, case: NodeId, comparison: &Comparison, outcome: &Value) -> Option<String> {
    let secrets = file.member(case, "secrets")?;
    let report = comparison.report();
    let all = [&report.resources, &report.drift, &report.outputs].into_iter().flatten();
    let resources = all.map(|resource| {
        let findings = comparison.findings(resource.id);
        let details = findings.iter().map(|finding| comparison.detail(finding.id)).collect::<Vec<_>>();
        let others = (comparison.groups(resource.id), comparison.detailed_diff(resource.id));
        let affects = comparison.affects(resource.id);
        format!("{resource:?} {findings:?} {details:?} {others:?} {affects:?}")
    });
    let shown: String = resources.chain([outcome.to_string()]).collect();
    let at = file.elements(secrets).find_map(|secret| shown.find(&file.text(secret)))?;
    let around = shown.char_indices().filter(|(index, _)| index.abs_diff(at) < 100).map(|(_, mark)| mark);
    Some(format!("a secret is shown: {}", around.collect::<String>()))
}

/// Returns the failure of a case, if any.
fn fault(file: &Document, case: NodeId) -> Option<String> {
    let text = file.member(case, "text").map(|text| file.text(text).into_bytes());
    let plan = text.or_else(|| document(file, case, "plan")).expect("a case has a plan or a text");
    let mut comparison = Comparison::review(plan, document(file, case, "rules"), Options::default());
    let mut expectations = vec![(None, case)];
    expectations.extend(file.member(case, "decide").map(|again| (document(file, again, "rules"), again)));
    expectations.into_iter().enumerate().find_map(|(at, (rules, expectation))| {
        if at > 0 {
            comparison =
                comparison.decide(ExtraInputs { rules, ..ExtraInputs::default() }, Options::default());
        }
        let mut expected =
            serde_json::from_str(file.raw(file.member(expectation, "expect").unwrap())).unwrap();
        // The package counts these, and its test of the same cases checks them.
        Value::as_object_mut(&mut expected)?.remove("spurious");
        let outcome = outcome(&comparison);
        let note = missing_note(&mut expected, &outcome);
        let note = note.or_else(|| shown_secret(file, case, &comparison, &outcome));
        note.or_else(|| mismatch(&expected, &outcome, if at > 0 { "decide" } else { "" }))
    })
}

#[test]
fn every_plan() {
    let (mut count, mut failures) = (0, Vec::new());
    let mut files: Vec<_> = fs::read_dir("tests/plans").unwrap().map(|entry| entry.unwrap().path()).collect();
    files.sort();
    for path in files.iter().filter(|path| path.extension().is_some_and(|extension| extension == "json")) {
        let file = read(fs::read(path).unwrap(), Limits::default()).unwrap();
        for case in file.elements(file.member(file.root(), "cases").unwrap()) {
            count += 1;
            let name = file.text(file.member(case, "name").unwrap());
            failures.extend(fault(&file, case).map(|what| format!("{}: {name}: {what}", path.display())));
        }
    }
    assert!(count > 20, "only {count} plans were found");
    assert!(failures.is_empty(), "{} of {count} plans fail:\n{}", failures.len(), failures.join("\n"));
}

/// Each resource uses the one before it: all of them together have half a million behind them.
#[test]
fn affected_resources_are_counted_and_truncated() {
    const COUNT: usize = 1500;
    /// Follows dependencies from one resource.
    const FOLLOWED: usize = 1000;
    let change = |number| {
        let (actions, paths) = if number % 10 == 0 {
            (json!(["delete", "create"]), json!([["v"]]))
        } else {
            (json!(["update"]), json!([]))
        };
        json!({"address": format!("t.a{number}"), "type": "t", "change": {
            "actions": actions, "before": {"v": 1}, "after": {"v": 2}, "replace_paths": paths}})
    };
    let uses = |number: usize| {
        let before = number.checked_sub(1).map(|before| format!("t.a{before}.id"));
        json!({"address": format!("t.a{number}"), "expressions": {"v": {"references": Vec::from_iter(before)}}})
    };
    let plan = json!({
        "format_version": "1.2",
        "resource_changes": (0..COUNT).map(change).collect::<Vec<_>>(),
        "configuration": {"root_module": {"resources": (0..COUNT).map(uses).collect::<Vec<_>>()}}
    });
    let comparison = Comparison::review(plan.to_string().into_bytes(), None, Options::default());
    let affects: Vec<_> = (0..COUNT as u32).map(|resource| comparison.affects(resource)).collect();
    let totals: Vec<usize> = affects.iter().map(|affects| affects.total as usize).collect();
    let expected = (0..COUNT).rev().map(|behind| behind.min(FOLLOWED + 1));
    assert_eq!(totals, expected.collect::<Vec<_>>());
    let are_all = |behind: usize| behind <= FOLLOWED + 1;
    assert!(
        affects.iter().zip((0..COUNT).rev()).all(|(affects, behind)| affects.has_more != are_all(behind))
    );
    let links: usize = affects.iter().flat_map(|affects| &affects.listed).map(|each| each.via.len()).sum();
    assert!(links <= 300 * COUNT, "{links} links are listed");
    // Destroyed resources come first, and the depth is at most eight.
    let first = &affects[2].listed[0];
    assert_eq!((first.address.as_str(), first.action, first.via.len()), ("t.a10", Action::Replace, 8));
    assert!(affects.iter().all(|affects| affects.listed.len() <= 8));
    assert_eq!(affects[COUNT - 2].listed[0].via[0].from, format!("t.a{}", COUNT - 2));
}
