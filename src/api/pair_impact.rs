//! Applies the assessment of data loss, which `plan` has, to two documents.

use crate::pair::{ComparedPair, data_at_stake};
use crate::plan::{assess_documents_destruction, assess_documents_update};
use crate::providers::kubernetes::helm::data_of_deleted_hook;
use crate::read::ENTRY_PROFILE;
use crate::schema::{Action, Conclusion, DataLoss, Impact, KeyReason, KeyReasonKind, ReasonDetail, Stake};
use resource_diff::syntax::cursor::Cursor;

/// An inferred type counts here, because it can only add a loss.
pub fn update_impact(pair: &ComparedPair) -> Option<(Impact, Option<Stake>)> {
    deleted_hook_impact(pair).or_else(|| assess_documents_update(&ENTRY_PROFILE, &pair.shown().attributes()))
}

/// The API server would update a hook that holds data, but Helm deletes it instead.
fn deleted_hook_impact(pair: &ComparedPair) -> Option<(Impact, Option<Stake>)> {
    let lost = lost_with_hook(pair)?;
    let (impact, stake) = destruction_impact(pair);
    Some((Impact { data_loss: DataLoss::Yes, ..impact }, stake.map(|stake| Stake { lost, ..stake })))
}

fn lost_with_hook(pair: &ComparedPair) -> Option<&'static str> {
    let documents = pair.stated.documents();
    data_of_deleted_hook(Cursor::root(&documents.old), Cursor::root(&documents.new))
}

/// An inferred type counts as unknown here, because it cannot rule out a loss.
pub fn destruction_impact(pair: &ComparedPair) -> (Impact, Option<Stake>) {
    let is_manifest = pair.stated.facts().is_some_and(|applied| applied.facts.is_manifest);
    let may_keep_claims = is_manifest && data_at_stake(&pair.differences(&pair.shown().resource())).is_none();
    assess_documents_destruction(&ENTRY_PROFILE, &pair.stated.attributes(), may_keep_claims)
}

/// Names the data for which a gate fails, unless the conclusion warns of a loss already.
pub fn loss_warning(pair: &ComparedPair, conclusion: &Conclusion) -> Option<KeyReason> {
    if conclusion.reasons.iter().any(|reason| reason.kind == KeyReasonKind::StoredData) {
        return None;
    }

    let certain = |(impact, stake): (Impact, Option<Stake>)| {
        stake.filter(|_| impact.data_loss == DataLoss::Yes).map(|stake| stake.lost)
    };
    let is_named_by_fix = || data_at_stake(&pair.differences(&pair.shown().resource())).is_some();
    let lost = match conclusion.expected.action {
        Action::NoOp => lost_with_hook(pair),
        Action::Update => lost_with_hook(pair).or_else(|| certain(update_impact(pair)?)),
        Action::Replace if !is_named_by_fix() => certain(destruction_impact(pair)),
        _ => None,
    }?;
    Some(KeyReason::of_resource(KeyReasonKind::StoredData).with(ReasonDetail::Fact(lost.to_owned())))
}
