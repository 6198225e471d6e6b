//! Adds what the header of a line diff shows to the reasons of a conclusion.

use super::difference::PairDifference;
use super::differences::PairDifferences;
use crate::providers::facts::kubernetes;
use crate::read::excerpt::{DiffSource, KubernetesName};
use crate::schema::{KeyReason, KeyReasonKind, ReasonDetail};
use json_diff::json::NodeKind;
use json_diff::path::Path;

/// The fields that accept a number or a string, and the maps of such fields. Ports are matched by their name's end.
const NUMBER_OR_STRING: [&str; 13] = [
    "cpu",
    "memory",
    "storage",
    "ephemeral-storage",
    "sizeLimit",
    "averageValue",
    "nvidia.com/gpu",
    "limits",
    "requests",
    "hard",
    "maxSurge",
    "maxUnavailable",
    "minAvailable",
];

pub fn header_reasons(differences: &PairDifferences) -> Vec<KeyReason> {
    let Some(excerpt) = differences.excerpt() else { return Vec::new() };
    let Some(header) = &excerpt.header else { return Vec::new() };
    let of_object = |kind, detail| KeyReason::of_resource(kind).with(detail);

    let mut reasons = vec![of_object(KeyReasonKind::LineDiff, ReasonDetail::Program(header.source.as_str()))];
    if let Some(object) = &header.object {
        reasons.push(of_object(KeyReasonKind::ObjectName, ReasonDetail::Name(object.title())));
    }
    if excerpt.changed_comments > 0 {
        reasons
            .push(of_object(KeyReasonKind::ChangedComments, ReasonDetail::Count(excerpt.changed_comments)));
    }
    if excerpt.is_accepted() {
        let is_custom = header.object.as_ref().is_some_and(KubernetesName::is_custom_resource);
        let detail = if is_custom { ReasonDetail::CustomResource } else { ReasonDetail::None };
        reasons.push(of_object(KeyReasonKind::DryRun, detail));
    }

    if matches!(header.source, DiffSource::Helm | DiffSource::ArgoCd) {
        let has_schema = differences.facts.is_some_and(|applied| !kubernetes::lacks_schema(&applied.facts));
        for each in differences.all.iter().filter(|each| may_be_rejected(each, has_schema)) {
            reasons.push(KeyReason::at(&each.assessed.path, KeyReasonKind::StringField));
        }
    }
    reasons
}

/// Whether a string gets another type, in a field whose type the schema cannot tell.
fn may_be_rejected(difference: &PairDifference, has_schema: bool) -> bool {
    let path = &difference.assessed.path;
    let [Some(old), Some(new)] = difference.values() else { return false };

    let changes_type =
        old.kind() == NodeKind::String && !matches!(new.kind(), NodeKind::String | NodeKind::Null);
    let is_checked = has_schema && !path.has_hidden_parent();
    changes_type && !is_checked && !accepts_numbers(path)
}

fn accepts_numbers(path: &Path) -> bool {
    let is_port = path.keys().last().is_some_and(|key| key == "port" || key.ends_with("Port"));
    is_port || path.keys().any(|key| NUMBER_OR_STRING.contains(&key))
}
