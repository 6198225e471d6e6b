//! Traverses both documents together, skipping equal subtrees.
//!
//! ```text
//! old  {"tags": {"a": 1}, "size": 1.0, "ports": [80, 443],  "zone": "a"}
//! new  {"tags": {"a": 1}, "size": 1,   "ports": [80, 8443], "name": "web"}
//!
//! sites      update ports[1], delete zone, add name
//! unchanged  2 (tags, ports[0])
//! spelling   1 (size)
//! ```
//!
//! `find` starts with the two roots as an `OpenPair`: two values that are not yet known to be equal. `Walk` keeps such pairs on a
//! stack instead of recursing, and `look_into` handles one at a time:
//!
//! 1. `map` pairs members by key. `list` pairs elements by position, and with `ListMode::Shifts` pairs them again by content if
//!    they may have shifted. Lists with hidden elements are paired as the plan text printed them.
//! 2. `one` makes a site of a child that only one side has. `both` compares the bytes of a shared child, and skips it if they are
//!    identical, as for `tags`. Otherwise the child is opened, and `same_until` records the prefix that need not be compared
//!    again.
//! 3. `leaf` compares scalars by value, so `1.0` equals `1`.
//! 4. `leave_special` collapses the sites inside a Pulumi special value, such as a secret, into one.
//!
//! Invariants: the walk is linear in the input size, however deep the nesting. Identical bytes prove equality only if they
//! contain nothing opaque (`has_opaque`): two unknown values, or two `"[secret]"` placeholders, are still a site.

use super::content_pairing::PairedElement;
use super::document_pairs::PathId;
use super::gaps::{must_keep_indexes, pair_as_printed};
use super::list_matching::{ListMode, match_elements};
use super::members::{MatchState, PairedMembers};
use super::path_tree::{NodePair, PathPart, PathTree, new_key, old_key};
use super::{DocumentRefs, Side, SideNode};
use crate::json::{Document, Member, Node, NodeId, NodeKind};
use crate::kinds::{ChangeKind, Dialect};
use crate::pulumi_value;

/// Nested lists are matched once per level. This limit on passes over the documents keeps the walk linear.
const MAX_MATCHING_PASSES: u64 = 8;

/// A location where two documents differ, or where identical JSON does not imply equality.
#[derive(Clone, Copy, Debug)]
pub struct DiffSite {
    pub path: PathId,
    /// In the Pulumi dialect, a null member counts as absent.
    pub kind: ChangeKind,
}

/// The result of diffing two documents.
#[derive(Debug, Default)]
pub struct FoundSites {
    /// In the order of the old document; added members after the others of their object.
    pub sites: Vec<DiffSite>,
    /// The number of equal values, counting only the outermost ones.
    pub unchanged: u32,
    /// Equal scalars that differ in notation.
    pub spelling: u32,
    /// Duplicate keys in the visited objects.
    pub repeated_keys: Vec<SideNode>,
    /// Lists that were not compared by position.
    pub shifts: Vec<PathId>,
}

/// Finds every site where `new` differs from `old`, and its path. Linear in the input size.
pub fn find(documents: DocumentRefs, dialect: Dialect, lists: ListMode) -> (FoundSites, PathTree) {
    let (old, new) = (documents.old.root(), documents.new.root());
    let mut paths = PathTree::new(NodePair::both(old, new));
    let mut walk = Walk::new(documents, dialect, &mut paths);
    walk.lists = lists;
    walk.open.push(OpenPair::new(PathId::ROOT, old, new).into());
    (walk.run(), paths)
}

/// Returns the paths of equal values, regardless of notation: those that [`find`] counts.
pub fn find_same(documents: DocumentRefs, dialect: Dialect, lists: ListMode) -> (Vec<PathId>, PathTree) {
    let (old, new) = (documents.old.root(), documents.new.root());
    let mut paths = PathTree::new(NodePair::both(old, new));
    let mut walk = Walk::new(documents, dialect, &mut paths);
    (walk.lists, walk.same) = (lists, Some(Vec::new()));
    walk.open.push(OpenPair::new(PathId::ROOT, old, new).into());
    let same = walk.walked().same.unwrap_or_default();
    (same, paths)
}

