//! Hidden values, and the accessor that distinguishes them from absent ones.
//!
//! Text omits what does not change, so a hidden value is unchanged, and may be anything. [`Gaps`] lists the objects and lists that
//! are printed in part. The [`HIDDEN`] marker is written into a document only where a gap needs a place in it: for an element before
//! a printed one, for a value that is not printed, and inside an encoded document, which no path reaches. Elsewhere it would do harm:
//! at the end of a list it would be compared with real elements, and in a resource it would count as a shared attribute of a rename.

use super::truth::Truth;
pub use json_diff::diff::HIDDEN;
use json_diff::json::{Document, NodeId, NodeKind};
use json_diff::kinds::ChangeKind;
use json_diff::path::{Path, Step};
use std::collections::BTreeSet;

/// The name of an attribute whose own name was cut off.
pub const UNNAMED: &str = "(unnamed)";

/// The parts of a resource that its input prints incompletely.
#[derive(Clone, Debug, Default)]
pub struct Gaps {
    pub omitted: OmittedMembers,
    /// Objects with hidden members.
    pub partial_objects: BTreeSet<Path>,
    /// Lists, and documents with lists, that have hidden elements.
    pub partial_lists: BTreeSet<Path>,
    /// Lists whose new side looks empty, although the text counts unchanged elements in them.
    pub seemingly_emptied_lists: BTreeSet<Path>,
    /// Lists of blocks beside hidden blocks, which text counts without saying what or where they are.
    pub unindexed_lists: BTreeSet<Path>,
    pub listed: ListedKeys,
}

/// The keys that a table row names without their values, as in `[diff: +tags~name,timeou`.
#[derive(Clone, Debug, Default)]
pub struct ListedKeys {
    pub keys: Vec<(String, ChangeKind)>,
    /// The start of the name in which the list is cut off. It shows nothing about any key.
    pub cut_key: Option<(String, ChangeKind)>,
    /// Whether the list is missing or cut, and no values make up for it.
    pub is_incomplete: bool,
}

/// The status of a top-level key in a table row's key list.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Listing {
    Listed(ChangeKind),
    /// It is not listed, but the list is open, so it may change too.
    Unlisted,
}

/// Which of a resource's own members may be hidden.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum OmittedMembers {
    /// Everything that is set is listed, as in a deletion.
    Nothing,
    Attributes,
    #[default]
    AttributesAndBlocks,
}

impl Gaps {
    /// Whether a path is that of a partial list, or leads into one.
    pub fn is_in_partial_list(&self, path: &Path) -> bool {
        let mut prefixes = (0..=path.0.len()).map(|length| Path(path.0[..length].to_vec()));
        !self.partial_lists.is_empty() && prefixes.any(|prefix| self.partial_lists.contains(&prefix))
    }

    /// Whether the object or list at a path has hidden children.
    fn hides_children(&self, path: &Path) -> bool {
        if path.0.is_empty() {
            return self.omitted != OmittedMembers::Nothing;
        }
        self.containers().iter().any(|paths| paths.contains(path))
    }

    fn has_gap_within(&self, path: &Path) -> bool {
        // In sorted order, the paths inside a value directly follow its own, so check only the first
        // path at or after `path`.
        let is_inside =
            |paths: &BTreeSet<Path>| paths.range(path..).next().is_some_and(|next| path.contains(next));
        self.hides_children(path) || self.containers().into_iter().any(is_inside)
    }

    fn containers(&self) -> [&BTreeSet<Path>; 3] {
        [&self.partial_objects, &self.partial_lists, &self.unindexed_lists]
    }
}

/// The result of a lookup by path. It has no conversion to `Option`, so that each caller decides what a hidden value means.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Seen {
    Present(NodeId),
    Absent,
    Hidden,
}

/// The old or the new side of a resource, with its gaps.
#[derive(Clone, Copy)]
pub struct ResourceSide<'d> {
    pub document: &'d Document,
    /// The opposite side. A value that it has is added or removed, and so is not hidden.
    pub other: &'d Document,
    /// `None` if the input has all values.
    pub gaps: Option<&'d Gaps>,
}

