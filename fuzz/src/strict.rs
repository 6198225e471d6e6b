//! Fuzzes `resource_diff::diff`: it refuses its input, or decides as `compare` does.

use resource_diff::{DiffOptions, OldIs, RuleSet, diff};
use serde_json::json;
use whyreplace::schema::{Format, Options};
use whyreplace::{Comparison, ExtraInputs};

/// The two functions differ by design on Pulumi's own keys and on Kubernetes manifests. An escape can spell
/// either.
const EXCEPTIONS: [&str; 5] = ["__provider", "__defaults", "__internal", "apiVersion", "\\u00"];

/// Old, new, and keywords by pattern.
pub fn agrees_with_compare(text: &str) {
    let texts: Vec<&str> = text.splitn(3, '\0').collect();
    let [old, new, patterns] = texts[..] else { return };
    let rules = format!(r#"{{"*": {patterns}}}"#);
    let old_is = [OldIs::Inputs, OldIs::State][old.len() % 2];

    let Ok(parsed) = RuleSet::parse(rules.as_str()) else { return };
    let Ok(result) = diff(old, new, &parsed, DiffOptions { resource_type: None, old_is }) else { return };
    assert_eq!(result.changes, !result.changed_keys.is_empty());
    assert!(result.replaces.iter().all(|key| result.changed_keys.contains(key)));
    if EXCEPTIONS.iter().any(|exception| text.contains(exception)) {
        return;
    }

    let extra = ExtraInputs { rules: Some(rules.into()), ..ExtraInputs::default() };
    let options = Options { old_is: Some(old_is), rules_applied: true, ..Options::default() };
    let comparison = Comparison::of_inputs([old.into(), new.into()], [true; 2], extra, options);
    assert_ne!(comparison.report().format, Format::Refused);

    let (result, verdict) = (json!(result), json!(comparison.report().resources[0].verdict));
    for field in ["action", "changes", "replaces", "deleteBeforeReplace"] {
        assert_eq!(result[field], verdict[field], "{field}");
    }

    // A report allows that the service has set a nested key that only the state has. `diff` counts it as removed.
    if comparison.conclusion(0).open.is_none() {
        assert_eq!(result["atLeast"], verdict["atLeast"]);
    }
}
