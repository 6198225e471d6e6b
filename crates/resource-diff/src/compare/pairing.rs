//! Pairs the elements of two lists regardless of position.

use json_diff::diff::NodePair;
use json_diff::json::{self, NodeId};
use std::borrow::Cow;
use std::collections::VecDeque;

/// A one-to-one element matching.
#[derive(Debug)]
pub struct Pairing {
    /// Each old element's new index.
    pub new_of_old: Vec<Option<u32>>,
    /// Each new element's old index.
    pub old_of_new: Vec<Option<u32>>,
}

/// Elements left over after matching.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unpaired {
    /// A removed element, and the one added in its place.
    Both(u32, u32),
    /// A removed element.
    Old(u32),
    /// An added element.
    New(u32),
}

impl Unpaired {
    /// The index to use in paths, and the values there.
    pub(crate) fn element(self, olds: &[NodeId], news: &[NodeId]) -> (u32, NodePair) {
        match self {
            Unpaired::Both(old, new) => (new, NodePair::both(olds[old as usize], news[new as usize])),
            Unpaired::Old(old) => (old, NodePair { old: Some(olds[old as usize]), new: None }),
            Unpaired::New(new) => (new, NodePair { old: None, new: Some(news[new as usize]) }),
        }
    }
}

impl Pairing {
    /// Matches equal canonical forms, preferring the same index. `None` matches nothing.
    pub fn by_text(old: &[Option<Vec<u8>>], new: &[Option<Vec<u8>>]) -> Pairing {
        let mut pairing = Pairing { new_of_old: vec![None; old.len()], old_of_new: vec![None; new.len()] };
        for (index, (a, b)) in (0..).zip(old.iter().zip(new)) {
            if a.is_some() && a == b {
                pairing.pair(index, index);
            }
        }
        let (old_indices, old_texts) = unmatched(old, &pairing.new_of_old);
        let (new_indices, new_texts) = unmatched(new, &pairing.old_of_new);
        json::equal_groups(&old_texts, &new_texts, &mut |olds, news| {
            for (old, new) in olds.iter().zip(news) {
                pairing.pair(old_indices[*old as usize], new_indices[*new as usize]);
            }
        });
        pairing
    }

    /// Matches elements by key; `None` if a side has duplicates.
    pub fn by_key(old: &[Option<Vec<u8>>], new: &[Option<Vec<u8>>]) -> Option<Pairing> {
        let mut pairing = Pairing { new_of_old: vec![None; old.len()], old_of_new: vec![None; new.len()] };
        let (old_indices, old_keys) = unmatched(old, &pairing.new_of_old);
        let (new_indices, new_keys) = unmatched(new, &pairing.old_of_new);
        let mut is_unique = true;
        json::equal_groups(&old_keys, &new_keys, &mut |olds, news| {
            is_unique &= olds.len() <= 1 && news.len() <= 1;
            if let ([old], [new]) = (olds, news) {
                pairing.pair(old_indices[*old as usize], new_indices[*new as usize]);
            }
        });
        is_unique.then_some(pairing)
    }

    /// Finds a maximum matching of the remaining elements, keeping existing pairs. Returns false if a side
    /// has more than `limit` of them.
    pub(crate) fn by_relation(&mut self, limit: usize, is_related: &mut dyn FnMut(u32, u32) -> bool) -> bool {
        let free = |partners: &[Option<u32>]| -> Vec<u32> {
            (0..).zip(partners).filter(|(_, partner)| partner.is_none()).map(|(index, _)| index).collect()
        };
        let (olds, news) = (free(&self.new_of_old), free(&self.old_of_new));
        if olds.is_empty() || news.is_empty() {
            return true;
        }
        if olds.len().max(news.len()) > limit {
            return false;
        }
        if let ([_], [_]) = (olds.as_slice(), news.as_slice()) {
            // The only remaining old and new elements are compared with each other anyway, so skip the test.
            // It would double the time at each level of nested sets.
            return true;
        }

        // Each pair is tested on demand, so lists that are in the same order take a linear number of tests.
        let mut tested = vec![None; olds.len() * news.len()];
        let mut is_edge = |old: usize, new: usize| {
            *tested[old * news.len() + new].get_or_insert_with(|| is_related(olds[old], news[new]))
        };

        // First pair related elements that have the same index, so that they do not appear to move.
        for (index, old) in olds.iter().enumerate() {
            if news.binary_search(old).is_ok_and(|new| is_edge(index, new)) {
                self.pair(*old, *old);
            }
        }

        for (start, old) in olds.iter().enumerate() {
            if self.new_of_old[*old as usize].is_none() {
                self.augment(start, [&olds, &news], &mut is_edge);
            }
        }
        true
    }

    /// Matches one more old element, by breadth-first search for an augmenting path. `is_edge` takes positions
    /// in `olds` and `news`.
    fn augment(
        &mut self,
        start: usize,
        [olds, news]: [&[u32]; 2],
        is_edge: &mut dyn FnMut(usize, usize) -> bool,
    ) {
        let mut reached_by = vec![None; self.old_of_new.len()];
        let mut open = VecDeque::from([start]);
        while let Some(index) = open.pop_front() {
            for (position, new) in news.iter().enumerate() {
                if reached_by[*new as usize].is_some() || !is_edge(index, position) {
                    continue;
                }
                reached_by[*new as usize] = Some(index);
                let Some(holder) = self.old_of_new[*new as usize] else {
                    let mut next = Some(*new);
                    while let Some(new) = next {
                        let Some(index) = reached_by[new as usize] else { break };
                        next = self.new_of_old[olds[index] as usize];
                        self.pair(olds[index], new);
                    }
                    return;
                };
                open.extend(olds.binary_search(&holder));
            }
        }
    }

