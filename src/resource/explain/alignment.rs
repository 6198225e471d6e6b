//! Aligns two lists by equal values or inferred keys.
//!
//! ```text
//! old  [{"name": "a"}, {"name": "b"}, {"name": "c", "ttl": 1}]
//! new  [{"name": "c", "ttl": 2}, {"name": "a"}, {"name": "b"}, {"name": "d"}]
//!
//! by position  six differences
//! aligned      by name: "c" moved from index 2 to 0 and its ttl changed, and "d" was added
//! ```
//!
//! `list_alignment` first rejects lists that must keep their indexes, such as those with hidden members. Elements that are
//! identical at the same index stay paired. `ListPair::alignment` matches the others, the *differing* elements:
//!
//! 1. `key_candidates` tries the members of the first differing element as keys, singly and then in pairs. A key must be present
//!    and unique on both sides.
//! 2. `best` picks the key that pairs the most equal elements. A conventional key (`is_usual`), such as `name`, needs only one
//!    pair. With any other key, at least half of the pairs must be equal, and the list must be more than reordered.
//! 3. Without a key, `by_text` pairs elements whose canonical forms are equal.
//! 4. The result is `None` unless an element changes its index, and the alignment has a key or leaves fewer elements unmatched.
//!
//! `ListAlignment::moved` then separates moves from shifts by a longest increasing subsequence: `"a"` and `"b"` only shift.
//!
//! Invariant: the alignment is a guess. It is used in explanations and does not affect the verdict. A report's rows may pair the
//! elements differently.

use crate::secrets::is_secret_name;
use json_diff::diff::{HIDDEN, NodePair, PathId, Side, must_keep_indexes};
use json_diff::json::{self, Document, NodeId, NodeKind};
use json_diff::pulumi_value::{self, Scalar};
use json_diff::sort::Order;
use resource_diff::compare::{Differences, Pairing, canonical_text, element_state, key_of};
use std::borrow::Cow;
use std::cell::OnceCell;
use std::rc::Rc;

/// A matching between two lists' elements.
#[derive(Debug)]
pub struct ListAlignment {
    /// Each old element's new index.
    pub new_of_old: Vec<Option<u32>>,
    /// Each new element's old index.
    pub old_of_new: Vec<Option<u32>>,
    /// Candidate key fields, best first. Elements were matched by the first one, or by whole value if there
    /// are none.
    pub keys: Vec<Vec<String>>,
}

/// Conventional key field names. Names with these suffixes rank next.
const KEYS: [&str; 3] = ["name", "id", "key"];

/// How many of the first element's members to try.
const TRIED: usize = 12;

/// "Few" means under one in this many.
const FEW: usize = 10;

impl ListAlignment {
    /// Two lists of one length, before any element is paired.
    pub fn unmatched(length: usize) -> ListAlignment {
        ListAlignment { new_of_old: vec![None; length], old_of_new: vec![None; length], keys: Vec::new() }
    }

    pub fn pair(&mut self, old: u32, new: u32) {
        self.new_of_old[old as usize] = Some(new);
        self.old_of_new[new as usize] = Some(old);
    }

    /// The number of added elements.
    pub fn added(&self) -> usize {
        self.old_of_new.iter().filter(|old| old.is_none()).count()
    }

    /// The number of removed elements.
    pub fn removed(&self) -> usize {
        self.new_of_old.iter().filter(|new| new.is_none()).count()
    }

    /// The number of matched pairs.
    pub fn matched(&self) -> usize {
        self.new_of_old.len() - self.removed()
    }

    /// The fewest elements that must move to turn the old order into the new one. The others only shift
    /// because of earlier additions or removals.
    pub fn moved(&self) -> Vec<(u32, u32)> {
        let pairs: Vec<(u32, u32)> =
            (0..).zip(&self.new_of_old).filter_map(|(old, new)| Some((old, (*new)?))).collect();
        // Elements in the longest increasing subsequence of new indexes stay, and the rest move. `lasts` has
        // the smallest last element for each length, and `before` each element's predecessor.
        let (mut lasts, mut before) = (Vec::<usize>::new(), vec![None; pairs.len()]);
        for (index, pair) in pairs.iter().enumerate() {
            let length = lasts.partition_point(|last| pairs[*last].1 < pair.1);
            before[index] = length.checked_sub(1).map(|shorter| lasts[shorter]);
            if length == lasts.len() {
                lasts.push(index);
            } else {
                lasts[length] = index;
            }
        }
        let mut stays = vec![false; pairs.len()];
        let mut next = lasts.last().copied();
        while let Some(index) = next {
            stays[index] = true;
            next = before[index];
        }
        pairs.into_iter().zip(stays).filter(|(_, stays)| !stays).map(|(pair, _)| pair).collect()
    }
}

