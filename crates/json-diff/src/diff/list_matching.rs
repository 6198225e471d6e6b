//! Matches the elements of two lists, so that an insertion or removal does not make every later element differ.
//!
//! This follows Heckel's algorithm (1978): elements that are unique on both sides are paired, and pairs
//! spread to equal neighbors. It is applied to whole texts, then to identities such as `name`, then to single
//! values. The time is O(n log n) in the size of the lists.

use super::DocumentRefs;
use super::fingerprint::{Fingerprint, identity, is_informative};
use super::path_tree::NodePair;
use crate::json::{self, Document, NodeId, NodeKind};
use crate::sort::Order;
use std::borrow::Cow;

/// How a walk compares lists.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ListMode {
    /// Position by position, as engines do.
    Positions,
    /// By identity or similarity where elements shift, and otherwise by position.
    Shifts,
}

/// Match keys, and the index of the element that owns each.
type MatchKeys<'t> = (Vec<Cow<'t, [u8]>>, Vec<usize>);

/// Returns the elements to compare, each with its new index or, if it is removed, its old one.
///
/// Returns `None` if nothing shifts, or if the order changes: a move is not a removal and an insertion.
pub fn match_elements(documents: DocumentRefs, old: NodeId, new: NodeId) -> Option<Vec<(u32, NodePair)>> {
    let has_same_length = documents.old.len(old) == documents.new.len(new);
    if has_same_length && is_reformatted(documents, old, new) {
        return None;
    }
    let mut lists = ListMatcher([MatchedList::new(documents.old, old), MatchedList::new(documents.new, new)]);
    lists.pair_neighbors();
    lists.pair_unique(&|list, node| Some(list.bytes(node).into()));
    lists.pair_neighbors();
    lists.pair_unique(&|list, node| Some(identity(list, node)?.as_flattened().to_vec().into()));
    if has_same_length && !lists.is_sliding() {
        return None;
    }
    lists.pair_similar();
    lists.pair_neighbors();
    (lists.shifted() > 0 && lists.pairs().is_sorted_by_key(|[_, new]| new)).then(|| lists.steps())
}

/// Whether each position seems to differ only in whitespace and key order. A collision merely keeps the
/// comparison by position.
fn is_reformatted(documents: DocumentRefs, old: NodeId, new: NodeId) -> bool {
    let checksum = |text: &[u8]| {
        text.iter().fold(0_u32, |sum, byte| sum.wrapping_add(u32::from(byte.saturating_sub(b' '))))
    };
    let mut pairs = documents.old.elements(old).zip(documents.new.elements(new));
    pairs.all(|(old, new)| checksum(documents.old.bytes(old)) == checksum(documents.new.bytes(new)))
}

pub struct MatchedList<'d> {
    pub document: &'d Document,
    pub nodes: Vec<NodeId>,
    pub partners: Vec<Option<usize>>,
}

impl<'d> MatchedList<'d> {
    pub fn new(document: &'d Document, list: NodeId) -> Self {
        let nodes: Vec<NodeId> = document.elements(list).collect();
        MatchedList { document, partners: vec![None; nodes.len()], nodes }
    }

    pub fn is_free(&self, index: usize) -> bool {
        self.partners.get(index) == Some(&None)
    }

    pub fn free(&self) -> impl Iterator<Item = (usize, NodeId)> {
        self.nodes.iter().copied().enumerate().filter(|(index, _)| self.is_free(*index))
    }
}

/// The old and the new list.
pub struct ListMatcher<'d>(pub [MatchedList<'d>; 2]);

type KeyReader<'d> = dyn Fn(&'d Document, NodeId) -> Option<Cow<'d, [u8]>>;

impl<'d> ListMatcher<'d> {
    fn pairs(&self) -> impl Iterator<Item = [usize; 2]> {
        self.0[0].partners.iter().enumerate().filter_map(|(old, new)| Some([old, (*new)?]))
    }

    fn shifted(&self) -> usize {
        self.pairs().filter(|[old, new]| old != new).count()
    }

    /// Whether lists of one length are better explained by a shift. A few scalars may instead be reordered
    /// and respelled.
    fn is_sliding(&self) -> bool {
        let old = &self.0[0];
        let scalars = old.free().filter(|(_, node)| old.document.kind(*node) != NodeKind::Map);
        self.shifted() > 4 * scalars.count()
    }

    pub fn pair(&mut self, [old, new]: [usize; 2]) {
        if self.0[0].is_free(old) && self.0[1].is_free(new) {
            self.0[0].partners[old] = Some(new);
            self.0[1].partners[new] = Some(old);
        }
    }

    /// Pairs equal elements next to an existing pair or to an end of both lists.
    pub fn pair_neighbors(&mut self) {
        let [old_length, new_length] = self.0.each_ref().map(|list| list.nodes.len());
        let mut next = Some(0);
        for old in 0..old_length {
            next = self.pair_if_equal(old, next).map(|new| new + 1);
        }
        next = new_length.checked_sub(1);
        for old in (0..old_length).rev() {
            next = self.pair_if_equal(old, next).and_then(|new| new.checked_sub(1));
        }
    }

    /// Returns the old element's partner afterward.
    fn pair_if_equal(&mut self, old: usize, candidate: Option<usize>) -> Option<usize> {
        let [olds, news] = &self.0;
        if let Some(new) = candidate.filter(|new| olds.is_free(old) && news.is_free(*new))
            && json::are_same(olds.document.bytes(olds.nodes[old]), news.document.bytes(news.nodes[new]))
        {
            self.pair([old, new]);
        }
        self.0[0].partners[old]
    }

