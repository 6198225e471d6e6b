//! The objects of an input that has several: a line diff, or two streams of manifests.

use super::excerpt::{Excerpt, edited_source, paths_in_partial};
use crate::providers::kubernetes::PairedStreams;
use json_diff::json::{Document, Limits, NodeKind};
use json_diff::pulumi_value;
use resource_diff::syntax::cursor::Cursor;
use std::rc::Rc;

pub use super::excerpt::InputObject;
pub use crate::providers::kubernetes::{PairingObstacle, pair_streams};

const STRAYS_NAME: &str = "Other documents";

/// The part of a manifest stream that two documents represent.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum StreamPart {
    /// The whole streams. Each of their objects is compared too.
    Paired,
    /// The whole streams, which are compared only as lists.
    Unpaired(PairingObstacle),
    Object,
    /// The documents that are not manifests, as two lists.
    Strays,
}

/// Returns `None` unless the documents are streams of manifests. Each object of an excerpt is one too.
pub fn stream_objects(
    documents: [&Document; 2],
    excerpt: Option<&Excerpt>,
    limits: Limits,
) -> Option<Result<Vec<InputObject>, PairingObstacle>> {
    let streams = pair_streams(documents)?;
    if excerpt.is_some() && streams.as_ref().is_ok_and(PairedStreams::may_omit_partner) {
        return None;
    }

    let mut objects = streams.and_then(|streams| objects_of(streams, documents, limits));
    for object in objects.iter_mut().flatten() {
        object.excerpt = excerpt.map(|whole| Rc::new(object_excerpt(whole, &object.documents)));
    }
    Some(objects)
}

/// The excerpt for one object of two streams.
fn object_excerpt(whole: &Excerpt, [old, new]: &[Rc<Document>; 2]) -> Excerpt {
    Excerpt {
        notes: whole.notes.clone(),
        secrets: paths_in_partial([old, new], &whole.after_gaps),
        after_gaps: Rc::clone(&whole.after_gaps),
        ..Excerpt::default()
    }
}

/// The strays come last, as one more object.
fn objects_of(
    PairedStreams { pairs, strays }: PairedStreams,
    documents: [&Document; 2],
    limits: Limits,
) -> Result<Vec<InputObject>, PairingObstacle> {
    let mut objects = Vec::new();
    for pair in pairs {
        let [old, new] = pair.sides.map(|side| own_document(side, limits));
        objects.push(InputObject { name: pair.name, documents: [old?, new?], excerpt: None });
    }

    if strays.iter().any(|side| !side.is_empty()) {
        let [old, new] = [0, 1].map(|side| list_of(&strays[side], documents[side], limits));
        objects.push(InputObject { name: STRAYS_NAME.to_owned(), documents: [old?, new?], excerpt: None });
    }
    Ok(objects)
}

impl InputObject {
    /// `None` in a line diff.
    pub fn stream_part(&self) -> Option<StreamPart> {
        if self.excerpt.as_ref().is_some_and(|excerpt| excerpt.object_key.is_some()) {
            return None;
        }

        let is_list = Cursor::root(&self.documents[0]).kind() == NodeKind::List;
        Some(if is_list { StreamPart::Strays } else { StreamPart::Object })
    }
}

/// Removes everything else from a stream, so that positions still refer to the whole file.
fn list_of(strays: &[Cursor], stream: &Document, limits: Limits) -> Result<Rc<Document>, PairingObstacle> {
    let mut edits = vec![(0..0, "[")];
    let mut end = 0;
    for stray in strays {
        edits.push((end..stray.range().start, if end == 0 { "" } else { "," }));
        end = stray.range().end;
    }
    edits.push((end..stream.source().text().len(), "]"));

    let source = edited_source(stream.source(), &edits);
    pulumi_value::read_part(&source, source.whole(), limits).map(Rc::new).or(Err(PairingObstacle::Unreadable))
}

/// The document shares the text of its stream, so that positions refer to the whole file.
fn own_document(manifest: Option<Cursor>, limits: Limits) -> Result<Rc<Document>, PairingObstacle> {
    let read = match manifest {
        Some(manifest) => pulumi_value::read_part(manifest.location().0.source(), manifest.span(), limits),
        None => pulumi_value::read(b"null".to_vec(), limits),
    };
    read.map(Rc::new).or(Err(PairingObstacle::Unreadable))
}
