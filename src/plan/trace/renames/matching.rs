//! Stores the detected pairs of old and new addresses.

use crate::plan::trace::id::{ChangeId, with_ids};
use crate::schema::{Grade, MoveDoubt};

/// The same object under another address.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MatchedChange {
    /// The index of the other change.
    pub change: ChangeId,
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
    pub destination: Vec<Option<MatchedChange>>,
    /// Per change, where its new object comes from.
    pub origin: Vec<Option<MatchedChange>>,
}

impl Matching {
    pub(super) fn new(changes: usize) -> Matching {
        Matching { destination: vec![None; changes], origin: vec![None; changes] }
    }

    pub(super) fn is_free(&self, object: ChangeId, slot: ChangeId) -> bool {
        self.destination[object].is_none() && self.origin[slot].is_none()
    }

    /// Adds or revises a pair.
    pub(super) fn pair(&mut self, object: ChangeId, slot: MatchedChange) {
        self.destination[object] = Some(slot);
        self.origin[slot.change] = Some(MatchedChange { change: object, ..slot });
    }

    pub(super) fn remove(&mut self, object: ChangeId) {
        if let Some(slot) = self.destination[object].take() {
            self.origin[slot.change] = None;
        }
    }

    /// Each moved object with its slot.
    pub(super) fn pairs(&self) -> Vec<(ChangeId, MatchedChange)> {
        with_ids(&self.destination).filter_map(|(object, slot)| Some((object, (*slot)?))).collect()
    }

    /// The slot of an object after the moves; `None` if another object takes its place.
    pub(super) fn slot_of(&self, object: ChangeId) -> Option<ChangeId> {
        self.destination[object].map(|slot| slot.change).or(self.origin[object].is_none().then_some(object))
    }

    /// The object in a slot after the moves; `None` if the slot is vacated.
    pub(super) fn occupant(&self, slot: ChangeId) -> Option<ChangeId> {
        self.origin[slot].map(|object| object.change).or(self.destination[slot].is_none().then_some(slot))
    }
}
