//! Our parser beside `serde_json`'s.

use json_diff::json::{Document, Limits, NodeId, NodeKind, read};

/// The `serde_json` errors for input that this parser accepts, each with the reason.
const MEANT: [(&str, &str); 3] = [
    ("recursion limit exceeded", "how deep a document may be is an option"),
    ("lone leading surrogate", "the rest of the document is compared, and a problem names the place"),
    ("unexpected end of hex escape", "the same, where something else follows the half"),
];

/// Both parsers produce the same value, or both fail and ours reports a position.
pub fn agree(text: &str) {
    // This parser skips a byte order mark.
    let theirs = serde_json::from_str::<serde_json::Value>(text.strip_prefix('\u{feff}').unwrap_or(text));
    match (read(text.as_bytes().to_vec(), Limits::default()), theirs) {
        (Ok(ours), Ok(theirs)) => assert_eq!(to_serde(&ours, ours.root()), theirs, "{text:?}"),
        (Err(ours), Err(_)) => {
            let span = ours.problem.span.unwrap();
            let is_inside = text.get(span.start as usize..span.end as usize).is_some();
            assert!(is_inside, "{span:?} is no stretch of {text:?}");
        }
        (Ok(_), Err(theirs)) => {
            let is_meant = MEANT.iter().any(|(words, _)| theirs.to_string().contains(words));
            assert!(is_meant, "{text:?} is read, but serde_json says: {theirs}");
        }
        (Err(ours), Ok(_)) => panic!("{text:?} is refused: {:?}", ours.problem),
    }
}

/// A document as a `serde_json` value, which also keeps the spelling of numbers.
fn to_serde(document: &Document, id: NodeId) -> serde_json::Value {
    match document.kind(id) {
        NodeKind::List => document.elements(id).map(|item| to_serde(document, item)).collect(),
        NodeKind::Map => document
            .members(id)
            .map(|member| (document.text(member.key), to_serde(document, member.value)))
            .collect::<serde_json::Map<_, _>>()
            .into(),
        NodeKind::String => document.text(id).into(),
        _ => serde_json::from_str(document.raw(id)).unwrap(),
    }
}
