//! Pairs the members of two objects by key.

use super::DocumentRefs;
use crate::diagnostic::Span;
use crate::json::{self, Document, Member, NodeId, NodeKind};
use crate::sort::Order;

/// Up to this many members, a linear search is cheaper than grouping.
const FEW: usize = 64;

/// The members of two objects, each with its partner. The buffers are reused across objects.
#[derive(Debug, Default)]
pub struct PairedMembers {
    pub olds: Vec<MemberMatch>,
    pub news: Vec<MemberMatch>,
}

/// A member and its match on the other side.
#[derive(Clone, Copy, Debug)]
pub struct MemberMatch {
    pub member: Member,
    pub state: MatchState,
    key: Span,
    /// A fast, weak hash of the key.
    hash: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MatchState {
    Alone,
    With(Member),
    /// Overridden by a later member with the same key.
    Shadowed,
}

impl PairedMembers {
    /// Pairs the members of two objects by key, in linear time.
    pub fn pair(&mut self, documents: DocumentRefs, old: NodeId, new: NodeId) {
        fill(&mut self.olds, documents.old, old);
        fill(&mut self.news, documents.new, new);
        if self.olds.len().max(self.news.len()) <= FEW || self.are_in_step(documents, old) {
            self.pair_in_turn(documents);
        } else {
            self.pair_by_groups(documents, old, new);
        }
    }

    /// Whether both have the same keys in the same order, each once.
    fn are_in_step(&self, documents: DocumentRefs, old: NodeId) -> bool {
        self.olds.len() == self.news.len()
            && self.olds.iter().zip(&self.news).all(|(old, new)| have_same_key(documents, old, new))
            && !json::has_repeated(&documents.old.keys(old))
    }

    /// Searches from the previous match, wrapping around.
    fn pair_in_turn(&mut self, documents: DocumentRefs) {
        let mut next = 0;
        for old in self.olds.iter_mut().filter(|old| old.state == MatchState::Alone) {
            for _ in 0..self.news.len() {
                let index = if next < self.news.len() { next } else { 0 };
                let new = &mut self.news[index];
                next = index + 1;
                if have_same_key(documents, old, new) && new.state == MatchState::Alone {
                    join(old, new);
                    break;
                }
            }
        }
    }

    fn pair_by_groups(&mut self, documents: DocumentRefs, old: NodeId, new: NodeId) {
        json::equal_groups(&documents.old.keys(old), &documents.new.keys(new), &mut |olds, news| {
            if let (Some(old), Some(new)) = (last_of(&mut self.olds, olds), last_of(&mut self.news, news)) {
                join(old, new);
            }
        });
    }
}

/// Returns all keys that recur later in the same object, in order. The document must have no folds.
pub fn repeated_keys(document: &Document) -> Vec<NodeId> {
    let (mut members, mut repeated) = (Vec::new(), Vec::new());
    debug_assert!(document.subtree(document.root()).all(|node| !node.is_folded));
    let nodes = (0..document.node(document.root()).next).map(NodeId);
    for map in nodes.filter(|node| document.node(*node).kind == NodeKind::Map) {
        fill(&mut members, document, map);
        if members.len() > FEW {
            json::equal_groups(&document.keys(map), &[], &mut |group, _| _ = last_of(&mut members, group));
        }
        repeated.extend(
            members.iter().filter(|each| each.state == MatchState::Shadowed).map(|each| each.member.key),
        );
    }
    repeated.order();
    repeated
}

fn join(old: &mut MemberMatch, new: &mut MemberMatch) {
    (old.state, new.state) = (MatchState::With(new.member), MatchState::With(old.member));
}

/// Returns the last member with a given key, and marks the others as shadowed.
fn last_of<'m>(members: &'m mut [MemberMatch], group: &[u32]) -> Option<&'m mut MemberMatch> {
    let (last, shadowed) = group.split_last()?;
    for index in shadowed {
        members[*index as usize].state = MatchState::Shadowed;
    }
    members.get_mut(*last as usize)
}

/// Collects an object's members, marking shadowed ones among the first `FEW`.
#[inline(never)]
fn fill(matches: &mut Vec<MemberMatch>, document: &Document, map: NodeId) {
    matches.clear();
    matches.reserve(16);
    let text = document.source().bytes();
    // A 64-bit Bloom filter: a key whose bit is unset is new.
    let mut seen = 0_u64;
    document.each_member(map, |member, key| {
        let hash = if key.escaped {
            hash_of_ends(&document.content(member.key))
        } else {
            hash_of_ends(&text[key.span.start as usize + 1..key.span.end as usize - 1])
        };
        matches.push(MemberMatch { member, state: MatchState::Alone, key: key.span, hash });
        let bit = 1 << (hash >> 26);
        if seen & bit != 0 && matches.len() <= FEW {
            mark_shadowed(document, matches);
        }
        seen |= bit;
    });
}

/// Marks earlier duplicates of the last key.
#[inline(never)]
fn mark_shadowed(document: &Document, members: &mut [MemberMatch]) {
    let Some((last, earlier)) = members.split_last_mut() else { return };
    for member in earlier {
        if have_same_key(DocumentRefs { old: document, new: document }, member, last) {
            member.state = MatchState::Shadowed;
        }
    }
}

/// A hash of the length of a key, and of its first and last bytes.
#[inline(always)]
fn hash_of_ends(key: &[u8]) -> u32 {
    let ends = match (key.first_chunk(), key.last_chunk()) {
        (Some(first), Some(last)) => u32::from_le_bytes(*first) ^ u32::from_le_bytes(*last).rotate_left(13),
        _ => key.iter().fold(0, |bytes, byte| bytes << 8 | u32::from(*byte)),
    };
    ends.wrapping_add(key.len() as u32).wrapping_mul(0x9e37_79b1)
}

#[inline(always)]
fn have_same_key(documents: DocumentRefs, old: &MemberMatch, new: &MemberMatch) -> bool {
    old.hash == new.hash
        && (documents.common_prefix(old.key, new.key) == old.key.end - old.key.start
            || documents.have_same_content(old.key, new.key))
}
