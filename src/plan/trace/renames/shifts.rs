//! Orders the moves within shifted lists so that each destination is free.

use super::blocks::without_last_key;
use crate::schema::AddressMove;
use std::collections::{BTreeMap, BTreeSet};

/// Moves in the order to apply them.
#[derive(Default)]
pub struct OrderedMoves {
    pub moves: Vec<AddressMove>,
    /// The addresses of the objects that are moved aside to make room.
    pub displaced: Vec<String>,
}

/// `shifts` must have every move of their lists, whose elements are objects or module instances.
/// `is_occupied` tests whether the state has an address.
pub fn ordered_moves(shifts: &[AddressMove], is_occupied: &dyn Fn(&str) -> bool) -> OrderedMoves {
    let mut order = MoveOrder::default();
    for AddressMove { from, to } in shifts {
        order.origins.insert(to.clone(), from.clone());
        order.pending.insert(from.clone());
    }

    // First order the chains. Each starts with a move into an index that is new or whose object is removed.
    let starts: Vec<&AddressMove> =
        shifts.iter().filter(|shift| !order.pending.contains(&shift.to)).collect();
    for AddressMove { to, .. } in starts {
        if is_occupied(to) {
            order.displace(to);
        }
        order.fill(to);
    }

    // The remaining objects form cycles, such as two that trade places.
    for AddressMove { from, .. } in shifts {
        order.break_cycle(from);
    }
    order.ordered
}

#[derive(Default)]
struct MoveOrder {
    /// By address, where its new object comes from.
    origins: BTreeMap<String, String>,
    /// The addresses whose objects have yet to move.
    pending: BTreeSet<String>,
    ordered: OrderedMoves,
    /// How many objects have been moved aside to each address.
    removed_counts: BTreeMap<String, usize>,
}

impl MoveOrder {
    /// Fills an address, then the address that this vacates, and so on. Returns the one that is left free.
    fn fill(&mut self, free: &str) -> String {
        let mut free = free.to_owned();
        while let Some(origin) = self.origins.get(&free).cloned()
            && self.pending.remove(&origin)
        {
            self.push(&origin, free);
            free = origin;
        }
        free
    }

    /// Parks an object at a temporary address, so that its own starts a chain.
    fn break_cycle(&mut self, first: &str) {
        if !self.pending.remove(first) {
            return;
        }

        let parked = aside(first, "aside");
        self.push(first, parked.clone());
        let last = self.fill(first);
        self.push(&parked, last);
    }

    /// Moves a removed object out of its slot.
    fn displace(&mut self, object: &str) {
        let address = aside(object, "removed");
        let count = self.removed_counts.entry(address.clone()).or_default();
        *count += 1;

        let to = if *count > 1 { format!("{address}{count}") } else { address };
        self.push(object, to);
        self.ordered.displaced.push(object.to_owned());
    }

    fn push(&mut self, from: &str, to: String) {
        self.ordered.moves.push(AddressMove { from: from.to_owned(), to });
    }
}

fn aside(address: &str, suffix: &str) -> String {
    format!("{}_{suffix}", without_last_key(address))
}
