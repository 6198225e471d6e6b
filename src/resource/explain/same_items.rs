//! Recognizes the same items in another shape or order. These values all have the items `a=1` and `b=2`:
//!
//! ```text
//! "a=1,b=2"    "b=2 a=1"    ["a=1", "b=2"]    {"a": 1, "b": 2}
//! [{"Key": "a", "Value": 1}, {"Key": "b", "Value": 2}]
//! ```
//!
//! That is no evidence of equivalence, so it only leaves the question open. Repeated items count.

use json_diff::json::{NodeKind, is_number};
use json_diff::sort::Order;
use resource_diff::decide::SiteContext;
use resource_diff::syntax::cursor::Cursor;
use resource_diff::syntax::embedded::read_container;

const OTHER_SHAPE: &str =
    "Both sides have the same items. Equivalent only if the cloud API converts between the two.";
const OTHER_SHAPE_AND_ORDER: &str = "Both sides have the same items. Equivalent only if the cloud API converts \
    between the two, and their order does not matter.";
const OTHER_ORDER: &str = "Both sides have the same items. Equivalent only if their order does not matter.";
const OTHER_SPACING: &str =
    "Both sides have the same items. Equivalent only if their spacing does not matter.";

/// Returns the condition under which the change is harmless, if both sides have the same items.
pub fn same_items(context: &SiteContext) -> Option<&'static str> {
    let old = Cursor::at(context.documents.old, context.old?);
    let new = Cursor::at(context.documents.new, context.new?);
    if old.is_opaque() || new.is_opaque() || context.differences.is_in_text(context.site.path) {
        return None;
    }
    if let Some((old, new)) = old.str().zip(new.str()) {
        return of_two_strings(&old, &new);
    }
    if old.kind() == new.kind() {
        return None;
    }

    let has_order = !old.is_map() && !new.is_map();
    let (old, new) = (items(old)?, items(new)?);
    let condition = if has_order && old != new { OTHER_SHAPE_AND_ORDER } else { OTHER_SHAPE };
    (!old.is_empty() && are_same(old, new)).then_some(condition)
}

fn of_two_strings(old_text: &str, new_text: &str) -> Option<&'static str> {
    if !old_text.contains(',') {
        return None;
    }

    // Do not treat these as lists of items: reordered numbers, which are often coordinates or a range, and
    // text with several lines between two commas, which is a script.
    let [old, new] = [old_text, new_text].map(|text| trimmed(&mut text.split(',')));
    let are_numbers = old.iter().all(|item| is_number(item));
    if (are_numbers && old != new) || old.iter().any(|item| item.contains('\n')) {
        return None;
    }

    let condition = if old == new { OTHER_SPACING } else { OTHER_ORDER };
    (are_same(old, new) && !is_json_document(old_text)).then_some(condition)
}

fn are_same(mut old: Vec<String>, mut new: Vec<String>) -> bool {
    old.order();
    new.order();
    old == new
}

/// `None` if the value holds anything but items.
fn items(value: Cursor) -> Option<Vec<String>> {
    match value.kind() {
        NodeKind::Map => {
            value.members().map(|(key, member)| Some(format!("{key}={}", member.written()?))).collect()
        }
        NodeKind::List => {
            value.elements().map(|element| element.written().or_else(|| pair_item(element))).collect()
        }
        _ => joined_items(&value.str()?),
    }
}

fn joined_items(text: &str) -> Option<Vec<String>> {
    if is_json_document(text) {
        return None;
    }

    Some(match [',', ';'].into_iter().find(|separator| text.contains(*separator)) {
        Some(separator) => trimmed(&mut text.trim().split_terminator(separator)),
        None => trimmed(&mut text.split_whitespace()),
    })
}

fn trimmed(parts: &mut dyn Iterator<Item = &str>) -> Vec<String> {
    parts.map(|part| part.trim().to_owned()).collect()
}

/// The item of a `{Key, Value}` or `{name, value}` pair. A third member would say more than a map can.
fn pair_item(pair: Cursor) -> Option<String> {
    if pair.members().len() != 2 {
        return None;
    }

    let member = |name: &str| pair.members().find(|(key, _)| key.eq_ignore_ascii_case(name))?.1.written();
    Some(format!("{}={}", member("key").or_else(|| member("name"))?, member("value")?))
}

/// A JSON string is compared by its content, which shows whether it changes.
fn is_json_document(text: &str) -> bool {
    read_container(text.to_owned()).is_some()
}
