//! Validates the provider knowledge base and runs the example of each entry.

use json_diff::diff::{self, DocumentPairs, ListMode, PairId};
use json_diff::json::{self, Limits};
use json_diff::kinds::Dialect;
use json_diff::path::{Path, PathSyntax};
use serde::Deserialize;
use serde_json::{Map, Value};
use std::collections::BTreeSet;
use std::fs;
use std::rc::Rc;
use whyreplace::internals::{AttributeFact, ResourceKnowledge};
use whyreplace::schema::{Cause, Options, ReallyChanges};

const EQUIVALENCE_CLAIMS: [&str; 5] = ["equal", "matters", "addedByService", "addedElements", "mayBeAdded"];
const ADVICE_CLAIMS: [&str; 10] = [
    "managedBy",
    "notReadBack",
    "readOnly",
    "setBlock",
    "securitySensitive",
    "trap",
    "conflict",
    "scopedBy",
    "inPlaceSince",
    "changeOutside",
];

#[derive(Deserialize)]
struct Entry {
    types: Vec<String>,
    source: String,
    example: Example,
    #[serde(flatten)]
    fields: Map<String, Value>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Example {
    r#type: Option<String>,
    old: Value,
    new: Value,
}

impl Entry {
    fn fact(&self) -> AttributeFact {
        serde_json::from_value(self.fields.clone().into())
            .unwrap_or_else(|error| panic!("{}: {error}", self.label()))
    }

    fn example_type(&self) -> &str {
        self.example.r#type.as_ref().unwrap_or(&self.types[0])
    }

    fn example_texts(&self) -> [Vec<u8>; 2] {
        [&self.example.old, &self.example.new].map(|value| value.to_string().into_bytes())
    }

