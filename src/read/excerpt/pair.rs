//! The result of every excerpt reader.

use super::header::{DiffSource, KubernetesName, LineDiffHeader};
use crate::read::tools::common::edit::edited;
use crate::schema::Input;
use crate::secrets::{NameKind, SecretEvidence, SecretList};
use json_diff::diagnostic::{Code, Problem};
use json_diff::json::{Document, Origin, Source};
use json_diff::path::Path;
use resource_diff::syntax::cursor::Cursor;
use std::ops::Range;
use std::rc::Rc;

/// Metadata for two partial documents.
#[derive(Default)]
pub struct Excerpt {
    pub notes: Vec<(Input, Problem)>,
    /// The text to which the positions in the notes refer.
    pub source: Source,
    /// Set for one object of a line diff.
    pub header: Option<LineDiffHeader>,
    pub unread_hunks: usize,
    pub changed_comments: usize,
    /// The values that may be secret because of lines that the input omits.
    pub secrets: Vec<(Path, SecretEvidence)>,
    /// A Secret's values in the hunks that were not read. The documents may have copies of them.
    pub unread_secrets: Vec<String>,
    pub unread_parts: Vec<UnreadPart>,
    /// If the documents hold a single file, the sensitivity of its name.
    pub file_kind: NameKind,
    /// If the documents hold several files, the top-level key of each.
    pub files: Vec<String>,
    /// The keys that stand for parents which a line diff does not show.
    pub hidden_parents: Vec<Path>,
    /// `metadata.generation`, if kubectl shows it without its parent.
    pub generation: Option<Path>,
    /// If a line diff has several objects, the program that printed each.
    pub object_sources: Vec<DiffSource>,
    /// For one of those, its key in the whole documents.
    pub object_key: Option<String>,
    /// The parts of the old and the new input whose parent key an unindented `...` may hide.
    pub after_gaps: Rc<[Vec<Range<usize>>; 2]>,
}

impl Excerpt {
    pub fn is_line_diff(&self) -> bool {
        self.header.is_some() || !self.object_sources.is_empty()
    }

    /// Whether the old side is what the user wrote or applied, so that no key is open.
    pub fn has_old_inputs(&self) -> bool {
        self.header.as_ref().is_some_and(|header| header.source.has_old_inputs())
            || self.object_sources.iter().any(|source| source.has_old_inputs())
    }

    /// Whether the API server accepted New in a dry run, and every hunk was read.
    pub fn is_accepted(&self) -> bool {
        self.unread_hunks == 0
            && self.header.as_ref().is_some_and(|header| header.source == DiffSource::Kubectl)
    }

    /// Whether the old or the new value may have another parent than its path says.
    pub fn may_hide_parent(&self, sides: [Option<Cursor>; 2]) -> bool {
        sides.iter().zip(self.after_gaps.iter()).any(|(value, ranges)| {
            let Some(value) = value else { return false };
            let offset = value.location().0.source().original_offset(value.span().start) as usize;
            ranges.iter().any(|range| range.contains(&offset))
        })
    }

    pub fn kubernetes_name(&self) -> Option<&KubernetesName> {
        self.header.as_ref()?.object.as_ref()
    }
}

/// One side of a hunk that was not compared. The documents may have copies of its secrets.
pub struct UnreadPart {
    pub document: Rc<Document>,
    pub secrets: SecretList,
    pub file_kind: NameKind,
}

/// Both sides of one object of a line diff or a stream. A side that lacks it is null.
pub struct InputObject {
    pub name: String,
    pub documents: [Rc<Document>; 2],
    /// Set in a line diff, and in streams that have `...`.
    pub excerpt: Option<Rc<Excerpt>>,
}

pub struct ExcerptPair {
    pub documents: [Document; 2],
    pub excerpt: Excerpt,
    /// If a line diff has several objects, each by itself.
    pub objects: Vec<InputObject>,
}

pub fn note(message: &str) -> Problem {
    Problem::new(Code::Excerpt, message, None)
}

/// A copy of a text with some ranges replaced. Its positions refer to the original.
pub fn edited_source(source: &Source, edits: &[(Range<usize>, impl AsRef<str>)]) -> Source {
    let (text, offsets) = edited(source.text(), edits);
    let copy = Source::from(text);
    copy.set_origin(Some(Origin::edited(source.clone(), offsets)));
    copy
}
