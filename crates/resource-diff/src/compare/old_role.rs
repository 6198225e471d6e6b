//! What the old document is, which decides how far it can be trusted.
//!
//! ```text
//! rules  password: write-only
//! old    {}
//! new    {"password": "p"}
//!
//! a state        no change: the service never returns it
//! the inputs     an edit
//! ```

use super::differences::Differences;
use super::scope;
use crate::mismatch::is_lossless_number;
use crate::normalize::{self, NormalValue};
use crate::rules::{EqualityWord, Scope, Term, Word, has_equality};
use json_diff::diff::{DiffSite, Side};
use json_diff::kinds::ChangeKind;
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
    /// A response that must confirm an edit, so those keywords excuse no difference either.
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

    fn is_response(self) -> bool {
        matches!(self, OldRole::Drifted | OldRole::Confirming { .. })
    }

    /// Whether the keys that only the old document has are the service's.
    #[inline]
    pub(super) fn has_service_keys(self) -> bool {
        self.is_response() || self == OldRole::StateWithDefaults
    }

    /// Whether a response has the input in another type.
    pub(super) fn converts(self, old: &Scalar, new: &Scalar) -> bool {
        if !matches!(self, OldRole::Drifted | OldRole::Confirming { converts_types: true }) {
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

impl Differences {
    #[inline]
    pub(crate) fn old_role(&self) -> OldRole {
        self.option_paths.old_role
    }

    /// Whether the service only added a key, dropped a null or converted a type, or its value is not trusted.
    pub(super) fn is_made_by_service(&self, site: DiffSite) -> bool {
        let (role, resolved) = (self.old_role(), &self.rule_state(site.path).resolved);
        let has_scope = |scope| resolved.scope(scope).is_some();
        if role == OldRole::Drifted && (has_scope(Scope::WriteOnly) || has_scope(Scope::IgnoreRemote)) {
            return true;
        }

        // Under `optional` and `default`, omitting a key asks for a value.
        let may_be_omitted = self.paths.ends_with_key(site.path)
            && !has_scope(Scope::Optional)
            && !has_equality(resolved.equalities(), EqualityWord::Default);
        match [Side::Old, Side::New].map(|side| self.normal_value(site, side).map(|(value, _)| value)) {
            [_, Some(NormalValue::Missing)] => may_be_omitted,
            [Some(NormalValue::Missing), Some(NormalValue::Scalar(Scalar::Null))] => {
                may_be_omitted && role.is_response()
            }
            [Some(NormalValue::Scalar(old)), Some(NormalValue::Scalar(new))] => role.converts(&old, &new),
            _ => false,
        }
    }

    /// Whether a `write-only` value is added to inputs that may merely have lost it.
    #[inline]
    pub(crate) fn may_have_been_set(&self, site: DiffSite) -> bool {
        let state = self.rule_state(site.path);
        if self.old_role() != OldRole::Inputs || state.resolved.scope(Scope::WriteOnly).is_none() {
            return false;
        }

        let is_blank = |terms| {
            let old = self.normal_value(site, Side::Old);
            old.is_some_and(|(value, _)| normalize::counts_as_omitted(terms, &value))
        };
        let is_added =
            site.kind == ChangeKind::Add || state.resolved.equalities_beside_scope().is_some_and(is_blank);
        let added = DiffSite { kind: ChangeKind::Add, ..site };
        is_added
            && scope::exclusion(&self.pairs, &self.paths, added, self.rules(), state, OldRole::Unstated)
                .is_some()
    }
}
