//! Describes the pairing of two streams for a gate. It covers unchanged objects too, and no rule or provider
//! fact can hide one of its obstacles.

use super::inferred::ComparedPair;
use crate::input::objects::{StreamPart, pair_streams};
use serde::Serialize;

/// Its names are not redacted, so they are only for matching.
#[derive(Serialize)]
pub struct StreamPairing {
    /// Why the streams pass no gate.
    obstacle: Option<&'static str>,
    objects: Vec<PairedObject>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct PairedObject {
    kind: String,
    /// Such as `ConfigMap yard/horn`. A pair whose identities differ also has its old title.
    titles: Vec<String>,
    changes_hook: bool,
    /// Its index in the report's `objects`, if it differs.
    index: Option<usize>,
}

/// `None` unless the documents are two whole streams.
pub fn stream_pairing(whole: &ComparedPair) -> Option<StreamPairing> {
    let documents = whole.stated.documents();
    let streams = match documents.stream? {
        StreamPart::Paired => pair_streams([&documents.old, &documents.new])?.ok()?,
        StreamPart::Unpaired(obstacle) => {
            return Some(StreamPairing { obstacle: Some(obstacle.reason()), objects: Vec::new() });
        }
        StreamPart::Object | StreamPart::Strays => return None,
    };

    let obstacle = streams.gate_obstacle();
    let mut objects = Vec::new();
    for (position, pair) in streams.pairs.into_iter().enumerate() {
        objects.push(PairedObject {
            changes_hook: pair.changes_hook(),
            kind: pair.kind,
            titles: [pair.name].into_iter().chain(pair.guessed_from).collect(),
            index: whole.objects.binary_search_by_key(&position, |listed| listed.position).ok(),
        });
    }
    Some(StreamPairing { obstacle, objects })
}
