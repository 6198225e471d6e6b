//! Rules for dynamic providers, whose `diff` compares the new inputs with the state, not with the old inputs.
//!
//! ```text
//! old input   state    new input   fault of `diff`
//! 3           "3"      3           Rewritten
//! "eu"        "eu-1"   "eu"        OtherValue
//! 3           absent   3           Unreturned
//! absent      "arn:a"  absent      Output
//! [1]         [1]      [1]         Equal
//! 3           "3"      4           none: the user edited it
//! ```

use super::events;
use crate::plan::advice::attributes::{ChangedAttributes, editable};
use crate::plan::advice::edit::{conversion, restore};
use crate::plan::advice::situation::{Advice, Situation};
use crate::plan::advice::subject::{Subject, properties_at};
use crate::plan::trace::{CausalAttribute, Diagnosis, InputChange};
use crate::resource::AssessedDifference;
use crate::schema::{Cause, Classification, FixedProperty, OldIs};
use json_diff::path::Step;
use json_diff::pulumi_value::type_of;
use resource_diff::engine_keys::PROVIDER_CODE;

/// Why `diff` finds a difference that nobody made.
#[derive(Clone, Copy, PartialEq, Eq)]
enum DiffFault {
    /// The state has another form of the input.
    Rewritten,
    /// The state has a value that no rule equates with the input. It may be another form, or drift.
    OtherValue,
    Unreturned,
    /// Only the state has ever had the key.
    Output,
    /// The same for a security setting. Someone may have added it by hand, so `diff` must not skip it.
    SecurityOutput,
    /// The state has the very same value.
    Equal,
    /// The provider's serialized code forces replacement.
    Code,
}

/// No visible edit or drift explains the step, but the way in which `diff` compares does.
pub fn own_diff(changed: &ChangedAttributes) -> Option<Advice> {
    let is_text = changed.change.has_unmarked_cause();
    // Require a stated action, because a trace of provider calls states none for a provider without `diff`.
    let has_state = changed.change.old_is() == OldIs::State && changed.change.stated.is_some();
    if !changed.change.is_dynamic() || !(is_text || has_state) {
        return None;
    }

    let fault = |each: &CausalAttribute| fault_of(changed, each);
    if !changed.attributes.iter().all(|each| fault(each).is_some() || is_hidden(&each.difference)) {
        return None;
    }

    let selected = changed.select(&|each| fault(each).is_some())?;
    let having = |wanted| selected.attributes.iter().filter(move |each| fault(each) == Some(wanted));
    let named = |wanted| properties_at(having(wanted).map(|each| each.path()));

    // Offer the workaround of writing the inputs as the state has them only if that removes every cause.
    let rewritten = having(DiffFault::Rewritten).count();
    let workaround = editable(changed)
        .and_then(|all| all.narrowed(&|each| fault(each).is_some()))
        .filter(|all| all.attributes.len() == rewritten && selected.attributes.len() == rewritten);
    let conversion = workaround.as_ref().and_then(conversion).filter(|each| each.in_string.is_none());

    let analysis = changed.plan.analysis(changed.index);
    // Pulumi does not say which key caused an update, so name secrets and `__provider` as
    // other possible causes.
    let rivals = analysis.differences.iter().filter(|each| !changed.is_replaced() && is_hidden(each));

    let situation = Situation::OwnDiff {
        rewritten: named(DiffFault::Rewritten),
        other_values: named(DiffFault::OtherValue),
        can_keep_live_values: having(DiffFault::OtherValue).all(|each| has_one_type(changed, each)),
        unreturned: named(DiffFault::Unreturned),
        outputs: named(DiffFault::Output),
        security_outputs: named(DiffFault::SecurityOutput),
        equal: named(DiffFault::Equal),
        other_mismatches: other_mismatches(changed),
        rivals: properties_at(rivals.map(|each| &each.path)),
        has_code: having(DiffFault::Code).next().is_some(),
        has_secret: having(DiffFault::Unreturned).any(|each| each.input == InputChange::Masked),
        is_equivalent: having(DiffFault::Rewritten).all(|each| each.is_spurious()),
        may_be_edited: is_text,
        converted: conversion.map_or_default(|each| each.values),
        edit: workaround.as_ref().map(restore),
    };
    let may_be_drift = having(DiffFault::SecurityOutput).next().is_some();
    let is_certain = selected.are_spurious() && !analysis.has_weak_cause && !may_be_drift;
    Some(selected.fix(situation, is_certain).recurring())
}

