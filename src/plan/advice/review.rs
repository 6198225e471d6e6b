//! Decides what a review prints in place of advice that guesses at a cause, or that undoes only part of a change.

use super::attributes::{ChangedAttributes, editable};
use super::edit::{has_new_digest, restore};
use super::situation::{Advice, Edit, Situation};
use crate::plan::trace::{CausalAttribute, Diagnosis};
use crate::schema::FixWhen;

/// Marks the advice that only answers a question. The first of it gets a plain undo, if a complete one exists.
pub fn restrict_to_questions(changed: &ChangedAttributes, advice: &mut [Advice]) {
    let unfit = advice.iter_mut().filter(|each| !suits_review(changed, each));
    for (position, each) in unfit.enumerate() {
        if position == 0 {
            print_complete_undo(changed, each);
        } else {
            each.is_for_questions = true;
        }
    }
}

/// Has a review print an undo of all the attributes in place of this advice, or nothing if there is none.
pub fn print_complete_undo(changed: &ChangedAttributes, advice: &mut Advice) {
    advice.is_for_questions = true;
    advice.undo = complete_undo(changed);
}

fn suits_review(changed: &ChangedAttributes, advice: &Advice) -> bool {
    if advice.when != FixWhen::IfUnintended || advice.notable {
        return true;
    }

    let has_evidence = changed.attributes.iter().any(|attribute| has_evidence(attribute));
    let explains_replacement = changed.is_replaced() && advice.remaining.is_empty();
    match &advice.situation {
        Situation::SecretChanged { properties, .. } => properties.len() == changed.attributes.len(),
        Situation::ZeroBlock { .. } => false,
        Situation::Edited { .. } | Situation::HashedTrigger { .. } => explains_replacement,
        // The state may lack a value that the object has. Then removing it is wrong, and ignoring it is right.
        Situation::Added { edit }
            if explains_replacement && changed.change.tool.plans_state && !edit.ignorable.is_empty() =>
        {
            true
        }
        Situation::Added { .. }
        | Situation::Unset { .. }
        | Situation::SecurityAdded { .. }
        | Situation::SecurityUnset { .. } => has_evidence && advice.remaining.is_empty(),
        Situation::ProviderSetting { .. } => changed.attributes.iter().all(|attribute| is_merged(attribute)),
        Situation::Notation { .. }
        | Situation::TypeMismatch { .. }
        | Situation::MovedValue { .. }
        | Situation::GeneratedName { .. }
        | Situation::ProbableDefault { .. } => has_evidence || explains_replacement,
        _ => true,
    }
}

/// Whether anything but the values suggests that nobody edited the attribute.
fn has_evidence(attribute: &CausalAttribute) -> bool {
    attribute.reverts_drift
        || attribute.fact.is_some()
        || attribute.other_owner.is_some()
        || matches!(attribute.diagnosis, Diagnosis::Equivalent | Diagnosis::MaybeServiceAdded)
}

/// Whether the provider merges its own settings into the attribute, as into `tags_all`. The resource cannot edit it.
fn is_merged(attribute: &CausalAttribute) -> bool {
    attribute.diagnosis == Diagnosis::ProviderSetting
}

fn complete_undo(changed: &ChangedAttributes) -> Option<Edit> {
    let selected = editable(changed).filter(|selected| !has_new_digest(selected))?;
    let is_omitted = |attribute: &CausalAttribute| {
        is_merged(attribute) || (changed.enables_safeguard(attribute) && !changed.needs_review(attribute))
    };
    let edited = changed.attributes.iter().filter(|attribute| !is_omitted(attribute)).count();
    let is_forced_by_another = changed.causal_attributes().iter().any(|attribute| {
        attribute.difference.forces_replace && !changed.plan.is_own(changed.index, attribute)
    });

    let is_complete = selected.attributes.len() == edited && !is_forced_by_another && !changed.has_too_many;
    is_complete.then(|| restore(&selected))
}
