//! Collects the reasons of a conclusion. They explain its verdict, and never change it.

use super::difference::PairDifference;
use super::differences::PairDifferences;
use super::embedded::embedded_mismatches;
use super::line_diff::header_reasons;
use super::manifest::{is_replaced_by_rule, manifest_reasons};
use super::observations::observations;
use super::predated::predated_keys;
use super::revision::is_new_revision;
use crate::providers::facts::{AppliedFacts, kubernetes};
use crate::schema::{Action, Classification, KeyReason, KeyReasonKind, Prediction, ReasonDetail};
use json_diff::json::{Document, NodeId, NodeKind};
use resource_diff::decide::SiteContext;
use resource_diff::normalize::{StringSyntax, is_empty};
use resource_diff::rules::Cost;
use resource_diff::syntax::cursor::Cursor;

pub fn reasons(differences: &PairDifferences, expected: &Prediction) -> Vec<KeyReason> {
    let mut reasons = if differences.is_unaligned {
        vec![KeyReason::of_resource(KeyReasonKind::Unaligned)]
    } else {
        comparison_reasons(differences, expected)
    };
    reasons.extend(observations(differences));
    reasons.extend(header_reasons(differences));
    reasons.extend(manifest_reasons(differences, expected));
    if is_replaced_by_rule(differences, expected) {
        reasons.push(KeyReason::of_resource(KeyReasonKind::ByRule));
    }

    let open_keys = differences.all.iter().flat_map(|each| &each.open_keys);
    for key in open_keys.filter(|key| key.is_never_applied) {
        reasons.push(KeyReason::at(&key.path, KeyReasonKind::NeverApplied));
    }
    reasons
}

/// The reasons that come from comparing the documents key by key.
fn comparison_reasons(differences: &PairDifferences, expected: &Prediction) -> Vec<KeyReason> {
    let mut reasons = differences.facts.map_or_default(|facts| fact_reasons(differences, facts));

    let effective = differences.effective();
    reasons.extend(effective.iter().flat_map(|each| embedded_mismatches(differences, each)));
    reasons.extend(effective.iter().filter_map(|each| reason_without_facts(each)));
    reasons.extend(predated_keys(differences));
    for string in effective.iter().filter_map(|each| each.closed_string.as_ref()) {
        let keywords = ReasonDetail::Fact(string.format.map_or_default(StringSyntax::keywords));
        reasons.push(KeyReason::at(&string.path, KeyReasonKind::RuleInString).with(keywords));
    }

    let has_old = Cursor::root(&differences.reviewed.documents.old).kind() != NodeKind::Null;
    if expected.action == Action::Create && has_old {
        reasons.push(KeyReason::of_resource(KeyReasonKind::Deleted));
    }
    if differences.is_respelled {
        reasons.push(KeyReason::of_resource(KeyReasonKind::Respelled));
    }
    reasons
}

/// The notes from provider facts, such as a wrong type or a condition.
fn fact_reasons(differences: &PairDifferences, facts: &AppliedFacts) -> Vec<KeyReason> {
    let mut reasons = Vec::new();
    for value in &differences.mistyped {
        reasons
            .push(KeyReason::at(&value.path, KeyReasonKind::Mistyped).with(ReasonDetail::Type(value.wanted)));
    }
    for path in &differences.unmatched_labels {
        reasons.push(KeyReason::at(path, KeyReasonKind::UnmatchedLabel));
    }
    if kubernetes::lacks_schema(&facts.facts) {
        reasons.push(KeyReason::of_resource(KeyReasonKind::NoSchema));
    }
    if differences.is_live_against_template || differences.all.iter().any(|each| each.may_be_resolved) {
        reasons.push(KeyReason::of_resource(KeyReasonKind::NoTemplate));
    }
    if is_new_revision(differences) {
        reasons.push(KeyReason::of_resource(KeyReasonKind::Revision));
    }

    for each in &differences.all {
        add_key_facts(&mut reasons, each, facts);
    }

    let decision = differences.reviewed.decision();
    for (_, context) in decision.sites.contexts(|site| site.classification == Classification::Computed) {
        if !context.old.is_some_and(|node| has_value(context.documents.old, node)) {
            reasons.push(KeyReason::at(&context.path(), KeyReasonKind::EmptyKey));
        }
    }
    reasons
}

/// `0` and `false` are values, but `{"limits": {}}` has none.
fn has_value(document: &Document, root: NodeId) -> bool {
    document.descendants(root).any(|node| document.kind(node) != NodeKind::Map && !is_empty(document, node))
}

fn add_key_facts(reasons: &mut Vec<KeyReason>, difference: &PairDifference, facts: &AppliedFacts) {
    let path = &difference.assessed.path;
    let is_by_facts = difference.assessed.class.has_effect() && !difference.has_users_cost();
    let reason = |kind| KeyReason::at(path, kind);

    if is_by_facts && let Some(kind) = difference.doubt {
        reasons.push(reason(kind));
    }
    if let Some(converted) = difference.conversion() {
        reasons.push(reason(KeyReasonKind::Converted).with(ReasonDetail::Type(converted)));
    }
    if is_by_facts
        && !difference.is_unmatched
        && let Some(condition) = facts.condition_at(path)
    {
        reasons.push(reason(KeyReasonKind::Conditional).with(ReasonDetail::Fact(condition.to_owned())));
    }
    if difference.is_unmatched && !difference.is_unlisted {
        reasons.push(reason(KeyReasonKind::Unmatched));
    }
    if difference.is_undecided
        && let Some(key) = difference.context.and_then(|each| facts.edited_storage_key(&each))
    {
        reasons.push(reason(KeyReasonKind::StorageKey).with(ReasonDetail::Fact(key.to_string())));
    }
    if difference.is_undecided && facts.is_omitted_from_set(path) {
        reasons.push(reason(KeyReasonKind::OmittedFromSet));
    }
}

fn reason_without_facts(difference: &PairDifference) -> Option<KeyReason> {
    let reason = |kind| KeyReason::at(&difference.assessed.path, kind);
    if difference.is_engine_key {
        return Some(reason(KeyReasonKind::EngineKey));
    }
    if difference.is_only_in_new {
        return Some(reason(KeyReasonKind::OnlyInNew));
    }
    if !difference.assessed.forces_replace {
        return difference.is_null_in_new.then(|| reason(KeyReasonKind::NullInNew));
    }

    let context = difference.context?;
    let (_, rule) = context.resolved().cost.as_ref()?;
    let is_one_way = rule
        .words
        .iter()
        .any(|term| matches!(term.word.cost(), Some(Cost::IncreaseOnly | Cost::DecreaseOnly)));
    is_one_way.then(|| reason(KeyReasonKind::OneWay).with(direction(&context)))
}

/// The direction that the rule forbids, if the values go that way.
fn direction(context: &SiteContext) -> ReasonDetail {
    match context.resolved().cost() {
        _ if !context.goes_forbidden_way() => ReasonDetail::None,
        Cost::DecreaseOnly => ReasonDetail::Increase,
        _ => ReasonDetail::Decrease,
    }
}
