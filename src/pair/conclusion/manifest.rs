//! The assumptions of a verdict on a Kubernetes object, and its consequences for kubectl and Helm.

use super::differences::PairDifferences;
use crate::providers::facts::kubernetes::{added_namespace, kind_of, stored_data};
use crate::providers::kubernetes::helm::{is_hook, is_kept, is_recreated_hook};
use crate::read::objects::StreamPart;
use crate::schema::{Action, ChangeKind, KeyReason, KeyReasonKind, Prediction, ReasonDetail};
use json_diff::path::{Path, Step};
use resource_diff::syntax::cursor::Cursor;

pub fn manifest_reasons(differences: &PairDifferences, expected: &Prediction) -> Vec<KeyReason> {
    if !differences.facts.is_some_and(|applied| applied.facts.is_manifest) {
        return Vec::new();
    }

    let documents = &differences.reviewed.documents;
    let [old, new] = [&documents.old, &documents.new].map(|document| Cursor::root(document));
    let mut reasons = match expected.action {
        Action::Delete => deletion_reasons(differences, old),
        Action::Replace => replacement_reasons(differences, old, new),
        _ => Vec::new(),
    };

    if is_deleted_by_helm(differences) {
        reasons.push(KeyReason::of_resource(KeyReasonKind::HelmDeletes));
        // Add what the deletion loses, except for a replacement, whose fix already names that data.
        if expected.action != Action::Replace {
            reasons.extend(deletion_reasons(differences, old));
        }
    }

    if added_namespace(old, new).is_some() {
        let namespace = differences
            .all
            .iter()
            .find(|each| is_metadata(&each.assessed.path, "namespace") && !each.forces_as_written);
        reasons.extend(
            namespace.map(|each| KeyReason::at(&each.assessed.path, KeyReasonKind::AssumedNamespace)),
        );
    }
    reasons
}

/// Helm deletes an object that becomes a hook. An excerpt may omit the annotation that keeps the object.
pub fn is_deleted_by_helm(differences: &PairDifferences) -> bool {
    let documents = &differences.reviewed.documents;
    let [old, new] = [&documents.old, &documents.new].map(|document| Cursor::root(document));
    let is_manifest = differences.facts.is_some_and(|applied| applied.facts.is_manifest);
    is_manifest && differences.excerpt().is_none() && old.is_map() && is_hook(new) && !is_kept(old)
}

/// Whether an object of a stream is replaced, but not according to the facts. A rule may also repeat a fact.
pub fn is_replaced_by_rule(differences: &PairDifferences, expected: &Prediction) -> bool {
    let is_in_stream = differences.reviewed.documents.stream == Some(StreamPart::Object);
    if !is_in_stream
        || expected.action != Action::Replace
        || !differences.reviewed.decision().has_cost_rules()
    {
        return false;
    }
    differences.pair.is_some_and(|pair| pair.action_without_rules() != Action::Replace)
}

/// The data that deleting the old object can delete.
pub fn data_of_object(differences: &PairDifferences) -> Option<String> {
    let old = Cursor::root(&differences.reviewed.documents.old);
    stored_data(kind_of(&differences.facts?.facts), old).map(str::to_owned)
}

fn deletion_reasons(differences: &PairDifferences, old: Cursor) -> Vec<KeyReason> {
    let mut reasons = Vec::new();
    if let Some(data) = data_of_object(differences) {
        reasons.push(KeyReason::of_resource(KeyReasonKind::StoredData).with(ReasonDetail::Fact(data)));
    }
    if is_kept(old) {
        reasons.push(KeyReason::of_resource(KeyReasonKind::HelmKeeps));
    }
    reasons
}

fn replacement_reasons(differences: &PairDifferences, old: Cursor, new: Cursor) -> Vec<KeyReason> {
    let forcing = || differences.all.iter().filter(|each| each.forces_as_written).map(|each| each.assessed);

    let identity =
        forcing().filter(|each| is_metadata(&each.path, "name") || is_metadata(&each.path, "namespace"));
    let mut reasons: Vec<KeyReason> =
        identity.map(|each| KeyReason::at(&each.path, KeyReasonKind::OtherObject)).collect();
    if reasons.is_empty() && is_recreated_hook(old, new) {
        reasons.push(KeyReason::of_resource(KeyReasonKind::HelmHook));
    }
    if reasons.is_empty() && stays_headless(differences, old, new) {
        reasons.push(KeyReason::of_resource(KeyReasonKind::StaysHeadless));
    }

    let is_forced_by_removals =
        forcing().next().is_some() && forcing().all(|each| each.kind == ChangeKind::Delete);
    if differences.is_assumed_applied && is_forced_by_removals {
        reasons.push(KeyReason::of_resource(KeyReasonKind::AssumedApplied));
    }
    reasons
}

/// Whether the only immutable edit is to drop `clusterIP: None`. The API server fills that value in again,
/// and then rejects it for a `NodePort` or `LoadBalancer`.
fn stays_headless(differences: &PairDifferences, old: Cursor, new: Cursor) -> bool {
    let is_service = differences.facts.is_some_and(|applied| kind_of(&applied.facts) == "Service");
    let drops_none = spec_text(old, "clusterIP") == "None" && spec_text(new, "clusterIP").is_empty();
    if !is_service || !drops_none {
        return false;
    }

    let keeps_type = [old, new].iter().all(|side| matches!(&*spec_text(*side, "type"), "" | "ClusterIP"));
    let is_hidden_type = |path: &Path| path.has_hidden_parent() && path.keys().last() == Some("type");
    let may_hide_type = differences.excerpt().is_some_and(|excerpt| excerpt.unread_hunks > 0)
        || differences.all.iter().any(|each| is_hidden_type(&each.assessed.path));

    let mut forcing = differences.all.iter().filter(|each| each.forces_as_written);
    keeps_type && !may_hide_type && forcing.all(|each| each.assessed.path.keys().eq(["spec", "clusterIP"]))
}

/// Empty if the field is unset.
fn spec_text(object: Cursor, name: &str) -> String {
    let value = object.get("spec").and_then(|spec| spec.get(name));
    value.map_or_default(|value| value.text().unwrap_or_else(|| value.json().to_owned()))
}

fn is_metadata(path: &Path, name: &str) -> bool {
    matches!(&path.0[..], [Step::Key(outer), Step::Key(key)] if outer == "metadata" && key == name)
}
