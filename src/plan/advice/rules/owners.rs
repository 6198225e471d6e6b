//! Rules for values that the configuration does not control. Only these lead with ignoring an attribute.

use super::provider_faults::may_be_supplied;
use crate::plan::advice::attributes::{ChangedAttributes, Selection};
use crate::plan::advice::situation::{Advice, Situation};
use crate::plan::trace::{CausalAttribute, Diagnosis, InputChange};
use crate::schema::Action;
use json_diff::path::Step;

/// Another resource of the plan manages the same setting.
pub fn other_owner(changed: &ChangedAttributes) -> Option<Advice> {
    let other = changed.attributes.iter().find_map(|attribute| attribute.other_owner)?;
    let selected =
        changed.select(&|each| each.other_owner.is_some_and(|owner| owner.change == other.change))?;
    let situation = Situation::OtherOwner {
        owner: changed.plan.changes()[other.change].address.clone(),
        properties: selected.properties(),
        remedy: other.conflict.map(|conflict| conflict.advice.clone()),
        can_ignore: other.explains_all
            && !selected.attributes.iter().any(|attribute| attribute.is_security_setting),
    };
    Some(selected.fix(situation, true))
}

/// The state has the configured value in the attribute that the knowledge base says to use instead.
pub fn other_name(changed: &ChangedAttributes) -> Option<Advice> {
    let name = changed.attributes.iter().find_map(|attribute| attribute.other_name.clone())?;
    let selected = changed.select(&|attribute| attribute.other_name.as_ref() == Some(&name))?;
    Some(selected.fix(Situation::OtherName { properties: selected.properties(), attribute: name }, true))
}

/// Unchanged inputs are missing from the state, and the user is the provider's author.
pub fn unreturned(changed: &ChangedAttributes) -> Option<Advice> {
    let is_author = changed.change.is_dynamic() || !changed.change.pulumi.calls.is_empty();
    if !is_author || !changed.attributes.iter().all(|attribute| attribute.is_unreturned) {
        return None;
    }

    let selected = changed.select(&|_| true)?;
    let has_secret = selected.attributes.iter().any(|each| each.input == InputChange::Masked);
    let situation = Situation::Unreturned { properties: selected.properties(), has_secret };
    Some(selected.fix(situation, !has_secret).recurring())
}

/// A reference holds the ID of an object that is destroyed. Restoring or ignoring it would leave it dangling.
pub fn lost_reference(changed: &ChangedAttributes) -> Option<Advice> {
    let (old, change) = (&changed.reviewed.documents.old, changed.change);
    let is_root = || !changed.plan.is_dependent(changed.index);
    let has_id = |attribute: &CausalAttribute, actions: &[Action]| {
        attribute
            .path()
            .find(old)
            .is_some_and(|node| changed.plan.has_lost_id(changed.index, &is_root, old.raw(node), actions))
    };
    let is_reference = |attribute: &CausalAttribute| {
        if attribute.is_unknown() && change.written.is_none() {
            return true;
        }
        let name = attribute.difference.property();
        // A value from an untraced source, such as a local, may contain an object's ID only
        // because the object is named after it. Count it as a reference only if it becomes
        // unknown or the object is deleted.
        let is_open_reference = change.open_references.contains(&name)
            && (attribute.is_unknown() || has_id(attribute, &[Action::Delete]));
        is_open_reference || change.dependencies.iter().any(|used| used.property.as_ref() == Some(&name))
    };

    let selected = changed.select(&|attribute| {
        // If a deleted object has the resource's own ID, it may be the dependent. Leave that to the undo.
        is_reference(attribute)
            && has_id(attribute, &[Action::Replace, Action::Delete])
            && !changed.shares_id(attribute, &[Action::Delete])
    })?;
    // A known value in place of a deleted object's ID means that the reference was removed too.
    let is_still_referenced = selected
        .attributes
        .iter()
        .all(|attribute| attribute.is_unknown() || has_id(attribute, &[Action::Replace]));
    Some(selected.advice(Situation::LostReference { properties: selected.properties(), is_still_referenced }))
}

/// The knowledge base describes a mistake with this attribute, and its remedy.
pub fn known_issue(changed: &ChangedAttributes) -> Option<Advice> {
    // If a writable attribute also changes, a read-only one is only its result, so report
    // no issue for that one.
    let has_edit = changed.attributes.iter().any(|attribute| !changed.is_read_only(attribute));
    let trap_of = |attribute: &CausalAttribute| {
        let fact = changed.reviewed.knowledge().trap(attribute.path())?;
        if has_edit && changed.is_read_only(attribute) { None } else { Some(fact) }
    };

    let fact = changed.attributes.iter().find_map(|attribute| trap_of(attribute))?;
    let selected =
        changed.select(&|attribute| trap_of(attribute).is_some_and(|other| std::ptr::eq(other, fact)))?;

    let trap = fact.trap.as_ref()?;
    let (reason, remedy) = (fact.reason.clone(), trap.advice.clone());
    let is_addressable = selected.attributes.iter().all(|attribute| changed.is_addressable(attribute));
    let situation = if trap.ignore && is_addressable {
        Situation::KnownNoise { properties: selected.properties(), reason, remedy }
    } else {
        Situation::KnownIssue { reason, remedy }
    };
    Some(selected.fix(situation, selected.are_spurious()).recurring())
}

