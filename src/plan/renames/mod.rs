//! Decides which moves to recommend for undeclared renames and shifted `count` indexes.
//!
//! A change has an old *object*, a *slot* (its address with the values planned for it), or both. A move puts an object into another
//! slot. `search` pairs objects with slots by their values, `simulation` predicts the plan that follows, and `sets` keeps the moves
//! that avoid a destruction. Only an object that the plan destroys is moved, and only into a slot that would get a new one, so no
//! recommended move destroys anything newly.

mod blocks;
mod comparison;
mod decision;
mod evidence;
mod lineage;
mod location;
mod matching;
mod objects;
mod rekey;
mod search;
mod sets;
mod shifts;
mod simulation;
mod values;

pub use comparison::SlotComparison;
pub use decision::{MoveKind, MoveSet, Moves};
pub use evidence::MIN_NAME_LENGTH;
pub use matching::{Counterpart, Matching};
pub use objects::{Objects, identities_in};
pub use values::{KnownValue, Values};

use crate::plan::ReviewedPlan;

impl ReviewedPlan {
    /// The moves and their predicted effect, decided on first use.
    pub fn moves(&self) -> &Moves {
        self.moves.get_or_init(|| {
            let objects = Objects::new(self);
            sets::decide(&objects, search::find(&objects))
        })
    }

    /// Undeclared renames and shifted indexes.
    pub fn matching(&self) -> &Matching {
        &self.moves().matching
    }

    /// Whether the plan destroys a change's old object, and the recommended moves keep it.
    pub fn is_avoided_by_moves(&self, index: usize) -> bool {
        self.moves().effect(index).is_some_and(|effect| effect.is_avoided)
    }
}
