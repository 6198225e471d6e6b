//! Finds the values that are secret only because of the value on the other side. A row hides both, but the list or string around
//! them, and any copy, would still show one.
//!
//! ```text
//! old                       new                        also secret
//! "5baa61e4c9b93f…"         "Winter2024x"              both, if the old one is the hash of the new one
//! "Summer2023y"             a secret                   Summer2023y
//! "app/Summer2023y@db"      "app/Winter2024x@db"       Summer2023y, if Winter2024x is a secret
//! ```
//!
//! The last case is that of a variable: a plan has only its new value.

use super::credentials::{decoded, is_base64};
use super::names::NameKind;
use super::scalar_text::scalar_text;
use super::spellings::{SecretConfidence, WHOLE};
use super::texts::SecretTexts;
use json_diff::diff::GAP;
use json_diff::json::{NodeKind, are_same, equal_groups};
use json_diff::pulumi_value;
use json_diff::sort::{Gather, Order};
use resource_diff::normalize::{document_in, is_any_hash_of};
use resource_diff::syntax::cursor::Cursor;
use std::borrow::Cow;
use std::collections::BTreeMap;
use std::ops::Range;

/// Bounds the recursion.
const MAX_DEPTH: u32 = 100;

/// This many bytes before a secret locate its place in the old string.
const ANCHOR_LENGTH: usize = 16;

/// The lengths of SHA-1 and SHA-256 hashes, in Base64 without padding and in hexadecimal, shortest first.
const HASH_LENGTHS: [usize; 4] = [27, 40, 43, 64];

/// The scalars that replace each other. They are kept until all secrets are known.
#[derive(Debug, Default)]
pub struct EditedValues(Vec<EditedScalar>);

#[derive(Debug)]
struct EditedScalar {
    old: String,
    new: String,
    is_moved: bool,
}

#[derive(Clone, Copy, Default)]
struct PairedPlace {
    depth: u32,
    /// Whether an enclosing list element changes its index, so that the path of a mark misses the other side.
    is_moved: bool,
}

impl EditedValues {
    /// Adds the edits between two values. Those that are secret by themselves go to `secrets` instead.
    pub fn add(&mut self, old: Cursor, new: Cursor, secrets: &mut SecretTexts) {
        self.visit(old, new, PairedPlace::default(), secrets);
    }

    fn visit(&mut self, old: Cursor, new: Cursor, place: PairedPlace, secrets: &mut SecretTexts) {
        if are_same_json(old, new) || place.depth == MAX_DEPTH {
            return;
        }
        if old.is_special() || new.is_special() || is_secret(old) || is_secret(new) {
            return add_beside_marker([old, new], place.is_moved, secrets);
        }

        let inside = PairedPlace { depth: place.depth + 1, ..place };
        match (old.kind(), new.kind()) {
            (NodeKind::Map, NodeKind::Map) => {
                let by_key: BTreeMap<&str, Cursor> =
                    old.entries().map(|(key, value)| (key.json(), value)).gather();
                for (key, value) in new.entries() {
                    if let Some(before) = by_key.get(key.json()) {
                        self.visit(*before, value, inside, secrets);
                    }
                }
            }
            (NodeKind::List, NodeKind::List | NodeKind::Map) | (NodeKind::Map, NodeKind::List) => {
                for [(from, before), (to, after)] in paired_elements(old, new) {
                    let is_moved = place.is_moved || from != to;
                    self.visit(before, after, PairedPlace { is_moved, ..inside }, secrets);
                }
            }
            _ => {
                self.visit_embedded(old, new, inside, secrets);
                if let (Some(old), Some(new)) = (scalar_text(old), scalar_text(new)) {
                    self.add_scalars(EditedScalar { old, new, is_moved: place.is_moved }, secrets);
                }
            }
        }
    }

    /// Opens the documents in strings, if either side may have a hash.
    fn visit_embedded(&mut self, old: Cursor, new: Cursor, place: PairedPlace, secrets: &mut SecretTexts) {
        if !may_hold_hash(old) && !may_hold_hash(new) {
            return;
        }

        let [in_old, in_new] = [old, new].map(|side| Some(document_in(&side.str()?)?.0));
        if in_old.is_some() || in_new.is_some() {
            let old = in_old.as_ref().map_or(old, Cursor::root);
            self.visit(old, in_new.as_ref().map_or(new, Cursor::root), place, secrets);
        }
    }

    fn add_scalars(&mut self, edit: EditedScalar, secrets: &mut SecretTexts) {
        if !is_any_hash_of(&edit.old, &edit.new) && !is_any_hash_of(&edit.new, &edit.old) {
            self.0.push(edit);
        } else if edit.old.len().min(edit.new.len()) >= WHOLE {
            // Record both or neither, distinctive or not. Beside a placeholder, a row no longer recognizes the hashed value.
            secrets.spellings.add(edit.old.as_bytes(), SecretConfidence::Likely);
            secrets.spellings.add(edit.new.as_bytes(), SecretConfidence::Likely);
        }
    }

    /// Adds each value that takes the place of one of the `secrets`, or gives way to one.
    pub fn add_other_sides(&self, secrets: &mut SecretTexts) {
        if secrets.is_empty() {
            return;
        }

        let mut found = SecretTexts::default();
        for EditedScalar { old, new, is_moved } in &self.0 {
            for (value, other) in [(old, new), (new, old)] {
                if secrets.has(value) {
                    add_other_side(other, *is_moved && secrets.has_declared(value), &mut found);
                }
            }

            let copies =
                if secrets.spellings.is_in(new) { secrets.spellings.copies(new) } else { Vec::new() };
            for earlier in copies.into_iter().filter_map(|copy| predecessor(old, new, copy)) {
                if !new.contains(earlier) && !secrets.spellings.is_in(earlier) {
                    add_other_side(earlier, false, &mut found);
                }
            }
        }
        secrets.extend(&found);
    }
}