    pub fn pair_unique(&mut self, key: &KeyReader<'d>) {
        let keys = self.0.each_ref().map(|list| {
            list.free().filter_map(|(index, node)| Some((key(list.document, node)?, index))).unzip()
        });
        visit_unique(&keys, &mut |pair| self.pair(pair));
    }

    /// Pairs each scalar with the only object that has its value in a selected member, as `"a"` with `{"id": "a"}`.
    pub fn pair_references(&mut self, is_selected: &dyn Fn(&[u8], NodeKind) -> bool) {
        for side in [0, 1] {
            let (scalars, objects) = (&self.0[side], &self.0[1 - side]);
            let mut keys = [MatchKeys::default(), MatchKeys::default()];
            keys[side].extend(
                scalars
                    .free()
                    .filter_map(|(index, node)| Some((scalar_text(scalars.document, node)?, index))),
            );
            // Looking for a member would parse each folded element.
            if keys[side].0.is_empty() {
                continue;
            }

            let document = objects.document;
            for (index, object) in objects.free().filter(|(_, node)| document.kind(*node) == NodeKind::Map) {
                let members = document
                    .members(object)
                    .filter(|member| is_selected(&document.content(member.key), document.kind(member.value)));
                let mut texts: Vec<_> =
                    members.filter_map(|member| scalar_text(document, member.value)).collect();
                texts.order();
                texts.dedup();
                keys[1 - side].extend(texts.into_iter().map(|text| (text, index)));
            }
            visit_unique(&keys, &mut |pair| self.pair(pair));
        }
    }

    /// Pairs each element with the one that has most of its distinctive values, if the two are similar overall.
    pub fn pair_similar(&mut self) {
        if self.0.iter().any(|list| list.free().next().is_none()) {
            return;
        }

        let prints: [Vec<(usize, Fingerprint)>; 2] = self.0.each_ref().map(|list| {
            list.free().map(|(index, node)| (index, Fingerprint::new(list.document, node))).collect()
        });
        let [old_prints, new_prints] = &prints;

        // A feature that is unique on both sides is one vote for pairing its two elements.
        let mut votes = vec![Vec::new(); old_prints.len()];
        visit_unique(&prints.each_ref().map(|side| feature_keys(side)), &mut |[old, new]| {
            votes[old].push(new);
        });

        // For each new element, the old one with the most votes.
        let mut winners = vec![None; new_prints.len()];
        for ((old, print), mut candidates) in old_prints.iter().zip(votes) {
            candidates.sort_unstable();
            let votes_by_candidate = candidates.chunk_by(|a, b| a == b);
            let Some(most_votes) = votes_by_candidate.max_by_key(|run| run.len()) else { continue };
            let favorite = most_votes[0];
            if print.is_similar_to(&new_prints[favorite].1) {
                winners[favorite] = winners[favorite].max(Some((most_votes.len(), *old)));
            }
        }

        for ((new, _), winner) in new_prints.iter().zip(winners) {
            if let Some((_, old)) = winner {
                self.pair([old, *new]);
            }
        }
    }

    /// Lists all elements in order. Unpaired elements between two pairs are edits if both sides have equally many.
    fn steps(&self) -> Vec<(u32, NodePair)> {
        let [olds, news] = self.0.each_ref().map(|list| &list.nodes);
        let both = |(old, new): (usize, usize)| (new as u32, NodePair::both(olds[old], news[new]));
        let mut steps = Vec::with_capacity(news.len());
        let mut start = [0, 0];
        for [old, new] in self.pairs().chain([[olds.len(), news.len()]]) {
            let (removed, added) = (start[0]..old, start[1]..new);
            if removed.len() == added.len() {
                steps.extend(removed.zip(added).map(both));
            } else {
                steps.extend(removed.map(|old| (old as u32, NodePair { old: Some(olds[old]), new: None })));
                steps.extend(added.map(|new| (new as u32, NodePair { old: None, new: Some(news[new]) })));
            }
            if old < olds.len() {
                steps.push(both((old, new)));
            }
            start = [old + 1, new + 1];
        }
        steps
    }
}

/// A string or a number, without its quotes. `None` if it is empty, or stands for another value.
fn scalar_text(document: &Document, node: NodeId) -> Option<Cow<'_, [u8]>> {
    let is_scalar = matches!(document.kind(node), NodeKind::String | NodeKind::Number);
    (is_scalar && is_informative(document, node))
        .then(|| document.raw(node).trim_matches('"').as_bytes().into())
}

/// Each element's features, singly and together: the combination can be unique when no single one is.
fn feature_keys(prints: &[(usize, Fingerprint)]) -> MatchKeys<'_> {
    let mut keys = MatchKeys::default();
    for (owner, (_, Fingerprint { features, .. })) in prints.iter().enumerate() {
        let together = (features.len() > 1).then(|| features.as_flattened());
        let texts = features.iter().map(|feature| &feature[..]).chain(together);
        keys.extend(texts.map(|text| (Cow::Borrowed(text), owner)));
    }
    keys
}

/// Visits the owners of each key that occurs exactly once on each side.
fn visit_unique([old, new]: &[MatchKeys; 2], visit: &mut dyn FnMut([usize; 2])) {
    json::equal_groups(&old.0, &new.0, &mut |olds, news| {
        if let ([a], [b]) = (olds, news) {
            visit([old.1[*a as usize], new.1[*b as usize]]);
        }
    });
}