    /// The new element for an unmatched old one: the one at its index or, if that is matched, the one at its
    /// partner's index, and so on. Any difference between the two also occurs along this chain, so matching
    /// never yields a stronger difference than comparing by index.
    fn successor(&self, old: u32) -> Option<u32> {
        let mut index = old;
        while let Some(before) = *self.old_of_new.get(index as usize)? {
            index = before;
        }
        Some(index)
    }

    /// The unmatched old elements, each with its successor if any, then the remaining new ones.
    pub(crate) fn unpaired(&self) -> Vec<Unpaired> {
        let mut is_successor = vec![false; self.old_of_new.len()];
        let mut unpaired = Vec::new();
        for (old, _) in (0..).zip(&self.new_of_old).filter(|(_, new)| new.is_none()) {
            unpaired.push(match self.successor(old) {
                Some(new) => {
                    is_successor[new as usize] = true;
                    Unpaired::Both(old, new)
                }
                None => Unpaired::Old(old),
            });
        }
        let news = (0..).zip(self.old_of_new.iter().zip(is_successor));
        unpaired.extend(
            news.filter(|(_, (old, is_successor))| old.is_none() && !is_successor)
                .map(|(new, _)| Unpaired::New(new)),
        );
        unpaired
    }

    fn pair(&mut self, old: u32, new: u32) {
        self.new_of_old[old as usize] = Some(new);
        self.old_of_new[new as usize] = Some(old);
    }
}

/// The indexes and canonical forms of unmatched elements.
fn unmatched<'t>(texts: &'t [Option<Vec<u8>>], partners: &[Option<u32>]) -> (Vec<u32>, Vec<Cow<'t, [u8]>>) {
    let mut indices = Vec::new();
    let mut unmatched = Vec::new();
    for (index, (text, partner)) in (0..).zip(texts.iter().zip(partners)) {
        if let (Some(text), None) = (text, partner) {
            indices.push(index);
            unmatched.push(Cow::Borrowed(text.as_slice()));
        }
    }
    (indices, unmatched)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn texts(list: &str) -> Vec<Option<Vec<u8>>> {
        list.bytes().map(|byte| (byte != b'?').then(|| vec![byte])).collect()
    }

    #[test]
    fn texts_match_one_to_one_and_the_rest_goes_where_its_place_went() {
        type Others<'t> = &'t [Option<u32>];
        // old, new, partners, successors of unmatched elements
        let table: [(&str, &str, Others, Others); 8] = [
            ("ab", "ba", &[Some(1), Some(0)], &[None, None]),
            ("aab", "abb", &[Some(0), None, Some(2)], &[None, Some(1), None]),
            ("ab", "bc", &[None, Some(0)], &[Some(1), None]),
            ("abc", "bcd", &[None, Some(0), Some(1)], &[Some(2), None, None]),
            ("abc", "bc", &[None, Some(0), Some(1)], &[None, None, None]),
            ("a", "ba", &[Some(1)], &[None]),
            ("?a", "a?", &[None, Some(0)], &[Some(1), None]),
            ("", "a", &[], &[]),
        ];
        for (old, new, partners, successors) in table {
            let matched = Pairing::by_text(&texts(old), &texts(new));
            assert_eq!(matched.new_of_old, partners, "{old} {new}");
            let free = |index: &u32| matched.new_of_old[*index as usize].is_none();
            let others: Vec<_> = (0..old.len() as u32)
                .map(|index| Some(index).filter(free).and_then(|index| matched.successor(index)))
                .collect();
            assert_eq!(others, successors, "{old} {new}");
        }
    }

    #[test]
    fn keys_that_stand_twice_match_nothing() {
        assert!(Pairing::by_key(&texts("ab"), &texts("ca")).is_some());
        assert!(Pairing::by_key(&texts("aab"), &texts("b")).is_none());
        assert!(Pairing::by_key(&texts("b"), &texts("bb")).is_none());
        assert!(Pairing::by_key(&texts("??"), &texts("??")).is_some());
    }

    #[test]
    fn lists_in_the_same_order_take_one_test_for_each_element() {
        let (elements, mut tests) = (vec![None; 100], 0);
        let mut matched = Pairing::by_text(&elements, &elements);
        matched.by_relation(100, &mut |old, new| {
            tests += 1;
            old == new
        });
        assert_eq!((tests, matched.unpaired()), (100, Vec::new()));
    }

    #[test]
    fn relations_match_as_many_as_possible() {
        // A letter is related to itself and the next one, so greedy matching would leave one out.
        let (old, new) = (b"ab", b"ba");
        let mut matched = Pairing::by_text(&vec![None; 2], &vec![None; 2]);
        assert!(matched.by_relation(2, &mut |a, b| {
            let (a, b) = (old[a as usize], new[b as usize]);
            b == a || b == a + 1
        }));
        assert_eq!(matched.new_of_old, [Some(1), Some(0)]);
        let many = vec![None; 3];
        assert!(!Pairing::by_text(&many, &many).by_relation(2, &mut |_, _| true));
    }
}
