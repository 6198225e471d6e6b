//! Rules for a replacement that no recommended fix removes: how to find its cause, avoid it or make it safe.

use super::security::is_key_alias;
use crate::model::{ATTRIBUTES, ConfigSyntax, OldObject, ResourceChange};
use crate::plan::advice::situation::{Advice, Situation};
use crate::plan::advice::subject::{Subject, properties_at};
use crate::plan::impact::migration_steps;
use crate::plan::trace::{CausalAttribute, Diagnosis, Values, is_named_by_program};
use crate::providers::quirks::AttributeFact;
use crate::providers::routine::RoutineType;
use crate::schema::{ReallyChanges, ReplaceOrder};
use json_diff::path::Path;
use resource_diff::syntax::cursor::Cursor;

/// The input marks no attribute as forcing. A fragment may have left out the marked line, so its other lines prove nothing.
pub fn unmarked_cause(subject: &Subject, lead: Option<&Advice>) -> Option<Advice> {
    (is_still_replaced(subject, lead) && is_unmarked(subject)).then(|| {
        let is_unexplained = subject.plan.is_partial(subject.change) || subject.because().is_empty();
        subject.advice(Situation::UnmarkedCause {}).first_if(is_unexplained)
    })
}

/// A changelog says that a newer provider updates every forcing attribute in place.
pub fn no_longer_forced(subject: &Subject, lead: Option<&Advice>) -> Option<Advice> {
    let facts = in_place_facts(subject, lead)?;
    let versions = facts.iter().map(|fact| fact.in_place_since.as_ref()).collect::<Option<Vec<_>>>()?;
    let parts =
        |version: &str| version.split('.').map(|part| part.parse().unwrap_or(0)).collect::<Vec<u32>>();
    let version = versions.into_iter().max_by_key(|version| parts(version))?.clone();
    let properties = properties_at(subject.causal_attributes().iter().map(CausalAttribute::path));
    Some(
        subject
            .advice(Situation::NoLongerForced { properties, version })
            .if_intended()
            .first_if(is_edit(subject)),
    )
}

/// The knowledge base says how to change the only forcing attribute in the service.
pub fn updatable_outside(subject: &Subject, lead: Option<&Advice>) -> Option<Advice> {
    let [fact] = in_place_facts(subject, lead)?[..] else { return None };
    if !is_edit(subject) {
        return None;
    }

    let situation =
        Situation::UpdatableOutside { reason: fact.reason.clone(), steps: fact.change_outside.clone()? };
    Some(subject.advice(situation).if_intended().first_if(true))
}

/// Only its data replaces a `ConfigMap` or `Secret` with a fixed name, so Pulumi deletes its users first.
pub fn named_configuration(subject: &Subject, lead: Option<&Advice>) -> Option<Advice> {
    let change = subject.change;
    let kind = change.r#type.strip_prefix("kubernetes:core/v1:")?;
    if !["ConfigMap", "Secret"].contains(&kind) || !is_still_replaced(subject, lead) {
        return None;
    }

    let is_data = |path: &Path| ["data", "binaryData", "stringData"].contains(&&*path.first_name());
    let is_forced_by_data = change.other_reasons.is_empty()
        && !change.replace_paths.is_empty()
        && change.replace_paths.iter().all(is_data);
    let deletes_user =
        is_deleted_first(change) && subject.plan.direct_users(subject.index).any(is_deleted_first);

    let reviewed = subject.reviewed()?;
    let sides = [&reviewed.documents.old, &reviewed.documents.new];
    let has_fixed_name = sides.iter().all(|side| is_named_by_program(change, side));
    let is_immutable = sides.iter().any(|side| Cursor::root(side).flag("immutable"));

    (is_forced_by_data && deletes_user && has_fixed_name && !is_immutable)
        .then(|| subject.advice(Situation::NamedConfiguration { kind: kind.to_owned() }).if_intended())
}

fn is_deleted_first(change: &ResourceChange) -> bool {
    change.stated.as_ref().is_some_and(|stated| stated.order == Some(ReplaceOrder::DeleteFirst))
}

/// The new object is created first and gets the old one's ID. That leads for a rotated secret, and must not destroy other data.
pub fn same_name(subject: &Subject, lead: Option<&Advice>) -> Option<Advice> {
    if !is_still_replaced(subject, lead) || !reuses_name(subject) {
        return None;
    }

    let is_rotation = lead.is_some_and(|lead| matches!(lead.situation, Situation::SecretChanged { .. }));
    (is_rotation || migration_steps(subject.plan, subject.index, false).is_none())
        .then(|| subject.advice(Situation::SameName {}).if_intended().first_if(is_rotation))
}