/// Whether the state's value has the input's type. Otherwise, the service may refuse it as an input.
fn has_one_type(changed: &ChangedAttributes, attribute: &CausalAttribute) -> bool {
    let documents = &changed.reviewed.documents;
    let [old, new] = [&documents.old, &documents.new]
        .map(|side| attribute.path().find(side).map(|node| type_of(side, node)));
    old == new
}

fn is_hidden(difference: &AssessedDifference) -> bool {
    difference.class == Classification::Masked || difference.property() == PROVIDER_CODE
}

/// The mismatches that do not cause this step, but would cause an update once it is gone.
fn other_mismatches(changed: &ChangedAttributes) -> Vec<FixedProperty> {
    let analysis = changed.plan.analysis(changed.index);
    let others = analysis.differences.iter().filter(|each| {
        let is_cause = || analysis.attributes.iter().any(|cause| cause.path().contains(&each.path));
        each.cause == Cause::Type && each.really_changes().is_spurious() && !is_cause()
    });
    properties_at(others.map(|each| &each.path))
}

fn fault_of(changed: &ChangedAttributes, attribute: &CausalAttribute) -> Option<DiffFault> {
    // Preview text shows neither the old inputs nor the forcing keys, so the only fault that it can reveal is
    // a value in another form.
    if changed.change.has_unmarked_cause() {
        return attribute.differs_in_form().then_some(DiffFault::Rewritten);
    }
    if changed.is_replaced() && !attribute.difference.forces_replace {
        return None;
    }
    if is_code(attribute) {
        return changed.is_replaced().then_some(DiffFault::Code);
    }
    if attribute.is_unreturned {
        return Some(DiffFault::Unreturned);
    }
    if attribute.input != InputChange::Unchanged {
        return None;
    }

    if attribute.is_only_in_state(&changed.reviewed.documents.new) {
        return output_fault(attribute);
    }
    if attribute.diagnosis == Diagnosis::NoVisibleChange {
        return Some(DiffFault::Equal);
    }
    if attribute.differs_in_form() {
        return Some(DiffFault::Rewritten);
    }
    attribute.may_be_rewritten.then_some(DiffFault::OtherValue)
}

fn output_fault(attribute: &CausalAttribute) -> Option<DiffFault> {
    // Do not take a drifted value for an output, nor a list element, which may have been added by hand.
    let is_key = matches!(attribute.path().0.last(), Some(Step::Key(_)));
    if !is_key || attribute.reverts_drift {
        return None;
    }

    Some(if attribute.is_security_setting { DiffFault::SecurityOutput } else { DiffFault::Output })
}

/// The only forcing key is `id`, and the state has such an output. A request and a `diff` that walks the state both give that.
pub fn requested_or_output(subject: &Subject) -> Option<Advice> {
    if !subject.change.pulumi.may_compare_id {
        return None;
    }
    Some(Advice { situation: Situation::RequestedOrOutput {}, ..events::requested(subject)? })
}

/// An update changes only the provider's serialized code.
pub fn updated_code(changed: &ChangedAttributes) -> Option<Advice> {
    let is_only_code = matches!(changed.attributes[..], [only] if is_code(only));
    (is_only_code && !changed.is_replaced()).then(|| changed.advice(Situation::ProviderCode {}))
}

pub fn is_code(attribute: &CausalAttribute) -> bool {
    attribute.path().first_name() == PROVIDER_CODE
}
