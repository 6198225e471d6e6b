//! Rules for dynamic providers. Their `diff` compares the new inputs with the state, never with the old inputs.

use crate::advice::attributes::{ChangedAttributes, editable};
use crate::advice::edit::{conversion, restore};
use crate::advice::situation::{Advice, Situation};
use crate::advice::subject::properties_at;
use crate::model::engine_keys::PROVIDER_CODE;
use crate::plan::{CausalAttribute, Diagnosis, InputChange};
use crate::report::AssessedDifference;
use crate::schema::{Cause, Classification, OldIs};
use json_diff::path::Step;

/// Why `diff` finds a difference that nobody made.
#[derive(Clone, Copy, PartialEq, Eq)]
enum DiffFault {
    /// The state has another form of the input.
    Rewritten,
    Unreturned,
    /// Only the state has ever had the key.
    Output,
    /// The state has the very same value.
    Equal,
    /// The provider's serialized code forces replacement.
    Code,
}

/// No visible edit or drift explains the step, but the way in which `diff` compares does.
pub fn own_diff(changed: &ChangedAttributes) -> Option<Advice> {
    let is_text = changed.change.has_unmarked_cause();
    // A trace states no action for a provider without `diff`.
    let has_state = changed.change.old_is() == OldIs::State && changed.change.stated.is_some();
    if !changed.change.is_dynamic() || !(is_text || has_state) {
        return None;
    }

    let fault = |each: &CausalAttribute| {
        if is_text { each.differs_in_form().then_some(DiffFault::Rewritten) } else { fault_of(changed, each) }
    };
    let is_hidden =
        |each: &AssessedDifference| each.class == Classification::Masked || each.property() == PROVIDER_CODE;
    if !changed.attributes.iter().all(|each| fault(each).is_some() || is_hidden(&each.difference)) {
        return None;
    }

    let selected = changed.select(&|each| fault(each).is_some())?;
    let having = |wanted| selected.attributes.iter().filter(move |each| fault(each) == Some(wanted));
    let named = |wanted| properties_at(having(wanted).map(|each| each.path()));

    // Writing the state's form helps only if that removes every cause.
    let rewritten = having(DiffFault::Rewritten).count();
    let workaround = editable(changed)
        .and_then(|all| all.narrowed(&|each| fault(each).is_some()))
        .filter(|all| all.attributes.len() == rewritten && selected.attributes.len() == rewritten);

    let analysis = changed.plan.analysis(changed.index);
    let other_mismatches = analysis.differences.iter().filter(|each| {
        let is_cause = || analysis.attributes.iter().any(|cause| cause.path().contains(&each.path));
        each.cause == Cause::Type && each.really_changes().is_spurious() && !is_cause()
    });

    // An update names no key.
    let rivals = analysis.differences.iter().filter(|each| !changed.is_replaced() && is_hidden(each));

    let situation = Situation::OwnDiff {
        rewritten: named(DiffFault::Rewritten),
        unreturned: named(DiffFault::Unreturned),
        outputs: named(DiffFault::Output),
        equal: named(DiffFault::Equal),
        other_mismatches: properties_at(other_mismatches.map(|each| &each.path)),
        rivals: properties_at(rivals.map(|each| &each.path)),
        has_code: having(DiffFault::Code).next().is_some(),
        has_secret: having(DiffFault::Unreturned).any(|each| !each.is_spurious()),
        is_equivalent: having(DiffFault::Rewritten).all(|each| each.is_spurious()),
        may_be_edited: is_text,
        conversion: workaround.as_ref().and_then(conversion),
        edit: workaround.as_ref().map(restore),
    };
    let is_certain = selected.are_spurious() && !analysis.has_weak_cause;
    Some(selected.fix(situation, is_certain).recurring())
}

fn fault_of(changed: &ChangedAttributes, attribute: &CausalAttribute) -> Option<DiffFault> {
    let (path, forces_replace) = (attribute.path(), attribute.difference.forces_replace);
    if changed.is_replaced() && !forces_replace {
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

    if path.find(&changed.reviewed.documents.new).is_none() {
        // An added element or security setting may have been set by hand.
        let is_plain_key = matches!(path.0.last(), Some(Step::Key(_))) && !attribute.is_security_setting;
        return ((path.0.len() == 1 || is_plain_key) && !attribute.reverts_drift)
            .then_some(DiffFault::Output);
    }
    if attribute.diagnosis == Diagnosis::NoVisibleChange {
        return Some(DiffFault::Equal);
    }
    attribute.differs_in_form().then_some(DiffFault::Rewritten)
}

/// An update changes only the provider's serialized code.
pub fn updated_code(changed: &ChangedAttributes) -> Option<Advice> {
    let is_only_code = matches!(changed.attributes[..], [only] if is_code(only));
    (is_only_code && !changed.is_replaced()).then(|| changed.advice(Situation::ProviderCode {}))
}

pub fn is_code(attribute: &CausalAttribute) -> bool {
    attribute.path().first_name() == PROVIDER_CODE
}
