//! Finds the objects of a line diff that select other pods than before.

use crate::input::excerpt::labels::{PodLabel, labels_in};
use crate::input::excerpt::pair::ExcerptPair;
use crate::syntax::cursor::Cursor;
use json_diff::json::Document;

/// A hunk may show `matchLabels` without its parent.
const SELECTOR_KEYS: [&str; 3] = ["selector", "podSelector", "matchLabels"];

/// Whether an existing selector changes, or that of a Service cannot be read.
pub fn may_change_selector(object: &ExcerptPair) -> bool {
    let [old, new] = &object.documents;
    if is_absent(new) {
        return false;
    }
    if is_service(object) && object.excerpt.unread_hunks > 0 {
        return true;
    }

    !is_absent(old) && selectors(old).map(Cursor::json).ne(selectors(new).map(Cursor::json))
}

/// The labels that a Service may start to select: those of a new one, and any key under a hidden parent.
pub fn newly_selected_labels(object: &ExcerptPair) -> Vec<PodLabel> {
    let [old, new] = &object.documents;
    if !is_service(object) {
        return Vec::new();
    }

    let hidden_parents = object.excerpt.hidden_parents.iter().filter_map(|path| path.find(new));
    let mut labels: Vec<PodLabel> =
        hidden_parents.flat_map(|node| labels_in(Cursor::at(new, node))).collect();
    if is_absent(old) {
        labels.extend(selectors(new).flat_map(labels_of_selector));
    }
    labels
}

/// A selector that is not a map is an alias or a template expression, and may select any label.
fn labels_of_selector(selector: Cursor) -> Vec<PodLabel> {
    if selector.is_map() { labels_in(selector) } else { vec![PodLabel::ANY] }
}

fn is_service(ExcerptPair { documents: [_, new], excerpt, .. }: &ExcerptPair) -> bool {
    let named_kind = excerpt.kubernetes_name().map(|name| name.kind.clone());
    named_kind.or_else(|| Cursor::root(new).text_of("kind")).as_deref() == Some("Service")
}

fn is_absent(document: &Document) -> bool {
    Cursor::root(document).json() == "null"
}

/// Each selector, at any depth.
fn selectors(document: &Document) -> impl Iterator<Item = Cursor<'_>> {
    let values = document.descendants(document.root()).map(|node| Cursor::at(document, node));
    values.flat_map(|value| SELECTOR_KEYS.map(|key| value.get(key))).flatten()
}
