//! Validates the provider knowledge base and runs the example of each entry.

use serde::Deserialize;
use serde_json::Value;
use std::collections::BTreeMap;
use std::fs;
use whyreplace::internals::Term;
use whyreplace::schema::{Cause, Options, ReallyChanges};

#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
struct Entry {
    types: Vec<String>,
    paths: Vec<String>,
    #[serde(default)]
    when: BTreeMap<String, Vec<String>>,
    #[serde(default)]
    equal: Vec<String>,
    #[serde(default)]
    matters: Vec<String>,
    #[serde(default)]
    added_by_service: bool,
    reason: String,
    source: String,
    example: Example,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Example {
    r#type: Option<String>,
    old: Value,
    new: Value,
}

fn entries() -> Vec<Entry> {
    let read = |file: std::io::Result<fs::DirEntry>| -> Vec<Entry> {
        let path = file.unwrap().path();
        serde_json::from_slice(&fs::read(&path).unwrap())
            .unwrap_or_else(|error| panic!("{}: {error}", path.display()))
    };
    let entries: Vec<Entry> = fs::read_dir("data/equivalence").unwrap().flat_map(read).collect();
    assert!(!entries.is_empty());
    entries
}

#[test]
fn entries_are_well_formed() {
    for Entry { types, paths, when, equal, matters, added_by_service, reason, source, .. } in entries() {
        let claims = [!equal.is_empty(), !matters.is_empty(), added_by_service];
        assert_eq!(claims.into_iter().filter(|claim| *claim).count(), 1, "{reason}");
        assert!([&types, &paths].into_iter().chain(when.values()).all(|list| !list.is_empty()), "{reason}");
        assert!(source.starts_with("https://") && reason.ends_with('.'), "{reason}");
        for word in equal {
            assert!(Term::parse(&word).is_ok_and(|term| term.word.equality().is_some()), "{word}");
        }
        for name in matters {
            assert!(name == "*" || Cause::ALL.iter().any(|cause| cause.as_str() == name), "{name}");
        }
    }
}

#[test]
fn each_example_is_decided_by_the_knowledge_base() {
    let mut failures = Vec::new();
    for Entry { types, paths, matters, example, .. } in entries() {
        let r#type = example.r#type.unwrap_or_else(|| types[0].clone());
        let assess = |r#type| {
            let [old, new] = [&example.old, &example.new].map(|value| value.to_string().into_bytes());
            whyreplace::compare(old, new, None, Options { r#type, ..Options::default() }).really_changes(0)
        };
        let expected = if matters.is_empty() { ReallyChanges::ProbablyNot } else { ReallyChanges::Yes };
        let (typed, untyped) = (assess(Some(r#type.clone())), assess(None));
        if typed != expected || matters.is_empty() && untyped == expected {
            failures.push(format!("{type} {}: {typed:?}, and {untyped:?} without a type", paths[0]));
        }
    }
    assert!(failures.is_empty(), "{failures:#?}");
}
