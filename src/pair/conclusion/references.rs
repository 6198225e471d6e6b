//! Recognizes the values that a tool resolves when it deploys, such as `{"Ref": "Vpc"}` or `"${var.name}"`.

use json_diff::json::{Document, NodeId};
use resource_diff::decide::SiteContext;
use resource_diff::syntax::cursor::Cursor;

const DYNAMIC_REFERENCE: &str = "{{resolve:";

/// Whether a difference is at or inside a `CloudFormation` function such as `Ref`.
pub fn has_intrinsic(context: &SiteContext) -> bool {
    let is_call = |document: &Document, node: Option<NodeId>| {
        node.is_some_and(|node| Cursor::at(document, node).members().any(|(key, _)| is_function(&key)))
    };
    context.has_key(&is_function)
        || is_call(context.documents.old, context.old)
        || is_call(context.documents.new, context.new)
}

/// Whether only New has a reference at a difference, so that Old may hold what it resolves to.
pub fn gains_reference(context: &SiteContext) -> bool {
    let holds = |document: &Document, node: Option<NodeId>| {
        node.is_some_and(|node| holds_reference(Cursor::at(document, node)))
    };
    holds(context.documents.new, context.new) && !holds(context.documents.old, context.old)
}

/// Whether a value is or contains a function call, a dynamic reference or an interpolation.
fn holds_reference(value: Cursor) -> bool {
    if let Some(text) = value.str() {
        return text.contains(DYNAMIC_REFERENCE) || text.contains("${");
    }

    let is_reference = |key: &str| is_function(key) || key.starts_with("fn::") || key == "valueFrom";
    value.members().any(|(key, inner)| is_reference(&key) || holds_reference(inner))
        || value.elements().any(holds_reference)
}

fn is_function(key: &str) -> bool {
    key == "Ref" || key.starts_with("Fn::")
}
