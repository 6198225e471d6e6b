//! Tells the causes from the outputs in the text of a Pulumi replacement that has no detailed diff.
//!
//! ```text
//! ~ arn             : "arn:a" => [unknown]   computed, so every replacement has this line
//! - domain          : ""                     unset, and only the state had it
//! ~ storageEncrypted: false => true          the cause
//! ```

use crate::model::ResourceChange;
use crate::providers::facts::{ConditionResult, TypeFacts, conditional_paths};
use crate::resource::{AssessedDifference, ReviewedResource};
use crate::schema::{ChangeKind, Classification};
use json_diff::pulumi_value::MASK;
use resource_diff::syntax::cursor::Cursor;

pub fn drop_listed_outputs(
    change: &ResourceChange,
    reviewed: &ReviewedResource,
    differences: &mut Vec<AssessedDifference>,
) {
    let Some(listed) = change.printed.listed_outputs else { return };
    let Some(facts) = reviewed.type_facts.as_deref().filter(|facts| facts.is_bridged) else { return };
    let can_force = |each: &AssessedDifference| facts.can_force(&each.path) == Some(true);
    let has_forcing_unknown = listed.may_have_unknown_input
        && differences.iter().any(|each| each.class == Classification::Unknown && can_force(each));

    // Drop the probable outputs, and the edits that a provider's condition shows to be updates in place.
    // Conditions can be evaluated because this text prints the unchanged values too.
    let sides = [&reviewed.documents.old, &reviewed.documents.new].map(|side| Cursor::root(side));
    let in_place = conditional_paths(facts, sides, ConditionResult::Update);
    differences
        .retain(|each| !in_place.contains(&each.path) && !may_be_output(change, facts, sides[0], each));

    // An unknown value that can force replacement, such as `subnetId`, may be an input after all, and the
    // real cause. Then do not blame the edits whose conditions are undecided, if no other can force it.
    let undecided = conditional_paths(facts, sides, ConditionResult::Unknown);
    let has_likely_cause = differences.iter().any(|each| can_force(each) && !undecided.contains(&each.path));
    if has_forcing_unknown && !has_likely_cause {
        differences.retain(|each| !undecided.contains(&each.path));
    }
}

/// Whether a line of text that lists outputs would appear in any replacement, according to the facts.
fn may_be_output(
    change: &ResourceChange,
    facts: &TypeFacts,
    old: Cursor,
    difference: &AssessedDifference,
) -> bool {
    let (path, property) = (&difference.path, difference.property());
    let is_computed = facts.is_computed(path) || !facts.has_attribute(&property);

    if difference.class == Classification::Unknown {
        let is_linked = change.dependencies.iter().any(|used| used.property.as_ref() == Some(&property));
        // Without a `namePrefix`, Pulumi itself names the object, so an unknown `name` comes from the
        // program. Do not take it for an output.
        let is_named = property == "name" && old.get("namePrefix").is_none_or(Cursor::is_zero);
        return is_computed && !is_linked && !is_named;
    }

    // The state has `""`, `false` or `0` for an unset argument, and a mask may hide such a value. Take the
    // removal of one for an output, not an edit.
    let was_unset = facts.has_zero_values
        && old.get(&property).is_some_and(|old| old.is_zero() || old.str().as_deref() == Some(MASK));
    difference.kind == ChangeKind::Delete && path.0.len() == 1 && (is_computed || was_unset)
}
