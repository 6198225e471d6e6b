//! Finds the objects of a line diff that select other pods than before.

use crate::input::excerpt::pair::ExcerptPair;
use crate::syntax::cursor::Cursor;
use json_diff::json::Document;

/// A hunk may show `matchLabels` without its parent.
const SELECTOR_KEYS: [&str; 3] = ["selector", "podSelector", "matchLabels"];

pub fn may_change_selector(object: &ExcerptPair) -> bool {
    let ExcerptPair { documents: [old, new], excerpt, .. } = object;
    let named_kind = excerpt.kubernetes_name().map(|name| name.kind.clone());
    let is_service = named_kind.or_else(|| Cursor::root(new).text_of("kind")).as_deref() == Some("Service");

    // A deleted object selects nothing, and a new workload has its own pods.
    let [is_created, is_deleted] = [old, new].map(|side| Cursor::root(side).json() == "null");
    if is_deleted || (is_created && !is_service) {
        return false;
    }

    let lacks_lines = excerpt.unread_hunks > 0 || !excerpt.hidden_parents.is_empty();
    (is_service && lacks_lines) || selectors(old) != selectors(new)
}

/// The JSON of each selector, at any depth.
fn selectors(document: &Document) -> Vec<&str> {
    let values = document.descendants(document.root()).map(|node| Cursor::at(document, node));
    values.flat_map(|value| SELECTOR_KEYS.map(|key| value.get(key))).flatten().map(Cursor::json).collect()
}
