//! Stores the detected pairs of old and new addresses.

use crate::schema::{Grade, MoveDoubt};

/// The same object under another address.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Counterpart {
    /// The index of the other change.
    pub change: usize,
    pub grade: Grade,
    /// Why the pair is only a candidate.
    pub doubt: Option<MoveDoubt>,
    /// Whether other objects show that its module was renamed.
    pub(super) has_siblings: bool,
}

/// A plan's renames and shifted indexes.
#[derive(Clone)]
pub struct Matching {
    /// Per change, where its old object moves to.
    pub destination: Vec<Option<Counterpart>>,
    /// Per change, where its new object comes from.
    pub origin: Vec<Option<Counterpart>>,
}

impl Matching {
    pub(super) fn new(changes: usize) -> Matching {
        Matching { destination: vec![None; changes], origin: vec![None; changes] }
    }

    pub(super) fn is_free(&self, object: usize, slot: usize) -> bool {
        self.destination[object].is_none() && self.origin[slot].is_none()
    }

    /// Adds or revises a pair.
    pub(super) fn pair(&mut self, object: usize, slot: Counterpart) {
        self.destination[object] = Some(slot);
        self.origin[slot.change] = Some(Counterpart { change: object, ..slot });
    }

    pub(super) fn remove(&mut self, object: usize) {
        if let Some(slot) = self.destination[object].take() {
            self.origin[slot.change] = None;
        }
    }

    /// Each moved object with its slot.
    pub(super) fn pairs(&self) -> Vec<(usize, Counterpart)> {
        self.destination.iter().enumerate().filter_map(|(object, slot)| Some((object, (*slot)?))).collect()
    }

    /// The slot of an object after the moves; `None` if another object takes its place.
    pub(super) fn slot_of(&self, object: usize) -> Option<usize> {
        self.destination[object].map(|slot| slot.change).or(self.origin[object].is_none().then_some(object))
    }

    /// The object in a slot after the moves; `None` if the slot is vacated.
    pub(super) fn occupant(&self, slot: usize) -> Option<usize> {
        self.origin[slot].map(|object| object.change).or(self.destination[slot].is_none().then_some(slot))
    }
}
