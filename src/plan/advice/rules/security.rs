//! Rules for the changes to credentials and security settings whose undo may lower protection or restore a grant. They give the
//! usual reading, but no snippet that would undo or hide the change. An edit that none of them explains gets no advice.

use super::dynamic::is_code;
use crate::model::Truth;
use crate::plan::advice::attributes::{ChangedAttributes, Selection, has_mask};
use crate::plan::advice::situation::{Advice, Situation, ValueSource};
use crate::plan::advice::subject::Subject;
use crate::plan::trace::{CausalAttribute, Diagnosis};
use crate::schema::{Classification, Event};
use crate::secrets::Masking;
use json_diff::glob::matches_glob;
use json_diff::json::Document;
use json_diff::path::Step;

/// The ARN of a KMS key becomes an alias. Between templates, that can only be an edit.
pub fn key_alias(changed: &ChangedAttributes) -> Option<Advice> {
    let documents = &changed.reviewed.documents;
    let selected = changed.select(&|attribute| {
        !changed.is_template()
            && matches_glob("arn:*:kms:*:key/*", text_at(&documents.old, attribute))
            && is_key_alias(&documents.new, attribute)
    })?;
    Some(selected.advice(Situation::KeyAlias { properties: selected.properties() }).recurring())
}

/// Only the old value has asterisks in place of a string.
pub fn masked(changed: &ChangedAttributes) -> Option<Advice> {
    let selected = changed.select(&|attribute| {
        !changed.is_template()
            && has_mask(&changed.reviewed.documents.old, attribute.path())
            && !has_mask(&changed.reviewed.documents.new, attribute.path())
    })?;
    Some(selected.note(Situation::MaskedByService { properties: selected.properties() }).recurring())
}

/// One value that the tool marks as sensitive becomes another. Text shows neither, so it cannot tell.
pub fn secret_changed(changed: &ChangedAttributes) -> Option<Advice> {
    let old = &changed.reviewed.documents.old;
    let selected = select(changed, &[Diagnosis::Changed], &|attribute| {
        !changed.change.has_elided_values()
            && !is_code(attribute)
            && changed.reviewed.documents.old_side().is_unset(attribute.path()) == Truth::No
            && !has_mask(old, attribute.path())
            && changed.is_secret(attribute, Masking::is_marked_site)
    })?;
    let situation = Situation::SecretChanged { properties: selected.properties(), source: source(&selected) };
    Some(selected.note(situation))
}

/// Terraform's text masks both values of an attribute that forces replacement. The saved plan has them, and their source.
pub fn secret_hidden(changed: &ChangedAttributes) -> Option<Advice> {
    if !changed.change.has_elided_values() || !changed.change.tool.plans_state {
        return None;
    }

    let selected = changed.select(&|attribute| {
        let sides = changed.reviewed.documents.sides();
        let is_added_or_removed = sides.iter().any(|side| side.is_unset(attribute.path()) == Truth::Yes);
        attribute.difference.forces_replace
            && attribute.difference.class == Classification::Masked
            && !is_added_or_removed
    })?;
    Some(selected.note(Situation::SecretHidden { properties: selected.properties() }))
}

/// The plan reverts a change that was made outside it.
pub fn drift(changed: &ChangedAttributes) -> Option<Advice> {
    let selected =
        select(changed, &[Diagnosis::Managed, Diagnosis::Drift, Diagnosis::AddedOutside], &|_| true)?;
    let forces_replace = changed.is_replaced()
        && selected.attributes.len() == changed.causal_attributes().len()
        && selected.lead.difference.forces_replace;
    Some(selected.note(Situation::SecurityDrift {
        properties: selected.properties(),
        conflict: selected.possible_conflict(),
        forces_replace,
    }))
}