/// Finds the sites in two values, at paths below `base`.
pub fn find_below(
    documents: DocumentRefs,
    dialect: Dialect,
    paths: &mut PathTree,
    base: PathId,
    old: NodeId,
    new: NodeId,
) -> FoundSites {
    let mut walk = Walk::new(documents, dialect, paths);
    walk.open.push(OpenPair::new(base, old, new).into());
    walk.run()
}

/// Finds the sites inside two lists or two objects, whether or not they are special values.
pub fn find_inside(
    documents: DocumentRefs,
    old: NodeId,
    new: NodeId,
    dialect: Dialect,
    paths: &mut PathTree,
) -> FoundSites {
    let open = OpenPair::new(PathId::ROOT, old, new);
    let mut walk = Walk::new(documents, dialect, paths);
    match documents.old.kind(old) {
        NodeKind::Map => walk.map(open),
        _ => walk.list(open),
    }
    walk.run()
}

/// Two values not yet known to be equal.
#[derive(Clone, Copy)]
struct OpenPair {
    path: PathId,
    old: NodeId,
    new: NodeId,
    /// The offsets up to which both inputs are known to be identical, so that children can skip that prefix.
    same_until: [u32; 2],
}

impl OpenPair {
    fn new(path: PathId, old: NodeId, new: NodeId) -> OpenPair {
        OpenPair { path, old, new, same_until: [0, 0] }
    }
}

enum WalkStep {
    /// A pair to compare.
    Both(OpenPair),
    /// A known site.
    Site(DiffSite),
    /// The end of a special value. Sites found since `before` are inside it.
    Special { open: OpenPair, before: FoundBefore },
}

/// The counts before entering a special value.
#[derive(Clone, Copy)]
struct FoundBefore {
    sites: usize,
    unchanged: u32,
    spelling: u32,
    same: usize,
}

impl From<OpenPair> for WalkStep {
    fn from(open: OpenPair) -> Self {
        WalkStep::Both(open)
    }
}

struct Walk<'d, 'p> {
    documents: DocumentRefs<'d>,
    dialect: Dialect,
    paths: &'p mut PathTree,
    lists: ListMode,
    /// How many bytes of lists were matched so far.
    matched_bytes: u64,
    found: FoundSites,
    /// Paths of equal values, if requested.
    same: Option<Vec<PathId>>,
    open: Vec<WalkStep>,
    members: PairedMembers,
}

impl<'d, 'p> Walk<'d, 'p> {
    fn new(documents: DocumentRefs<'d>, dialect: Dialect, paths: &'p mut PathTree) -> Self {
        Walk {
            documents,
            dialect,
            paths,
            found: FoundSites::default(),
            lists: ListMode::Positions,
            matched_bytes: 0,
            same: None,
            open: Vec::with_capacity(32),
            members: PairedMembers::default(),
        }
    }

    fn run(self) -> FoundSites {
        self.walked().found
    }

    fn walked(mut self) -> Self {
        loop {
            match self.open.pop() {
                Some(WalkStep::Both(open)) => self.look_into(open),
                Some(WalkStep::Site(site)) => self.found.sites.push(site),
                Some(WalkStep::Special { open, before }) => self.leave_special(open, before),
                None => return self,
            }
        }
    }

    fn look_into(&mut self, open: OpenPair) {
        let DocumentRefs { old, new } = self.documents;
        let (a, b) = (old.node(open.old), new.node(open.new));
        match (a.kind, b.kind) {
            (NodeKind::Map, NodeKind::Map)
                if (a.has_mark || b.has_mark)
                    && (pulumi_value::is_special(old, open.old)
                        || pulumi_value::is_special(new, open.new)) =>
            {
                let found = &self.found;
                let before = FoundBefore {
                    sites: found.sites.len(),
                    unchanged: found.unchanged,
                    spelling: found.spelling,
                    same: self.same.as_ref().map_or(0, Vec::len),
                };
                self.open.push(WalkStep::Special { open, before });
                self.map(open);
            }
            (NodeKind::Map, NodeKind::Map) => self.map(open),
            (NodeKind::List, NodeKind::List) => self.list(open),
            _ => self.leaf(open),
        }
    }

