//! Finds a resource inside a wrapper of any shape.
//!
//! `{"DBInstances": [{"Engine": …, "Port": …}]}` and `{"engine": …, "port": …}` have no top-level key in common, so the nested object
//! that shares the most keys with the other document, `DBInstances[0]`, takes the wrapper's place.

use super::{AlignedPair, JsonEdit, NEW, OLD};
use crate::providers::facts::TypeFacts;
use crate::providers::quirks::fold_name;
use json_diff::diagnostic::Code;
use json_diff::json::NodeKind;
use json_diff::path::{Path, Step};
use json_diff::sort::{Gather, Order};
use resource_diff::syntax::cursor::Cursor;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::ops::Range;

/// The deepest object that can be the resource.
const MAX_WRAPPER_DEPTH: usize = 6;

/// Values that are nested more deeply count as different. The limit bounds recursion.
const MAX_VALUE_DEPTH: usize = 50;

/// Two smaller documents can have no key in common because of an ordinary edit.
const MIN_UNRELATED_KEYS: usize = 3;

/// The members of an object, by a name that is the same in every spelling.
type FoldedMembers<'d> = BTreeMap<String, Cursor<'d>>;

struct NestedObject<'d> {
    side: usize,
    path: Path,
    value: Cursor<'d>,
    /// The members that the other document also has.
    shared: FoldedMembers<'d>,
    /// Whether it or an object around it is tainted.
    is_tainted: bool,
}

impl NestedObject<'_> {
    /// Whether it has clearly more in common with the other document than the top level has, and a third of the keys of one of them.
    fn fits(&self, other_keys: usize, shared_at_top: usize) -> bool {
        let shared = self.shared.len();
        let own_keys = self.value.entries().len();
        shared > 2 * shared_at_top && shared >= other_keys.min(2) && 3 * shared >= own_keys.min(other_keys)
    }

    /// Whether it is its document's only member, and shares a key with the other document whose values are nonempty strings.
    /// A shared flag or number is too common: `{"publicAccess": {"enabled": true}}` is an added setting.
    fn is_sole_wrapper(&self, root: Cursor, other: &FoldedMembers) -> bool {
        let is_name = |value: &Cursor| value.str().is_some_and(|text| !text.is_empty());
        let is_only_member = root.is_map() && root.length() == 1 && self.path.0.len() == 1;
        is_only_member
            && self.shared.iter().any(|(key, value)| is_name(value) && other.get(key).is_some_and(is_name))
    }

    fn contradicts(&self, best: &NestedObject) -> bool {
        let differs = |(name, value): (&String, &Cursor)| {
            best.shared.get(name).is_some_and(|other| !are_equal(*value, *other, MAX_VALUE_DEPTH))
        };
        // An object inside `best` is just one of the resource's values, so it never counts as a rival.
        self.side == best.side
            && !best.path.contains(&self.path)
            && 2 * self.shared.len() >= best.shared.len()
            && self.shared.iter().any(differs)
    }
}

/// The object at `outer.inner`, or else at `inner`, unless it is empty.
fn object_at<'d>(roots: [Cursor<'d>; 2], side: usize, [outer, inner]: [&str; 2]) -> Option<NestedObject<'d>> {
    let (keys, value) = match roots[side].get(outer).and_then(|object| object.get(inner)) {
        Some(value) => (vec![outer, inner], value),
        None => (vec![inner], roots[side].get(inner)?),
    };
    if !value.is_map() || value.length() == 0 {
        return None;
    }

    let path = Path(keys.into_iter().map(|key| Step::Key(key.to_owned())).collect());
    Some(NestedObject { side, path, value, shared: BTreeMap::new(), is_tainted: false })
}

