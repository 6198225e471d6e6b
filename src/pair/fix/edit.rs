//! One edit of the new document, and how much of it a report may show.

use crate::pair::conclusion::PairDifferences;
use crate::schema::PairEdit;
use json_diff::path::Path;
use resource_diff::decide::SiteContext;
use resource_diff::rules::Scope;

/// The longest value that a report quotes.
const MAX_VALUE_BYTES: usize = 2_000;

pub struct DocumentEdit {
    pub path: Path,
    /// The value to write, which may be sensitive.
    pub json: Option<String>,
    pub shown: PairEdit,
}

pub fn quotable(json: &str, is_masked: bool) -> Option<String> {
    (!is_masked && json.len() <= MAX_VALUE_BYTES).then(|| json.to_owned())
}

/// Revealing a value on the page does not put it in a fix.
pub fn is_masked(differences: &PairDifferences, context: &SiteContext) -> bool {
    differences.reviewed.explained.masking.reason(context).is_some()
        || context.resolved().scope(Scope::Hashed).is_some()
}
