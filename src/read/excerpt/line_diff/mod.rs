//! Reads a line diff of JSON or YAML as two documents.
//!
//! ```text
//! @@ -14,4 +14,4 @@
//!    uid: 7
//!  spec:
//! -  replicas: 7
//! +  replicas: 3
//! ```
//!
//! The old side of that diff is `{"…": {"uid": 7}, "spec": {"replicas": 7}}`, where `…` is a parent that the hunk does not show.
//!
//! [`split`] finds the hunks. For each side of a hunk, [`items`] parses the lines, and [`tree`] nests them by their indentation,
//! because the brackets of a hunk do not balance. [`layout`] gives each hunk its own keys, and [`documents`] builds a pair of
//! documents for the whole diff and for each of its objects.
//!
//! Every changed line is in a document, is counted as a comment, or is reported as unread. So are the changes that [`strays`] finds.

mod comments;
mod documents;
mod files;
mod hunks;
mod items;
mod layout;
mod order;
mod outside;
mod split;
mod strays;
mod tree;

pub use files::is_deployment_heading;
pub use order::only_reorders;
pub use outside::{file_content, outside_hunks};

use super::pair::ExcerptPair;
use crate::read::parsing::have_conflict;
use crate::read::tools::terraform::formats::HCL;
use documents::read_documents;
use hunks::Hunk;
use json_diff::json::{Limits, ParseFailure, Source};
use resource_diff::syntax::Annotations;
use split::{LineDiff, plain_lines};
use tree::HunkTrees;

/// Returns `None` if the text does not look like a line diff.
pub fn read(source: &Source, limits: Limits) -> Option<Result<ExcerptPair, ParseFailure>> {
    let lines = plain_lines(source.text());
    let diff = LineDiff::split(&lines);
    let has_change = !diff.hunks.is_empty() || diff.has_helm_notice();
    if !has_change || (diff.has_plan_row && !diff.has_header()) {
        return None;
    }

    let read = read_documents(&diff, Annotations::Drop, source, limits);
    let is_configuration = |hunk| is_configuration(&diff, hunk);
    if has_configuration(&diff) && (read.is_err() || diff.hunks.iter().all(is_configuration)) {
        return Some(Err(ParseFailure::new(source.clone(), HCL.problem(None))));
    }
    if read.is_err() && !diff.has_header() {
        return None;
    }
    Some(read.map(|pair| annotated(&diff, &pair, source, limits).unwrap_or(pair)))
}

/// Whether a text is a line diff, although a reader of plans might take it for a fragment.
pub fn outranks_plan_fragment(text: &str) -> bool {
    let lines = plain_lines(text);
    let diff = LineDiff::split(&lines);
    if has_configuration(&diff) {
        return true;
    }

    let is_json = |hunk: &Hunk| HunkTrees::read(hunk, Annotations::Drop).is_ok_and(|trees| trees.is_json);
    !diff.has_plan_row && (diff.has_header() || diff.hunks.iter().any(is_json))
}

/// Whether a line diff changes Terraform code, which says nothing about what a plan will do.
pub fn changes_configuration(text: &str) -> bool {
    has_configuration(&LineDiff::split(&plain_lines(text)))
}

fn has_configuration(diff: &LineDiff) -> bool {
    diff.hunks.iter().any(|hunk| is_configuration(diff, hunk))
}

/// Without the name of its file, a hunk needs a block at the top level. A plan indents those, or puts a symbol before them.
fn is_configuration(diff: &LineDiff, hunk: &Hunk) -> bool {
    let name = diff.files[hunk.file].name;
    if !name.is_empty() {
        return [".tf", ".tofu", ".tfvars", ".hcl"].iter().any(|extension| name.ends_with(extension));
    }

    let mut lines = hunk.lines.iter().map(|line| line.text).chain(hunk.heading());
    hunk.has_header && lines.any(|line| line.starts_with("resource \"") || line.starts_with("module \""))
}

/// Reads the diff again if the conversion from YAML hid a difference, as between `no` and `"no"`.
fn annotated(diff: &LineDiff, plain: &ExcerptPair, source: &Source, limits: Limits) -> Option<ExcerptPair> {
    let annotated = read_documents(diff, Annotations::Keep, source, limits).ok()?;
    let is_different =
        |side: usize| annotated.documents[side].source().text() != plain.documents[side].source().text();
    let has_conflict = (is_different(0) || is_different(1)) && have_conflict(annotated.documents.each_ref());
    has_conflict.then_some(annotated)
}
