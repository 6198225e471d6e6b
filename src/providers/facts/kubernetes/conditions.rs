//! The edits that the API server rejects depending on the values, which `conditions.json` cannot express.

use super::field::Field;
use crate::providers::facts::conditions::{ConditionResult, EvaluatedCondition};
use json_diff::json::Decimal;
use json_diff::path::{Path, Step};
use resource_diff::normalize::quantity_in_base_units;
use resource_diff::syntax::cursor::Cursor;

pub const CLAIM_SIZE: &str = "spec.resources.requests.storage";

/// Evaluates the condition of a kind, if it has one and its field differs. The path starts at the object.
pub fn object_condition(kind: &str, object: Field) -> Option<EvaluatedCondition> {
    let (path, (result, when)) = match kind {
        "PersistentVolumeClaim" => (CLAIM_SIZE, resized_claim(object)?),
        "CustomResourceDefinition" => ("spec.versions", dropped_version(object)?),
        _ => return None,
    };
    let path = Path(path.split('.').map(|key| Step::Key(key.to_owned())).collect());
    Some(EvaluatedCondition { path, result, when: Some(when.to_owned()) })
}

type ResultAndWhen = (ConditionResult, &'static str);

/// Whether `increase-only` describes the size of a claim. After a failed expansion, the request may be lowered
/// as long as it exceeds the size of the volume.
pub fn can_only_grow(claim: Field) -> bool {
    let size = claim.at(CLAIM_SIZE);
    let (Some(old), Some(new)) = (bytes(size.live), bytes(size.manifest)) else { return false };

    let capacity = bytes(claim.at("status.capacity.storage").live);
    new >= old || capacity.is_none_or(|capacity| new <= capacity)
}

/// Judges the size changes of a volume claim that [`can_only_grow`] does not decide.
fn resized_claim(claim: Field) -> Option<ResultAndWhen> {
    let size = claim.at(CLAIM_SIZE);
    let (Some(old), Some(new)) = (bytes(size.live), bytes(size.manifest)) else {
        let is_changed = size.live.map(Cursor::json) != size.manifest.map(Cursor::json);
        return is_changed.then_some((ConditionResult::Unknown, "it decreases"));
    };

    if new != old && claim.at("status.phase").live_text() == "Pending" {
        return Some((ConditionResult::Replace, "the claim is not bound"));
    }
    let when = "it decreases, the claim is not bound, or its storage class cannot expand volumes";
    (new > old).then_some((ConditionResult::Update, when))
}

fn bytes(quantity: Option<Cursor>) -> Option<Decimal> {
    Decimal::of_digits(&quantity_in_base_units(&quantity?.written()?)?)
}

/// A definition must keep each version in its `status.storedVersions`. A manifest shows only the latest of them.
fn dropped_version(definition: Field) -> Option<ResultAndWhen> {
    let versions = definition.at("spec.versions");
    let kept: Vec<String> = versions.manifest?.elements().filter_map(|each| each.text_of("name")).collect();
    let recorded =
        definition.key("status").live.map(|status| status.texts("storedVersions")).unwrap_or_default();

    let results = versions.live?.elements().filter_map(|version| {
        let name = version.text_of("name").filter(|name| !kept.contains(name))?;
        if version.flag("storage") || recorded.contains(&name) {
            Some(ConditionResult::Replace)
        } else {
            recorded.is_empty().then_some(ConditionResult::Unknown)
        }
    });
    Some((results.max()?, "it drops a version that has ever been the storage version"))
}
