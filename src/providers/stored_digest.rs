//! Recognizes the digest that a provider stores in place of a value, such as a startup script. Assigning it would lose the script.

use crate::model::{ATTRIBUTES, is_encoded_digest};
use crate::providers::quirks::fold_name;
use json_diff::json::{Document, NodeId, NodeKind};
use json_diff::path::Path;

/// Whether the value at a path is such a digest, or is a block that has one.
pub fn has_stored_digest(document: &Document, path: &Path) -> bool {
    path.find(document).is_some_and(|node| holds_stored_digest(document, node, path))
}

/// The same for a value that is already found. Finding it again is linear in the size of its map.
pub fn holds_stored_digest(document: &Document, node: NodeId, path: &Path) -> bool {
    if path.keys().last().is_some_and(|name| is_stored_digest(document, name, node)) {
        return true;
    }

    let maps = document.descendants(node).filter(|inner| document.kind(*inner) == NodeKind::Map);
    maps.flat_map(|map| document.members(map))
        .any(|member| is_stored_digest(document, &document.str(member.key), member.value))
}

fn is_stored_digest(document: &Document, name: &str, value: NodeId) -> bool {
    document.kind(value) == NodeKind::String
        && is_encoded_digest(&document.str(value))
        && ATTRIBUTES.hashed.iter().any(|hashed| fold_name(hashed) == fold_name(name))
}
