//! Conditions on a resource's other attributes, such as `{"type": ["CNAME", "NS"]}`.

use super::names::fold_name;
use crate::model::{ResourceSide, Seen};
use json_diff::glob::matches_glob;
use json_diff::json::{Document, NodeId, NodeKind};
use json_diff::path::{Path, Step};
use serde::Deserialize;
use std::collections::BTreeMap;

/// Value patterns by dotted attribute path.
#[derive(Default, Deserialize)]
#[serde(transparent)]
pub struct AttributeConditions(BTreeMap<String, Vec<String>>);

impl AttributeConditions {
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub fn all_hold(&self, document: &Document) -> bool {
        self.0.iter().all(|(path, patterns)| holds(document, path, patterns))
    }

    pub fn any_holds(&self, document: &Document) -> bool {
        self.0.iter().any(|(path, patterns)| holds(document, path, patterns))
    }

    /// Whether the input shows none of the attributes, and may hide one.
    pub fn are_hidden(&self, side: ResourceSide) -> bool {
        side.gaps.is_some()
            && self.0.keys().all(|path| values_at(side.document, path).is_empty())
            && self.0.keys().any(|path| is_hidden(side, &Path::default(), path))
    }
}

/// Whether the input hides the dotted path `rest` inside the value at `path`.
fn is_hidden(side: ResourceSide, path: &Path, rest: &str) -> bool {
    let node = match side.at(path) {
        Seen::Present(node) if !rest.is_empty() => node,
        Seen::Present(_) | Seen::Absent => return false,
        Seen::Hidden => return true,
    };

    let document = side.document;
    match document.kind(node) {
        NodeKind::List => document
            .elements(node)
            .zip(0..)
            .any(|(_, index)| is_hidden(side, &path.join(Step::Index(index)), rest)),
        NodeKind::Map => {
            let (name, rest) = rest.split_once('.').unwrap_or((rest, ""));
            let mut keys = document.members(node).map(|member| document.text(member.key));
            let key = keys.find(|key| matches_key(&fold_name(name), key)).unwrap_or_else(|| name.to_owned());
            is_hidden(side, &path.join(Step::Key(key)), rest)
        }
        _ => false,
    }
}

fn holds(document: &Document, path: &str, patterns: &[String]) -> bool {
    values_at(document, path).into_iter().any(|node| {
        let is_string = document.kind(node) == NodeKind::String;
        let text = if is_string { document.str(node) } else { document.raw(node).into() };
        !text.is_empty() && patterns.iter().any(|pattern| matches_glob(pattern, &text))
    })
}

/// Matches a key against a folded pattern. Most keys differ before the first wildcard, and need not be folded.
fn matches_key(pattern: &str, key: &str) -> bool {
    let letters = key.bytes().filter(|byte| *byte != b'_').map(|byte| byte.to_ascii_lowercase());
    let literal = pattern.bytes().take_while(|byte| *byte != b'*');
    literal.zip(letters).all(|(wanted, letter)| wanted == letter) && matches_glob(pattern, &fold_name(key))
}

/// Returns the non-null values at a dotted path. Lists are flattened.
fn values_at(document: &Document, path: &str) -> Vec<NodeId> {
    path.split('.').map(fold_name).fold(vec![document.root()], |nodes, name| {
        let maps = nodes.into_iter().filter(|node| document.kind(*node) == NodeKind::Map);
        let members = maps.flat_map(|map| document.members(map));
        let mut values = Vec::new();
        for member in members.filter(|member| matches_key(&name, &document.str(member.key))) {
            match document.kind(member.value) {
                NodeKind::Null => {}
                NodeKind::List => values.extend(document.elements(member.value)),
                _ => values.push(member.value),
            }
        }
        values
    })
}
