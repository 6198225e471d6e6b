//! Fuzzes `resource_diff::diff_live`: a response can cancel a replacement or add an update, and nothing else.

use resource_diff::{Diff, DiffOptions, OldIs, Responses, RuleSet, diff, diff_live};

/// The last inputs, the new inputs, keywords by pattern, the live object, and the response after the last apply.
pub fn only_edits_replace(text: &str) {
    let texts: Vec<&str> = text.splitn(5, '\0').collect();
    let [old, new, patterns, live, after_apply] = texts[..] else { return };
    let Ok(rules) = RuleSet::parse(format!(r#"{{"*": {patterns}}}"#).as_str()) else { return };
    let without_live =
        |old: &str| diff(old, new, &rules, DiffOptions { resource_type: None, old_is: OldIs::Inputs }).ok();
    let with_live = |old: &str, live: &str, after_apply: Option<&str>| {
        let responses = Responses { live: live.into(), live_after_apply: after_apply.map(Vec::from) };
        diff_live(old, new, responses, &rules, None).ok()
    };

    let Some(result) = with_live(old, live, None) else { return };
    assert_eq!(result.changes, !result.changed_keys.is_empty());
    assert!(is_subset(&result.replaces, &result.changed_keys));

    // An empty response confirms nothing, so it has every replacement that the edits can force.
    if let Some(unconfirmed) = with_live(old, "{}", None) {
        assert!(is_subset(&result.replaces, &unconfirmed.replaces), "a response forces a replacement");
    }
    if let Some(edits) = without_live(old) {
        assert!(keeps_updates(&edits, &result), "a response hides an edit");
    }
    if let Some(with_both) = with_live(old, live, Some(after_apply)) {
        assert_eq!(with_both.replaces, result.replaces);
        assert!(is_subset(&with_both.changed_keys, &result.changed_keys));
    }

    // An unknown value differs from itself, so inputs that have one may be edited.
    let is_known = with_live(new, new, None).is_some_and(|same| !same.changes);
    if let Some(unedited) = with_live(new, live, None).filter(|_| is_known) {
        assert_eq!(unedited.replaces, [""; 0], "drift forces a replacement");
    }
}

/// Whether `result` changes every key that `edits` updates in place.
fn keeps_updates(edits: &Diff, result: &Diff) -> bool {
    let mut updated = edits.changed_keys.iter().filter(|key| !edits.replaces.contains(key));
    updated.all(|key| result.changed_keys.contains(key))
}

fn is_subset(keys: &[String], all: &[String]) -> bool {
    keys.iter().all(|key| all.contains(key))
}