    /// A special value is one site, however many sites inside it differ.
    fn leave_special(&mut self, open: OpenPair, before: FoundBefore) {
        let DocumentRefs { old, new } = self.documents;
        let is_unknown = pulumi_value::is_unknown(old, open.old) || pulumi_value::is_unknown(new, open.new);
        let differs = is_unknown
            || pulumi_value::has_unknown_id(old, open.old)
            || pulumi_value::is_not_a_number(old, open.old)
            || self.found.sites.len() > before.sites;
        self.found.sites.truncate(before.sites);
        self.found.unchanged = before.unchanged;
        self.found.spelling = before.spelling;
        if let Some(same) = &mut self.same {
            same.truncate(before.same);
        }
        if differs {
            self.push_update(open);
        } else {
            self.unchanged(open.path);
        }
    }

    fn unchanged(&mut self, path: PathId) {
        self.found.unchanged += 1;
        self.same.iter_mut().for_each(|same| same.push(path));
    }

    /// Visits the old members in order, then the added ones in order.
    fn map(&mut self, open: OpenPair) {
        let first = self.open.len();
        self.members.pair(self.documents, open.old, open.new);

        for index in 0..self.members.olds.len() {
            let old = self.members.olds[index].member;
            match self.members.olds[index].state {
                MatchState::With(new) if self.dialect == Dialect::Json => {
                    self.both(open, old.value, new.value, new_key(new.key));
                }
                MatchState::With(new) => self.member(open, Some(old), Some(new)),
                MatchState::Alone => self.member(open, Some(old), None),
                MatchState::Shadowed => {
                    self.found.repeated_keys.push(SideNode { side: Side::Old, node: old.key });
                }
            }
        }

        for index in 0..self.members.news.len() {
            let new = self.members.news[index].member;
            match self.members.news[index].state {
                MatchState::With(_) => {}
                MatchState::Alone => self.member(open, None, Some(new)),
                MatchState::Shadowed => {
                    self.found.repeated_keys.push(SideNode { side: Side::New, node: new.key });
                }
            }
        }

        self.reverse_from(first);
    }

    /// Reverses a container's steps, so that the stack pops them in order.
    fn reverse_from(&mut self, first: usize) {
        self.open[first..].reverse();
    }

    /// Compares one member of two objects. Except in plain JSON, a null member counts as absent.
    #[inline]
    fn member(&mut self, parent: OpenPair, old: Option<Member>, new: Option<Member>) {
        let is_value = |document: &Document, member: Option<Member>| {
            member.is_some_and(|member| {
                self.dialect == Dialect::Json || document.kind(member.value) != NodeKind::Null
            })
        };

        match (is_value(self.documents.old, old), is_value(self.documents.new, new), old, new) {
            (true, true, Some(old), Some(new)) => self.both(parent, old.value, new.value, new_key(new.key)),
            (false, false, old, new) => {
                self.found.unchanged += 1;
                let key = new.map(|new| new_key(new.key)).or(old.map(|old| old_key(old.key)));
                self.record(
                    parent,
                    key,
                    NodePair { old: old.map(|old| old.value), new: new.map(|new| new.value) },
                );
            }
            (_, is_new, old, new) => {
                let Some(part) = new.map(|new| new_key(new.key)).or(old.map(|old| old_key(old.key))) else {
                    return;
                };
                let value = |member: Option<Member>| member.map(|member| member.value);
                self.one(parent, part, is_new, NodePair { old: value(old), new: value(new) });
            }
        }
    }

