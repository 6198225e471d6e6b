//! Detects a Google Cloud Build log that ends while parallel steps are running.

use super::log::LogLine;
use json_diff::diagnostic::Span;
use std::collections::BTreeMap;

/// Returns the start of a step that overlaps with another and never finishes. Steps are read as one sequence, so the other step's
/// summary would hide that this one's plan is missing.
pub fn unfinished_parallel_step(lines: &[LogLine]) -> Option<Span> {
    let mut running: BTreeMap<&str, (usize, Span)> = BTreeMap::new();
    // The latest line at which several steps were running.
    let mut last_overlap = None;
    for (index, line) in lines.iter().enumerate() {
        if let Some(step) = line.text.strip_prefix("Finished Step #") {
            running.remove(step.trim_end());
        } else if let Some(step) = line.text.strip_prefix("Starting Step #") {
            running.insert(step.trim_end(), (index, line.span()));
            if running.len() > 1 {
                last_overlap = Some(index);
            }
        }
    }
    let (start, span) = running.into_values().min_by_key(|(start, _)| *start)?;
    (start <= last_overlap?).then_some(span)
}
