//! The package's `diff` accepts a value that JSON lacks, such as an API client, only if the rules ignore it.
//! Its encoder asks with two sample documents that differ at that path, in which every index is 0.

use resource_diff::{DiffOptions, OldIs, RuleSet, classify_sample};

/// The class of the difference between a sample with `old` in place of `?`, and one with `new`.
fn classify(rules: &str, sample: &str, [old, new]: [&str; 2]) -> Option<&'static str> {
    let rules = RuleSet::parse(format!(r#"{{"*": {rules}}}"#)).unwrap();
    let texts = [old, new].map(|value| sample.replace('?', value).into_bytes());
    let options = DiffOptions { resource_type: None, old_is: OldIs::Inputs };
    Some(classify_sample(texts, &rules, options)?.as_str())
}

#[test]
fn a_value_may_be_dropped_only_if_all_of_it_is_ignored_at_every_index() {
    const KEY: &str = r#"{"a": ?}"#;
    const IN_LIST: &str = r#"{"a": [{"client": ?}]}"#;
    let table = [
        (r#"{"a": "ignore"}"#, KEY, true),
        (r#"{"b": "ignore"}"#, KEY, false),
        // A part of the value counts only if it has a scope that compares it.
        (r#"{"a": "ignore", "a.size": "optional"}"#, KEY, false),
        (r#"{"a": "ignore", "a.size": "stable"}"#, KEY, true),
        (r#"{"a": "ignore", "a.size": "ignore-local"}"#, KEY, true),
        (r#"{"a[*].client": "ignore"}"#, IN_LIST, true),
        (r#"{"a[*].client": "ignore", "a": "set"}"#, IN_LIST, true),
        // The real value may be at another index.
        (r#"{"a[0].client": "ignore"}"#, IN_LIST, false),
        (r#"{"a[*].client": "ignore", "a[name=1].client.region": "optional"}"#, IN_LIST, false),
        (r#"{"a[*].client": "ignore", "a[1].client": "optional"}"#, IN_LIST, false),
        (r#"{"a[*].client": "ignore", "a[1].client": "stable"}"#, IN_LIST, true),
        (r#"{"a[*].client": "ignore", "b[1].client": "optional"}"#, IN_LIST, true),
    ];
    for (rules, sample, is_ignored) in table {
        assert_eq!(classify(rules, sample, ["1", "2"]) == Some("ignored"), is_ignored, "{rules} {sample}");
    }
}

#[test]
fn an_object_may_be_reduced_to_its_id_only_under_ref_at_every_index() {
    let table = [
        (r#"{"a[*]": "ref"}"#, true),
        (r#"{"a[*]": "ref", "a[*].name": "optional"}"#, true),
        (r#"{"a[0]": "ref"}"#, false),
        ("{}", false),
    ];
    for (rules, is_reference) in table {
        let class = classify(rules, r#"{"a": [?]}"#, [r#""n-1""#, r#"{"id": "n-1"}"#]);
        assert_eq!(class == Some("spurious"), is_reference, "{rules}");
    }
}