    fn list(&mut self, open: OpenPair) {
        if let Some(elements) = pair_as_printed(self.documents, open.old, open.new) {
            return self.list_with_gaps(open, elements);
        }

        let (first, paths, unchanged) = (self.open.len(), self.paths.mark(), self.found.unchanged);
        let same = self.same.as_ref().map_or(0, Vec::len);
        let may_shift = self.elements_by_position(open) && self.lists == ListMode::Shifts;
        if let Some(elements) = may_shift.then(|| self.matched_elements(open)).flatten() {
            self.open.truncate(first);
            self.paths.rewind(paths);
            self.same.iter_mut().for_each(|paths| paths.truncate(same));
            self.found.unchanged = unchanged;
            self.found.shifts.push(open.path);
            for (index, values) in elements {
                self.element(open, index, values);
            }
        }
        self.reverse_from(first);
    }

    #[cold]
    fn list_with_gaps(&mut self, open: OpenPair, elements: Vec<PairedElement>) {
        // Beside an addition or a removal, an index can name different elements on the two sides.
        let is_shifted = elements.len() > 1 && must_keep_indexes(self.documents, open.old, open.new);
        if is_shifted && self.lists == ListMode::Shifts {
            self.found.shifts.push(open.path);
        }

        let first = self.open.len();
        for element in elements {
            self.element(open, element.index, element.values);
        }
        self.reverse_from(first);
    }

    /// Returns whether elements may have shifted: two neighbors differ, or the lengths and a shared position do.
    fn elements_by_position(&mut self, open: OpenPair) -> bool {
        let DocumentRefs { old, new } = self.documents;
        let (mut olds, mut news) = (old.elements(open.old), new.elements(open.new));
        let (mut last_edit, mut may_shift) = (None, false);
        for index in 0..old.len(open.old).max(new.len(open.new)) {
            let (values, pending) = (NodePair { old: olds.next(), new: news.next() }, self.open.len());
            self.element(open, index, values);
            if values.old.is_none() || values.new.is_none() {
                may_shift = last_edit.is_some();
            } else if self.open.len() > pending {
                may_shift |= last_edit.replace(index).is_some_and(|last| last + 1 == index);
            }
        }
        may_shift
    }

    fn matched_elements(&mut self, open: OpenPair) -> Option<Vec<(u32, NodePair)>> {
        let DocumentRefs { old, new } = self.documents;
        let size = |a, b| u64::from(old.node(a).text_length()) + u64::from(new.node(b).text_length());
        self.matched_bytes += size(open.old, open.new);
        if self.matched_bytes > MAX_MATCHING_PASSES * size(old.root(), new.root()) {
            return None;
        }
        match_elements(self.documents, open.old, open.new)
    }

    fn element(&mut self, list: OpenPair, index: u32, values: NodePair) {
        match (values.old, values.new) {
            (Some(old), Some(new)) => self.both(list, old, new, PathPart::Index(index)),
            (_, new) => self.one(list, PathPart::Index(index), new.is_some(), values),
        }
    }

    /// Counts a shared child as unchanged, or queues it for comparison.
    fn both(&mut self, parent: OpenPair, old: NodeId, new: NodeId, part: PathPart) {
        let documents = self.documents;
        let (old_node, new_node) = (documents.old.node(old), documents.new.node(new));
        let prefix = match known_prefix(parent, old_node, new_node) {
            0 => documents.common_prefix(old_node.span, new_node.span),
            known => known,
        };

        let is_same = prefix == old_node.text_length();
        if is_same && !(old_node.has_mark && pulumi_value::has_opaque(documents.old, old)) {
            self.found.unchanged += 1;
            return self.record(parent, Some(part), NodePair::both(old, new));
        }

        let path = self.paths.below(parent.path, part, NodePair::both(old, new));
        // Strings without escapes differ if their bytes do.
        let has_one_spelling = old_node.kind == NodeKind::String && !old_node.escaped && !new_node.escaped;
        self.open.push(if has_one_spelling {
            WalkStep::Site(DiffSite { path, kind: ChangeKind::Update })
        } else {
            WalkStep::Both(OpenPair {
                path,
                old,
                new,
                same_until: [old_node.span.start + prefix, new_node.span.start + prefix],
            })
        });
    }

