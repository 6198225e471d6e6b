//! A plan and its stacks.

use super::change::{ResourceChange, Section};
use crate::schema::Format;
use json_diff::diagnostic::{Problem, Span};
use json_diff::json::Source;

/// A plan, read in outline: what it says of each resource, and where the values stand.
#[derive(Debug)]
pub struct Plan {
    pub source: Source,
    /// Where a text stands that marks a value as unknown.
    pub mark: Span,
    pub format: Format,
    /// In the order of the text.
    pub changes: Vec<ResourceChange>,
    /// Secret values beside those of the resources.
    pub secrets: Vec<Span>,
    /// Values beside those of the resources that may have marks of secrets in them.
    pub marked: Vec<Span>,
    pub problems: Vec<Problem>,
    /// All of it has happened already.
    pub is_past: bool,
}

impl Plan {
    /// Whether a change has happened already: somebody else's has.
    pub fn has_happened(&self, change: &ResourceChange) -> bool {
        self.is_past || change.section == Section::Drift
    }
}
