//! Distinguishes the unknown values that a provider computes from those that the configuration supplies.

use crate::model::{ATTRIBUTES, ResourceChange, is_zero};
use crate::report::{AssessedDifference, ReviewedResource};
use crate::schema::Action;
use json_diff::path::Step;

/// Whether an unknown value comes from the provider rather than from the configuration.
pub fn is_computed(
    change: &ResourceChange,
    reviewed: &ReviewedResource,
    difference: &AssessedDifference,
) -> bool {
    let (path, facts) = (&difference.path, reviewed.type_facts.as_ref());
    if difference.forces_replace && difference.consequence.is_none() {
        return false;
    }
    // Other tools list only the inputs.
    if !change.tool.plans_state {
        return difference.consequence.is_some();
    }

    let is_supplied =
        facts.filter(|facts| facts.can_force(path).is_some()).map(|facts| facts.is_computed(path));
    if is_supplied == Some(false) {
        return false;
    }
    if is_supplied == Some(true) && is_left_to_provider(change, reviewed, difference) {
        return true;
    }
    if let Some(written) = &change.written {
        let keys = path.0.iter().rposition(|step| matches!(step, Step::Key(_))).map_or(0, |last| last + 1);
        let is_inside_argument =
            is_supplied.is_none() && (1..keys).any(|length| written.has_attribute(&path.0[..length]));
        return difference.consequence.is_some() || !(written.has_attribute(&path.0) || is_inside_argument);
    }

    let is_in_security_rule =
        is_supplied.is_none() && path.0.len() > 2 && reviewed.knowledge().security_sensitive(path).is_some();
    (change.stated_action() != Some(Action::Update) && !is_in_security_rule)
        || difference.is_property_in(&ATTRIBUTES.identities)
        || ATTRIBUTES.derived.contains_key(&difference.property())
        || facts.is_some_and(|facts| facts.is_read_only(path))
        || reviewed.knowledge().read_only(path).is_some()
}

/// Whether a replacement's argument refers to nothing that could make it unknown. It is then null, as a module's unset variable is.
fn is_left_to_provider(
    change: &ResourceChange,
    reviewed: &ReviewedResource,
    difference: &AssessedDifference,
) -> bool {
    let name = difference.property();
    let has_reference = change.dependencies.iter().any(|used| used.property.as_ref() == Some(&name));
    let may_have_reference =
        change.open_references.contains(&name) && !is_zero(&reviewed.documents.old, &difference.path);
    change.stated_action() == Some(Action::Replace) && !has_reference && !may_have_reference
}
