//! Reads Pulumi's human-readable output: `--diff`, the default tree, and progress lines (upstream: `pkg/backend/display`).
//!
//! The text does not say which property forces a replacement, so causes are probable.

mod changes;
pub mod detailed_diff;
mod grouping;
mod heading;
mod line;
mod links;
mod lists;
mod properties;
mod run;
mod summary;
mod tree;
mod unknown_settings;
mod unnamed;
mod update;
mod values;

use super::errors::{distrust_protection, protection_problem};
use super::preview::PARTIAL_PREVIEW;
use super::profile::PROFILE;
use super::step::OMITTED_STEPS;
use super::urn;
use crate::read::tools::common::log::{LogStream, Prefix};
use crate::read::tools::common::repeats::{self, RunIdentity};
use crate::read::tools::common::text_plan::TextPlan;
use crate::schema::Confidence;
use grouping::{StepGroup, group_steps};
use heading::{RowLayout, TextStep, with_lost_marker};
use json_diff::diagnostic::{Code, Span};
use line::MarkedLine;
use run::{TextRun, banner, runs};
use summary::COUNTED;

pub fn detect(streams: &[LogStream]) -> Confidence {
    let mut confidence = Confidence::None;
    let lines = streams.iter().flat_map(|stream| &stream.lines);
    for line in lines.filter(|line| line.text.contains(':') || line.text.contains("Previewing")) {
        let line = MarkedLine::new(&line.text);
        if is_unique_to_pulumi(line) {
            return Confidence::Certain;
        }
        if properties::is_changed_property(line) || with_lost_marker(line).is_some() {
            confidence = Confidence::Likely;
        }
    }

    let mut lines = streams.iter().flat_map(|stream| &stream.lines);
    if confidence == Confidence::Likely && lines.any(|line| is_of_other_tool(MarkedLine::new(&line.text))) {
        return Confidence::None;
    }
    confidence
}

/// Azure's what-if and driftctl also write `~ key: old => new`.
fn is_of_other_tool(line: MarkedLine) -> bool {
    const MARKED: [&str; 2] = ["Microsoft.", "properties."];
    const UNMARKED: [&str; 5] = [
        "Scope: /subscriptions/",
        "Resource changes: ",
        "Found changed resources",
        "Found drifted resources",
        "Found missing resources",
    ];

    let starts = if line.marker.is_empty() { &UNMARKED[..] } else { &MARKED[..] };
    starts.iter().any(|start| line.content.starts_with(start))
}

fn is_unique_to_pulumi(line: MarkedLine) -> bool {
    let is_step = |step: TextStep| step.action().is_some() && step.r#type.contains(':');
    let is_marked_row =
        || !line.marker.is_empty() && TextStep::from_row(line, RowLayout::Unknown).is_some_and(is_step);

    banner(line.content).is_some_and(|(command, _)| command.starts_with("Previewing"))
        || line.content.starts_with("[urn=urn:pulumi:")
        // The stack's row identifies Pulumi, unless it has `DIFF`: in a pipe, that row also repeats each line
        // that a dynamic provider prints.
        || (line.content.starts_with("pulumi:pulumi:Stack ") && !line.content.contains(" DIFF "))
        || TextStep::from_header(line).is_some_and(is_step)
        || is_marked_row()
}

/// Returns the text that a logger put before the banner.
pub fn line_prefix(line: &str) -> Prefix<'_> {
    let line = line.trim_end();
    if !line.ends_with([':', ')']) {
        return Prefix::NoEvidence;
    }

    match line.find("Previewing ").map(|start| line.split_at(start)) {
        Some((prefix, rest)) if banner(rest).is_some() => Prefix::before_output(prefix),
        _ => Prefix::NoEvidence,
    }
}

/// Adds every run in Pulumi's text output to the plan.
pub fn read(plan: &mut TextPlan, streams: &[LogStream]) {
    let mut has_preview = false;
    let mut has_values = false;
    let mut identities = Vec::new();

    for stream in streams {
        let mut stream_runs = runs(&stream.lines);
        for run in &mut stream_runs {
            update::mark_unfinished(run);
            unknown_settings::add_unchecked(plan, run);
        }

        let may_be_targeted = stream_runs.len() > 1 && update::may_be_targeted(&stream.lines);
        let mut remaining = stream_runs.iter().peekable();
        while let Some(run) = remaining.next() {
            // A command that fails before its banner prints only the error. Report that, and add no stack.
            if run.is_empty() {
                report_failure(plan, run, Code::PlanIncomplete);
                continue;
            }

            let applied = remaining.next_if(|next| update::performs(next, run));
            has_preview |= run.is_preview();
            has_values |= [run].into_iter().chain(applied).any(|each| !each.blocks.is_empty());
            if stream_runs.len() > 1 || streams.len() > 1 {
                identities.push(identity(run, applied, stream));
            }
            read_run(plan, run, applied, stream.name.as_deref(), may_be_targeted);
        }
    }

    repeats::resolve(plan, &identities);
    if plan.stacks.is_empty() {
        read_run(plan, &TextRun::default(), None, None, false);
    } else {
        plan.is_past = !has_preview;
    }

    let missing = if has_values { "unchanged values" } else { "the values" };
    let message = format!(
        "`pulumi preview --json` would add {missing}, dependencies and the properties that force replacement"
    );
    plan.report(Code::PlanText, message, None);
}

