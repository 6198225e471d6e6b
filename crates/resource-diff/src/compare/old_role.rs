//! The role of the old document, which decides how far it can be trusted.
//!
//! ```text
//! rules  password: write-only
//! old    {}
//! new    {"password": "p"}
//!
//! a state        no change: the service never returns it
//! the inputs     an edit
//! ```

use crate::mismatch::is_lossless_number;
use crate::rules::{Scope, Term, Word};
use json_diff::pulumi_value::Scalar;

/// The part that the old document plays in a comparison.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum OldRole {
    /// Every keyword applies as written.
    #[default]
    Unstated,
    /// Inputs, which may have been recovered from a state. A `write-only` value that they lack is sent, but
    /// forces no replacement, because the resource may have it.
    Inputs,
    /// Inputs that lack a `write-only` value only if it was not set.
    CompleteInputs,
    /// A state, in which the service added the keys that only it has, at any depth.
    StateWithDefaults,
    /// The last inputs, beside a response. No keyword that describes responses hides an edit.
    LastInputs,
    /// A response that is searched for drift.
    Drifted,
    /// The same, but a key that only it has counts inside a document that a rule parses.
    Watched,
    /// A response, checked for whether an edit is already applied. `write-only`, `allow-extra`, `ignore-keys` and a
    /// bare `backend-default` do not apply.
    Confirming {
        /// Whether `"3"` confirms `3`.
        converts_types: bool,
    },
}

impl OldRole {
    /// Whether a scope keyword excludes differences.
    pub(super) fn honors(self, term: &Term) -> bool {
        let is_exact = matches!(self, OldRole::LastInputs | OldRole::Confirming { .. });
        match term.word {
            Word::Scope(Scope::WriteOnly) => {
                !is_exact && !matches!(self, OldRole::Inputs | OldRole::CompleteInputs)
            }
            Word::Scope(Scope::AllowExtra | Scope::IgnoreKeys) => !is_exact,
            Word::Scope(Scope::BackendDefault) => !is_exact || !term.arguments.is_empty(),
            _ => true,
        }
    }

    /// The role for the members of a block that is added or removed. The block is an update already.
    pub(crate) fn for_members(self) -> OldRole {
        if self == OldRole::Inputs { OldRole::Unstated } else { self }
    }

    pub(super) fn is_response(self) -> bool {
        self.shows_drift() || matches!(self, OldRole::Confirming { .. })
    }

    pub(super) fn shows_drift(self) -> bool {
        matches!(self, OldRole::Drifted | OldRole::Watched)
    }

    /// Whether the keys that only the old document has are the service's.
    #[inline]
    pub(super) fn has_service_keys(self) -> bool {
        self.is_response() || self == OldRole::StateWithDefaults
    }

    /// Whether a response has the input in another type.
    pub(super) fn converts(self, old: &Scalar, new: &Scalar) -> bool {
        if !self.shows_drift() && !matches!(self, OldRole::Confirming { converts_types: true }) {
            return false;
        }

        let ((Scalar::Text(text), other) | (other, Scalar::Text(text))) = (old, new) else { return false };
        match other {
            Scalar::Boolean(true) => **text == *b"true",
            Scalar::Boolean(false) => **text == *b"false",
            Scalar::Number(number) => is_lossless_number(text, number.as_bytes()),
            _ => false,
        }
    }
}
