//! Finds the JSON objects whose key order has a meaning, such as the operand of `MongoDB`'s `$sort`.

use super::values::{parsed_json, text_of};
use crate::providers::quirks::fold_name;
use json_diff::json::{Document, NodeId, NodeKind};
use json_diff::sort::Order;
use resource_diff::normalize::NormalValue;

/// Folded names whose operands are sort keys in order of priority, or documents that `MongoDB` compares field by field.
const ORDERED_OPERATORS: [&str; 12] =
    ["$sort", "$orderby", "$hint", "$min", "$max", "$eq", "$ne", "$in", "$nin", "sort", "sortby", "orderby"];

/// Parts of names that may hold a sort order or a compound index, if all values are `DIRECTIONS`.
const INDEX_WORDS: [&str; 5] = ["sort", "order", "index", "key", "hint"];
const DIRECTIONS: [&str; 10] =
    ["1", "-1", "asc", "desc", "ascending", "descending", "text", "hashed", "2d", "2dsphere"];

/// Whether two JSON strings in the attribute `name` differ in the key order of such an object.
pub fn reorders_operands(name: &str, old: &NormalValue, new: &NormalValue) -> bool {
    text_of(old).or(text_of(new)).is_some()
        && operand_keys(name, old).zip(operand_keys(name, new)).is_some_and(|(old, new)| old != new)
}

/// Returns the keys of each ordered object. The objects are sorted, because their parents' keys may be reordered.
fn operand_keys(name: &str, value: &NormalValue) -> Option<Vec<Vec<String>>> {
    let NormalValue::Container(document, root) = parsed_json(value)? else { return None };
    let document = &*document;
    let maps = document.descendants(root).filter(|node| document.kind(*node) == NodeKind::Map);
    let members = maps.flat_map(|map| document.members(map));
    let named = members.map(|member| (fold_name(&document.str(member.key)), member.value));
    let mut found = Vec::new();
    for (name, value) in named.chain([(name.to_owned(), root)]) {
        let operands: Vec<NodeId> = if document.kind(value) == NodeKind::List {
            document.elements(value).collect()
        } else {
            vec![value]
        };
        for map in operands.into_iter().filter(|node| is_ordered(document, &name, *node)) {
            found.push(document.members(map).map(|member| document.text(member.key)).collect());
        }
    }
    found.order();
    Some(found)
}

fn is_ordered(document: &Document, name: &str, node: NodeId) -> bool {
    let is_direction = |value| {
        let text = document.raw(value).trim_matches('"');
        DIRECTIONS.iter().any(|direction| text.eq_ignore_ascii_case(direction))
    };
    let is_index = || {
        INDEX_WORDS.iter().any(|word| name.contains(word))
            && document.members(node).all(|member| is_direction(member.value))
    };

    document.kind(node) == NodeKind::Map
        && document.len(node) > 1
        && (ORDERED_OPERATORS.contains(&name) || is_index())
}
