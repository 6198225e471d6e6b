//! Reads the YAML of a known tool with that tool's types. In a Kubernetes manifest, `0644` is 420 and `off` is `false`.
//!
//! Other documents keep such scalars as strings, because their tools disagree: Ansible reads `22:22` as a number, and Helm does not.

use super::parsing;
use super::tools::cloudformation::values::booleans::EqualBooleans;
use crate::providers::kubernetes::is_manifest;
use crate::secrets::is_secret_data;
use json_diff::diagnostic::Span;
use json_diff::json::{Document, Limits};
use json_diff::sort::Order;
use resource_diff::syntax::cursor::Cursor;
use resource_diff::syntax::yaml::kubernetes_json;

/// Covers each manifest of a stream or a `List`. See also [`parsing::disambiguate`].
pub fn with_tool_types([old, new]: [Document; 2], limits: Limits) -> [Document; 2] {
    let documents = [&old, &new];
    if documents.iter().all(|document| document.source().original().is_none()) {
        return [old, new];
    }

    let manifests = documents.map(ManifestValues::new);
    let booleans = EqualBooleans::new(documents.map(Cursor::root));
    // Use Kubernetes' types only if every side with an ambiguous scalar has a manifest. Otherwise the same
    // text, such as `0644`, would differ just because one side lacks its `kind`.
    let are_read_alike =
        (0..2).all(|side| !manifests[side].spans.is_empty() || !parsing::is_ambiguous(documents[side]));
    let types = |scalar: Cursor| {
        let in_manifest =
            if are_read_alike { manifests[usize::from(scalar.is_in(&new))].json_of(scalar) } else { None };
        in_manifest.or_else(|| booleans.json_of(scalar))
    };

    let [typed_old, typed_new] = parsing::disambiguate(documents, &types, limits);
    [typed_old.unwrap_or(old), typed_new.unwrap_or(new)]
}

/// The same for a single document, such as the live state.
pub fn with_manifest_types(document: Document, limits: Limits) -> Document {
    let manifests = ManifestValues::new(&document);
    if manifests.spans.is_empty() {
        return document;
    }
    parsing::with_types(&document, &|scalar| manifests.json_of(scalar), limits).unwrap_or(document)
}

/// The top-level values of a document's manifests, without the data of Secrets.
struct ManifestValues {
    /// In document order.
    spans: Vec<Span>,
}

impl ManifestValues {
    fn new(document: &Document) -> ManifestValues {
        let root = Cursor::root(document);
        let manifests = root.elements().chain([root]).filter(|value| is_manifest(*value));
        let mut pending: Vec<(Cursor, String)> =
            manifests.map(|manifest| (manifest, String::new())).collect();

        let mut spans = Vec::new();
        while let Some((object, kind_in_list)) = pending.pop() {
            // The items of a list such as `SecretList` may have no `kind`, so fall back to the list's.
            let kind = object.text_of("kind").unwrap_or(kind_in_list);
            for (key, value) in object.members() {
                if key == "items"
                    && let Some(kind) = kind.strip_suffix("List")
                {
                    pending.extend(value.elements().map(|item| (item, kind.to_owned())));
                } else if kind != "Secret" || !is_secret_data(&key) {
                    spans.push(value.span());
                }
            }
        }

        spans.order_by_key(|span| span.start);
        ManifestValues { spans }
    }

    fn json_of(&self, scalar: Cursor) -> Option<String> {
        let start = scalar.span().start;
        let preceding = &self.spans[..self.spans.partition_point(|span| span.start <= start)];
        if preceding.last()?.end <= start {
            return None;
        }
        kubernetes_json(&scalar.str()?)
    }
}
