//! Recognizes a Kubernetes object by its ID, which is `namespace/name`, or only the name at cluster scope.

use super::objects::Object;
use crate::plan::trace::values::known::Values;
use resource_diff::syntax::cursor::Cursor;

/// Whether a slot has the name and namespace in an object's ID. An unknown namespace counts, because the
/// simulation decides whether it keeps its value.
pub fn has_same_kubernetes_id(object: &Object, slot: &Object) -> bool {
    if !slot.change.r#type.starts_with("kubernetes") {
        return false;
    }

    let Some(metadata) = planned_metadata(slot) else { return false };
    let is_namespace_unknown = metadata.get("namespace").is_some_and(|namespace| namespace.has_unknown);
    let planned_namespace = metadata.first("namespace").unwrap_or_default();

    object.identities.iter().any(|id| {
        let (namespace, name) = id.split_once('/').unwrap_or(("", id));
        let has_same_namespace = is_namespace_unknown || namespace == planned_namespace;
        has_same_namespace && metadata.first("name") == Some(name)
    })
}

/// `metadata` is a block in Terraform, and an object in Pulumi.
fn planned_metadata(slot: &Object) -> Option<Values> {
    let metadata = Cursor::root(&slot.documents.new).get("metadata")?;
    let (document, node) = metadata.elements().next().unwrap_or(metadata).location();
    Some(Values::at(document, node))
}
