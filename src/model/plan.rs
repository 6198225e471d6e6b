//! A plan and its stacks. Values stay in the source text until a stage needs them.

use super::change::{ResourceChange, Section};
use crate::schema::{Format, Stack};
use json_diff::diagnostic::{Problem, Span};
use json_diff::json::Source;

#[derive(Debug)]
pub struct Plan {
    pub source: Source,
    /// The sentinel string that represents an unknown value.
    pub mark: Span,
    /// A label for the report. Semantics come from each change's profile.
    pub format: Format,
    pub stacks: Vec<Stack>,
    /// The changes of all stacks, in input order.
    pub changes: Vec<ResourceChange>,
    /// Sensitive values outside the compared values.
    pub secrets: Vec<Span>,
    /// Values outside the compared values that may contain secret markers.
    pub marked: Vec<Span>,
    /// Other values outside the compared ones, such as variables, each with its name. Only a guess can make them secret.
    pub named_values: Vec<(String, Span)>,
    /// The objects that a log refreshes, including the unchanged ones that it does not list.
    pub refreshed: Vec<RefreshedObject>,
    /// A partition of the input, without gaps or overlaps.
    pub segments: Vec<Segment>,
    pub problems: Vec<Problem>,
    /// Whether the changes were already applied.
    pub is_past: bool,
    pub sides: ComparedSides,
}

impl Plan {
    pub fn has_happened(&self, change: &ResourceChange) -> bool {
        self.is_past || change.section == Section::Drift
    }
}

/// An object in the state from which a plan starts.
#[derive(Debug)]
pub struct RefreshedObject {
    /// An index into `Plan::stacks`.
    pub stack: usize,
    /// After any move.
    pub address: String,
    /// A log does not mask a sensitive one, so it must never be displayed.
    pub id: String,
}

/// The origin of old and new values.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ComparedSides {
    /// Prior and desired values.
    Planned,
    /// Two snapshots of a state.
    States,
    /// Exactly what a provider compared, so a key that only the old side has is a difference.
    Printed,
}

/// One JSON document of the input, or the text between two.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Segment {
    pub span: Span,
    pub status: SegmentStatus,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SegmentStatus {
    Read,
    /// Scanned, and found to be log output or a repetition of changes that were read.
    Ignored,
    /// May contain changes that the plan lacks. An error diagnostic reports it.
    Unread,
}