/// Two lists whose positionally differing elements are being aligned.
struct ListPair<'s> {
    differences: &'s Differences,
    path: PathId,
    old: ListElements,
    new: ListElements,
    /// Whether both sides are identical at each index.
    is_same: Vec<bool>,
}

/// The elements of one side.
struct ListElements {
    document: Rc<Document>,
    nodes: Vec<NodeId>,
    /// Lazily computed canonical forms; `None` for an element that contains an unknown value.
    texts: Vec<OnceCell<Option<Vec<u8>>>>,
}

impl ListElements {
    fn new(document: &Rc<Document>, list: NodeId) -> ListElements {
        let nodes: Vec<NodeId> = document.elements(list).collect();
        ListElements { document: Rc::clone(document), texts: vec![OnceCell::new(); nodes.len()], nodes }
    }
}

/// Aligns the lists at a path, if that explains the change better than matching by index.
/// Returns `None` unless both values are lists.
pub fn list_alignment(differences: &Differences, path: PathId) -> Option<ListAlignment> {
    if differences.is_named_inside(path) {
        return None;
    }
    let pair = differences.pair_at(path);
    let NodePair { old: Some(old), new: Some(new) } = differences.paths.values(path) else { return None };
    if pair.old.kind(old) != NodeKind::List || pair.new.kind(new) != NodeKind::List {
        return None;
    }
    let has_hidden_members = |element| pair.old.member(element, HIDDEN).is_some();
    if pair.old.elements(old).any(has_hidden_members) {
        return None;
    }
    if must_keep_indexes(differences.pairs.documents(differences.paths.pair_of(path)), old, new) {
        return None;
    }

    let (old, new) = (ListElements::new(&pair.old, old), ListElements::new(&pair.new, new));
    let pairs = old.nodes.iter().zip(&new.nodes);
    let is_same =
        pairs.map(|(a, b)| json::are_same(old.document.bytes(*a), new.document.bytes(*b))).collect();
    ListPair { differences, path, old, new, is_same }.alignment()
}

