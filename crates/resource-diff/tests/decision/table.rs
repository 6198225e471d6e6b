//! Runs tables of cases. A row has the old document, the new document, and the expected [`Outcome`]:
//!
//! ```text
//! table! {
//!     rules {"size": "increase-only"}
//!     {"size": 1}, {"size": 2} => Update;
//!     {"size": 2}, {"size": 1} => Replace, {"replaces": ["size"]};
//!
//!     rules {"size": "immutable"} for State
//!     {"size": 1}, {} => NoOp;
//! }
//! ```
//!
//! The rules are those of the type `*`. The old document is the previous inputs, unless the rules are
//! `for State`. Documents are JSON with [`MARKERS`]. A row can end with some of the [`fields`] of its result.

use json_diff::pulumi_value::signature;
use resource_diff::{Diff, DiffAction, DiffError, DiffOptions, OldIs, RuleSet, diff};
use serde_json::{Value, json};

macro_rules! table {
    ($(
        rules $rules:tt $(for $old_is:ident)?
        $({$($old:tt)*}, {$($new:tt)*} => $outcome:expr $(, $fields:tt)?;)+
    )+) => {{
        use $crate::table::{Outcome::*, Row, Section};
        $crate::table::check(&[$(Section {
            rules: stringify!($rules),
            old_is: old_is!($($old_is)?),
            rows: &[$(Row {
                old: stringify!({$($old)*}),
                new: stringify!({$($new)*}),
                outcome: $outcome,
                fields: stringify!($($fields)?),
            }),+],
        }),+]);
    }};
}

macro_rules! old_is {
    () => {
        resource_diff::OldIs::Inputs
    };
    ($old_is:ident) => {
        resource_diff::OldIs::$old_is
    };
}

/// Names for Pulumi's encodings, as in `UNKNOWN`, `{SECRET: "content"}` or `{ASSET, "hash": "h"}`.
const MARKERS: [(&str, &str, &str); 9] = [
    ("SECRET_JSON", signature::SECRET, r#", "plaintext""#),
    ("SECRET", signature::SECRET, r#", "value""#),
    ("ENCRYPTED", signature::SECRET, r#", "ciphertext""#),
    ("ASSET", signature::ASSET, ""),
    ("ARCHIVE", signature::ARCHIVE, ""),
    ("REFERENCE", signature::REFERENCE, ""),
    ("OUTPUT", signature::OUTPUT, ""),
    ("BYTES", signature::BYTES, r#", "value""#),
    ("FLOAT_BITS", signature::SPECIAL_NUMBER, r#", "value""#),
];

/// The action, with `at_least` if that is weaker, or else the code of the error.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    NoOp,
    Update,
    Replace,
    NoOpOrUpdate,
    NoOpOrReplace,
    UpdateOrReplace,
    Refused(&'static str),
}

impl Outcome {
    pub fn of(result: &Result<Diff, DiffError>) -> Outcome {
        let diff = match result {
            Ok(diff) => diff,
            Err(error) => return Outcome::Refused(error.code),
        };
        match (diff.at_least, diff.action) {
            (DiffAction::NoOp, DiffAction::NoOp) => Outcome::NoOp,
            (DiffAction::Update, DiffAction::Update) => Outcome::Update,
            (DiffAction::Replace, DiffAction::Replace) => Outcome::Replace,
            (DiffAction::NoOp, DiffAction::Update) => Outcome::NoOpOrUpdate,
            (DiffAction::NoOp, DiffAction::Replace) => Outcome::NoOpOrReplace,
            (DiffAction::Update, DiffAction::Replace) => Outcome::UpdateOrReplace,
            _ => panic!("`at_least` exceeds `action`: {diff:?}"),
        }
    }
}

/// The rows that share their rules.
pub struct Section {
    pub rules: &'static str,
    pub old_is: OldIs,
    pub rows: &'static [Row],
}

pub struct Row {
    pub old: &'static str,
    pub new: &'static str,
    pub outcome: Outcome,
    /// A JSON object, or empty.
    pub fields: &'static str,
}

/// Runs every row, and lists all that fail.
#[track_caller]
pub fn check(sections: &[Section]) {
    let mut failures = Vec::new();
    for Section { rules, old_is, rows } in sections {
        for Row { old, new, outcome, fields } in *rows {
            let result = run(rules, old, new, *old_is);
            if Outcome::of(&result) != *outcome || !has_fields(&result, fields) {
                let expected = format!("{outcome:?} {fields}");
                failures.push(format!("rules {rules}\n{old}, {new} => {expected}\nfound {result:?}\n"));
            }
        }
    }
    assert!(failures.is_empty(), "\n{}", failures.join("\n"));
}

/// Decides under the rules for the type `*`.
pub fn run(rules: &str, old: &str, new: &str, old_is: OldIs) -> Result<Diff, DiffError> {
    let rules = RuleSet::parse(format!(r#"{{"*": {rules}}}"#))?;
    diff(encoded(old), encoded(new), &rules, DiffOptions { resource_type: None, old_is })
}

/// The outcome between two sets of inputs.
pub fn outcome(rules: &str, old: &str, new: &str) -> Outcome {
    Outcome::of(&run(rules, old, new, OldIs::Inputs))
}

/// Replaces the markers in a document.
pub fn encoded(document: &str) -> String {
    let mut json = document.replace("UNKNOWN", &format!(r#""{}""#, signature::UNKNOWNS[0]));
    for (name, signature, next_key) in MARKERS {
        json = json.replace(name, &format!(r#""{}": "{signature}"{next_key}"#, signature::KEY));
    }
    json
}

pub fn has_fields(result: &Result<Diff, DiffError>, expected: &str) -> bool {
    if expected.is_empty() {
        return true;
    }

    let expected: Value = serde_json::from_str(expected).unwrap();
    let found = fields(result);
    expected.as_object().unwrap().iter().all(|(name, value)| found[name] == *value)
}

/// A result has the fields of the package's `Diff`, and `mismatches`, the sorted paths of `typeMismatches`.
/// An error has `quotes`, the keywords and paths that its message has in backticks.
fn fields(result: &Result<Diff, DiffError>) -> Value {
    match result {
        Ok(diff) => {
            let mut paths: Vec<&String> = diff.type_mismatches.iter().map(|each| &each.path).collect();
            paths.sort();

            let mut fields = json!(diff);
            fields["mismatches"] = json!(paths);
            fields
        }
        Err(DiffError { message, .. }) => {
            let mut quotes = Vec::new();
            for quote in message.split('`').skip(1).step_by(2) {
                if !quotes.contains(&quote) {
                    quotes.push(quote);
                }
            }
            json!({ "quotes": quotes })
        }
    }
}
