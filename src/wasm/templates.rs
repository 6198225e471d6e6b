//! Converts the arguments of `reviewTemplates`.

use crate::read::TemplateContext;
use json_diff::buffers::take;
use json_diff::json::Source;
use wasm_bindgen::UnwrapThrowExt;

/// Takes the old template, the new one, and a JSON list of the fields of [`TemplateContext`].
pub fn take_stack([old, new, context]: [u32; 3]) -> ([Vec<u8>; 2], TemplateContext) {
    ([old, new].map(take), serde_json::from_str(&take_text(context)).ok().expect_throw("invalid options"))
}

pub fn take_text(buffer: u32) -> String {
    Source::read(take(buffer)).unwrap_or_default()
}