impl ListPair<'_> {
    /// Matches the elements by a key or else by their text. `None` if that is no better than matching by position.
    fn alignment(&self) -> Option<ListAlignment> {
        let [mut olds, mut news] =
            [Side::Old, Side::New].map(|side| self.differing(side).map(|(index, _)| index));
        let (first_old, first_new) = (olds.next()?, news.next()?);
        if first_old == first_new && olds.next().is_none() && news.next().is_none() {
            // Only one element differs, at the same index on both sides, so nothing can have moved.
            return None;
        }

        // If few elements differ, try keys on those alone first. That usually shows that nothing moved,
        // without reading the whole list.
        let few_differ = FEW * self.differing(Side::Old).count() < self.old.nodes.len();
        if few_differ && are_in_place(&self.key_candidates(Among::Differing)) {
            return None;
        }
        let keyed = self.key_candidates(Among::All);
        if are_in_place(&keyed) {
            return None;
        }

        let differing = self.is_same.iter().filter(|is_same| !**is_same).count()
            + self.old.nodes.len().abs_diff(self.new.nodes.len());
        let alignment = match self.best(keyed) {
            Some(keyed) => keyed,
            None => self.aligned(self.by_text(), Vec::new()),
        };

        let has_moved = (0..).zip(&alignment.new_of_old).any(|(old, new)| new.is_some_and(|new| new != old));
        // A match by text must leave fewer differences than a match by position. A match by key always counts
        // as better, as its pairs may still differ and the counts are not comparable.
        let unmatched = alignment.added().max(alignment.removed());
        let is_better = unmatched < differing || !alignment.keys.is_empty();
        (has_moved && is_better).then_some(alignment)
    }

    /// The alignment of all elements, given the pairs of those that differ by position.
    fn aligned(&self, pairing: Pairing, keys: Vec<Vec<String>>) -> ListAlignment {
        let Pairing { mut new_of_old, mut old_of_new } = pairing;
        for (index, _) in self.is_same.iter().enumerate().filter(|(_, is_same)| **is_same) {
            new_of_old[index] = Some(index as u32);
            old_of_new[index] = Some(index as u32);
        }
        ListAlignment { new_of_old, old_of_new, keys }
    }

    fn side(&self, side: Side) -> &ListElements {
        if side == Side::Old { &self.old } else { &self.new }
    }

    /// Elements of one side that differ by position, each with its index.
    fn differing(&self, side: Side) -> impl Iterator<Item = (usize, NodeId)> + '_ {
        let elements = self.side(side).nodes.iter().copied().enumerate();
        elements.filter(|(index, _)| self.is_same.get(*index) != Some(&true))
    }

    /// Matches elements that differ by position by their whole values.
    fn by_text(&self) -> Pairing {
        let [olds, news] = [Side::Old, Side::New].map(|side| {
            let mut texts = vec![None; self.side(side).nodes.len()];
            for (index, _) in self.differing(side) {
                texts[index] = self.text(side, index).map(<[u8]>::to_vec);
            }
            texts
        });
        Pairing::by_text(&olds, &news)
    }

    /// The canonical form of an element; none if something in it is not known.
    fn text(&self, side: Side, index: usize) -> Option<&[u8]> {
        let ListElements { document, nodes, texts } = self.side(side);
        let text = || {
            let rules = self.differences.rules();
            let state = self.differences.rule_state(self.path);
            let state = element_state(rules, state, None, document, nodes[index]);
            let dialect = self.differences.pair_at(self.path).dialect;
            canonical_text(rules, dialect, document, nodes[index], &state)
        };
        texts[index].get_or_init(text).as_deref()
    }

    /// Whether an old and a new element are known to be equal.
    fn are_one(&self, old: usize, new: usize) -> bool {
        let (old_document, old_node) = (&self.old.document, self.old.nodes[old]);
        let is_same_text =
            json::are_same(old_document.bytes(old_node), self.new.document.bytes(self.new.nodes[new]));
        let is_plain =
            || old_document.marks_within(old_node).is_empty() && !self.differences.rules().have_equality();
        if is_same_text && is_plain() {
            // Without normalizers or special values, identical JSON is equal. This skips the canonical text
            // for the common case of an element that only shifted.
            return true;
        }
        let text = self.text(Side::Old, old);
        text.is_some() && text == self.text(Side::New, new)
    }

    /// Aligns the elements by the best candidate key.
    fn best(&self, keyed: Vec<KeyPairing>) -> Option<ListAlignment> {
        let mut found = Vec::new();
        for keyed in keyed {
            let same = keyed.pairs.iter().filter(|(old, new)| self.are_one(*old, *new)).count();
            let matches = keyed.pairs.len();
            if matches > 0 && (keyed.is_usual() || same * 2 >= matches) {
                found.push(((usize::MAX - same, rank(&keyed.names), usize::MAX - matches), keyed));
            }
        }
        found.order_by_key(|(rank, _)| *rank);
        let keys = found.iter().map(|(_, keyed)| keyed.names.clone()).collect();
        let ((others, ..), keyed) = found.into_iter().next()?;
        let all = self.differing(Side::Old).count().max(self.differing(Side::New).count());
        if !keyed.is_usual() && usize::MAX - others == all {
            // If an unconventional key only pairs equal elements, the list was just reordered. Discard the
            // key, which may be a mere setting, and let the caller match by text.
            return None;
        }
        Some(self.aligned(keyed.pairing, keys))
    }

    /// Candidate keys: single members or, if none is unique, pairs of members.
    fn key_candidates(&self, among: Among) -> Vec<KeyPairing> {
        let Some((_, first)) = self.differing(Side::Old).next() else { return Vec::new() };
        let document = &self.old.document;
        if document.kind(first) != NodeKind::Map || pulumi_value::is_special(document, first) {
            return Vec::new();
        }

        let is_key =
            |value| !matches!(Scalar::at(document, value), None | Some(Scalar::Null | Scalar::Boolean(_)));
        let members = document.members(first).filter(|member| is_key(member.value));
        let names = members.map(|member| document.text(member.key)).filter(|name| !is_secret_name(name));
        let mut names: Vec<String> = names.take(TRIED).collect();

        let mut found: Vec<_> =
            names.iter().filter_map(|name| self.key_pairing(vec![name.clone()], among)).collect();
        // Stop at single keys only if they were checked on all elements. One that is unique among the
        // differing elements may repeat in the whole list, so try pairs of members too in that case.
        if among == Among::All && !found.is_empty() {
            return found;
        }

        names.retain(|name| found.iter().all(|single| single.names[0] != *name));
        for (index, a) in names.iter().enumerate() {
            for b in &names[index + 1..] {
                if let Some(pairing) = self.key_pairing(vec![a.clone(), b.clone()], among) {
                    found.push(pairing);
                }
            }
        }
        found
    }

    /// Pairs the elements by the members `names`, if those form a unique key.
    fn key_pairing(&self, names: Vec<String>, among: Among) -> Option<KeyPairing> {
        let pairing =
            Pairing::by_key(&self.keys(Side::Old, &names, among)?, &self.keys(Side::New, &names, among)?)?;
        let pairs = (0..).zip(&pairing.new_of_old).filter_map(|(old, new)| Some((old, (*new)? as usize)));
        Some(KeyPairing { names, pairs: pairs.collect(), pairing })
    }

    /// The keys of elements that differ by position; `None` if any key is missing or duplicated.
    fn keys(&self, side: Side, names: &[String], among: Among) -> Option<Vec<Option<Vec<u8>>>> {
        let ListElements { document, nodes, .. } = self.side(side);
        let rules = self.differences.rules();
        let state = self.differences.rule_state(self.path);
        let is_same = |index: usize| self.is_same.get(index) == Some(&true);
        let (mut keys, mut texts) = (vec![None; nodes.len()], Vec::new());
        for index in (0..nodes.len()).filter(|index| among == Among::All || !is_same(*index)) {
            let state = element_state(rules, state, None, document, nodes[index]);
            let key = key_of(rules, document, nodes[index], names, &state)?;
            keys[index] = (!is_same(index)).then(|| key.clone());
            texts.push(Cow::Owned(key));
        }
        (!json::has_repeated(&texts)).then_some(keys)
    }
}

