//! Tells whether a change keeps any element of some lists, such as the principals of a policy attachment.
//! Its rows cannot tell: `["a"]` to `["b"]` has the same row as `["a", "c"]` to `["b", "c"]`.

use crate::model::{ResourceSide, Seen, Truth};
use crate::plan::trace::{ChangeId, ReviewedPlan};
use json_diff::json::{NodeId, NodeKind};
use json_diff::kinds::ValueType;
use json_diff::path::{Path, Step};
use json_diff::pulumi_value::type_of;

impl ReviewedPlan {
    /// Whether one of these top-level lists has a string on both sides. `None` if the input does not show it.
    pub fn keeps_element(&self, id: ChangeId, lists: &[String]) -> Option<bool> {
        let documents = self.documents(id)?;
        let paths = lists.iter().map(|name| Path(vec![Step::Key(name.clone())]));
        let keeps = paths.map(|path| overlap(documents.old_side(), documents.new_side(), &path)).max()?;
        (keeps != Truth::Maybe).then_some(keeps == Truth::Yes)
    }
}

fn overlap(old: ResourceSide, new: ResourceSide, path: &Path) -> Truth {
    if old.is_zero(path) == Truth::Yes || new.is_zero(path) == Truth::Yes {
        return Truth::No;
    }
    let (Some(old_list), Some(new_list)) = (list_at(old, path), list_at(new, path)) else {
        return Truth::Maybe;
    };
    // Text hides only unchanged elements, so a partly hidden list keeps at least one.
    if old.is_partial(path) {
        return Truth::Yes;
    }

    let mut found = Truth::No;
    for old_element in old.document.elements(old_list) {
        for new_element in new.document.elements(new_list) {
            match (known_string(old, old_element), known_string(new, new_element)) {
                (Some(old), Some(new)) if old == new => return Truth::Yes,
                (Some(_), Some(_)) => {}
                _ => found = Truth::Maybe,
            }
        }
    }
    found
}

fn list_at(side: ResourceSide, path: &Path) -> Option<NodeId> {
    match side.at(path) {
        Seen::Present(node) if side.document.kind(node) == NodeKind::List => Some(node),
        _ => None,
    }
}

fn known_string(ResourceSide { document, .. }: ResourceSide<'_>, node: NodeId) -> Option<&str> {
    (type_of(document, node) == ValueType::String).then(|| document.raw(node))
}
