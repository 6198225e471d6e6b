//! Decides whether a string holds JSON, from its first character after any whitespace. Only parsing shows whether it is valid.

use json_diff::json::{self, Document, Limits, NodeKind};

/// The kind of JSON value that a text starts: a map, a list or a string.
pub fn json_kind(text: &str) -> Option<NodeKind> {
    match text.trim_ascii_start().as_bytes().first()? {
        b'{' => Some(NodeKind::Map),
        b'[' => Some(NodeKind::List),
        b'"' => Some(NodeKind::String),
        _ => None,
    }
}

/// Whether a text starts a map or a list.
pub fn holds_json(text: &str) -> bool {
    matches!(json_kind(text), Some(NodeKind::Map | NodeKind::List))
}

pub fn holds_json_object(text: &str) -> bool {
    json_kind(text) == Some(NodeKind::Map)
}

/// Parses a text that is a JSON map or list.
pub fn read_container(text: String) -> Option<Document> {
    if !holds_json(&text) {
        return None;
    }
    json::read(text.into_bytes(), Limits::default()).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ignores_leading_whitespace() {
        let kinds = ["{}", "\r\n\t {}", " [1]", "\n\"a\"", "a{}", " ", ""].map(json_kind);
        let (map, list, string) = (Some(NodeKind::Map), Some(NodeKind::List), Some(NodeKind::String));
        assert_eq!(kinds, [map, map, list, string, None, None, None]);
    }
}
