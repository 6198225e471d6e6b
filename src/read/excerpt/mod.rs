//! Reads parts of two documents, as people paste them: a line diff, the `diff` member of an Ansible result, or documents that have
//! lost their braces, are abbreviated or are escaped.
//!
//! Each reader returns two ordinary documents and an [`Excerpt`], which limits what a report may claim about them. Only the CLI and
//! the page use these readers, because a provider acts on the verdict of `compare()`.

mod ansible;
mod header;
mod line_diff;
mod loose;
mod omissions;
mod pair;
mod secrets;
mod yaml_dots;

pub use header::{DiffSource, KubernetesName, LineDiffHeader};
pub use line_diff::{
    changes_configuration, file_content, is_deployment_heading, only_reorders, outranks_plan_fragment,
    outside_hunks,
};
pub use loose::read_pasted;
pub use pair::{Excerpt, ExcerptPair, InputObject, edited_source, note};
pub use secrets::paths_in_partial;

use super::tools::common::copied;
use json_diff::json::{Limits, ParseFailure, Source};

/// Reads one input that shows both sides of a change in part. Returns `None` if it is no such input, and an error if it is a
/// line diff of which no hunk can be read.
pub fn read_diff(bytes: Vec<u8>, limits: Limits) -> Option<Result<ExcerptPair, ParseFailure>> {
    if bytes.len() > limits.bytes as usize {
        return None;
    }

    let (text, origin) = copied::restore_spaces(Source::read(bytes).ok()?);
    let source = Source::from(text);
    source.set_origin(origin);

    line_diff::read(&source, limits).or_else(|| ansible::read(&source, limits).map(Ok))
}
