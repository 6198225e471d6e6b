//! A search is skipped if no rule has its keyword, or no document its marker. Each random call runs twice: as it
//! is, and with additions that match nothing but make every search run. The two results must be equal.

use crate::table::{Outcome, encoded};
use proptest::prelude::*;
use proptest::sample::select;
use proptest::strategy::ValueTree;
use proptest::test_runner::TestRunner;
use resource_diff::{Diff, DiffError, DiffOptions, OldIs, Responses, RuleSet, diff, diff_live};
use std::collections::{BTreeMap, BTreeSet};

const CALLS: usize = 12_000;

const KEYS: [&str; 4] = ["size", "disk", "tier", "zone"];

const PATTERNS: [&str; 8] = ["*", "*.*", "size", "szie", "disk", "disk.size", "disk[*].size", "tier"];

const KEYWORDS: [&str; 15] = [
    r#""immutable""#,
    r#""immutable""#,
    r#""mutable""#,
    r#""increase-only""#,
    r#""decrease-only""#,
    r#""stable""#,
    r#""optional""#,
    r#"["immutable", "ref"]"#,
    r#"["immutable", "string"]"#,
    r#"["immutable", "json"]"#,
    r#"["immutable", "keyed(size)"]"#,
    r#"["immutable", "one-or-many"]"#,
    r#"["immutable", "write-only"]"#,
    r#"["immutable", "unique"]"#,
    r#"["immutable", "delete-first"]"#,
];

/// A call takes its values from one group, so that related ones meet.
const VALUES: [&[&str]; 6] = [
    &["null", "1", "2", r#""1""#, r#""large""#, "UNKNOWN"],
    &[r#""14.9""#, r#""14.10""#, r#""large""#],
    &[r#"{"size": 1}"#, r#"{"size": "1"}"#, r#"{"size": 2, "id": 1}"#],
    &[r#"[{"size": 1, "id": 1}, {"size": 1, "id": 2}]"#, r#"[{"size": 1, "id": 2}, {"size": 1, "id": 1}]"#],
    &["null", r#""{\"size\": 1}""#, r#"{"size": 2}"#, r#"[{"size": 1}]"#, r#"[{"size": 2}, {"tier": 2}]"#],
    &[r#""[secret]""#, "{SECRET: 1}", r#"{SECRET: {"size": 1}}"#, r#"{SECRET: {"size": 2}}"#],
];

/// Each keyword that a search asks for. The glob may name any key, and the rule for the whole document keeps
/// `liveAfterApply` from being compared by its text.
const IDLE_RULES: &str = r#"
    "idle1": ["increase-only", "unique", "stable"], "idle2": ["immutable", "ref", "write-only", "delete-first"],
    "[\"idle-*\"]": "mutable", "": "mac""#;

const IDLE_SECRET: &str = r#""withheld": {SECRET: null}"#;

type Members = BTreeMap<&'static str, &'static str>;

#[derive(Clone, Copy, Debug)]
enum Mode {
    Plain(OldIs),
    Live,
}

#[derive(Debug)]
struct Call {
    rules: Members,
    mode: Mode,
    /// The old and the new inputs, the live object, and the response after the apply.
    documents: [Members; 4],
}

fn calls_with(values: &'static [&'static str]) -> impl Strategy<Value = Call> {
    let members = |most| prop::collection::btree_map(select(&KEYS[..]), select(values), 0..=most);
    let rules = prop::collection::btree_map(select(&PATTERNS[..]), select(&KEYWORDS[..]), 1..3);
    let mode = select(&[Mode::Plain(OldIs::Inputs), Mode::Plain(OldIs::State), Mode::Live][..]);
    let changed =
        |base: &Members, changes: Members| base.clone().into_iter().chain(changes).collect::<Members>();

    (rules, mode, members(3), [members(2), members(2), members(1)]).prop_map(
        move |(rules, mode, old, [edits, rewrites, drift])| {
            let (new, after_apply) = (changed(&old, edits), changed(&old, rewrites));
            Call { rules, mode, documents: [old, new, changed(&after_apply, drift), after_apply] }
        },
    )
}

/// Additions come last, so that they move no position.
fn object(members: &Members, addition: Option<&str>) -> String {
    let members = members.iter().map(|(key, value)| format!(r#""{key}": {value}"#));
    let all: Vec<String> = members.chain(addition.map(str::to_owned)).collect();
    encoded(&format!("{{{}}}", all.join(", ")))
}

fn run(call: &Call, runs_every_search: bool) -> Result<Diff, DiffError> {
    let rules = object(&call.rules, runs_every_search.then_some(IDLE_RULES));
    let rules = RuleSet::parse(format!(r#"{{"*": {rules}}}"#))?;
    let [old, new, live, after_apply] =
        call.documents.each_ref().map(|members| object(members, runs_every_search.then_some(IDLE_SECRET)));

    let mut result = match call.mode {
        Mode::Plain(old_is) => diff(old, new, &rules, DiffOptions { resource_type: None, old_is }),
        Mode::Live => {
            let responses = Responses { live: live.into(), live_after_apply: Some(after_apply.into()) };
            diff_live(old, new, responses, &rules, None)
        }
    }?;
    result.stables.retain(|key| key != "withheld");
    Ok(result)
}

#[test]
fn no_skipped_search_could_have_found_anything() {
    let (mut runner, calls) = (TestRunner::deterministic(), select(&VALUES[..]).prop_flat_map(calls_with));
    let mut refusals = BTreeSet::new();
    for _ in 0..CALLS {
        let call = calls.new_tree(&mut runner).unwrap().current();
        let [quick, full] = [false, true].map(|runs_every_search| run(&call, runs_every_search));
        if let Outcome::Refused(code) = Outcome::of(&full) {
            refusals.insert(code);
        }

        let [quick, full] = [quick, full].map(|result| result.map_err(|error| error.message));
        assert_eq!(quick, full, "{call:#?}");
    }

    let searched = [
        "key-not-unique",
        "not-a-number",
        "order-ambiguous",
        "ref-key-missing",
        "rule-misspelled",
        "stored-mask",
        "word-for-elements",
        "write-only-added",
    ];
    assert!(refusals.is_superset(&searched.into()), "{refusals:?}");
}
