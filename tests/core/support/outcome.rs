//! Converts a report to the format of the case files, and compares it with a case's expectations.

use serde_json::{Value, json};
use whyreplace::schema::{Finding, InnerRule, Suggestion};

/// One finding in the format of the case files.
pub fn finding_outcome(finding: &Finding) -> Value {
    let text =
        |shown: &Option<whyreplace::schema::ShownValue>| shown.as_ref().and_then(|shown| shown.text.clone());
    json!({
        "path": finding.path,
        "kind": finding.kind,
        "class": finding.class,
        "cause": finding.cause,
        "old": text(&finding.old),
        "new": text(&finding.new),
        "remote": text(&finding.remote),
        "side": finding.side,
        "action": finding.action,
        "reason": finding.reason,
        "message": finding.message,
        "embedded": finding.embedded,
        "settledBy": finding.settled_by.as_ref().map(|settled| &settled.text),
        "consequence": finding.consequence,
        "suggestion": finding.suggestion.as_ref().map(suggestion_outcome),
        "sameIf": finding.suggestion.as_ref().map(|suggestion| &suggestion.same_if),
        "inside": finding.suggestion.as_ref().map(inner_rules),
    })
}

/// The rules that belong to a suggestion.
pub fn inner_rules(suggestion: &Suggestion) -> Vec<String> {
    let rule = |rule: &InnerRule| format!("{}: {}", rule.path, rule.rule.join(", "));
    suggestion.inside.iter().map(rule).collect()
}

pub fn suggestion_outcome(suggestion: &Suggestion) -> String {
    format!("{} {}", suggestion.grade.as_str(), suggestion.rule.join(" "))
}

/// Removes a path's quoting, to match the bug reports.
pub fn loose(path: &str) -> String {
    path.replace("[\"", ".").replace("\"]", "").trim_start_matches('.').to_owned()
}

/// The difference between the expected and the actual changed paths. Deeper paths match.
pub fn changed_mismatch(expected: &Value, outcome: &Value) -> Option<String> {
    let texts = |list: &Value| -> Vec<String> {
        list.as_array().unwrap().iter().map(|path| loose(path.as_str().unwrap())).collect()
    };
    let (expected, changed) = (texts(expected), texts(outcome));
    let covers = |outer: &str, inner: &str| {
        inner.strip_prefix(outer).is_some_and(|rest| rest.is_empty() || rest.starts_with(['.', '[']))
    };
    let unexpected = changed.iter().find(|path| !expected.iter().any(|outer| covers(outer, path)));
    let missing = expected.iter().find(|outer| !changed.iter().any(|path| covers(outer, path)));
    unexpected
        .map(|path| format!("{path} is not expected to change"))
        .or_else(|| missing.map(|path| format!("{path} is expected to change")))
}

/// The actions after accepting suggestions. The package's tests check them, by accepting those with `toRules`.
const FOLLOWED: [&str; 3] = ["certain", "likely", "outcome"];

/// The first mismatch between an outcome and its expectation. Unexpected fields are ignored.
pub fn mismatch(expected: &Value, outcome: &Value, place: &str) -> Option<String> {
    match (expected, outcome) {
        (Value::Object(expected), Value::Object(outcome)) => expected
            .iter()
            .find_map(|(key, value)| match key.as_str() {
                "changed" => changed_mismatch(value, outcome.get(key)?),
                _ => mismatch(value, outcome.get(key)?, &format!("{place}.{key}")),
            })
            .or_else(|| {
                expected
                    .keys()
                    .find(|key| !outcome.contains_key(*key) && !FOLLOWED.contains(&key.as_str()))
                    .map(|key| format!("{place}.{key} is missing"))
            }),
        (Value::Array(expected), Value::Array(outcome)) if expected.len() == outcome.len() => {
            let mut pairs = expected.iter().zip(outcome).enumerate();
            pairs.find_map(|(at, (expected, outcome))| mismatch(expected, outcome, &format!("{place}[{at}]")))
        }
        _ if expected == outcome => None,
        _ => Some(format!("{place}: expected {expected}, got {outcome}")),
    }
}
