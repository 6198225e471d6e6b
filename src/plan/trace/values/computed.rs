//! Distinguishes the unknown values that a provider computes from those that the configuration supplies.

use super::ip_addresses::has_ip_address;
use crate::model::{ATTRIBUTES, ResourceChange, Truth, WrittenResource};
use crate::resource::{AssessedDifference, ReviewedResource};
use crate::schema::Action;
use json_diff::json::{Document, NodeId, NodeKind};
use json_diff::path::{Path, Step};
use json_diff::pulumi_value;

/// Whether an unknown value comes from the provider rather than from the configuration.
pub fn is_computed(
    change: &ResourceChange,
    reviewed: &ReviewedResource,
    difference: &AssessedDifference,
) -> bool {
    let path = &difference.path;
    if difference.forces_replace && difference.consequence.is_none() {
        return false;
    }
    // A tool that plans no state lists only inputs, so an unknown value is computed only if it is known to be
    // a consequence of the change.
    if !change.tool.plans_state {
        return difference.consequence.is_some();
    }

    // Do not hide an old address or role as computed: the reader should see what the resource gives up.
    if ATTRIBUTES.is_address(&change.r#type, path) && reviewed.documents.old_side().is_zero(path) == Truth::No
    {
        return false;
    }
    let old = &reviewed.documents.old;
    let is_replaced = change.stated_action() == Some(Action::Replace);
    if is_replaced && path.find(old).is_some_and(|node| has_ip_address(old, node)) {
        return false;
    }

    // Use the best evidence available: provider facts, then the configuration, then a guess.
    let facts_for_path = reviewed.type_facts.as_ref().filter(|facts| facts.can_force(path).is_some());
    if let Some(facts) = facts_for_path {
        if !facts.is_computed(path) {
            return false;
        }
        if is_left_to_provider(change, reviewed, difference) {
            return true;
        }
    }

    let lacks_facts = facts_for_path.is_none();
    if let Some(written) = &change.written {
        let is_configured =
            || written.has_attribute(&path.0) || (lacks_facts && is_inside_argument(written, path));
        return difference.consequence.is_some() || !is_configured();
    }

    let is_in_security_rule =
        lacks_facts && path.0.len() > 2 && reviewed.knowledge().security_sensitive(path).is_some();
    let is_presumed_computed = change.stated_action() != Some(Action::Update) && !is_in_security_rule;
    is_presumed_computed || is_output_only(reviewed, difference)
}

/// Whether a block of a new object has only unknown values, and nothing suggests that the configuration declares it.
pub fn is_computed_block(change: &ResourceChange, reviewed: &ReviewedResource, path: &Path) -> bool {
    let new = &reviewed.documents.new;
    if !change.tool.plans_state || !path.find(new).is_some_and(|node| is_wholly_unknown(new, node)) {
        return false;
    }

    let facts_for_path = reviewed.type_facts.as_ref().filter(|facts| facts.can_force(path).is_some());
    let is_argument = facts_for_path.is_some_and(|facts| !facts.is_computed(path));
    let is_written = change.written.as_ref().is_some_and(|written| {
        written.has_block(&path.0) || written.has_attribute(&path.0) || is_inside_argument(written, path)
    });
    !is_argument && !is_written && reviewed.knowledge().security_sensitive(path).is_none()
}

fn is_wholly_unknown(document: &Document, node: NodeId) -> bool {
    let has_value =
        |inner: &NodeId| !matches!(document.kind(*inner), NodeKind::List | NodeKind::Map | NodeKind::Null);
    let mut values = document.descendants(node).filter(has_value).peekable();
    values.peek().is_some() && values.all(|value| pulumi_value::is_unknown(document, value))
}

/// Whether the configuration sets a value that encloses the path's last key, such as `tags` for `tags.Name`.
fn is_inside_argument(written: &WrittenResource, path: &Path) -> bool {
    let last_key = path.0.iter().rposition(|step| matches!(step, Step::Key(_))).unwrap_or(0);
    (1..=last_key).any(|length| written.has_attribute(&path.0[..length]))
}

/// Whether the attribute is an identifier, is derived from another attribute, or is read-only.
fn is_output_only(reviewed: &ReviewedResource, difference: &AssessedDifference) -> bool {
    difference.is_property_in(&ATTRIBUTES.identities)
        || ATTRIBUTES.derived.contains_key(&difference.property())
        || reviewed.type_facts.as_ref().is_some_and(|facts| facts.is_read_only(&difference.path))
        || reviewed.knowledge().read_only(&difference.path).is_some()
}

/// Whether a replacement's argument refers to nothing that could make it unknown. It is then null, as a module's unset variable is.
fn is_left_to_provider(
    change: &ResourceChange,
    reviewed: &ReviewedResource,
    difference: &AssessedDifference,
) -> bool {
    let name = difference.property();
    let has_reference = change.dependencies.iter().any(|used| used.property.as_ref() == Some(&name));
    let may_have_reference = change.open_references.contains(&name)
        && reviewed.documents.old_side().is_zero(&difference.path) != Truth::Yes;
    change.stated_action() == Some(Action::Replace) && !has_reference && !may_have_reference
}

pub fn is_derived(property: &str) -> bool {
    ATTRIBUTES.derived.contains_key(property)
}
