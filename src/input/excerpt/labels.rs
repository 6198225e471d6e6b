//! Writes Kubernetes labels as `key=value`, so that those of different objects can be compared.

use crate::syntax::cursor::Cursor;

/// `None` unless the value is a scalar.
pub fn label(key: &str, value: Cursor) -> Option<String> {
    Some(format!("{key}={}", value.written()?))
}

/// The scalar members of a value, at any depth.
pub fn labels_in(value: Cursor) -> Vec<String> {
    let (document, node) = value.location();
    let members = document.descendants(node).flat_map(|each| Cursor::at(document, each).members());
    members.filter_map(|(key, value)| label(&key, value)).collect()
}

/// Whether a map has only valid label values, and so no YAML alias or template expression.
pub fn has_literal_labels(map: Cursor) -> bool {
    let is_valid =
        |text: String| text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_.".contains(&byte));
    map.is_map() && map.members().all(|(_, value)| value.written().is_some_and(is_valid))
}