impl AlignedPair {
    /// Replaces a wrapper with the object that fits the other document, or records why the documents cannot be aligned.
    pub(super) fn descend(&mut self, facts: Option<&TypeFacts>) {
        let documents = self.documents.clone();
        let roots = documents.each_ref().map(|document| Cursor::root(document));
        let members = roots.map(folded_members);
        let shared_at_top = members[OLD].keys().filter(|name| members[NEW].contains_key(*name)).count();

        let mut objects = nested_objects(OLD, roots[OLD], &members[NEW], facts);
        objects.extend(nested_objects(NEW, roots[NEW], &members[OLD], facts));
        let fits = |object: &&NestedObject| {
            let shared_at_top = if is_list_of_one(roots[object.side]) { 0 } else { shared_at_top };
            let other = &members[1 - object.side];
            object.fits(other.len(), shared_at_top) || object.is_sole_wrapper(roots[object.side], other)
        };
        let fitting: Vec<&NestedObject> = objects.iter().filter(fits).collect();

        // In a tie, the outermost object wins.
        let Some(best) = fitting.iter().rev().max_by_key(|object| object.shared.len()) else {
            if are_unrelated(roots, shared_at_top, facts) {
                self.give_up(OLD, "they have almost no keys in common");
            }
            return;
        };

        if best.is_tainted {
            self.give_up(best.side, "this resource is marked for replacement, whatever its attributes are");
        } else if let Some(rival) = fitting.iter().find(|object| object.contradicts(best)) {
            let (first, second) = (&best.path, &rival.path);
            self.give_up(
                best.side,
                &format!("both `{first}` and `{second}` fit the other document, and their values differ"),
            );
        } else {
            let around =
                objects.iter().filter(|object| object.side == best.side && !best.path.contains(&object.path));
            self.skipped_names = around.flat_map(|object| object.shared.keys().cloned()).gather();
            self.lift(roots[best.side], best, &members[1 - best.side]);
        }
    }

    /// Compares the state that Crossplane observed, `status.atProvider`, with the desired one, `spec.forProvider`. Either may lack its
    /// outer key. No general rule unwraps both sides, because it would equate `allow` with `deny`. Returns `None` for other documents.
    pub(super) fn unwrap_crossplane(&mut self) -> Option<()> {
        const OBSERVED: [&str; 2] = ["status", "atProvider"];
        const DESIRED: [&str; 2] = ["spec", "forProvider"];

        let documents = self.documents.clone();
        let roots = documents.each_ref().map(|document| Cursor::root(document));
        let objects = [object_at(roots, OLD, OBSERVED)?, object_at(roots, NEW, DESIRED)?];
        let has_desired = |object: Cursor| object.has(DESIRED[1]);
        if has_desired(roots[OLD]) || roots[OLD].get(DESIRED[0]).is_some_and(has_desired) {
            return None;
        }
        for object in &objects {
            self.lift(roots[object.side], object, &BTreeMap::new())?;
        }
        self.stated = None;
        Some(())
    }

    /// Reduces a document to a nested object, and to the top-level keys that the other document has and that object lacks.
    fn lift(&mut self, root: Cursor, object: &NestedObject, other: &FoldedMembers) -> Option<()> {
        let NestedObject { side, path, value, shared, .. } = object;
        let mut kept = Vec::new();
        let mut outer_keys = Vec::new();
        for (key, member) in root.entries() {
            let name = fold_name(&key.str()?);
            if other.contains_key(&name) && !shared.contains_key(&name) {
                kept.push(key.range().start..member.range().end);
                outer_keys.push(key.text()?);
            }
        }
        kept.push(value.range().start + 1..value.range().end - 1);
        self.remember_names(*side, path);
        self.edit(*side, keeping_members(root.range(), kept))?;

        let compared = if outer_keys.is_empty() { "is" } else { "and the shared top-level keys are" };
        let message =
            format!("only `{path}` {compared} compared, because the documents have different shapes");
        self.report(*side, Code::WrapperSkipped, message);

        if *side == NEW {
            self.new_root.0.extend(path.0.iter().cloned());
            self.outer_keys = outer_keys;
        } else {
            self.old_root.0.extend(path.0.iter().cloned());
        }
        self.moves.push((path.clone(), Path::default()));
        Some(())
    }

    fn give_up(&mut self, side: usize, reason: &str) {
        self.report(side, Code::ShapesDiffer, format!("the documents cannot be aligned: {reason}"));
    }
}

/// Whether an object inside `wrapper` fits `other`.
pub(super) fn wraps(wrapper: Cursor, other: Cursor) -> bool {
    let other = folded_members(other);
    nested_objects(OLD, wrapper, &other, None).iter().any(|each| each.fits(other.len(), 0))
}

