//! References to the outputs of another stack.

use json_diff::json::{Document, NodeKind};
use json_diff::path::{Path, Step};

/// The built-in stack reference type.
pub const STACK_REFERENCE: &str = "pulumi:pulumi:StackReference";

/// The paths of the outputs that a stack reference lists as secret, even if their values are unmarked.
pub fn secret_outputs(document: &Document) -> Vec<Path> {
    let root = document.root();
    let is = |node, kind| document.kind(node) == kind;
    let names = document.member(root, "secretOutputNames");
    let Some(names) = names.filter(|names| !is(*names, NodeKind::Null)) else { return Vec::new() };
    let key = |text: &str| Step::Key(text.to_owned());
    let are_names =
        is(names, NodeKind::List) && document.elements(names).all(|name| is(name, NodeKind::String));
    if !are_names {
        // The names are unreadable, so mask all outputs.
        return vec![Path(vec![key("outputs")])];
    }
    document.elements(names).map(|name| Path(vec![key("outputs"), key(&document.text(name))])).collect()
}
