//! The decision about moves, as plain data.

use super::matching::Matching;
use crate::plan::trace::id::ChangeId;
use crate::schema::{AddressMove, MoveDoubt, ReallyChanges};
use std::cell::OnceCell;

pub struct Moves {
    pub matching: Matching,
    pub sets: Vec<MoveSet>,
    /// Per change. Empty if nothing moves.
    pub(super) effects: Vec<Option<MoveEffect>>,
}

impl Moves {
    pub fn effect(&self, index: ChangeId) -> Option<&MoveEffect> {
        self.effects.get(index.position())?.as_ref()
    }

    /// The moves that include a change, or that make it unnecessary.
    pub fn set_of(&self, index: ChangeId) -> Option<&MoveSet> {
        self.effect(index).map(|effect| &self.sets[effect.set])
    }

    /// Whether a change is real, if the moves decide that.
    pub fn verdict(&self, index: ChangeId) -> Option<ReallyChanges> {
        self.effect(index)?.verdict
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MoveKind {
    /// The old addresses are gone, so the configuration can declare the moves.
    Rename,
    /// The objects belong at other indexes of the same lists.
    Shift,
    /// The object must be imported under another type.
    Adopt,
}

/// The moves that answer one edit.
#[expect(clippy::struct_excessive_bools, reason = "independent facts")]
pub struct MoveSet {
    pub kind: MoveKind,
    /// Why the moves are only candidates; `None` if they are recommended.
    pub doubt: Option<MoveDoubt>,
    /// Whether the old resource is still declared, so that only a command can move its object.
    pub is_source_declared: bool,
    /// Whether a new address may use another configuration of its provider, which would not find the object.
    pub may_cross_providers: bool,
    /// Whether a secret gets another name or key, which may be meant to rotate it.
    pub may_cancel_rotation: bool,
    /// The changes whose objects move, sorted by address.
    pub members: Vec<ChangeId>,
    /// In the order to apply them.
    pub moves: Vec<AddressMove>,
    /// The number of objects that are no longer destroyed, including dependents. Each counts for one set.
    pub avoids: u32,
    /// Whether some of those also need the moves of another set.
    pub is_joint: bool,
    /// The properties that are still updated after the moves.
    pub remaining: Vec<String>,
    /// For a shift, the addresses of the objects that make room, and are still destroyed.
    pub displaced: Vec<String>,
    /// For a shift, the conversion to `for_each`. Built on first use, from redacted values.
    pub(in crate::plan::trace) keyed: OnceCell<Option<(String, Vec<AddressMove>)>>,
}

/// The effect of the moves on one change.
pub struct MoveEffect {
    pub(super) set: usize,
    /// The member of the set that this change is, or follows.
    pub member: ChangeId,
    /// The moves that cover a moved object, which may be those of its whole module or resource.
    pub moves: Vec<AddressMove>,
    /// Whether the plan destroys the old object, and the recommended moves keep it.
    pub is_avoided: bool,
    pub(super) verdict: Option<ReallyChanges>,
    /// For a dependent, the slot that supplies each unknown property.
    pub sources: Vec<(String, ChangeId)>,
    /// The other objects that must move for this one to be kept.
    pub needs: Vec<ChangeId>,
}
