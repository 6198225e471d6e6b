//! Reads parts of two documents, as people paste them: a line diff, the `diff` member of an Ansible result, or documents that have
//! lost their braces, are abbreviated or are escaped.
//!
//! Each reader returns two ordinary documents and an [`Excerpt`], which limits what a report may claim about them. Only the CLI and
//! the page use these readers, because a provider acts on the verdict of `compare()`.

mod ansible;
mod line_diff;
mod loose;
mod omissions;

pub use line_diff::outranks_plan_fragment;
pub use loose::read_pasted;

use crate::schema::Input;
use crate::tools::common::copied;
use crate::tools::common::decode::decode;
use crate::tools::common::edit::edited;
use json_diff::diagnostic::{Code, Problem};
use json_diff::json::{Document, Limits, Origin, ParseFailure, Source};
use json_diff::path::Path;
use std::ops::Range;

/// What is known about two documents that are only parts of a resource.
#[derive(Default)]
pub struct Excerpt {
    pub notes: Vec<(Input, Problem)>,
    /// The text to which the positions in the notes refer.
    pub source: Source,
    /// Whether the old side is what the user wrote or applied, so that no key is open.
    pub has_old_inputs: bool,
    pub unread_hunks: usize,
    /// The values that may be secret because of lines that the input omits.
    pub secrets: Vec<Path>,
    /// If the documents hold several files, the top-level key of each.
    pub files: Vec<String>,
    /// The keys that stand for parents which a line diff does not show.
    pub hidden_parents: Vec<Path>,
}

pub struct ExcerptPair {
    pub documents: [Document; 2],
    pub excerpt: Excerpt,
}

/// Reads one input that shows both sides of a change in part. Returns `None` if it is no such input, and an error if it is a
/// line diff of which no hunk can be read.
pub fn read_diff(bytes: Vec<u8>, limits: Limits) -> Option<Result<ExcerptPair, ParseFailure>> {
    if bytes.len() > limits.bytes as usize {
        return None;
    }

    let (text, origin) = copied::restore_spaces(decode(bytes).ok()?);
    let source = Source::from(text);
    source.set_origin(origin);

    match line_diff::read(&source, limits) {
        Some(Ok(pair)) => Some(Ok(pair)),
        failure => ansible::read(&source, limits).map(Ok).or(failure),
    }
}

fn note(message: &str) -> Problem {
    Problem::new(Code::Excerpt, message, None)
}

/// A copy of a text with some ranges replaced. Its positions refer to the original.
fn edited_source(source: &Source, edits: &[(Range<usize>, impl AsRef<str>)]) -> Source {
    let (text, offsets) = edited(source.text(), edits);
    let copy = Source::from(text);
    copy.set_origin(Some(Origin::edited(source.clone(), offsets)));
    copy
}
