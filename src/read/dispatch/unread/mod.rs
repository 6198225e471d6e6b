//! Finds planned changes in the parts of the input that no reader consumed.
//!
//! CI logs often show one plan twice: `terraform plan` as text, then `terraform show -json`. Plan text, message streams and
//! fragments are therefore checked against the plan that was read. They are an error only if they mention a change that the plan
//! lacks, or if they end before their summary. A failed or unfinished run beside a JSON plan is also an error.

mod actions;
mod documents;
mod kind;
mod lines;
mod scanner;

use super::choose::ChosenPlan;
use crate::model::{ResourceChange, Segment, SegmentStatus};
use crate::read::tools::common::extract::ExtractedDocuments;
use json_diff::diagnostic::{Problem, Span};
use json_diff::sort::Order;
use kind::UnreadKind;
use scanner::UnreadScanner;
use std::collections::BTreeMap;

/// Splits the input into segments that are read, unread or ignored, and returns them with one error for each
/// kind of unread plan. `chosen` is the JSON plan that was read, if any, and `changes` are the known changes.
pub fn scan(
    extracted: &ExtractedDocuments,
    chosen: Option<&ChosenPlan>,
    changes: &[ResourceChange],
) -> (Vec<Segment>, Vec<Problem>) {
    let read_spans = chosen.iter().flat_map(|chosen| &chosen.documents).map(|document| document.span());
    let other_formats = chosen.iter().flat_map(|chosen| &chosen.others);
    let mut handled: Vec<Span> =
        read_spans.clone().chain(other_formats.clone().map(|other| other.span)).collect();
    handled.order_by_key(|span| span.start);

    let mut scanner = UnreadScanner::new(&extracted.source, &handled, changes);
    let mut segments = scanner.scan_input(extracted);
    let findings = scanner.into_findings();

    for span in read_spans {
        mark_segment(&mut segments, span.start, SegmentStatus::Read);
    }

    // `Unread` overrides `Read`, so it is set last.
    let finding_starts = findings.iter().map(|(_, span)| span.start);
    let other_plan_starts = other_formats.filter(|other| !other.is_log_line).map(|other| other.span.start);
    let malformed_document_ends = extracted.cuts.iter().copied();
    for offset in finding_starts.chain(other_plan_starts).chain(malformed_document_ends) {
        mark_segment(&mut segments, offset, SegmentStatus::Unread);
    }

    (segments, one_problem_per_kind(findings))
}

/// Converts the last finding of each kind to an error.
fn one_problem_per_kind(findings: Vec<(UnreadKind, Span)>) -> Vec<Problem> {
    let mut by_kind = BTreeMap::new();
    by_kind.extend(findings);
    by_kind.into_iter().map(|(kind, span)| kind.problem(span)).collect()
}

/// Sets the status of the segment at an offset.
fn mark_segment(segments: &mut [Segment], offset: u32, status: SegmentStatus) {
    let index = segments.partition_point(|segment| segment.span.end <= offset);
    if let Some(segment) = segments.get_mut(index) {
        segment.status = status;
    }
}
