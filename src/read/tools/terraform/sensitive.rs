//! Converts the masks `before_sensitive` and `after_sensitive` to paths, which cover both sides of a change.
//!
//! A path keeps its list index only if the marked element cannot be compared with one at an unmarked index. Otherwise the index
//! becomes a wildcard, which also hides the siblings.

use crate::read::tools::common::builder::PlanBuilder;
use json_diff::diagnostic::Span;
use json_diff::diff::{DocumentRefs, pair_by_content};
use json_diff::json::{self, NodeKind};
use json_diff::path::{Path, Step};
use json_diff::sort::{Gather, Order};
use resource_diff::syntax::cursor::Cursor;
use std::collections::BTreeSet;

/// Each mark searches its list, so more marks or elements than this get wildcards.
const MAX_FOLLOWED: usize = 64;

pub struct SensitiveMarks {
    pub paths: Vec<Path>,
    /// The top-level attributes that the sides mark differently.
    pub remarked: Vec<String>,
}

impl SensitiveMarks {
    /// Reads the masks of a `change` object.
    pub fn read(builder: &mut PlanBuilder, change: Cursor) -> SensitiveMarks {
        let [old, new] =
            ["before_sensitive", "after_sensitive"].map(|name| marked_paths(builder, change.span_of(name)));
        let [old_wide, new_wide] =
            [&old, &new].map(|side| side.iter().map(Path::with_wildcards).gather::<BTreeSet<_>>());
        let one_sided = old_wide
            .iter()
            .chain(&new_wide)
            .filter(|path| old_wide.contains(path) != new_wide.contains(path));
        let mut remarked: Vec<String> = one_sided.map(Path::first_name).collect();
        remarked.order();
        remarked.dedup();

        let has_index =
            old.iter().chain(&new).any(|path| path.0.iter().any(|step| matches!(step, Step::Index(_))));
        let values = if has_index && old.len() + new.len() <= MAX_FOLLOWED {
            ["before", "after"].map(|name| builder.read_part(change.span_of(name)?))
        } else {
            [None, None]
        };
        let [Some(before), Some(after)] = &values else {
            return SensitiveMarks { paths: old_wide.union(&new_wide).cloned().collect(), remarked };
        };

        let (before, after) = (Cursor::root(before), Cursor::root(after));
        let old_paths = old.iter().flat_map(|path| follow(path, before, after));
        let paths: BTreeSet<Path> =
            old_paths.chain(new.iter().flat_map(|path| follow(path, after, before))).gather();
        SensitiveMarks { paths: paths.into_iter().collect(), remarked }
    }
}

/// The paths at which a mask is true.
fn marked_paths(builder: &mut PlanBuilder, tree: Option<Span>) -> Vec<Path> {
    let Some(span) = tree.filter(|span| builder.holds_true(*span)) else { return Vec::new() };
    // If the mask is unreadable, return the root path, which marks the whole value as sensitive.
    let Some(tree) = builder.read_part(span) else { return vec![Path::default()] };

    let mut paths = Vec::new();
    // Each entry stores its parent path's length, so that all share one buffer.
    let mut pending: Vec<(Cursor, usize, Option<Step>)> = vec![(Cursor::root(&tree), 0, None)];
    let mut path = Vec::new();
    while let Some((node, parent_length, step)) = pending.pop() {
        path.truncate(parent_length);
        path.extend(step);
        let length = path.len();
        match node.kind() {
            NodeKind::Map => {
                pending.extend(node.members().map(|(key, member)| (member, length, Some(Step::Key(key)))));
            }
            NodeKind::List => {
                let indexed = (0..).map(Step::Index).zip(node.elements());
                pending.extend(indexed.map(|(step, element)| (element, length, Some(step))));
            }
            NodeKind::True => paths.push(Path(path.clone())),
            _ => {}
        }
    }
    paths
}