    fn label(&self) -> String {
        format!("{} {}", self.types[0], self.fields["paths"][0])
    }
}

fn entries(directory: &str) -> Vec<Entry> {
    let read = |file: std::io::Result<fs::DirEntry>| -> Vec<Entry> {
        let path = file.unwrap().path();
        serde_json::from_slice(&fs::read(&path).unwrap())
            .unwrap_or_else(|error| panic!("{}: {error}", path.display()))
    };
    let entries: Vec<Entry> = fs::read_dir(format!("data/{directory}")).unwrap().flat_map(read).collect();
    assert!(!entries.is_empty());
    entries
}

fn documents(texts: [Vec<u8>; 2]) -> DocumentPairs {
    let [old, new] = texts.map(|text| Rc::new(json::read(text, Limits::default()).unwrap()));
    DocumentPairs::new(old, new, Dialect::Json)
}

#[test]
fn entries_are_well_formed() {
    for (directory, claims) in [("equivalence", &EQUIVALENCE_CLAIMS[..]), ("advice", &ADVICE_CLAIMS[..])] {
        for entry in entries(directory) {
            let (fact, label) = (entry.fact(), entry.label());
            assert_eq!(
                claims.iter().filter(|claim| entry.fields.contains_key(**claim)).count(),
                1,
                "{label}"
            );
            assert!(
                ["https://", "pkg:", "schema:"].iter().any(|scheme| entry.source.starts_with(scheme)),
                "{label}"
            );
            assert!(fact.reason.ends_with('.') || fact.in_place_since.is_some(), "{label}");
            assert!(fact.normalizers.iter().all(|term| term.word.equality().is_some()), "{label}");
            for name in entry.fields.get("matters").and_then(Value::as_array).into_iter().flatten() {
                assert!(name == "*" || Cause::ALL.iter().any(|cause| name == cause.as_str()), "{name}");
            }
        }
    }
}

#[test]
fn each_equivalence_example_is_decided_by_the_knowledge_base() {
    let mut failures = Vec::new();
    for entry in entries("equivalence") {
        let assess = |r#type| {
            let [old, new] = entry.example_texts();
            whyreplace::compare(old, new, None, Options { r#type, ..Options::default() }).really_changes(0)
        };
        let (typed, untyped) = (assess(Some(entry.example_type().to_owned())), assess(None));
        let passes = if entry.fields.contains_key("matters") {
            typed == ReallyChanges::Yes
        } else if entry.fields.contains_key("mayBeAdded") {
            typed == ReallyChanges::Unknown
        } else {
            typed == ReallyChanges::ProbablyNot && untyped != typed
        };
        if !passes {
            failures.push(format!("{}: {typed:?}, and {untyped:?} without a type", entry.label()));
        }
    }
    assert!(failures.is_empty(), "{failures:#?}");
}

#[test]
fn each_advice_example_finds_its_entry() {
    let finds_entry = |entry: &Entry| {
        let pairs = documents(entry.example_texts());
        let (found, paths) = diff::find(pairs.documents(PairId::MAIN), Dialect::Json, ListMode::Positions);
        let path = &paths.path(&pairs, found.sites[0].path);
        let knowledge = ResourceKnowledge::new(entry.example_type(), pairs.documents(PairId::MAIN), None);
        let facts = [
            knowledge.externally_managed(path),
            knowledge.not_read_back(path),
            knowledge.security_sensitive(path),
            knowledge.read_only(path),
            knowledge.set_block(path),
            knowledge.trap(path),
            knowledge.scoped_by(path),
            knowledge.in_place(path),
            knowledge.conflicts(path).first().map(|(fact, _)| *fact),
        ];
        facts.into_iter().flatten().any(|fact| entry.fact().reason == fact.reason)
    };
    let failures: Vec<_> =
        entries("advice").iter().filter(|entry| !finds_entry(entry)).map(Entry::label).collect();
    assert!(failures.is_empty(), "{failures:#?}");
}

#[test]
fn lookups_follow_pulumi_names_and_conditions() {
    let knowledge = |r#type, text: &str| {
        ResourceKnowledge::new(r#type, documents([text.into(), text.into()]).documents(PairId::MAIN), None)
    };
    let path = |text| Path::parse(text, PathSyntax::Own).unwrap();
    let has_trap = |r#type, text| knowledge(r#type, text).trap(&path("securityGroups[0]")).is_some();
    assert!(has_trap("aws:ec2/instance:Instance", r#"{"securityGroups": ["sg-1"]}"#));
    assert!(!has_trap("aws:ec2/instance:Instance", r#"{"securityGroups": ["web"]}"#));
    assert!(!has_trap("aws:rds/instance:Instance", r#"{"securityGroups": ["sg-1"]}"#));

    let (_, conflict) =
        knowledge("azure:keyvault/keyVault:KeyVault", "{}").conflicts(&path("accessPolicies"))[0];
    assert!(conflict.matches_type("azure:keyvault/accessPolicy:AccessPolicy"));
    assert!(!conflict.matches_type("azurerm_key_vault_secret"));

    let database = knowledge("google_sql_database_instance", r#"{"settings": [{"disk_autoresize": false}]}"#);
    assert!(database.externally_managed(&path("settings[0].disk_size")).is_none());
    assert!(database.security_sensitive(&path("settings")).is_some());
    assert!(database.security_sensitive(&path("settings[0].tier")).is_none());
    assert!(database.security_sensitive(&Path::default()).is_none());
    assert!(knowledge("acme_role_grant", "{}").security_sensitive(&Path::default()).is_some());
}

#[test]
fn the_embedded_data_has_every_entry_but_no_source_or_example() {
    let embedded = include_str!(concat!(env!("OUT_DIR"), "/knowledge.tsv"));
    let all: Vec<Entry> = ["equivalence", "advice"].into_iter().flat_map(entries).collect();
    assert_eq!(embedded.lines().count(), all.len());
    assert!(!embedded.contains("\"source\":") && !embedded.contains("\"example\":"));
    let types: BTreeSet<_> =
        all.iter().flat_map(|entry| &entry.types).filter(|name| !name.contains('*')).collect();
    assert!(types.len() >= 150);
}

#[test]
fn only_the_value_that_the_service_adds_is_cleared() {
    for (version, expected) in [("v1", ReallyChanges::ProbablyNot), ("v1beta1", ReallyChanges::Yes)] {
        let old = format!(r#"{{"push_config": [{{"attributes": {{"x-goog-version": "{version}"}}}}]}}"#);
        for new in [r#"{"push_config": [{"attributes": {}}]}"#, r#"{"push_config": [{"attributes": null}]}"#]
        {
            let options =
                Options { r#type: Some("google_pubsub_subscription".to_owned()), ..Options::default() };
            let comparison = whyreplace::compare(old.clone().into(), new.into(), None, options);
            assert_eq!(comparison.really_changes(0), expected, "{version} {new}");
        }
    }
}