/// The knowledge base, the provider facts or a stated import show that something else owns the value, or that the provider cannot read it.
pub fn uncontrolled(changed: &ChangedAttributes) -> Option<Advice> {
    let is_imported = changed.change.is_imported();
    let has_new_default = changed
        .attributes
        .iter()
        .any(|attribute| attribute.diagnosis == Diagnosis::ProviderValue && changed.is_unrecorded(attribute));
    let may_be_unread = changed.is_replaced() && (is_imported || (has_new_default && changed.can_ignore()));

    let ignorable = changed.select(&|attribute| is_ignorable(changed, attribute))?;
    let uncontrolled = ignorable.narrowed(&|attribute| match attribute.diagnosis {
        Diagnosis::NotReadBack | Diagnosis::Managed => true,
        // Accept only a key that the service added. Ignoring a list element would ignore the whole list.
        Diagnosis::ServiceAdded => matches!(attribute.path().0.last(), Some(Step::Key(_))),
        // Guess at another manager only for plan text, which usually omits the drift that would show it.
        Diagnosis::MaybeManaged => changed.change.has_elided_values() && !is_upgrade(changed, attribute),
        Diagnosis::Added => may_be_unread,
        _ => false,
    })?;
    let lead = uncontrolled.lead;

    // Advise only on the attributes with the lead's diagnosis. `Managed` and `ServiceAdded` count as one,
    // because they share a wording. So do all first values, of which any one would keep the replacement.
    let is_owned = |diagnosis| matches!(diagnosis, Diagnosis::Managed | Diagnosis::ServiceAdded);
    let is_unread = matches!(lead.diagnosis, Diagnosis::NotReadBack | Diagnosis::Added);
    let selected = ignorable.narrowed(&|each| {
        let is_like_lead =
            each.diagnosis == lead.diagnosis || (is_owned(each.diagnosis) && is_owned(lead.diagnosis));
        let is_also_unread = is_unread && changed.is_unrecorded(each) && !each.is_security_setting;
        (is_like_lead && uncontrolled.contains(each)) || is_also_unread
    })?;
    let is_certain = selected.attributes.iter().all(|attribute| {
        let is_confirmed_unreadable =
            attribute.diagnosis == Diagnosis::NotReadBack && (is_imported || attribute.reverts_drift);
        attribute.is_spurious() || attribute.diagnosis == Diagnosis::Managed || is_confirmed_unreadable
    });

    let properties = selected.properties();
    let reason = selected.reason();
    let is_explained = (reason.is_some() || lead.is_unreturned)
        && selected.attributes.iter().all(|each| each.diagnosis == lead.diagnosis);
    let situation = match lead.diagnosis {
        Diagnosis::NotReadBack if is_explained => Situation::NotReadBack { properties, reason },
        Diagnosis::NotReadBack | Diagnosis::Added => Situation::Imported {
            properties,
            is_stated: is_imported,
            may_be_default: may_be_default(&selected),
        },
        Diagnosis::MaybeManaged => {
            Situation::MaybeManaged { properties, manager: lead.fact?.managed_by.clone()? }
        }
        _ => Situation::Ignorable { properties, reason },
    };
    Some(selected.fix(situation, is_certain).recurring())
}

/// Whether ignoring an attribute is possible and safe. For a security setting, it must be known to be unreadable.
fn is_ignorable(changed: &ChangedAttributes, attribute: &CausalAttribute) -> bool {
    let is_possible = !changed.is_read_only(attribute)
        && changed.is_addressable(attribute)
        && !changed.survives_ignoring(attribute);
    let is_safe = !attribute.is_security_setting
        && !changed.enables_safeguard(attribute)
        && !changed.reviewed.has_three_sides();
    is_possible && (is_safe || attribute.diagnosis == Diagnosis::NotReadBack)
}

/// Whether a provider's default may take the place of an ignored value. The remedy edits the state, so it is
/// not for a security setting.
fn may_be_default(Selection { changed, attributes, .. }: &Selection) -> bool {
    let may_have_default = |each: &&CausalAttribute| {
        each.diagnosis == Diagnosis::ProviderValue || may_be_supplied(changed, each)
    };
    attributes.iter().any(may_have_default) && !attributes.iter().any(|each| each.is_security_setting)
}

/// Whether a version rises. After an automatic upgrade, the plan would go back to the configured one.
fn is_upgrade(changed: &ChangedAttributes, attribute: &CausalAttribute) -> bool {
    let path = attribute.path();
    path.to_string().to_ascii_lowercase().contains("version") && changed.reviewed.rises(path)
}

/// Nothing makes it unsafe or useless to ignore the attributes. This is the last resort.
pub fn ignorable(changed: &ChangedAttributes) -> Option<Advice> {
    let selected = changed.select(&|attribute| !changed.enables_safeguard(attribute))?;
    let properties = selected.properties();
    // This advice has no evidence behind it, so omit it if its path would need a guessed index.
    if !changed.can_ignore() || properties.iter().any(|property| property.is_index_assumed) {
        return None;
    }

    let advice = selected.advice(Situation::Ignorable { properties, reason: None });
    Some(Advice { recurring: false, ..advice })
}
