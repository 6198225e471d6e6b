//! Accepts suggestions as a user would, by appending their keywords to the existing rules.

use json_diff::path::{Path, PathSyntax};
use serde_json::{Map, Value, json};
use whyreplace::schema::{Finding, Grade, Suggestion};

/// The rules with the findings' suggestions up to a grade written into them.
pub(crate) fn accepted(rules: &Map<String, Value>, findings: &[Finding], most: Grade) -> Map<String, Value> {
    let mut rules = rules.clone();
    let suggestions = findings.iter().filter_map(|finding| finding.suggestion.as_ref());
    for suggestion in suggestions.filter(|suggestion| suggestion.grade <= most) {
        accept(&mut rules, suggestion);
    }
    rules
}

/// Adds a suggestion to the rules of a type.
pub(crate) fn accept(rules: &mut Map<String, Value>, suggestion: &Suggestion) {
    let inside = suggestion.inside.iter().map(|inner| (&inner.path, &inner.rule));
    for (path, words) in std::iter::once((&suggestion.path, &suggestion.rule)).chain(inside) {
        // A path may appear in two spellings.
        let mut written: Vec<String> = rules.keys().filter(|key| is_one_path(key, path)).cloned().collect();
        if written.is_empty() {
            written.push(path.clone());
        }
        for key in written {
            let own = rules.entry(key).or_insert_with(|| json!([])).as_array_mut().unwrap();
            let more: Vec<Value> =
                words.iter().map(|word| json!(word)).filter(|word| !own.contains(word)).collect();
            own.extend(more);
        }
    }
}

fn is_one_path(a: &str, b: &str) -> bool {
    let parsed = |text| Path::parse(text, PathSyntax::Own);
    a == b || parsed(a).is_ok_and(|a| parsed(b).is_ok_and(|b| a == b))
}