    /// Records an unchanged child, if requested.
    #[inline(always)]
    fn record(&mut self, parent: OpenPair, part: Option<PathPart>, values: NodePair) {
        if let (Some(same), Some(part)) = (&mut self.same, part) {
            same.push(self.paths.below(parent.path, part, values));
        }
    }

    /// An added or deleted child.
    #[inline]
    fn one(&mut self, parent: OpenPair, part: PathPart, is_new: bool, values: NodePair) {
        let kind = if is_new { ChangeKind::Add } else { ChangeKind::Delete };
        let path = self.paths.below(parent.path, part, values);
        self.open.push(WalkStep::Site(DiffSite { path, kind }));
    }

    fn leaf(&mut self, open: OpenPair) {
        let DocumentRefs { old, new } = self.documents;
        if !same_scalar(self.documents, open.old, open.new) || pulumi_value::has_opaque(old, open.old) {
            self.push_update(open);
        } else if old.bytes(open.old) == new.bytes(open.new) {
            self.unchanged(open.path);
        } else {
            self.found.spelling += 1;
            self.same.iter_mut().for_each(|same| same.push(open.path));
        }
    }

    #[inline]
    fn push_update(&mut self, open: OpenPair) {
        self.found.sites.push(DiffSite { path: open.path, kind: ChangeKind::Update });
    }
}

/// Whether two values are equal scalars, regardless of notation.
#[inline]
fn same_scalar(documents @ DocumentRefs { old, new }: DocumentRefs, a: NodeId, b: NodeId) -> bool {
    match (old.kind(a), new.kind(b)) {
        (NodeKind::String, NodeKind::String) => documents.have_same_content(old.span(a), new.span(b)),
        (NodeKind::Number, NodeKind::Number) => pulumi_value::same_number(old.raw(a), new.raw(b)),
        (NodeKind::List | NodeKind::Map, _) => false,
        (a, b) => a == b,
    }
}

/// How many leading bytes of two children lie in their parents' common prefix.
#[inline(always)]
fn known_prefix(parent: OpenPair, old: Node, new: Node) -> u32 {
    let known = parent.same_until[0].saturating_sub(old.span.start);
    let is_aligned = known == parent.same_until[1].saturating_sub(new.span.start);
    if is_aligned && old.text_length() == new.text_length() { known.min(old.text_length()) } else { 0 }
}

#[cfg(test)]
mod tests {
    use super::super::{DocumentPairs, PairId, Side};
    use super::*;
    use crate::json::Limits;
    use proptest::prelude::*;
    use serde_json::Value as Json;
    use std::rc::Rc;

    fn document(text: &str) -> Document {
        pulumi_value::read(text.as_bytes().to_vec(), Limits::default()).unwrap()
    }

    fn found(old: &str, new: &str, dialect: Dialect) -> (DocumentPairs, FoundSites, PathTree) {
        let pairs = DocumentPairs::new(Rc::new(document(old)), Rc::new(document(new)), dialect);
        let (found, paths) = find(pairs.documents(PairId::MAIN), dialect, ListMode::Positions);
        (pairs, found, paths)
    }

    /// Every site as `KIND PATH`.
    fn sites(old: &str, new: &str, dialect: Dialect) -> Vec<String> {
        let (pairs, found, paths) = found(old, new, dialect);
        let spelled = |site: &DiffSite| format!("{:?} {}", site.kind, paths.path(&pairs, site.path));
        found.sites.iter().map(spelled).collect()
    }

