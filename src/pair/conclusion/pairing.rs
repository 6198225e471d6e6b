//! Describes the pairing of two streams, or of two lone manifests, for a gate. It covers unchanged objects
//! too, and no provider fact can hide one of its obstacles.

use super::inferred::ComparedPair;
use crate::pair::review::ReviewedPair;
use crate::providers::facts::kubernetes::is_live_object;
use crate::providers::kubernetes::{ManifestPair, pair_lone, pair_streams};
use crate::read::objects::StreamPart;
use crate::schema::{Classification, OldIs};
use resource_diff::syntax::cursor::Cursor;
use serde::Serialize;

/// Its names are not redacted, so they are only for matching.
#[derive(Default, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct StreamPairing {
    /// Why the streams pass no gate.
    obstacle: Option<&'static str>,
    /// Includes the unchanged objects. Empty if the streams are compared as lists.
    objects: Vec<PairedObject>,
    /// Whether the report is that of its one object.
    is_lone: bool,
    /// Whether that object's Old was read from a cluster, which fills in its namespace.
    is_live: bool,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
struct PairedObject {
    identities: Identities,
    /// Whether two identities cannot be those of one object. Only lone manifests are paired even so.
    is_other_object: bool,
    changes_hook: bool,
    /// Its index in the report's `objects`, if it differs.
    index: Option<usize>,
}

/// The new identity, and the old one if that differs.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(untagged)]
enum Identities {
    Same([ObjectName; 1]),
    Changed([ObjectName; 2]),
}

#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
struct ObjectName {
    kind: String,
    /// Such as `ConfigMap yard/horn`.
    title: String,
}

impl PairedObject {
    fn new(pair: ManifestPair, index: Option<usize>) -> PairedObject {
        let changes_hook = pair.changes_hook();
        let is_other_object = pair.former.as_ref().is_some_and(|former| !former.may_be_same);

        let name = ObjectName { kind: pair.kind, title: pair.name };
        let identities = match pair.former {
            Some(former) => Identities::Changed([name, ObjectName { kind: former.kind, title: former.name }]),
            None => Identities::Same([name]),
        };
        PairedObject { identities, is_other_object, changes_hook, index }
    }
}

/// `None` unless the documents are two whole streams or manifests, or paired excerpts of streams.
pub fn stream_pairing(whole: &ComparedPair) -> Option<StreamPairing> {
    let documents = whole.stated.documents();
    let is_excerpt = documents.excerpt.is_some();
    let streams = match documents.stream {
        None if !is_excerpt => return lone_pairing(&whole.stated),
        Some(StreamPart::Paired) => pair_streams([&documents.old, &documents.new])?.ok()?,
        Some(StreamPart::Unpaired(obstacle)) if !is_excerpt => {
            return Some(StreamPairing { obstacle: Some(obstacle.reason()), ..StreamPairing::default() });
        }
        _ => return None,
    };

    let obstacle = if is_excerpt { Some("the input is only an excerpt") } else { streams.gate_obstacle() };
    let mut objects = Vec::new();
    for (position, pair) in streams.pairs.into_iter().enumerate() {
        let index = whole.objects.binary_search_by_key(&position, |listed| listed.position).ok();
        objects.push(PairedObject::new(pair, index));
    }
    Some(StreamPairing { obstacle, objects, ..StreamPairing::default() })
}

fn lone_pairing(compared: &ReviewedPair) -> Option<StreamPairing> {
    let (documents, reviewed) = (compared.documents(), compared.resource());
    let decision = reviewed.decision();
    let is_state = decision.options.old_is == Some(OldIs::State);
    if is_state && are_untyped_inputs(Cursor::root(&documents.new)) {
        return None;
    }

    let is_ignored = |key: &str| {
        let mut ignored =
            decision.sites.contexts(|site| matches!(site.classification, Classification::Ignored(_)));
        ignored
            .any(|(_, context)| !context.has_fallback_scope() && context.path().keys().eq(["metadata", key]))
    };

    let mut manifests = pair_lone([&documents.old, &documents.new], &is_ignored)?;
    let [old, new] = manifests.pairs.first()?.sides;
    let is_live = old.is_some_and(is_live_object) || is_state;
    let obstacle = if is_live && new.is_some() { None } else { manifests.gate_obstacle() };

    let objects = vec![PairedObject::new(manifests.pairs.pop()?, None)];
    Some(StreamPairing { obstacle, objects, is_lone: true, is_live })
}

/// A provider adds `apiVersion` and `kind` to its state, so its inputs need neither.
fn are_untyped_inputs(new: Cursor) -> bool {
    new.members().len() > 0 && !new.has("apiVersion") && !new.has("kind")
}