impl ResourceSide<'_> {
    pub fn at(self, path: &Path) -> Seen {
        let Some(gaps) = self.gaps else {
            return path.find(self.document).map_or(Seen::Absent, Seen::Present);
        };

        let mut node = self.document.root();
        for (depth, step) in path.0.iter().enumerate() {
            if self.is_marker(node) {
                return Seen::Hidden;
            }
            match Path(vec![step.clone()]).find_in(self.document, node) {
                Some(child) => node = child,
                None if self.may_hide(gaps, node, &path.0[..=depth]) => return Seen::Hidden,
                None => return Seen::Absent,
            }
        }
        if self.is_marker(node) { Seen::Hidden } else { Seen::Present(node) }
    }

    /// `None` unless the key that `is_key` accepts may change without printed values.
    pub fn listing(self, is_key: &dyn Fn(&str) -> bool) -> Option<Listing> {
        let ListedKeys { keys, is_incomplete, .. } = &self.gaps?.listed;
        let listed = keys.iter().find(|(key, _)| is_key(key)).map(|(_, kind)| Listing::Listed(*kind));
        listed.or(is_incomplete.then_some(Listing::Unlisted))
    }

    /// Whether a value is missing, null or the empty string.
    pub fn is_unset(self, path: &Path) -> Truth {
        match self.at(path) {
            Seen::Present(node) => matches!(self.document.raw(node), "null" | "\"\"").into(),
            Seen::Absent => Truth::Yes,
            Seen::Hidden => Truth::Maybe,
        }
    }

    /// Whether a value is missing or contains only zero values, which providers store for values they cannot read.
    pub fn is_zero(self, path: &Path) -> Truth {
        let node = match self.at(path) {
            Seen::Present(node) => node,
            Seen::Absent => return Truth::Yes,
            Seen::Hidden => return Truth::Maybe,
        };

        let mut is_zero = if self.has_gap_within(node, path) { Truth::Maybe } else { Truth::Yes };
        for inner in self.document.descendants(node) {
            let is_zero_scalar = matches!(self.document.raw(inner), "null" | "false" | "0" | "\"\"");
            if self.is_marker(inner) {
                is_zero = Truth::Maybe;
            } else if !is_zero_scalar && !self.is_container(inner) {
                return Truth::No;
            }
        }
        is_zero
    }

    /// Whether the input hides a value, or a part of it.
    pub fn is_partial(self, path: &Path) -> bool {
        match self.at(path) {
            Seen::Present(node) => {
                let has_marker = self.gaps.is_some() && self.document.raw(node).contains(HIDDEN);
                has_marker || self.has_gap_within(node, path)
            }
            Seen::Absent => false,
            Seen::Hidden => true,
        }
    }

    /// Whether an object or list has hidden members, and no printed scalar at any depth.
    pub fn hides_all_members(self, path: &Path) -> bool {
        let Seen::Present(node) = self.at(path) else { return false };
        self.has_gap_within(node, path)
            && self.document.descendants(node).all(|inner| self.is_container(inner))
    }

    /// Whether a list is unset, or has no elements.
    pub fn is_empty_list(self, path: &Path) -> Truth {
        match self.at(path) {
            Seen::Present(node) if self.document.kind(node) == NodeKind::List => {
                let is_partial = self.gaps.is_some_and(|gaps| gaps.hides_children(path));
                match self.document.len(node) {
                    0 if is_partial => Truth::Maybe,
                    length => (length == 0).into(),
                }
            }
            Seen::Present(_) | Seen::Absent | Seen::Hidden => self.is_unset(path),
        }
    }

    /// Whether `parent` may hide the child at `steps`, which it does not show.
    fn may_hide(self, gaps: &Gaps, parent: NodeId, steps: &[Step]) -> bool {
        let is_added_or_removed = Path(steps.to_vec()).find(self.other).is_some();
        if is_added_or_removed || !self.is_container(parent) {
            return false;
        }

        let has_marker =
            self.document.kind(parent) == NodeKind::Map && self.document.member(parent, HIDDEN).is_some();
        has_marker || gaps.hides_children(&Path(steps[..steps.len() - 1].to_vec()))
    }

    fn has_gap_within(self, node: NodeId, path: &Path) -> bool {
        self.is_container(node) && self.gaps.is_some_and(|gaps| gaps.has_gap_within(path))
    }

    fn is_container(self, node: NodeId) -> bool {
        matches!(self.document.kind(node), NodeKind::List | NodeKind::Map)
    }

    fn is_marker(self, node: NodeId) -> bool {
        self.gaps.is_some() && is_marker(self.document.raw(node))
    }
}

/// Whether the JSON of a value is the marker, with or without a position.
pub fn is_marker(json: &str) -> bool {
    json.strip_prefix('"').is_some_and(|content| content.starts_with(HIDDEN))
}

#[cfg(test)]
mod tests {
    use super::*;
    use json_diff::json::{self, Limits};
    use json_diff::path::PathSyntax;

    fn path(text: &str) -> Path {
        Path::parse(text, PathSyntax::Own).unwrap()
    }

    fn document(text: &str) -> Document {
        json::read(text.replace('?', HIDDEN).as_str().into(), Limits::default()).unwrap()
    }

    #[test]
    fn a_missing_value_is_hidden_only_in_a_partial_container() {
        let old = document(r#"{"tags":{},"whole":{},"users":[],"ids":[],"rules":[{"?":"?0"}],"size":"?"}"#);
        let new = document(r#"{"tags":{"a":1},"whole":{},"users":["u"],"ids":[1],"rules":[{}],"name":"n"}"#);
        let gaps = Gaps {
            partial_objects: [path("tags")].into(),
            partial_lists: [path("users")].into(),
            ..Gaps::default()
        };
        let side = ResourceSide { document: &old, other: &new, gaps: Some(&gaps) };

        for hidden in ["zone", "tags.b", "users[1]", "rules[0].port", "size", "size.inner"] {
            assert_eq!(side.at(&path(hidden)), Seen::Hidden, "{hidden}");
        }
        for absent in ["name", "tags.a", "whole.b", "users[0]", "ids[1]"] {
            assert_eq!(side.at(&path(absent)), Seen::Absent, "{absent}");
        }

        let zeros = ["tags", "users", "rules", "whole", "ids"].map(|name| side.is_zero(&path(name)));
        assert_eq!(zeros, [Truth::Maybe, Truth::Maybe, Truth::Maybe, Truth::Yes, Truth::Yes]);
    }

    #[test]
    fn a_complete_input_hides_nothing() {
        let values = document(r#"{"size":"?"}"#);
        let side = ResourceSide { document: &values, other: &values, gaps: None };
        assert_eq!(side.at(&path("zone")), Seen::Absent);
        assert_eq!(side.is_zero(&path("size")), Truth::No);
    }
}
