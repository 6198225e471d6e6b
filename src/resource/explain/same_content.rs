//! Checks whether two strings have the same content apart from Base64 encoding, document order or their
//! ending. It exposes no content, so it is safe for sensitive values.

use json_diff::json::{self, Document, Limits, NodeId, NodeKind};
use json_diff::path::Path;
use json_diff::sort::Order;
use resource_diff::normalize::base64_decoded;
use resource_diff::syntax::embedded::holds_json;

/// The nesting limit for sorted containers.
const DEPTH: u32 = 100;

/// Returns the condition under which the change of a string is harmless, if both values resemble each other.
pub fn resemblance(path: &Path, old: &str, new: &str) -> Option<&'static str> {
    if path.0.len() == 1 && is_same_content(old, new) {
        return Some(
            "Equivalent only if encoding, order, empty members and trailing whitespace do not matter here.",
        );
    }
    (path.name()?.starts_with("triggers") && is_same_file(old, new))
        .then_some("Equivalent only if both paths name the same file in different checkouts.")
}

fn is_same_content(old: &str, new: &str) -> bool {
    content(old).is_some_and(|old| content(new) == Some(old))
}

/// Whether two paths name the same file in different checkouts.
fn is_same_file(old: &str, new: &str) -> bool {
    let end = |path: &str| -> Option<String> {
        let is_absolute = path.starts_with('/') || path.get(1..3).is_some_and(|start| start == ":\\");
        let mut names = path.rsplit(['/', '\\']).take(2).filter(|name| !name.is_empty());
        let (file, folder) = (names.next()?, names.next()?);
        is_absolute.then(|| format!("{folder}/{file}"))
    };
    end(old).is_some_and(|old| end(new) == Some(old))
}

/// A string's decoded content, or `None` for plain text, which is compared elsewhere.
fn content(text: &str) -> Option<Vec<u8>> {
    let decoded = base64_decoded(text).and_then(|bytes| String::from_utf8(bytes).ok());
    let inner = decoded.as_deref().unwrap_or(text).trim_end();
    let limits = Limits { depth: DEPTH, ..Limits::default() };
    match holds_json(inner).then(|| json::read(inner.as_bytes().to_vec(), limits).ok()).flatten() {
        Some(document) => Some(unordered(&document, document.root())),
        None => decoded.is_some().then(|| inner.as_bytes().to_vec()),
    }
}

/// Values that cloud APIs return for omitted members.
const EMPTY: [&[u8]; 3] = [b"[]", b"\"\"", b"null"];

/// Serializes with members and elements sorted, and no empty members.
fn unordered(document: &Document, node: NodeId) -> Vec<u8> {
    let mut parts: Vec<Vec<u8>> = match document.kind(node) {
        NodeKind::Map => {
            let members = document.members(node).map(|each| (each.key, unordered(document, each.value)));
            members
                .filter(|(_, value)| !EMPTY.contains(&value.as_slice()))
                .map(|(key, value)| [document.raw(key).as_bytes(), b":", &value].concat())
                .collect()
        }
        NodeKind::List => document.elements(node).map(|element| unordered(document, element)).collect(),
        _ => return document.bytes(node).to_vec(),
    };
    parts.order();
    [b"[", parts.join(&b","[..]).as_slice(), b"]"].concat()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_file_is_the_same_in_another_checkout() {
        let table = [
            ("/home/ann/shop/docker/Dockerfile", "/builds/7/shop/docker/Dockerfile", true),
            ("C:\\shop\\docker\\Dockerfile", "/builds/7/shop/docker/Dockerfile", true),
            ("/shop/docker/Dockerfile", "/shop/podman/Dockerfile", false),
            ("docker/Dockerfile", "shop/docker/Dockerfile", false),
            ("/Dockerfile", "/Dockerfile", false),
        ];
        for (old, new, expected) in table {
            assert_eq!(is_same_file(old, new), expected, "{old} {new}");
        }
    }

    #[test]
    fn content_is_the_same_however_it_is_written() {
        let table = [
            (r#"{"a": [1, 2], "b": 3}"#, r#"{"b":3,"a":[2,1]}"#, true),
            (r#"{"a": 1, "b": 2}"#, r#"{"a": 2, "b": 1}"#, false),
            (r#"{"a": 1, "b": []}"#, r#"{"a": 1}"#, true),
            (r#"["a", "a"]"#, r#"["a"]"#, false),
            (r#"{"a": ["b"]}"#, r#"{"a": {"b": 1}}"#, false),
            // A script without its final newline.
            ("IyEvYmluL3NoCmxzCg==", "IyEvYmluL3NoCmxz", true),
            ("IyEvYmluL3NoCmxz", "IyEvYmluL3NoCmxv", false),
            // Plain text is not compared here.
            ("secret ", "secret", false),
        ];
        for (old, new, expected) in table {
            assert_eq!(is_same_content(old, new), expected, "{old} {new}");
        }
    }
}
