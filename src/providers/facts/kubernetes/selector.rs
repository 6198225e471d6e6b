//! Checks a workload's pod labels against its selector, as the API server does when the object is created or updated.

use super::field::is_live_object;
use json_diff::path::{Path, Step};
use resource_diff::syntax::cursor::Cursor;

const WORKLOADS: [&str; 5] = ["DaemonSet", "Deployment", "Job", "ReplicaSet", "StatefulSet"];
const SELECTOR: [&str; 2] = ["spec", "selector"];
const POD_LABELS: [&str; 4] = ["spec", "template", "metadata", "labels"];

/// The pod labels that the edit leaves unmatched by the selector. Empty unless both objects have a selector and labels, and the old
/// ones match: a patch or a Kustomize base has only some of them.
pub fn unmatched_labels(kind: &str, old: Cursor, new: Cursor, is_excerpt: bool) -> Vec<Path> {
    if !WORKLOADS.contains(&kind) || unmatched_keys(old, !is_excerpt).is_none_or(|keys| !keys.is_empty()) {
        return Vec::new();
    }

    // A label that a manifest lacks stays on a live object if something else set it.
    let has_all_labels = !is_excerpt && !is_live_object(old);
    let path_of = |key: &String| {
        Path(POD_LABELS.into_iter().chain([key.as_str()]).map(|step| Step::Key(step.to_owned())).collect())
    };
    unmatched_keys(new, has_all_labels).unwrap_or_default().iter().map(path_of).collect()
}

/// The keys of the requirements that the labels do not meet. `None` if the object lacks either.
fn unmatched_keys(object: Cursor, has_all_labels: bool) -> Option<Vec<String>> {
    let [selector, labels] = [&SELECTOR[..], &POD_LABELS]
        .map(|keys| keys.iter().try_fold(object, |value, key| value.get(key)).filter(|value| value.is_map()));
    let (selector, labels) = (selector?, labels?);

    let equalities = selector
        .members_of("matchLabels")
        .filter_map(|(key, value)| Some((key, "In".to_owned(), vec![value.text()?])));
    let expressions = selector
        .elements_of("matchExpressions")
        .filter_map(|each| Some((each.text_of("key")?, each.text_of("operator")?, each.texts("values"))));

    let mut keys = Vec::new();
    for (key, operator, values) in equalities.chain(expressions) {
        let is_unmet = match labels.get(&key) {
            Some(label) => label.text().is_some_and(|label| excludes(&operator, &values, &label)),
            None => has_all_labels && matches!(operator.as_str(), "In" | "Exists"),
        };
        if is_unmet && is_literal(&key) && !keys.contains(&key) {
            keys.push(key);
        }
    }
    Some(keys)
}

/// Whether a requirement rules out a label's value.
fn excludes(operator: &str, values: &[String], label: &str) -> bool {
    let is_listed = values.iter().any(|value| value == label);
    match operator {
        "In" => !is_listed && is_literal(label) && values.iter().all(|value| is_literal(value)),
        "NotIn" => is_listed,
        _ => operator == "DoesNotExist",
    }
}

/// Other text is a placeholder, such as `${APP}`, whose value is not known.
fn is_literal(text: &str) -> bool {
    text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_./".contains(&byte))
}
