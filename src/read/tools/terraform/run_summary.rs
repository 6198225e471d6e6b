//! Checks a log against the summary that Terragrunt prints after `run --all`.
//!
//! ```text
//! ❯❯ Run Summary  3 units  918ms
//!    ────────────────────────────
//!    Succeeded    1
//!    Failed       1
//!    Early Exits  1
//! ```
//!
//! Errors go to standard error, so in a log of standard output, this is the only trace of a unit that failed.

use super::unit_list::UnitList;
use crate::read::tools::common::extract::ExtractedDocuments;
use json_diff::diagnostic::{Code, Problem, Span};
use json_diff::json::{self, Document};
use resource_diff::syntax::cursor::Cursor;

const HEADING: &str = "Run Summary";

#[derive(Default)]
struct RunSummary {
    span: Span,
    units: usize,
    succeeded: usize,
    failed: usize,
    early_exits: usize,
    excluded: usize,
}

impl RunSummary {
    /// Reads `Failed  1`, `Failed (1)` from `--summary-per-unit`, or `Failed: 1` from early versions.
    fn read_row(&mut self, line: &str) {
        let Some((label, count)) = line.trim().trim_end_matches(')').rsplit_once([' ', '(']) else { return };
        let Ok(count) = count.parse() else { return };
        match label.trim_end_matches([' ', ':']) {
            "Units" => self.units = count,
            "Succeeded" => self.succeeded = count,
            "Failed" => self.failed = count,
            "Early Exits" => self.early_exits = count,
            "Excluded" => self.excluded = count,
            _ => {}
        }
    }

    /// Why plans are missing, if they are.
    fn shortfall(&self, plans: usize) -> Option<String> {
        let RunSummary { units, succeeded, failed, early_exits, excluded, .. } = *self;
        if failed > 0 || early_exits > 0 {
            Some(format!("Terragrunt's run summary has `Failed {failed}` and `Early Exits {early_exits}`"))
        } else if succeeded.saturating_add(excluded) < units {
            Some("Terragrunt's run summary is cut off".to_owned())
        } else if plans < succeeded {
            Some(format!(
                "Terragrunt's run summary has `Succeeded {succeeded}`, but the log has plans for {plans}"
            ))
        } else {
            None
        }
    }
}

/// `plans` has a position in each plan of the log. A summary that follows no plan is that of another command, such as `init`.
pub fn check<'t>(lines: impl Iterator<Item = (&'t str, Span)>, plans: &[u32]) -> Option<Problem> {
    let mut summaries: Vec<RunSummary> = Vec::new();
    for (line, span) in lines {
        if let Some(units) = units_in_heading(line) {
            summaries.push(RunSummary { span, units, ..RunSummary::default() });
        } else if let Some(summary) = summaries.last_mut() {
            summary.read_row(line);
        }
    }
    let mut earlier = 0;
    for summary in summaries {
        let so_far = plans.iter().filter(|position| **position < summary.span.start).count();
        let count = if so_far > earlier { so_far - earlier } else { plans.len() };
        if let Some(shortfall) = summary.shortfall(count) {
            let problem =
                Problem::new(Code::PlanIncomplete, format!("incomplete log: {shortfall}"), summary.span);
            return Some(
                problem.with_note("Changes may be missing. Terragrunt prints its errors to standard error."),
            );
        }
        earlier = so_far;
    }
    None
}

/// The number of units in `❯❯ Run Summary  3 units  918ms`, or 0 if the heading has none.
fn units_in_heading(line: &str) -> Option<usize> {
    let rest = line
        .trim_start_matches(|each: char| !each.is_ascii_alphanumeric() && each != '"')
        .strip_prefix(HEADING);
    // The `❯❯` may be garbled by another encoding, or follow a prefix. So also accept the heading anywhere in
    // the line, if ` unit` follows it.
    let rest =
        rest.or_else(|| Some(line.split_once(HEADING).filter(|(_, rest)| rest.contains(" unit"))?.1))?;
    Some(rest.split_whitespace().next().and_then(|count| count.parse().ok()).unwrap_or(0))
}

/// Checks the text between JSON plans, as `run --all -- show -json` prints them. It may have only a list of units, and no summary.
pub fn around_documents(
    extracted: &ExtractedDocuments,
    is_plan: &dyn Fn(&Document) -> bool,
) -> Option<Problem> {
    let mut summary_lines = Vec::new();
    let mut units = UnitList::default();
    for span in spans_between_documents(extracted) {
        let text = extracted.source.slice(span);
        if json::contains(text, HEADING) {
            summary_lines.extend(lines_from(text, span.start));
        }
        units.read_log(text);
    }
    if summary_lines.is_empty() && units.count() == 0 {
        return None;
    }

    let plans = extracted.documents.iter().filter(|document| is_plan(document));
    let plans: Vec<u32> = plans.map(|plan| Cursor::root(plan).span().start).collect();
    check(summary_lines.into_iter(), &plans).or_else(|| missing_units(units.count(), plans.len()))
}

/// The text before, between and after the documents.
fn spans_between_documents(extracted: &ExtractedDocuments) -> Vec<Span> {
    let end = Span { start: extracted.searched.end, ..extracted.searched };
    let documents = extracted.documents.iter().map(|document| Cursor::root(document).span());

    let mut spans = Vec::new();
    let mut start = extracted.searched.start;
    for next in documents.chain([end]) {
        spans.push(Span { start, end: next.start.max(start) });
        start = next.end.max(start);
    }
    spans
}

fn lines_from(text: &str, mut start: u32) -> impl Iterator<Item = (&str, Span)> {
    text.split_inclusive('\n').map(move |line| {
        let span = Span { start, end: start + line.len() as u32 };
        start = span.end;
        (line, span)
    })
}

fn missing_units(listed: usize, plans: usize) -> Option<Problem> {
    if plans >= listed {
        return None;
    }

    let message =
        format!("incomplete log: Terragrunt lists {listed} units, but the log has plans for {plans}");
    Some(Problem::new(Code::PlanIncomplete, message, None).with_note("Changes may be missing."))
}
