//! At least one pair for each keyword.

use crate::pair::Pair;
use resource_diff::rules::CATALOGUE;
use serde_json::Value;

const SHA256_OF_ABC: &str = r#""sha256:ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad""#;

/// The catalogue has examples only for normalizers. As there, an empty text is a missing value.
const OTHER_EXAMPLES: &[(&[&str], &str, &str)] = &[
    (&["mutable"], "1", "2"),
    (&["changes-id"], "1", "2"),
    (&["immutable"], "1", "2"),
    (&["immutable"], "1", ""),
    (&["increase-only"], "1", "2"),
    (&["increase-only"], "2", "1"),
    (&["increase-only"], "", "1"),
    (&["decrease-only"], "1", "2"),
    (&["decrease-only"], "1", ""),
    (&["quantity", "increase-only"], r#""900Mi""#, r#""1Gi""#),
    (&["version-prefix", "increase-only"], r#""14.9""#, r#""14.10""#),
    (&["version-prefix", "increase-only"], r#""14.10""#, r#""14.9""#),
    (&["duration", r#"default("1h")"#], "", r#""60m""#),
    (&["computed"], "7", ""),
    (&["computed"], "", "7"),
    (&["computed", "null-is-missing"], "7", "null"),
    (&["write-only", "mutable"], "", "7"),
    (&["write-only"], "7", "8"),
    (&["backend-default(7)"], "7", ""),
    (&["backend-default(7)"], "8", ""),
    (&["optional(7)"], "7", ""),
    (&["optional(7)"], "8", ""),
    (&["ignore", "mutable"], "1", "2"),
    (&["ignore-local", "mutable"], "1", "2"),
    (&["ignore-remote", "mutable"], "1", "2"),
    (&["allow-extra"], r#"{"a": 1, "sys": 2}"#, r#"{"a": 1}"#),
    (&[r#"ignore-keys("sys*")"#], r#"{"a": 1, "sys": 2}"#, r#"{"a": 1}"#),
    (&[r#"ignore-keys("sys*")"#], r#"{"a": 1, "sys": 2}"#, r#"{"sys": 2}"#),
    (&["secret"], "1", "2"),
    (&["hashed"], SHA256_OF_ABC, r#""abc""#),
    (&["hashed"], SHA256_OF_ABC, r#""abd""#),
    (&["asset"], r#"{"hash": "h", "path": "a"}"#, r#"{"hash": "h", "path": "b"}"#),
    (&["asset"], r#"{"hash": "h", "path": "a"}"#, r#"{"hash": "g", "path": "a"}"#),
    (&["unique"], "1", "2"),
    (&["delete-first"], "1", "2"),
    (&["stable"], "1", "2"),
];

/// A normalizer with its arguments, and its equal and its unequal pair.
pub struct Normalizer {
    pub keyword: &'static str,
    pub pairs: [Pair; 2],
}

pub fn normalizers() -> impl Iterator<Item = Normalizer> {
    let examples = CATALOGUE.iter().filter_map(|entry| entry.about.as_ref()?.example.as_ref());
    examples.map(|example| Normalizer {
        keyword: example.written,
        pairs: [example.equal, example.different].map(|(old, new)| pair(&[example.written], old, new)),
    })
}

pub fn examples() -> Vec<Pair> {
    let others = OTHER_EXAMPLES.iter().map(|(keywords, old, new)| pair(keywords, old, new));
    normalizers().flat_map(|normalizer| normalizer.pairs).chain(others).collect()
}

fn pair(keywords: &[&str], old: &str, new: &str) -> Pair {
    let value = |text: &str| (!text.is_empty()).then(|| serde_json::from_str::<Value>(text).unwrap());
    Pair::new(keywords, value(old), value(new))
}

#[test]
fn every_keyword_has_an_example() {
    let examples = examples();
    for entry in CATALOGUE {
        assert!(examples.iter().any(|pair| pair.uses(&[entry.name])), "add an example of `{}`", entry.name);
    }
}
