//! Decides which moves to recommend for undeclared renames and shifted `count` indexes.
//!
//! A change has an old *object*, a *slot* (its address with the values planned for it), or both. A move puts an object into another
//! slot. For example, `"bob"` is removed from a list of users, and a bucket is renamed:
//!
//! ```text
//!   address        object (state)      slot (configuration)   plan      after the moves
//!   user[0]        "ann" ────────────▶ "ann"                  no-op     no-op
//!   user[1]        "bob"         ╭───▶ "cy"                   replace   no-op, and "bob" is destroyed
//!   user[2]        "cy" ─────────╯                            delete
//!   bucket.log     "logs" ───────╮                            delete
//!   bucket.logs                  ╰───▶ "logs"                 create    no-op
//! ```
//!
//! The arrows are the [`Matching`]: each object has at most one `destination`, and each slot at most one `origin`.
//!
//! 1. `search` pairs objects with slots by their values, and grades each pair by its `evidence`.
//! 2. `instances` makes the members of a module instance move together.
//! 3. `simulation` predicts the plan that follows the moves.
//! 4. `sets` keeps the moves that avoid a destruction, and `shifts` orders them so that each destination is free.
//!
//! Only an object that the plan destroys is moved, and only into a slot that would get a new one, so no recommended move destroys
//! anything newly. The exception is a module instance, whose unchanged members move with it, or are destroyed with it.

mod blocks;
mod comparison;
mod decision;
mod evidence;
mod extraction;
mod instances;
mod kubernetes;
mod lineage;
mod location;
mod matching;
mod objects;
mod search;
mod sets;
mod shifts;
mod similar_names;
mod simulation;

pub use blocks::{is_module_gone, without_last_key};
pub use comparison::SlotComparison;
pub use decision::{MoveKind, MoveSet, Moves};
pub use matching::{MatchedChange, Matching};
pub use objects::Objects;

use super::ReviewedPlan;
use super::id::ChangeId;

impl ReviewedPlan {
    /// The moves and their predicted effect, decided on first use.
    pub fn moves(&self) -> &Moves {
        self.moves.get_or_init(|| {
            let objects = Objects::new(self);
            let blocks = blocks::Blocks::new(&objects);
            let matching = search::find(&objects, &blocks);
            sets::decide(&objects, blocks, matching)
        })
    }

    /// Undeclared renames and shifted indexes.
    pub fn matching(&self) -> &Matching {
        &self.moves().matching
    }

    /// Whether the plan destroys a change's old object, and the recommended moves keep it.
    pub fn is_avoided_by_moves(&self, index: ChangeId) -> bool {
        self.moves().effect(index).is_some_and(|effect| effect.is_avoided)
    }
}
