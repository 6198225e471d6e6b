//! Orders the moves within shifted lists so that each destination is free.

use super::blocks::without_last_key;
use super::matching::Matching;
use super::objects::{Index, Objects};
use crate::schema::{Action, AddressMove};
use std::collections::BTreeSet;

/// Returns the moves in the order to apply them, and the addresses of the objects that are moved aside to make room.
/// `members` must include every object of their lists that moves.
pub fn ordered_moves(
    objects: &Objects,
    matching: &Matching,
    members: &[usize],
) -> (Vec<AddressMove>, Vec<String>) {
    let address = |change: usize| objects.changes()[change].address.clone();
    let aside = |change: usize, suffix: &str| format!("{}_{suffix}", without_last_key(&address(change)));
    let mut moves = Vec::new();
    let mut is_moved = BTreeSet::new();
    let mut removed = Index::default();
    let mut displaced = Vec::new();

    // A chain starts at an index that is new or whose object is removed.
    let slots = members.iter().filter_map(|object| matching.slot_of(*object));
    for end in slots.filter(|slot| matching.later[*slot].is_none()) {
        if objects.action(end) != Some(Action::Create) {
            let mut to = aside(end, "removed");
            let earlier = removed.entry(to.clone()).or_default();
            earlier.push(end);
            displaced.push(address(end));
            if earlier.len() > 1 {
                to += &earlier.len().to_string();
            }
            moves.push(AddressMove { from: address(end), to });
        }

        let mut to = end;
        while let Some(from) = matching.former[to] {
            moves.push(AddressMove { from: address(from.change), to: address(to) });
            is_moved.insert(from.change);
            to = from.change;
        }
    }

    // The rest form cycles, which need a temporary address.
    for first in members.iter().copied() {
        let mut to = first;
        while let Some(from) = matching.former[to].filter(|from| !is_moved.contains(&from.change)) {
            if to == first {
                moves.push(AddressMove { from: address(first), to: aside(first, "aside") });
            }
            let source = if from.change == first { aside(first, "aside") } else { address(from.change) };
            moves.push(AddressMove { from: source, to: address(to) });
            is_moved.insert(from.change);
            to = from.change;
        }
    }

    (moves, displaced)
}
