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
        "CustomResourceDefinition" => (versions_path(object), dropped_version(object)?),
        _ => return None,
    };
    Some(EvaluatedCondition { path: path_of(path), result, when: Some(when.to_owned()) })
}

/// Pulumi plans an update for these edits, which then fails. Only a replacement applies them, so the result is open.
pub fn pulumi_condition(kind: &str, object: Field) -> Option<EvaluatedCondition> {
    let size = object.at(CLAIM_SIZE);
    let shrinks =
        kind == "PersistentVolumeClaim" && can_only_grow(object) && bytes(size.manifest) < bytes(size.live);
    let (path, when) = if shrinks {
        (path_of(CLAIM_SIZE), "it decreases".to_owned())
    } else {
        let rejected =
            object_condition(kind, object).filter(|each| each.result != ConditionResult::Update)?;
        (rejected.path, rejected.when?)
    };

    let when = Some(format!("{when}: the API server then rejects Pulumi's update"));
    Some(EvaluatedCondition { path, result: ConditionResult::Unknown, when })
}

fn path_of(dotted: &str) -> Path {
    Path(dotted.split('.').map(|key| Step::Key(key.to_owned())).collect())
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
    let kept = versions_of(definition.manifest?)?;
    let recorded = definition.key("status").live.map_or_default(|status| status.texts("storedVersions"));

    let dropped = versions_of(definition.live?)?
        .into_iter()
        .filter(|(name, _)| kept.iter().all(|(other, _)| other != name));
    let results = dropped.filter_map(|(name, is_storage)| {
        if is_storage || recorded.contains(&name) {
            Some(ConditionResult::Replace)
        } else {
            recorded.is_empty().then_some(ConditionResult::Unknown)
        }
    });
    Some((results.max()?, "it drops a version that has ever been the storage version"))
}

/// Each version's name, and whether it is the storage version. In `v1beta1`, `spec.version` can stand for a list of one.
fn versions_of(definition: Cursor) -> Option<Vec<(String, bool)>> {
    let spec = definition.get("spec")?;
    match spec.text_of("version") {
        Some(only) if spec.elements_of("versions").next().is_none() => Some(vec![(only, true)]),
        _ => {
            let listed = spec.get("versions")?.elements();
            Some(listed.filter_map(|each| Some((each.text_of("name")?, each.flag("storage")))).collect())
        }
    }
}

/// The field whose edit drops a version.
fn versions_path(definition: Field) -> &'static str {
    let version = definition.at("spec.version");
    let is_only_version = version.is_set() && !definition.at("spec.versions").is_set();
    if is_only_version && version.text() != version.live_text() { "spec.version" } else { "spec.versions" }
}
