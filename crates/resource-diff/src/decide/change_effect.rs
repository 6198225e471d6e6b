//! The cost of one difference, as a range of actions.

use crate::kinds::{Action, Classification};
use crate::rules::{Flag, ResolvedRules};

/// A difference's cost.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ChangeEffect {
    /// Lower bound, if unknown and masked values inside it turn out to be the same.
    pub least: Action,
    /// Upper bound, if they turn out to have changed.
    pub most: Action,
    /// The update changes the resource's ID.
    pub changes_id: bool,
    /// A value under `unique` or `delete-first` forces the replacement.
    pub deletes_first: bool,
    /// If the replacement assumes that the elements of a list cannot come and go in place, the index of its
    /// `keyed` rule.
    pub undecided_list: Option<u32>,
}

impl Default for ChangeEffect {
    fn default() -> Self {
        ChangeEffect::NONE
    }
}

impl ChangeEffect {
    pub const NONE: ChangeEffect = ChangeEffect {
        least: Action::NoOp,
        most: Action::NoOp,
        changes_id: false,
        deletes_first: false,
        undecided_list: None,
    };

    /// An unknown or masked difference may be a no-op.
    pub(super) fn for_class(self, classification: Classification) -> ChangeEffect {
        if classification == Classification::Different {
            self
        } else {
            ChangeEffect { least: Action::NoOp, ..self }
        }
    }

    /// Applies the flags of the rules for the value that has this effect.
    pub(super) fn with_flags(mut self, rules: &ResolvedRules) -> ChangeEffect {
        self.deletes_first |= self.most == Action::Replace
            && (rules.has_flag(Flag::Unique) || rules.has_flag(Flag::DeleteFirst));
        self
    }

    /// Combines two effects.
    #[must_use]
    pub fn and(self, other: ChangeEffect) -> ChangeEffect {
        // The more certain replacement decides. Of two equal ones, one that assumes nothing does.
        let rank = |effect: ChangeEffect| {
            (effect.least == Action::Replace, effect.most == Action::Replace, effect.undecided_list.is_none())
        };
        let decisive = if rank(other) > rank(self) { other } else { self };

        ChangeEffect {
            least: self.least.max(other.least),
            most: self.most.max(other.most),
            changes_id: self.changes_id || other.changes_id,
            deletes_first: self.deletes_first || other.deletes_first,
            undecided_list: decisive.undecided_list,
        }
    }
}