/// A value is removed from an attribute that the knowledge base says a resource of another type can manage too.
pub fn second_owner(changed: &ChangedAttributes) -> Option<Advice> {
    let conflict_of = |attribute: &CausalAttribute| {
        if changed.needs_review(attribute) { changed.possible_conflict(attribute) } else { None }
    };
    let conflict = changed.attributes.iter().find_map(|attribute| conflict_of(attribute))?;
    let selected = changed.select(&|attribute| conflict_of(attribute) == Some(conflict))?;
    let situation =
        Situation::SecondOwner { properties: selected.properties(), conflict: conflict.to_owned() };
    Some(selected.note(situation))
}

/// The configuration does not set the value.
pub fn provider_default(changed: &ChangedAttributes) -> Option<Advice> {
    let selected = select(changed, &[Diagnosis::ProviderValue], &|_| true)?;
    Some(selected.note(Situation::SecurityDefault { properties: selected.properties() }))
}

/// The new value is unknown.
pub fn unknown(changed: &ChangedAttributes) -> Option<Advice> {
    let selected = select(changed, &[Diagnosis::Unknown], &|_| true)?;
    let linked = selected.attributes.iter().find_map(|attribute| attribute.sources.first());
    let linked = linked.map(|index| Subject::new(changed.plan, *index));
    // Give no advice if the value comes from a new resource. The cause already names that resource, and
    // applying it first would only confirm the change.
    if linked.as_ref().is_some_and(|source| source.has_event(&[Event::New])) {
        return None;
    }

    let named = linked.map(|source| ValueSource::of_resource(&source.change.address));
    let source = source(&selected).filter(ValueSource::is_object).or(named);
    let may_be_deferred = changed.may_be_deferred(source.as_ref());
    let may_be_computed = source.is_none() && selected.may_be_computed();
    Some(selected.note(Situation::SecurityUnknown {
        properties: selected.properties(),
        source,
        may_be_deferred,
        may_be_computed,
        can_target: changed.can_target(),
        is_only_change: changed.plan.is_only_change(changed.index),
    }))
}

/// A whole attribute becomes null. A removed element of a list, such as a firewall rule, is a revocation.
pub fn unset(changed: &ChangedAttributes) -> Option<Advice> {
    let selected = select(changed, &[Diagnosis::Removed], &|attribute| {
        let is_attribute = matches!(attribute.path().0.last(), Some(Step::Key(_)));
        is_attribute && changed.reviewed.documents.new_side().is_unset(attribute.path()) == Truth::Yes
    })?;
    Some(selected.advice(Situation::SecurityUnset { properties: selected.properties() }))
}

/// The state has no value.
pub fn added(changed: &ChangedAttributes) -> Option<Advice> {
    let selected = select(changed, &[Diagnosis::Added], &|_| true)?;
    let can_ignore = changed.is_replaced() && !changed.is_external();
    Some(selected.advice(Situation::SecurityAdded { properties: selected.properties(), can_ignore }))
}

/// Whether a value names a KMS key by an alias.
pub fn is_key_alias(document: &Document, attribute: &CausalAttribute) -> bool {
    let text = text_at(document, attribute);
    text.starts_with("alias/") || matches_glob("arn:*:kms:*:alias/*", text)
}

fn text_at<'d>(document: &'d Document, attribute: &CausalAttribute) -> &'d str {
    attribute.path().find(document).map_or("", |node| document.raw(node).trim_matches('"'))
}

/// The attributes that need a review, have one of the diagnoses and pass a test.
fn select<'a>(
    changed: &'a ChangedAttributes,
    diagnoses: &[Diagnosis],
    test: &dyn Fn(&CausalAttribute) -> bool,
) -> Option<Selection<'a>> {
    changed.select(&|attribute| {
        diagnoses.contains(&attribute.diagnosis)
            && (!changed.is_template() || attribute.reverts_drift)
            && changed.needs_review(attribute)
            && test(attribute)
    })
}

/// The reference that supplies every selected attribute.
fn source(selected: &Selection) -> Option<ValueSource> {
    let written = selected.changed.change.written.as_ref()?;
    let source = written.source(&selected.lead.path().0)?;
    let is_shared = selected.attributes.iter().all(|each| written.source(&each.path().0) == Some(source));
    is_shared.then(|| ValueSource::of_reference(source))
}
