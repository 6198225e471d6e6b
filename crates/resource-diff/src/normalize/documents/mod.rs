//! Normalizers for JSON documents in known formats. Each maps equivalent documents to the same canonical
//! JSON.

mod bigquery_schema;
mod ecs_containers;
mod form;
mod gcp_iam;
mod iam_policy;

use crate::normalize::normal_value::NormalValue;
use crate::rules::{EqualityWord, Term, Word};
use json_diff::json::{self, Document, Limits, NodeId, NodeKind};
use json_diff::pulumi_value;
use std::rc::Rc;

pub use ecs_containers::is_container_default;
pub use gcp_iam::gcp_member;

/// Returns canonical JSON, or `None` for a document of another format.
type ElementForm = fn(&Document, NodeId) -> Option<String>;

/// The canonicalizers for a format, default first. Documents are equivalent if any one of them makes them equal.
fn readings(term: &Term) -> &'static [ElementForm] {
    match term.word {
        Word::Equality(EqualityWord::IamPolicy) => {
            &[iam_policy::in_aws, iam_policy::in_china, iam_policy::in_us_government]
        }
        Word::Equality(EqualityWord::GcpIam) => &[gcp_iam::canonical],
        Word::Equality(EqualityWord::BigquerySchema) => &[bigquery_schema::canonical],
        Word::Equality(EqualityWord::EcsContainers) if term.has("awsvpc") => {
            &[ecs_containers::canonical_in_awsvpc]
        }
        Word::Equality(EqualityWord::EcsContainers) => &[ecs_containers::canonical],
        _ => &[],
    }
}

/// Whether two values are equivalent documents in the keyword's format.
pub fn are_one(term: &Term, old: &NormalValue, new: &NormalValue) -> bool {
    let (NormalValue::Container(old, a), NormalValue::Container(new, b)) = (old, new) else { return false };
    let is_one = |reading: &ElementForm| {
        let meaning = reading(old, *a);
        meaning.is_some() && meaning == reading(new, *b)
    };
    let readings = readings(term);
    !readings.is_empty() && is_readable(old, *a) && is_readable(new, *b) && readings.iter().any(is_one)
}

/// Canonicalizes a document in the keyword's format. Other values are unchanged.
pub fn canonical<'d>(term: &Term, value: NormalValue<'d>) -> NormalValue<'d> {
    let NormalValue::Container(document, node) = &value else { return value };
    let text = match readings(term).first() {
        Some(reading) if is_readable(document, *node) => reading(document, *node),
        _ => None,
    };
    match text.map(|text| pulumi_value::read(text.into_bytes(), Limits::default())) {
        Some(Ok(document)) => NormalValue::Container(Rc::new(document), NodeId::ROOT),
        _ => value,
    }
}

/// Formats a list or map with sorted keys, no whitespace and plain decimals. Returns the source text if it has
/// duplicate keys or is too deep.
pub fn one_layout(document: &Document, node: NodeId) -> String {
    if is_readable(document, node) { form::exact(document, node) } else { document.raw(node).to_owned() }
}

/// The nesting limit; real documents have about 12 levels. Deeper ones are compared as ordinary values.
const DEPTH: u32 = 64;

/// Whether a document has no unknown or masked values, duplicate keys or excessive nesting.
fn is_readable(document: &Document, node: NodeId) -> bool {
    let mut open = vec![(node, DEPTH)];
    while let Some((node, depth)) = open.pop() {
        let Some(depth) = depth.checked_sub(1) else { return false };
        match document.kind(node) {
            NodeKind::List => open.extend(document.elements(node).map(|element| (element, depth))),
            NodeKind::Map if json::has_repeated(&document.keys(node)) => return false,
            NodeKind::Map => open.extend(document.members(node).map(|member| (member.value, depth))),
            _ => {}
        }
    }
    !pulumi_value::has_opaque(document, node)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Whether two JSON documents are equivalent. Asserts that their canonical forms agree with the result.
    #[track_caller]
    pub fn are_same(word: EqualityWord, old: &str, new: &str) -> bool {
        let lifted = |text: &str| {
            let document = pulumi_value::read(text.as_bytes().to_vec(), Limits::default()).unwrap();
            NormalValue::Container(Rc::new(document), NodeId::ROOT)
        };
        let word = &Term::new(Word::Equality(word), "");
        let raw = |value: &NormalValue| match value {
            NormalValue::Container(document, node) => document.raw(*node).to_owned(),
            _ => String::new(),
        };
        let once = canonical(word, lifted(old));
        assert_eq!(raw(&once), raw(&canonical(word, once.clone())), "{old}");
        assert_eq!(are_one(word, &lifted(old), &lifted(new)), are_one(word, &lifted(new), &lifted(old)));
        are_one(word, &lifted(old), &lifted(new))
    }

    #[test]
    fn what_cannot_be_read_is_no_document() {
        let deep = format!("[{{\"name\":{}1{}}}]", "[".repeat(100), "]".repeat(100));
        let table = [
            "[{\"name\":\"a\",\"name\":\"a\"}]",
            "[{\"name\":\"[secret]\"}]",
            "[{\"name\":\"04da6b54-80e4-46f7-96ec-b56ff0331ba9\"}]",
            "[{\"name\":[\"04da6b54-80e4-46f7-96ec-b56ff0331ba9\"]}]",
            deep.as_str(),
        ];
        for document in table {
            assert!(!are_same(EqualityWord::BigquerySchema, document, document), "{document}");
        }
    }
}
