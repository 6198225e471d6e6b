//! Advises on an update that loses data in two parts, so that the undo of the loss comes first and keeps the
//! user's other edits.
//!
//! ```text
//! ~ backup_retention_period = 14 -> 0            first: Set `backup_retention_period = 14`.
//! ~ engine_version          = "15.7" -> "15.4"   then the advice that an ordinary update would get
//! ```

use super::attributes::ChangedAttributes;
use super::rank::demote_partial_fixes;
use super::review::{print_complete_undo, restrict_to_questions};
use super::situation::{Advice, Situation};
use crate::plan::impact::lossy_settings;
use crate::plan::trace::CausalAttribute;
use crate::providers::stateful::is_same_name;

/// Runs the advice rules on some attributes.
type AttributeRules = fn(&ChangedAttributes) -> Vec<Advice>;

/// `None` unless one of the attributes loses data.
pub fn advise(changed: &ChangedAttributes, rules: AttributeRules) -> Option<Vec<Advice>> {
    let settings = lossy_settings(changed.plan, changed.index);
    let is_lossy = |attribute: &CausalAttribute| settings.iter().any(|each| overlaps(attribute, each));
    if changed.has_too_many || !changed.attributes.iter().any(|attribute| is_lossy(attribute)) {
        return None;
    }

    let (lossy, others) = (changed.part(&is_lossy), changed.part(&|attribute| !is_lossy(attribute)));
    let mut advice = advice_on_loss(&lossy, rules);
    if !others.attributes.is_empty() {
        advice.extend(advice_beside_loss(&others, rules));
        demote_partial_fixes(&mut advice);
    }
    Some(advice)
}

/// Whether an attribute is the setting at a dotted path, or is around it or inside it.
fn overlaps(attribute: &CausalAttribute, setting: &str) -> bool {
    attribute.path().keys().zip(setting.split('.')).all(|(key, name)| is_same_name(key, name))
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
fn advice_beside_loss(others: &ChangedAttributes, rules: AttributeRules) -> Vec<Advice> {
    let mut advice = rules(others);
    restrict_to_questions(others, &mut advice);

    // Default tags are blamed only if nothing else changes, and here the lossy attributes do.
    advice.retain(|each| !matches!(each.situation, Situation::ProviderSetting { .. }));

    for each in &mut advice {
        each.is_beside_loss = true;
        each.is_for_questions |= !each.notable && !each.recurring;
        each.undo = None;
    }
    advice
}
