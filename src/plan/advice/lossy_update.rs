//! Advises on an update that loses data in two parts, so that the undo of the loss comes first and keeps the
//! user's other edits.
//!
//! ```text
//! ~ backup_retention_period = 14 -> 0            first: Set `backup_retention_period = 14`.
//! ~ engine_version          = "15.7" -> "15.4"   then the advice that an ordinary update would get
//! ```

use super::attributes::{ChangedAttributes, is_among};
use super::rank::demote_partial_fixes;
use super::review::{print_complete_undo, restrict_to_questions};
use super::situation::{Advice, Situation};
use crate::plan::impact::lossy_settings;

/// Runs the advice rules on some attributes.
type AttributeRules = fn(&ChangedAttributes) -> Vec<Advice>;

/// `None` unless the update loses data, or may.
pub fn advise(changed: &ChangedAttributes, rules: AttributeRules) -> Option<Vec<Advice>> {
    let settings = lossy_settings(changed.plan, changed.index);
    if settings.is_empty() || changed.attributes.is_empty() || changed.has_too_many {
        return None;
    }

    // The lossy part is empty if another resource supplies the setting, or the input hides its values.
    let lossy = changed.part(&|attribute| is_among(attribute, &settings));
    let mut advice = if lossy.attributes.is_empty() { Vec::new() } else { advice_on_loss(&lossy, rules) };

    let others = changed.part(&|attribute| !is_among(attribute, &settings));
    if !others.attributes.is_empty() {
        let is_loss_reviewed =
            advice.first().is_some_and(|lead| !lead.is_for_questions || lead.undo.is_some());
        advice.extend(advice_beside_loss(&others, rules, is_loss_reviewed));
        demote_partial_fixes(&mut advice);
    }
    Some(advice)
}

fn advice_on_loss(lossy: &ChangedAttributes, rules: AttributeRules) -> Vec<Advice> {
    let mut advice = rules(lossy);
    restrict_to_questions(lossy, &mut advice);

    // A rule may speak only of the attributes with one diagnosis, so with several, print an undo of them all.
    let is_mixed = lossy.attributes.iter().any(|each| each.diagnosis != lossy.attributes[0].diagnosis);
    if is_mixed && let Some(lead) = advice.first_mut() {
        print_complete_undo(lossy, lead);
    }
    advice
}

/// As for an ordinary update, a review prints this advice only if it is notable, and never an undo instead.
/// `is_loss_reviewed` tells whether a review prints advice on the loss, without which it omits this too.
fn advice_beside_loss(
    others: &ChangedAttributes,
    rules: AttributeRules,
    is_loss_reviewed: bool,
) -> Vec<Advice> {
    let mut advice = rules(others);
    restrict_to_questions(others, &mut advice);

    // Default tags are blamed only if nothing else changes, and here the lossy attributes do.
    advice.retain(|each| !matches!(each.situation, Situation::ProviderSetting { .. }));

    for each in &mut advice {
        each.is_beside_loss = true;
        each.is_for_questions |= !is_loss_reviewed || !(each.notable || each.recurring);
        each.undo = None;
    }
    advice
}
