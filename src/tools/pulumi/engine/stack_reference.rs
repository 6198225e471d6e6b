//! References to the outputs of another stack.

use json_diff::json::{Document, NodeKind};
use json_diff::path::{Path, Step};

/// The type of a stack reference, which is built in.
pub const STACK_REFERENCE: &str = "pulumi:pulumi:StackReference";

/// The paths of the outputs of a stack reference that are secret, whatever they look like: the reference lists their names.
pub fn secret_outputs(document: &Document) -> Vec<Path> {
    let root = document.root();
    let is = |node, kind| document.kind(node) == kind;
    let names = document.member(root, "secretOutputNames");
    let Some(names) = names.filter(|names| !is(*names, NodeKind::Null)) else { return Vec::new() };
    let key = |text: &str| Step::Key(text.to_owned());
    let are_names =
        is(names, NodeKind::List) && document.elements(names).all(|name| is(name, NodeKind::String));
    if !are_names {
        // Which they are cannot be seen.
        return vec![Path(vec![key("outputs")])];
    }
    document.elements(names).map(|name| Path(vec![key("outputs"), key(&document.text(name))])).collect()
}
