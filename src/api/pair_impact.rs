//! Applies the assessment of data loss, which `plan` has, to two documents.

use crate::pair::{ComparedPair, data_at_stake};
use crate::plan::{assess_documents_destruction, assess_documents_update};
use crate::providers::kubernetes::helm::is_hook_deleted_by_upgrade;
use crate::read::ENTRY_PROFILE;
use crate::schema::{Action, Conclusion, DataLoss, Impact, KeyReason, KeyReasonKind, ReasonDetail, Stake};
use resource_diff::syntax::cursor::Cursor;

/// An inferred type counts here, because it can only add a loss.
pub fn update_impact(pair: &ComparedPair) -> Option<(Impact, Option<Stake>)> {
    deleted_hook_impact(pair).or_else(|| assess_documents_update(&ENTRY_PROFILE, &pair.shown().attributes()))
}

/// The API server would update a hook that holds data, but Helm deletes it instead.
fn deleted_hook_impact(pair: &ComparedPair) -> Option<(Impact, Option<Stake>)> {
    let resource = pair.shown().resource();
    let [old, new] = [&resource.documents.old, &resource.documents.new].map(|side| Cursor::root(side));
    if !is_hook_deleted_by_upgrade(old, new) || data_at_stake(&pair.differences(&resource)).is_none() {
        return None;
    }

    let (impact, stake) = destruction_impact(pair);
    let lost = "everything in it, because Helm deletes this hook in an upgrade";
    Some((Impact { data_loss: DataLoss::Yes, ..impact }, Some(Stake { lost, ..stake? })))
}

/// An inferred type counts as unknown here, because it cannot rule out a loss.
pub fn destruction_impact(pair: &ComparedPair) -> (Impact, Option<Stake>) {
    let is_manifest = pair.stated.facts().is_some_and(|applied| applied.facts.is_manifest);
    let may_keep_claims = is_manifest && data_at_stake(&pair.differences(&pair.shown().resource())).is_none();
    assess_documents_destruction(&ENTRY_PROFILE, &pair.stated.attributes(), may_keep_claims)
}

/// Names the data that a predicted update deletes, unless the conclusion warns of a loss already.
pub fn update_warning(pair: &ComparedPair, conclusion: &Conclusion) -> Option<KeyReason> {
    let has_warning = conclusion.reasons.iter().any(|reason| reason.kind == KeyReasonKind::StoredData);
    if has_warning || conclusion.expected.action != Action::Update {
        return None;
    }

    let (_, stake) = update_impact(pair).filter(|(impact, _)| impact.data_loss == DataLoss::Yes)?;
    Some(KeyReason::of_resource(KeyReasonKind::StoredData).with(ReasonDetail::Fact(stake?.lost.to_owned())))
}
