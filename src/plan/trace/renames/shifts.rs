//! Orders the moves within shifted lists so that each destination is free.

use super::blocks::without_last_key;
use super::matching::Matching;
use super::objects::Objects;
use crate::plan::trace::id::ChangeId;
use crate::schema::{Action, AddressMove};
use std::collections::{BTreeMap, BTreeSet};

/// Moves in the order to apply them.
#[derive(Default)]
pub struct OrderedMoves {
    pub moves: Vec<AddressMove>,
    /// The addresses of the objects that are moved aside to make room.
    pub displaced: Vec<String>,
}

/// `members` must include every object of their lists that moves.
pub fn ordered_moves(objects: &Objects, matching: &Matching, members: &[ChangeId]) -> OrderedMoves {
    let mut order = MoveOrder {
        objects,
        matching,
        ordered: OrderedMoves::default(),
        moved: BTreeSet::new(),
        removed_counts: BTreeMap::new(),
    };

    // First order the chains. Each starts with a move into an index that is new or whose object is removed.
    let slots = members.iter().filter_map(|object| matching.slot_of(*object));
    for free in slots.filter(|slot| matching.destination[*slot].is_none()) {
        order.chain_moves(free);
    }

    // The remaining objects form cycles, such as two that trade places.
    for first in members {
        order.cycle_moves(*first);
    }
    order.ordered
}

struct MoveOrder<'o, 'p> {
    objects: &'o Objects<'p>,
    matching: &'o Matching,
    ordered: OrderedMoves,
    moved: BTreeSet<ChangeId>,
    /// How many objects have been moved aside to each address.
    removed_counts: BTreeMap<String, usize>,
}

impl MoveOrder<'_, '_> {
    /// Fills a slot, then the slot that this vacates, and so on.
    fn chain_moves(&mut self, free: ChangeId) {
        if self.objects.action(free) != Some(Action::Create) {
            self.displace(free);
        }

        let mut slot = free;
        while let Some(origin) = self.matching.origin[slot] {
            self.push(self.address(origin.change), self.address(slot));
            self.moved.insert(origin.change);
            slot = origin.change;
        }
    }

    /// Parks the first object at a temporary address, so that its slot starts a chain.
    fn cycle_moves(&mut self, first: ChangeId) {
        let parked = self.aside(first, "aside");

        let mut slot = first;
        while let Some(origin) = self.matching.origin[slot]
            && self.moved.insert(origin.change)
        {
            if slot == first {
                self.push(self.address(first), parked.clone());
            }
            let from = if origin.change == first { parked.clone() } else { self.address(origin.change) };
            self.push(from, self.address(slot));
            slot = origin.change;
        }
    }

    /// Moves a removed object out of its slot.
    fn displace(&mut self, object: ChangeId) {
        let address = self.aside(object, "removed");
        let count = self.removed_counts.entry(address.clone()).or_default();
        *count += 1;

        let to = if *count > 1 { format!("{address}{count}") } else { address };
        self.push(self.address(object), to);
        self.ordered.displaced.push(self.address(object));
    }

    fn push(&mut self, from: String, to: String) {
        self.ordered.moves.push(AddressMove { from, to });
    }

    fn address(&self, change: ChangeId) -> String {
        self.objects.changes()[change].address.clone()
    }

    fn aside(&self, change: ChangeId, suffix: &str) -> String {
        format!("{}_{suffix}", without_last_key(&self.address(change)))
    }
}
