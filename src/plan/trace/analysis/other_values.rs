//! Finds the unchanged inputs of a dynamic resource that force a replacement, because the state holds another value.
//!
//! ```text
//! input      state            reading
//! "eu"       "eu-central-1"   another value: the service may have rewritten it, or it may have drifted
//! "high"     3                the same
//! 3          12 or "12"       drift: no service rewrites one number as another
//! "script"   ""               the provider does not read it back
//! ```

use super::analyzed::{CausalAttribute, Diagnosis, InputChange};
use crate::model::ResourceChange;
use crate::resource::Documents;
use crate::schema::{Action, ChangeKind, Classification};
use json_diff::pulumi_value::Scalar;

/// Whether a diagnosed cause may be the service's rewrite of an unchanged input, although no rule need fit.
pub fn may_be_rewritten(change: &ResourceChange, documents: &Documents, attribute: &CausalAttribute) -> bool {
    let difference = &attribute.difference;
    let forces_replacement = change.stated_action() == Some(Action::Replace) && difference.forces_replace;
    let has_two_values = difference.kind == ChangeKind::Update
        && difference.class == Classification::Different
        && !attribute.is_masked
        && !attribute.is_only_in_state(&documents.new);
    if !change.is_dynamic()
        || attribute.input != InputChange::Unchanged
        || !forces_replacement
        || !has_two_values
    {
        return false;
    }

    // Someone may have changed a security setting by hand, so it is drift unless the two values look alike.
    if attribute.is_security_setting && attribute.diagnosis != Diagnosis::Similar {
        return false;
    }

    let [stored, input] = [&documents.old, &documents.new]
        .map(|side| attribute.path().find(side).and_then(|node| Scalar::at(side, node)));
    // If the state has an empty value, the input was not read back, which is no rewrite. The exception is a
    // stored `0` or `false`, which may be the service's form of a word such as "off".
    if attribute.diagnosis == Diagnosis::ReadsEmpty
        && !matches!(stored, Some(Scalar::Number(_) | Scalar::Boolean(_)))
    {
        return false;
    }

    match (stored, input) {
        (Some(stored), Some(input)) => !has_type_of(&stored, &input) && !has_type_of(&input, &stored),
        _ => true,
    }
}

/// Whether `other` is a number or a Boolean, and `value` is one too, perhaps in quotes.
fn has_type_of(value: &Scalar, other: &Scalar) -> bool {
    match other {
        Scalar::Number(_) => value.numeric().is_some(),
        Scalar::Boolean(_) => {
            matches!(value, Scalar::Boolean(_)) || matches!(value.as_text(), Some("true" | "false"))
        }
        Scalar::Null | Scalar::Text(_) => false,
    }
}