fn is_secret(value: Cursor) -> bool {
    let (document, node) = value.location();
    pulumi_value::is_declared_secret(document, node) || pulumi_value::is_literal_mask(document, node)
}

/// Records the plain value that stands against one of Pulumi's secrets.
fn add_beside_marker([old, new]: [Cursor; 2], is_moved: bool, secrets: &mut SecretTexts) {
    for (marker, other) in [(old, new), (new, old)] {
        if !is_secret(marker) || other.is_special() {
            continue;
        }

        let (document, node) = other.location();
        for text in document.descendants(node).filter_map(|node| scalar_text(Cursor::at(document, node))) {
            add_other_side(&text, is_moved, secrets);
        }
    }
}

/// In a moved element, only its content can hide a declared secret's other side, so that counts as declared too.
fn add_other_side(text: &str, is_declared: bool, secrets: &mut SecretTexts) {
    if is_declared {
        secrets.add_text(text.as_bytes());
    } else if NameKind::Related.holds(text) {
        secrets.add_guess(text, NameKind::Related);
    }
}

/// The part of `old` that stands where `new` has a secret.
fn predecessor<'t>(old: &'t str, new: &str, secret: Range<usize>) -> Option<&'t str> {
    let (before, after) = (&new[..secret.start], &new[secret.end..]);
    let anchor = &before[before.floor_char_boundary(before.len().saturating_sub(ANCHOR_LENGTH))..];

    let rest = old.strip_prefix(before).or_else(|| Some(old.split_once(anchor)?.1))?;
    let line = rest.strip_suffix(after).or_else(|| Some(rest.split_once(after.chars().next()?)?.0))?;
    (!line.contains(char::is_whitespace)).then_some(line)
}

fn may_hold_hash(value: Cursor) -> bool {
    let has_hash = |text: &str| {
        let mut words = text.as_bytes().split(|byte| !is_base64(*byte));
        text.contains(':') && words.any(|word| HASH_LENGTHS.contains(&word.len()))
    };
    match value.str() {
        Some(text) if text.len() < HASH_LENGTHS[0] => false,
        Some(text) => has_hash(&text) || decoded(&text).is_some_and(|text| has_hash(&text)),
        None => value.is_container() && has_hash(value.json()),
    }
}

/// A list element and its index.
type Indexed<'d> = (usize, Cursor<'d>);

/// Pairs the elements that are not in both lists: by a member that only they share, such as a name, and the rest in order if
/// their numbers are equal. An object counts as a list of one.
fn paired_elements<'d>(old: Cursor<'d>, new: Cursor<'d>) -> Vec<[Indexed<'d>; 2]> {
    let [old, new] =
        [old, new].map(|side| if side.is_map() { vec![side] } else { side.elements().collect() });
    // Pulumi's text pairs elements itself, and gaps keep each at its printed index.
    let is_aligned = old.last().is_some_and(|last| last.json() == GAP);
    let [old, new] = unshared([&old, &new]);

    let mut owners: BTreeMap<[&str; 2], Option<usize>> = BTreeMap::new();
    for (position, (_, element)) in old.iter().enumerate() {
        for (key, value) in element.entries() {
            owners
                .entry([key.json(), value.json()])
                .and_modify(|owner| *owner = None)
                .or_insert(Some(position));
        }
    }

    let mut is_paired = vec![false; old.len()];
    let (mut pairs, mut unpaired) = (Vec::new(), Vec::new());
    for after in new {
        let mut named = after.1.entries().filter(|(_, value)| value.kind() == NodeKind::String);
        match named.find_map(|(key, value)| *owners.get(&[key.json(), value.json()])?) {
            Some(position) => {
                is_paired[position] = true;
                pairs.push([old[position], after]);
            }
            None => unpaired.push(after),
        }
    }

    let rest: Vec<Indexed> = (0..old.len()).filter(|at| !is_paired[*at]).map(|at| old[at]).collect();
    if is_aligned {
        let partner = |index| Some(rest[rest.binary_search_by_key(&index, |before| before.0).ok()?]);
        pairs.extend(unpaired.into_iter().filter_map(|after| Some([partner(after.0)?, after])));
    } else if rest.len() == unpaired.len() {
        pairs.extend(rest.into_iter().zip(unpaired).map(<[Indexed; 2]>::from));
    }
    pairs
}

/// The elements of each list that the other lacks.
fn unshared<'d>(lists: [&[Cursor<'d>]; 2]) -> [Vec<Indexed<'d>>; 2] {
    let [old, new]: [Vec<Cow<[u8]>>; 2] =
        lists.map(|list| list.iter().map(|element| element.json().as_bytes().into()).collect());

    let mut indexes: [Vec<u32>; 2] = Default::default();
    equal_groups(&old, &new, &mut |olds, news| {
        if olds.is_empty() || news.is_empty() {
            indexes[0].extend(olds);
            indexes[1].extend(news);
        }
    });

    [0, 1].map(|side| {
        indexes[side].order();
        indexes[side].iter().map(|index| (*index as usize, lists[side][*index as usize])).collect()
    })
}

pub(super) fn are_same_json(old: Cursor, new: Cursor) -> bool {
    are_same(old.json().as_bytes(), new.json().as_bytes())
}
