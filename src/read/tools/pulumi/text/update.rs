//! Relates the two halves of `pulumi up`, which prints a preview and then the update itself.
//!
//! ```text
//! preview:  update a    replace b                 result:  replace a, replace b, delete c
//! update:   replace a   (fails before b)   delete c
//! ```
//!
//! Each resource counts once, with its strongest action. So a destruction in either half stops a gate.
//! If only one half retains an object, both outcomes are listed. The exception is a previewed deletion that a complete update
//! does not perform.

use super::grouping::{StepGroup, group_steps};
use super::heading::TextStep;
use super::run::TextRun;
use super::summary::COUNTED;
use crate::providers::quirks::short_type;
use crate::read::tools::common::log::LogLine;
use crate::read::tools::pulumi::stacks::STACK;
use crate::read::tools::pulumi::step::StepRole;
use indexmap::IndexMap;
use json_diff::sort::{Gather, Order};
use std::collections::BTreeSet;

/// Each command that follows a preview, and that preview's.
const PREVIEWS: [(&str, &str); 4] = [
    ("Updating", "Previewing update"),
    ("Destroying", "Previewing destroy"),
    ("Refreshing", "Previewing refresh"),
    ("Importing", "Previewing import"),
];

/// Whether a run performs what `preview` has shown. Stacks of different projects can have the same name.
pub fn performs(run: &TextRun, preview: &TextRun) -> bool {
    let lacks_banner =
        preview.command.is_empty() && preview.is_preview() && !run.is_preview() && !run.is_refresh();
    let has_same_banner = PREVIEWS.contains(&(run.command, preview.command)) && run.stack == preview.stack;
    if preview.is_empty() || !(has_same_banner || lacks_banner) {
        return false;
    }

    match [run, preview].map(stack_resource_name) {
        [Some(applied), Some(previewed)] => applied == previewed,
        _ => preview.has_prompt || changed_steps(run) == changed_steps(preview),
    }
}

/// The name of the stack's own resource, which includes the project's.
pub fn stack_resource_name<'t>(run: &TextRun<'t>) -> Option<&'t str> {
    let mut steps = run.blocks.iter().chain(&run.rows);
    steps
        .find(|step| step.r#type == STACK && !step.name.is_empty())
        .map(|step| step.name)
        .or(run.stack_resource)
}

fn changed_steps(run: &TextRun) -> Vec<String> {
    let groups = group_steps(run);
    let changed = groups.iter().map(StepGroup::main).filter(|step| step.op != "same");
    let mut steps: Vec<String> =
        changed.map(|step| [step.op, &short_type(step.r#type), step.name].join(" ")).collect();
    steps.order();
    steps
}

/// A text that is equal for two runs that print the same changes, in any order. It is empty without changes.
pub fn printed_steps(run: &TextRun) -> String {
    let mut steps = Vec::new();
    for step in run.blocks.iter().chain(&run.rows).filter(|step| step.op != "same") {
        let heading = [step.op, step.r#type, step.name, if step.is_retained { "retained" } else { "" }];
        let details = step.keys().chain(step.body.iter().map(|line| &*line.text));
        steps.push(heading.into_iter().chain(details).collect::<Vec<_>>().join("\n"));
    }

    // Progress lines repeat.
    steps.order();
    steps.dedup();
    steps.join("\0")
}

/// Adds the steps of an update to those of the same resources in its preview.
pub fn merge<'r, 't>(groups: &mut Vec<StepGroup<'r, 't>>, applied: Vec<StepGroup<'r, 't>>) {
    let mut unmatched: IndexMap<_, Vec<usize>> = IndexMap::new();
    for (index, group) in groups.iter().enumerate() {
        unmatched.entry(name_of(group.main())).or_default().push(index);
    }

    for group in applied {
        // Under different parents, two resources can have one name. Prefer the previewed one with the same
        // action, and then one that may modify the same object.
        let candidates = unmatched.entry(name_of(group.main())).or_default();
        let outcome = |step: &TextStep| (step.action(), step.is_retained);
        let has_same_action = |index: &usize| outcome(groups[*index].main()) == outcome(group.main());
        let can_grow = |index: &usize| may_modify_same_object([groups[*index].main(), group.main()]);

        match candidates.iter().position(has_same_action).or_else(|| candidates.iter().position(can_grow)) {
            Some(position) => groups[candidates.remove(position)].0.extend(group.0),
            None => groups.push(group),
        }
    }
}

/// Whether a log shows a command that may have limited its update to some resources.
pub fn may_be_targeted(lines: &[LogLine]) -> bool {
    lines.iter().any(|line| {
        let has_short_option = line.text.contains(" -t") && line.text.contains("pulumi ");
        has_short_option || line.text.contains("--target") || line.text.contains("--exclude")
    })
}

/// A preview lists a resource as deleted if it skips the `apply()` callback that creates it. Call this after [`merge`], and only if
/// the update is complete.
pub fn drop_unperformed_deletions(groups: &mut Vec<StepGroup>) {
    groups.retain(|group| group.main().op != "delete" || group.0.iter().any(|step| step.is_applied));
}

/// An update can become a replacement, and the reverse. Beside an update, an old object is a leftover.
fn may_modify_same_object(steps: [&TextStep; 2]) -> bool {
    let has_leftover =
        steps.iter().any(|step| step.role() == StepRole::Old) && steps.iter().any(|step| step.op == "update");

    // Keep two steps apart if only one retains the object. Joined, the destruction would pass the gates.
    let [previewed, applied] = steps;
    let changes_retention = previewed.role() == applied.role()
        && previewed.action() == applied.action()
        && previewed.is_retained != applied.is_retained;

    !has_leftover
        && !changes_retention
        && steps.iter().all(|step| !matches!(step.op, "create" | "delete" | "discard"))
}

fn name_of<'t>(step: &TextStep<'t>) -> (String, &'t str) {
    (short_type(step.r#type).to_string(), step.name)
}

/// `--diff` prints a step when it starts, and the totals count it when it ends. If a failed update counts fewer steps of an
/// operation than it shows, any of them may have failed. A table's row has its own status.
pub fn mark_unfinished(run: &mut TextRun) {
    if run.is_preview() || !run.has_failed() {
        return;
    }

    let groups = group_steps(run);
    let counts = run.totals.as_ref().map_or_default(|totals| totals.counts);
    let is_short = |op: &str, count: usize| {
        let started = groups.iter().filter(|group| group.is_counted_as(op));
        started.filter(|group| !group.0.iter().any(|step| step.has_failed)).count() > count
    };
    let unfinished: Vec<&str> = COUNTED
        .iter()
        .zip(counts)
        .filter(|((op, _), count)| is_short(op, *count))
        .map(|((op, _), _)| *op)
        .collect();

    // Pulumi prints the `replace` step after it has created the new object, so do not mark the steps of such
    // a resource as failed.
    let replaced: BTreeSet<_> = run.blocks.iter().filter(|step| step.op == "replace").map(name_of).gather();

    for step in run.blocks.iter_mut().chain(&mut run.rows) {
        if step.is_table_row || replaced.contains(&name_of(step)) {
            continue;
        }

        let op = if step.role() == StepRole::New { "replace" } else { step.op };
        step.has_failed |= unfinished.contains(&op);
    }
}
