//! Finds the value at a path that may select list elements by their keys.

use json_diff::json::{Document, NodeId, NodeKind};
use json_diff::path::{Path, Step};
use json_diff::path_set::has_member;

/// The value at a path, through elements of keyed lists.
pub fn node_at(document: &Document, path: &Path) -> Option<NodeId> {
    node_at_steps(document, &path.0)
}

pub fn node_at_steps(document: &Document, steps: &[Step]) -> Option<NodeId> {
    steps.iter().try_fold(document.root(), |node, step| match (step, document.kind(node)) {
        (Step::Key(key), NodeKind::Map) => document.member(node, key),
        (Step::Index(index), NodeKind::List) => document.elements(node).nth(usize::try_from(*index).ok()?),
        (Step::Match(members), NodeKind::List) => document
            .elements(node)
            .find(|element| members.iter().all(|(key, value)| has_member(document, *element, key, value))),
        _ => None,
    })
}