    #[test]
    fn finds_each_difference_once() {
        let table: [(&str, &str, &[&str]); 18] = [
            ("{}", "{}", &[]),
            ("{\"a\":1}", "{\"a\":2}", &["Update a"]),
            ("{\"a\":1}", "{\"a\":1.0}", &[]),
            ("{\"a\":\"x\"}", "{\"a\":\"\\u0078\"}", &[]),
            ("{\"a\":9007199254740993}", "{\"a\":9007199254740992}", &["Update a"]),
            ("{\"a\":1,\"b\":2}", "{ \"b\": 2, \"a\": 1 }", &[]),
            ("{\"a\":1,\"b\":2,\"c\":3}", "{\"c\":3,\"x\":1,\"a\":2}", &["Update a", "Delete b", "Add x"]),
            ("{\"a\":{\"b\":[1,2,3]}}", "{\"a\":{\"b\":[1,9]}}", &["Update a.b[1]", "Delete a.b[2]"]),
            ("[1,23]", "[12,3]", &["Update [0]", "Update [1]"]),
            ("{\"a\":[]}", "{\"a\":{}}", &["Update a"]),
            ("{\"a\":\"1\"}", "{\"a\":1}", &["Update a"]),
            ("{\"a\":null}", "{}", &["Delete a"]),
            ("{\"a\":1,\"a\":2}", "{\"a\":2}", &[]),
            ("{\"a\":1,\"a\":2}", "{\"a\":1}", &["Update a"]),
            (
                "{\"__proto__\":1,\"constructor\":2}",
                "{\"__proto__\":2}",
                &["Update __proto__", "Delete constructor"],
            ),
            (
                "{\"\":1,\"a.b\":1,\"a[0]\":1,\"a\\\"b\":1}",
                "{\"\":2,\"a.b\":2,\"a[0]\":2,\"a\\\"b\":2}",
                &["Update [\"\"]", "Update [\"a.b\"]", "Update [\"a[0]\"]", "Update [\"a\\\"b\"]"],
            ),
            ("{\"a\":\"[secret]\",\"b\":1}", "{\"a\":\"[secret]\",\"b\":1}", &["Update a"]),
            (
                "[1,\"04da6b54-80e4-46f7-96ec-b56ff0331ba9\"]",
                "[1,\"04da6b54-80e4-46f7-96ec-b56ff0331ba9\"]",
                &["Update [1]"],
            ),
        ];
        for (old, new, expected) in table {
            assert_eq!(sites(old, new, Dialect::Json), expected, "{old} {new}");
        }
    }

    #[test]
    fn null_is_missing_for_pulumi_inside_objects_only() {
        let table: [(&str, &str, &[&str]); 5] = [
            ("{\"a\":null}", "{}", &[]),
            ("{}", "{\"a\":null}", &[]),
            ("{\"a\":null}", "{\"a\":1}", &["Add a"]),
            ("{\"a\":{\"b\":1}}", "{\"a\":{\"b\":null}}", &["Delete a.b"]),
            ("[null]", "[1]", &["Update [0]"]),
        ];
        for (old, new, expected) in table {
            assert_eq!(sites(old, new, Dialect::Pulumi), expected, "{old} {new}");
        }
    }

    #[test]
    fn counts_what_it_skips() {
        let (old, new) = (
            document("{\"a\":1,\"b\":{\"c\":1,\"d\":2,\"e\":3.0},\"f\":[1]}"),
            document("{\"a\":1,\"b\":{\"c\":1,\"d\":3,\"e\":3},\"f\":[1]}"),
        );
        let (found, _) = find(DocumentRefs { old: &old, new: &new }, Dialect::Json, ListMode::Positions);
        assert_eq!((found.sites.len(), found.unchanged, found.spelling), (1, 3, 1));
    }

    #[test]
    fn reports_repeated_keys_where_it_looks() {
        let (old, new) = (
            document("{\"a\":1,\"b\":{\"x\":1,\"x\":1},\"a\":2}"),
            document("{\"a\":3,\"b\":{\"x\":1,\"x\":1}}"),
        );
        let (found, _) = find(DocumentRefs { old: &old, new: &new }, Dialect::Json, ListMode::Positions);
        let spans: Vec<_> =
            found.repeated_keys.iter().map(|key| (key.side, old.span(key.node).start)).collect();
        assert_eq!(spans, [(Side::Old, 1)], "the repeated x is equal on both sides and costs nothing");
    }

