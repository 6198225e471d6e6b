//! The scalars of a value, whatever their order and the formatting of embedded JSON.

use super::inference::is_service_mask;
use json_diff::json::{self, Document, Limits, NodeId, NodeKind};
use json_diff::pulumi_value;
use json_diff::sort::Order;
use resource_diff::syntax::embedded::holds_json;

/// The nesting limit for embedded documents.
const EMBEDDED: u32 = 3;

/// A value's known parts.
#[derive(Default, PartialEq, Eq)]
pub struct KnownValue {
    /// Its nonempty scalars, sorted so that list order does not matter.
    pub texts: Vec<String>,
    /// Whether any part is unknown.
    pub has_unknown: bool,
}

impl KnownValue {
    pub fn at(document: &Document, node: NodeId) -> KnownValue {
        let mut texts = Vec::new();
        collect(document, node, EMBEDDED, &mut texts);
        texts.order();
        let has_unknown = document.descendants(node).any(|inner| pulumi_value::is_unknown(document, inner));
        KnownValue { texts, has_unknown }
    }

    /// Whether it may equal `other`.
    pub fn fits(&self, other: Option<&KnownValue>) -> bool {
        let none = KnownValue::default();
        let other = other.unwrap_or(&none);
        if self.has_unknown {
            self.texts.iter().all(|text| other.texts.contains(text))
        } else {
            self.texts == other.texts
        }
    }

    pub fn has(&self, text: &str) -> bool {
        self.texts.iter().any(|each| each == text)
    }
}

/// Collects nonempty scalars. Embedded JSON is parsed, so that its formatting does not matter.
fn collect(document: &Document, node: NodeId, embedded: u32, texts: &mut Vec<String>) {
    for inner in document.descendants(node).filter(|inner| !pulumi_value::is_unknown(document, *inner)) {
        let text = match document.kind(inner) {
            NodeKind::String => document.text(inner),
            NodeKind::Number | NodeKind::True => document.raw(inner).to_owned(),
            _ => continue,
        };
        if text.is_empty() || text == "0" {
            continue;
        }
        let may_be_json = embedded > 0 && holds_json(&text);
        match may_be_json.then(|| json::read(text.clone().into_bytes(), Limits::default())) {
            Some(Ok(within)) => collect(&within, within.root(), embedded - 1, texts),
            _ => texts.push(text),
        }
    }
}

/// Whether a value, or a part of it, is nothing but asterisks, as some services return a secret.
pub fn is_masked_by_service(document: &Document, node: NodeId) -> bool {
    document.raw(node).contains('*')
        && KnownValue::at(document, node).texts.iter().any(|text| is_service_mask(text))
}