/// `pulumi up` repeats the preview of an earlier `pulumi preview`. Stacks of different projects can have the same name.
fn identity(run: &TextRun, applied: Option<&TextRun>, stream: &LogStream) -> RunIdentity {
    let project = update::stack_resource_name(run);
    let names = [stream.name.as_deref(), Some(run.command), run.stack, project];
    let is_apply = applied.is_some() || run.has_prompt;
    RunIdentity {
        stack: names.map(|name| name.unwrap_or_default().to_owned()).into(),
        previewed: Some(update::printed_steps(run)),
        place: String::new(),
        is_apply: is_apply && project.is_some(),
    }
}

/// `applied` is the update that follows a preview.
fn read_run<'t>(
    plan: &mut TextPlan,
    run: &TextRun<'t>,
    applied: Option<&TextRun<'t>>,
    stream_name: Option<&str>,
    may_be_targeted: bool,
) {
    let halves: Vec<&TextRun> = [run].into_iter().chain(applied).collect();
    let from_urn = run
        .blocks
        .iter()
        .find_map(|block| urn::fields(block.urn?))
        .map(|[stack, project, ..]| [project, stack].join("/"));
    let from_banner = halves.iter().find_map(|half| half.stack);
    let stack = plan.add_stack(from_urn.as_deref().or(from_banner).or(stream_name), &PROFILE);
    plan.stacks[stack].omits_unchanged = !run.is_refresh();
    plan.stacks[stack].is_applied = applied.is_some() && !run.is_refresh();

    let mut groups = group_steps(run);
    if let Some(applied) = applied {
        update::merge(&mut groups, group_steps(applied));
        if !may_be_targeted && is_complete_update(applied) {
            update::drop_unperformed_deletions(&mut groups);
        }
    }
    let is_reported = plan.problems.iter().any(|problem| problem.code == Code::PlanDeletions);
    if !is_reported && may_hide_deletions(run, &groups) {
        plan.report(Code::PlanDeletions, OMITTED_STEPS, None);
    }

    let first_change = plan.changes.len();
    let mut damage = changes::push_changes(plan, run, &groups, stack);
    let has_refusal = halves.iter().any(|half| !half.protected.is_empty());
    if !has_refusal {
        distrust_protection(&mut plan.changes[first_change..]);
    }

    for (half, failure) in halves.into_iter().zip([Code::PlanIncomplete, Code::ApplyFailed]) {
        let unchecked = half.unchecked.mark(&mut plan.changes[first_change..]);
        plan.problems.extend(unchecked);
        if half.partial_warning.is_some() {
            plan.report(Code::PreviewPartial, PARTIAL_PREVIEW, half.partial_warning);
        }
        if report_defect(plan, half, failure, half.first_damage.or(damage.take())) {
            plan.stacks[stack].complete = false;
        }
    }
}

/// Whether an update has succeeded, and its text shows every deletion that it performed.
fn is_complete_update(run: &TextRun) -> bool {
    let groups = group_steps(run);
    let is_damaged = run.first_damage.is_some() || incompleteness(run, &groups).is_some();
    run.command == "Updating" && !run.has_failed() && !is_damaged && !may_hide_deletions(run, &groups)
}

/// Only `--diff` omits such a deletion: the table and the progress lines list it without any option. A fragment has its own note.
fn may_hide_deletions(run: &TextRun, groups: &[StepGroup]) -> bool {
    run.is_whole() && run.rows.is_empty() && groups.iter().any(StepGroup::lacks_replacement_steps)
}

/// Reports why changes may be missing from a run. Returns whether they may. `failure` is the code for an error of Pulumi.
fn report_defect(plan: &mut TextPlan, run: &TextRun, failure: Code, damage: Option<Span>) -> bool {
    if run.has_failed() {
        report_failure(plan, run, failure);
    } else if let Some(reason) = incompleteness(run, &group_steps(run)) {
        plan.incomplete(format!("{reason}, so changes may be missing"), None);
    } else if damage.is_some() {
        plan.incomplete("the text is abbreviated or damaged here, so changes may be missing", damage);
    } else {
        return false;
    }
    true
}

/// Error messages can contain secrets, so only the position is reported.
fn report_failure(plan: &mut TextPlan, run: &TextRun, code: Code) {
    let message = format!("Pulumi reported an error{}, so changes may be missing", run.failed.clause());
    plan.report(code, message, run.first_error);
    plan.problems.extend(protection_problem(&run.protected, run.first_error));
}

fn incompleteness(run: &TextRun, groups: &[StepGroup]) -> Option<String> {
    if run.blocks.iter().any(|block| block.op.is_empty()) {
        return Some("a resource header is missing (the update shown may be a replacement)".to_owned());
    }
    let Some(totals) = &run.totals else { return Some("the text has no `Resources:` summary".to_owned()) };
    for ((op, _), expected) in COUNTED.iter().zip(totals.counts) {
        let found = groups.iter().filter(|group| group.is_counted_as(op)).count();
        if found != expected {
            return Some(format!("the summary has {expected} to {op}, but the text shows {found}"));
        }
    }
    if totals.has_unknown_operation
        || totals.changes.is_some_and(|sum| sum != totals.counts.iter().sum::<usize>())
    {
        return Some("the summary counts changes that the text does not show".to_owned());
    }
    // Even if the totals match, require the start of the output. They omit deletions left over from an
    // earlier replacement, so they cannot prove that no step was cut off.
    (!run.has_start).then(|| "the beginning of the output is missing".to_owned())
}
