//! Lists the resources in a plan's state without parsing their values.

use crate::read::tools::common::builder::PlanBuilder;
use json_diff::diagnostic::Span;
use json_diff::json::{self, Document};
use resource_diff::syntax::cursor::Cursor;

/// Skims a state's outputs and resources.
pub fn outline(builder: &PlanBuilder, state: Span) -> Option<Document> {
    let is_skipped = |key: &[u8]| matches!(key, b"values" | b"sensitive_values");
    let outline = |span| json::skim(builder.source, span, builder.limits, is_skipped).document;
    let state = outline(state)?;
    // `prior_state` has its content under `values`, beside a version. Unwrap it if that key is present.
    let inner = Cursor::root(&state).span_of("values").and_then(outline);
    Some(inner.unwrap_or(state))
}

/// The resources of all modules.
pub fn resources(outline: &Document) -> impl Iterator<Item = Cursor<'_>> {
    let mut open = Vec::from_iter(Cursor::root(outline).get("root_module"));
    let modules = std::iter::from_fn(move || {
        let module = open.pop()?;
        open.extend(module.elements_of("child_modules"));
        Some(module)
    });
    modules.flat_map(|module| module.elements_of("resources"))
}