/// A Kubernetes list has `apiVersion`, `kind` and `metadata` of its own, which say nothing about its item.
fn is_list_of_one(root: Cursor) -> bool {
    root.text_of("kind").is_some_and(|kind| kind.ends_with("List")) && root.elements_of("items").len() == 1
}

fn folded_members(object: Cursor) -> FoldedMembers {
    object.members().map(|(key, value)| (fold_name(&key), value)).gather()
}

/// The objects that share a key with the other document, outermost first. A key that both documents or the type have is no wrapper.
fn nested_objects<'d>(
    side: usize,
    root: Cursor<'d>,
    other: &FoldedMembers,
    facts: Option<&TypeFacts>,
) -> Vec<NestedObject<'d>> {
    let is_attribute = |key: &str| {
        other.contains_key(&fold_name(key)) || facts.is_some_and(|facts| facts.root.child(key).is_some())
    };

    let mut found = Vec::new();
    let top = NestedObject {
        side,
        path: Path::default(),
        value: root,
        shared: BTreeMap::new(),
        is_tainted: is_tainted(root),
    };
    let mut pending = VecDeque::from([top]);
    while let Some(parent) = pending.pop_front() {
        let depth = parent.path.0.len();
        let members = parent.value.members().filter(|(key, _)| depth > 0 || !is_attribute(key));
        let elements = (0..).map(Step::Index).zip(parent.value.elements());
        for (step, value) in members.map(|(key, value)| (Step::Key(key), value)).chain(elements) {
            // Do not descend into a Pulumi secret: taking an object out of it would reveal that object.
            if depth < MAX_WRAPPER_DEPTH && value.is_container() && !parent.value.is_special() {
                let mut shared = folded_members(value);
                shared.retain(|name, _| other.contains_key(name));
                let path = parent.path.join(step);
                pending.push_back(NestedObject {
                    side,
                    path,
                    value,
                    shared,
                    is_tainted: parent.is_tainted || is_tainted(value),
                });
            }
        }

        if !parent.shared.is_empty() {
            found.push(parent);
        }
    }
    found
}

fn are_unrelated(roots: [Cursor; 2], shared: usize, facts: Option<&TypeFacts>) -> bool {
    let Some(facts) = facts else {
        let [old, new] = roots.map(|root| root.entries().len());
        return shared == 0 && old.min(new) > 0 && old.max(new) >= MIN_UNRELATED_KEYS;
    };
    roots.into_iter().any(|root| {
        let keys: BTreeSet<String> = root.members().map(|(key, _)| key).gather();
        let attributes = keys.iter().filter(|key| facts.has_attribute(key)).count();
        let has_mostly_foreign_keys = shared <= 1 && 2 * shared.max(attributes) < keys.len();
        root.kind() == NodeKind::List || has_mostly_foreign_keys
    })
}

/// The edits that turn a container into an object with only the members at `kept`.
fn keeping_members(container: Range<usize>, mut kept: Vec<Range<usize>>) -> Vec<JsonEdit> {
    kept.order_by_key(|range| range.start);
    let mut edits = Vec::new();
    let mut end = container.start;
    for range in kept {
        let separator = if edits.is_empty() { "{" } else { "," };
        edits.push((end..range.start, separator.to_owned()));
        end = range.end;
    }
    edits.push((end..container.end, "}".to_owned()));
    edits
}

/// Disregards whitespace and the order of keys.
fn are_equal(a: Cursor, b: Cursor, depth: usize) -> bool {
    if depth == 0 || !a.is_container() || a.kind() != b.kind() {
        return a.json() == b.json();
    }
    let b_members: BTreeMap<String, Cursor> = b.members().gather();
    a.elements().len() == b.elements().len()
        && a.elements().zip(b.elements()).all(|(a, b)| are_equal(a, b, depth - 1))
        && a.members().len() == b_members.len()
        && a.members().all(|(key, a)| b_members.get(&key).is_some_and(|b| are_equal(a, *b, depth - 1)))
}

/// Whether the wrapper records that the resource is replaced, whatever its attributes are.
pub(super) fn is_tainted(root: Cursor) -> bool {
    let has_status = |instance: Cursor| instance.text_of("status").as_deref() == Some("tainted");
    ["tainted", "taint", "pendingReplacement"].iter().any(|flag| root.flag(flag))
        || has_status(root)
        || root.elements_of("instances").any(has_status)
}
