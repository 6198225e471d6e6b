//! Suggestions as someone would accept them: their words are written into the rules behind those that stand there.

use json_diff::path::{Path, PathSyntax};
use serde_json::{Map, Value, json};
use whyreplace::schema::Suggestion;

/// Writes what is suggested into the rules of a type.
pub(crate) fn accept(rules: &mut Map<String, Value>, suggestion: &Suggestion) {
    let inside = suggestion.inside.iter().map(|inner| (&inner.path, &inner.rule));
    for (path, words) in std::iter::once((&suggestion.path, &suggestion.rule)).chain(inside) {
        // One path may be written in two ways, and stand there in both.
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
