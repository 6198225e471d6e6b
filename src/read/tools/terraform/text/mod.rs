//! Reads the human-readable output of `terraform plan`, from 0.11 on, and the messages of `terraform plan -json`.
//!
//! [`sections`] walks through the lines once. [`body`] or [`flat`] parses each resource into a [`tree`] that borrows from them,
//! [`values`] converts the tree to JSON, and [`run`] reconciles the resources with the summary line. If that fails,
//! [`paste`] repairs the lines for a second attempt.

mod body;
mod change;
mod diagnostics;
mod flat;
mod header;
mod heredoc;
mod landmark;
mod own_notation;
mod paste;
pub mod progress;
mod run;
mod scalar;
mod sections;
pub mod stream;
mod tree;
mod values;
mod warning;
mod wrappers;

pub use landmark::line_prefix;
pub use own_notation::has_own_notation;
pub use warning::WarningState;

use crate::read::tools::common::log::{LogLine, LogStream};
use crate::read::tools::common::text_plan::TextPlan;
use crate::schema::Confidence;
use json_diff::diagnostic::Code;
use landmark::Landmark;
use run::RunTracker;
use sections::{SectionReader, is_change};
use values::SideWriter;

pub fn detect(streams: &[LogStream]) -> Confidence {
    match detect_as_printed(streams) {
        Confidence::None
            if paste::repair(streams)
                .is_some_and(|repaired| detect_as_printed(&repaired) != Confidence::None) =>
        {
            Confidence::Likely
        }
        confidence => confidence,
    }
}

fn detect_as_printed(streams: &[LogStream]) -> Confidence {
    let mut confidence = Confidence::None;
    for line in streams.iter().flat_map(|stream| &stream.lines).map(|line| &*line.text) {
        match Landmark::parse(line) {
            Some(landmark) if landmark.is_conclusive() => return Confidence::Certain,
            Some(Landmark::FlatHeader(_) | Landmark::Failed) => confidence = Confidence::Likely,
            None if is_change(line) || diagnostics::location(line).is_some() || wrappers::is_joined(line) => {
                confidence = Confidence::Likely;
            }
            _ => {}
        }
    }
    confidence
}

pub fn read(plan: &mut TextPlan, streams: &[LogStream]) {
    read_as_printed(plan, streams);
    let is_fragment =
        |plan: &TextPlan| plan.problems.iter().any(|problem| problem.code == Code::PlanFragment);
    let is_escaped = || plan.changes.iter().any(|change| change.r#type.contains('\\'));
    let needs_repair = is_fragment(plan) || plan.stacks.is_empty() || is_escaped();
    let Some(repaired) = needs_repair.then(|| paste::repair(streams)).flatten() else { return };
    plan.clear();
    read_as_printed(plan, &repaired);
    paste::claim_originals(streams, &repaired);
    if !is_fragment(plan) {
        plan.incomplete("incomplete plan: the text was reformatted", None);
    }
}

fn read_as_printed(plan: &mut TextPlan, streams: &[LogStream]) {
    let has_structure = detect_as_printed(streams) == Confidence::Certain;
    let (mut runs, mut writer) = (RunTracker::new(plan), SideWriter::default());
    for stream in streams {
        runs.begin(stream.name.clone());
        if let Some(joined) = stream.lines.iter().find(|line| wrappers::is_joined(&line.text)) {
            runs.plan.incomplete("incomplete plan: line breaks are missing", joined.span());
            let lines: Vec<LogLine> = stream.lines.iter().flat_map(restore_line_breaks).collect();
            SectionReader::read(&mut runs, &mut writer, &lines, has_structure);
        } else {
            SectionReader::read(&mut runs, &mut writer, &stream.lines, has_structure);
        }
    }
    runs.finish(streams, "unchanged attributes, dependencies and exact values");
}

fn restore_line_breaks<'t>(line: &'t LogLine) -> impl Iterator<Item = LogLine<'t>> {
    line.claim();
    let parts =
        if wrappers::is_joined(&line.text) { wrappers::split_joined(&line.text) } else { vec![&*line.text] };
    parts.into_iter().map(|part| LogLine::new(part.into(), line.span().start))
}