/// The type is known to hold data.
pub fn holds_data(subject: &Subject, lead: Option<&Advice>) -> Option<Advice> {
    if !is_still_replaced(subject, lead) {
        return None;
    }
    let mut settings: Vec<_> = subject.causal_attributes().iter().collect();
    settings.retain(|attribute| ATTRIBUTES.is_encryption(&attribute.path().to_string()));
    let steps = migration_steps(subject.plan, subject.index, !settings.is_empty())?;
    let is_encryption = settings.iter().any(|attribute| changes_encryption(subject, attribute));
    Some(subject.advice(Situation::HoldsData { steps, is_encryption }).if_intended())
}

/// Whether an encryption setting forces replacement, and certainly differs. An unknown key or an alias may be the same key.
fn changes_encryption(subject: &Subject, attribute: &CausalAttribute) -> bool {
    let Some(reviewed) = subject.reviewed() else { return false };
    attribute.difference.forces_replace
        && !attribute.is_unknown()
        && attribute.difference.really_changes() == ReallyChanges::Yes
        && !is_key_alias(&reviewed.documents.old, attribute)
        && !is_key_alias(&reviewed.documents.new, attribute)
}

/// A replaced resource can be guarded against a later plan, unless its old object is retained already.
pub fn unprotected(subject: &Subject, _: Option<&Advice>) -> Option<Advice> {
    let is_destroyed = subject.is_replaced() && subject.change.old_object != OldObject::Survives;
    is_destroyed.then(|| subject.advice(Situation::Unprotected {}))
}

/// Whether the resource is replaced, and no recommended fix prevents it.
fn is_still_replaced(subject: &Subject, lead: Option<&Advice>) -> bool {
    subject.is_replaced() && !lead.is_some_and(Advice::is_recommended)
}

fn is_unmarked(Subject { change, .. }: &Subject) -> bool {
    change.has_unmarked_cause() && change.tool.syntax == ConfigSyntax::Blocks
}

/// For each forcing attribute, the entry that says how to change it in place. `None` if anything else forces the replacement.
fn in_place_facts(subject: &Subject, lead: Option<&Advice>) -> Option<Vec<&'static AttributeFact>> {
    // Skip a tool that supplies its own list of resources: the entries describe Terraform's providers.
    let is_own_list = subject.change.tool.lists_own_resources;
    if is_own_list || !is_still_replaced(subject, lead) || !subject.change.other_reasons.is_empty() {
        return None;
    }

    let reviewed = subject.reviewed()?;
    let fact = |attribute: &CausalAttribute| {
        if !attribute.difference.forces_replace {
            return None;
        }
        reviewed.knowledge().in_place(attribute.path())
    };
    subject.causal_attributes().iter().map(fact).collect()
}

/// Whether every forcing value becomes another, with no sign of any cause but an edit.
fn is_edit(subject: &Subject) -> bool {
    subject
        .causal_attributes()
        .iter()
        .all(|attribute| attribute.diagnosis == Diagnosis::Changed && attribute.sources.is_empty())
}

/// Whether the replacement is created first and gets the old object's ID, because the ID consists of unchanged inputs.
fn reuses_name(subject: &Subject) -> bool {
    let change = subject.change;
    let deletes_first =
        change.stated.as_ref().is_none_or(|stated| stated.order == Some(ReplaceOrder::DeleteFirst));
    if deletes_first || change.tool.syntax != ConfigSyntax::Program || !change.other_reasons.is_empty() {
        return false;
    }
    // Exclude types with revisions, such as task definitions. Revisions share a name without conflict.
    if RoutineType::of(&change.r#type).is_some_and(|routine| routine.upload_key.is_none()) {
        return false;
    }
    let (Some(id), Some(reviewed)) = (subject.plan.exported_id(subject.index), subject.reviewed()) else {
        return false;
    };

    let [old, new] = [&reviewed.documents.old, &reviewed.documents.new].map(|side| Values::of(side));
    let is_input =
        |part: &str| new.iter().any(|(name, value)| value.texts == [part] && old.get(name) == Some(value));
    let mut parts = id.split(['/', '|', ':', ',']).filter(|part| !part.is_empty()).peekable();
    is_input(id) || (parts.peek().is_some() && parts.all(is_input))
}