/// Where a key must be unique.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Among {
    All,
    Differing,
}

/// Whether a conventional key matches, and no key shows a move.
fn are_in_place(keyed: &[KeyPairing]) -> bool {
    keyed.iter().any(|keyed| keyed.is_usual() && !keyed.pairs.is_empty())
        && keyed.iter().flat_map(|keyed| &keyed.pairs).all(|(old, new)| old == new)
}

/// Elements matched by a candidate key.
struct KeyPairing {
    names: Vec<String>,
    pairing: Pairing,
    /// The index pairs.
    pairs: Vec<(usize, usize)>,
}

impl KeyPairing {
    /// Whether all names are conventional keys. Other keys need supporting evidence.
    fn is_usual(&self) -> bool {
        self.names.iter().all(|name| rank(std::slice::from_ref(name)) < 2)
    }
}

/// Ranks a key; lower is more conventional.
fn rank(names: &[String]) -> usize {
    let of_one = |name: &String| {
        let lower = name.to_ascii_lowercase();
        if KEYS.contains(&lower.as_str()) {
            0
        } else {
            usize::from(!KEYS.iter().any(|key| lower.ends_with(key))) + 1
        }
    };
    names.iter().map(of_one).max().unwrap_or_default() + (names.len() - 1)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn order(of_old: &[Option<u32>], new: usize) -> ListAlignment {
        let mut of_new = vec![None; new];
        for (old, new) in (0..).zip(of_old).filter_map(|(old, new)| Some((old, (*new)?))) {
            of_new[new as usize] = Some(old);
        }
        ListAlignment { new_of_old: of_old.to_vec(), old_of_new: of_new, keys: Vec::new() }
    }

    #[test]
    fn the_fewest_elements_move() {
        type Moved<'t> = &'t [(u32, u32)];
        let table: [(&[Option<u32>], usize, Moved); 5] = [
            (&[Some(1), Some(2), Some(0)], 3, &[(2, 0)]),
            (&[Some(1), Some(0)], 2, &[(0, 1)]),
            (&[Some(1), Some(2)], 3, &[]),
            (&[None, Some(0), Some(1)], 2, &[]),
            (&[Some(3), Some(2), Some(1), Some(0)], 4, &[(0, 3), (1, 2), (2, 1)]),
        ];
        for (of_old, new, moved) in table {
            assert_eq!(order(of_old, new).moved(), moved, "{of_old:?}");
        }
    }
}