    /// Comparing the same bytes at every level would take minutes here.
    #[test]
    fn a_long_text_deep_inside_is_compared_once() {
        let text =
            |last: char| format!("{}\"{}{last}\"{}", "[".repeat(999), "x".repeat(9_000_000), "]".repeat(999));
        let (old, new) = (document(&text('a')), document(&text('b')));
        assert_eq!(
            find(DocumentRefs { old: &old, new: &new }, Dialect::Json, ListMode::Positions).0.sites.len(),
            1
        );
    }

    /// A reference implementation over `serde_json` values.
    fn naive(old: &Json, new: &Json, path: &str, out: &mut Vec<String>) {
        match (old, new) {
            (Json::Object(old), Json::Object(new)) => {
                for key in old.keys().chain(new.keys().filter(|key| !old.contains_key(*key))) {
                    let path = format!("{path}/{key}");
                    match (old.get(key), new.get(key)) {
                        (Some(old), Some(new)) => naive(old, new, &path, out),
                        (Some(_), None) => out.push(format!("Delete {path}")),
                        _ => out.push(format!("Add {path}")),
                    }
                }
            }
            (Json::Array(old), Json::Array(new)) => {
                for index in 0..old.len().max(new.len()) {
                    let path = format!("{path}/{index}");
                    match (old.get(index), new.get(index)) {
                        (Some(old), Some(new)) => naive(old, new, &path, out),
                        (Some(_), None) => out.push(format!("Delete {path}")),
                        _ => out.push(format!("Add {path}")),
                    }
                }
            }
            _ if old == new => {}
            _ => out.push(format!("Update {path}")),
        }
    }

    fn json() -> impl Strategy<Value = Json> {
        let leaf = prop_oneof![
            Just(Json::Null),
            any::<bool>().prop_map(Json::from),
            (0..4_i32).prop_map(Json::from),
            "[a\"\\\\é]{0,3}".prop_map(Json::from),
        ];
        leaf.prop_recursive(4, 40, 5, |inner| {
            prop_oneof![
                proptest::collection::vec(inner.clone(), 0..5).prop_map(Json::from),
                proptest::collection::vec(("[a-e]", inner), 0..5)
                    .prop_map(|members| members.into_iter().collect::<Json>()),
            ]
        })
    }

    proptest! {
        #[test]
        fn agrees_with_a_naive_differ(old in json(), new in json(), pretty in any::<bool>()) {
            let new_text = if pretty { serde_json::to_string_pretty(&new) } else { serde_json::to_string(&new) }.unwrap();
            let (pairs, found, paths) = found(&old.to_string(), &new_text, Dialect::Json);
            let mut ours: Vec<String> = found.sites.iter().map(|site| {
                let steps = paths.path(&pairs, site.path).0;
                let path: String = steps.iter().map(|step| match step {
                    crate::path::Step::Key(key) => format!("/{key}"),
                    step => format!("/{}", crate::path::Path(vec![step.clone()]).to_string().trim_matches(['[', ']'])),
                }).collect();
                format!("{:?} {path}", site.kind)
            }).collect();
            let mut theirs = Vec::new();
            naive(&old, &new, "", &mut theirs);
            ours.sort();
            theirs.sort();
            prop_assert_eq!(ours, theirs);
        }

        #[test]
        fn a_document_does_not_differ_from_itself(value in json()) {
            let (compact, pretty) = (document(&value.to_string()), document(&serde_json::to_string_pretty(&value).unwrap()));
            prop_assert_eq!(find(DocumentRefs { old: &compact, new: &pretty }, Dialect::Json, ListMode::Positions).0.sites.len(), 0);
        }
    }
}