/// The paths that hide the value which one side marks at `path`, and all that may be compared with it.
fn follow(path: &Path, own: Cursor, other: Cursor) -> Vec<Path> {
    let Some(secret) = value_at(own, &path.0) else { return vec![path.with_wildcards()] };

    let mut followed = path.clone();
    // The values that may be compared with the one on the path, or hold a copy of it.
    let mut partners = vec![other];
    for (depth, step) in path.0.iter().enumerate() {
        let (Step::Index(index), Some(list)) = (step, value_at(own, &path.0[..depth])) else {
            partners =
                partners.iter().filter_map(|each| value_at(*each, std::slice::from_ref(step))).collect();
            continue;
        };

        match placement(secret, usize::try_from(*index).unwrap_or(usize::MAX), list, &partners) {
            MarkPlacement::Stays => {
                partners =
                    partners.iter().filter_map(|each| value_at(*each, std::slice::from_ref(step))).collect();
            }
            MarkPlacement::Moves(to) => {
                let rest = Path(path.0[depth + 1..].to_vec()).with_wildcards();
                let at = |index: i64| Path([&followed.0[..depth], &[Step::Index(index)], &rest.0].concat());
                return vec![at(*index), at(to.into())];
            }
            MarkPlacement::Unclear => {
                followed.0[depth] = Step::AnyElement;
                partners = partners.iter().chain([&list]).flat_map(|each| each.elements()).collect();
            }
        }
    }
    vec![followed]
}

fn value_at<'d>(root: Cursor<'d>, steps: &[Step]) -> Option<Cursor<'d>> {
    let (document, node) = root.location();
    Some(Cursor::at(document, Path(steps.to_vec()).find_in(document, node)?))
}

/// Where other lists have an element with a secret.
#[derive(Clone, Copy, PartialEq, Eq)]
enum MarkPlacement {
    /// At the same index, or nowhere.
    Stays,
    /// Unchanged, at this index.
    Moves(u32),
    Unclear,
}

fn placement(secret: Cursor, index: usize, list: Cursor, partners: &[Cursor]) -> MarkPlacement {
    let own: Vec<Cursor> = list.elements().collect();
    let is_small = partners.len() <= MAX_FOLLOWED
        && partners.iter().chain([&list]).all(|each| each.elements().len() <= MAX_FOLLOWED);
    if !is_small || holders_of(secret, &own) != [index] {
        return MarkPlacement::Unclear;
    }

    let placements: Vec<MarkPlacement> =
        partners.iter().map(|partner| placement_in(secret, index, list, *partner)).collect();
    match placements[..] {
        [sole] => sole,
        _ if placements.iter().all(|each| *each == MarkPlacement::Stays) => MarkPlacement::Stays,
        _ => MarkPlacement::Unclear,
    }
}

fn placement_in(secret: Cursor, index: usize, list: Cursor, partner: Cursor) -> MarkPlacement {
    let [own, other] = [list, partner].map(|each| each.elements().collect::<Vec<_>>());
    let holders = holders_of(secret, &other);
    if let [twin] = holders[..]
        && are_same(own[index], other[twin])
    {
        return if twin == index { MarkPlacement::Stays } else { MarkPlacement::Moves(twin as u32) };
    }

    let has_twin = |element: &Cursor| own.iter().any(|each| are_same(*each, *element));
    let has_no_partner = holders.is_empty() && other.iter().all(has_twin);
    let is_edited_in_place =
        holders.iter().all(|holder| *holder == index) && pairs_by_position(list, partner);
    if has_no_partner || is_edited_in_place { MarkPlacement::Stays } else { MarkPlacement::Unclear }
}

/// The indexes of the elements that contain the text of a secret.
fn holders_of(secret: Cursor, elements: &[Cursor]) -> Vec<usize> {
    let holds = |element: Cursor| element.json().contains(secret.json()) || are_same(element, secret);
    (0..elements.len()).filter(|index| holds(elements[*index])).collect()
}

fn are_same(one: Cursor, other: Cursor) -> bool {
    json::are_same(one.json().as_bytes(), other.json().as_bytes())
}

/// Whether no element resembles one at another index. Objects in lists of unequal length may be matched by any key.
fn pairs_by_position(one: Cursor, other: Cursor) -> bool {
    let are_scalars = || !one.elements().chain(other.elements()).any(Cursor::is_container);
    if other.kind() != NodeKind::List || (one.length() != other.length() && !are_scalars()) {
        return false;
    }

    let ((old, old_list), (new, new_list)) = (one.location(), other.location());
    let old_nodes: Vec<_> = old.elements(old_list).collect();
    let pairs = pair_by_content(DocumentRefs { old, new }, old_list, new_list, false);
    pairs
        .iter()
        .all(|pair| pair.values.old.is_none_or(|node| old_nodes.get(pair.index as usize) == Some(&node)))
}
