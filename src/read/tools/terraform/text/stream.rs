//! The messages of `terraform plan -json`, one per line. They have addresses, actions and reasons, but no values.

use super::change::from_header;
use super::diagnostics::{counts_actions, report_actions, report_error, report_warning};
use super::header::ResourceHeader;
use super::landmark::Landmark;
use super::run::{PlanRun, PlanTotals, RunStage, RunTracker};
use super::wrappers;
use crate::model::{OldObject, RefreshedObject, ResourceChange, Section};
use crate::read::tools::common::log::{LogLine, LogStream};
use crate::read::tools::common::text_plan::TextPlan;
use crate::read::tools::terraform::profile::PROFILE;
use crate::schema::{Action, Confidence, Stated};
use json_diff::diagnostic::Span;
use json_diff::json::{self, Limits};
use resource_diff::syntax::cursor::Cursor;
use std::collections::BTreeMap;

pub fn detect(streams: &[LogStream]) -> Confidence {
    let is_from_terraform = |line: &LogLine| {
        is_message(line)
            && ["\"terraform.ui\"", "\"tofu.ui\"", "\"planned_change\"", "\"change_summary\""]
                .iter()
                .any(|word| line.text.contains(word))
    };
    if streams.iter().flat_map(|stream| &stream.lines).any(is_from_terraform) {
        Confidence::Certain
    } else {
        Confidence::None
    }
}

fn is_message(line: &LogLine) -> bool {
    line.text.trim_ascii_start().starts_with("{\"@")
}

pub fn read(plan: &mut TextPlan, streams: &[LogStream]) {
    let mut runs = RunTracker::new(plan);
    for stream in streams {
        runs.begin(stream.name.clone());
        for line in &stream.lines {
            if is_message(line) {
                line.claim();
                let document = json::read(line.text.as_bytes().to_vec(), Limits::default()).ok();
                let outcome =
                    document.and_then(|document| message(&mut runs, Cursor::root(&document), line.span()));
                if outcome.is_none() {
                    runs.enter(RunStage::Refresh, line.span());
                    runs.run.mark_damaged("a message is truncated or not supported", line.span());
                }
            } else if let Some(Landmark::Stage(stage)) = Landmark::parse(&line.text) {
                runs.enter(stage, line.span());
                runs.identify(&line.text, line.span());
            } else {
                wrappers::read_line(&mut runs, line);
            }
        }
    }
    runs.finish(streams, "attribute values and the causes of replacements");
    add_prior_ids(plan);
}

/// Only the refresh shows which object a change is about. If an address also has a deposed object, it may be either.
fn add_prior_ids(plan: &mut TextPlan) {
    let mut sole_ids = BTreeMap::new();
    for RefreshedObject { stack, address, id } in &plan.refreshed {
        sole_ids
            .entry((*stack, address.as_str()))
            .and_modify(|sole| *sole = None)
            .or_insert(Some(id.as_str()));
    }

    for change in plan.changes.iter_mut().filter(|change| change.stated_action() != Some(Action::Create)) {
        let id = sole_ids.get(&(change.stack, change.address.as_str())).copied().flatten().map(json::quoted);
        change.prior_id = id;
    }
}

/// Returns `None` if the message may describe a change that was not read.
fn message(runs: &mut RunTracker, message: Cursor, span: Span) -> Option<()> {
    match message.text_of("type").unwrap_or_default().as_str() {
        "version" => {
            runs.enter(RunStage::Legend, span);
            runs.run.is_opentofu = message.has("tofu");
            runs.run.version = message.text_of("terraform").or_else(|| message.text_of("tofu"));
        }
        "init_output" if runs.run.stage == RunStage::Legend => runs.run.stage = RunStage::Init,
        "refresh_start" => {
            runs.enter(RunStage::Refresh, span);
            runs.identify(&message.text_of("@message").unwrap_or_default(), span);
        }
        kind @ ("planned_change" | "resource_drift") => {
            change(runs, message.get("change")?, kind == "resource_drift", span)?;
        }
        "change_summary" => change_summary(runs, &message.text_of("@message")?, span)?,
        "apply_start" | "apply_progress" | "apply_complete" => {
            runs.check_applied(&message.text_of("@message").unwrap_or_default(), span);
        }
        "outputs" => outputs(runs, message, span),
        "diagnostic" => diagnostic(runs, message.get("diagnostic")?, span)?,
        _ if message.has("change") || message.has("test_plan") => return None,
        _ => {}
    }
    Some(())
}

fn change_summary(runs: &mut RunTracker, text: &str, span: Span) -> Option<()> {
    if text.starts_with("Plan:") || runs.run.stage != RunStage::Done {
        let totals = PlanTotals::parse(text)?;
        if omits_forgotten(&runs.run) {
            runs.find_forgotten(totals, span);
        }
        runs.summarize(totals, span);
        if counts_actions(text) {
            report_actions(runs, span);
        }
    }

    runs.check_applied(text, span);
    runs.identify(text, span);
    Some(())
}

fn diagnostic(runs: &mut RunTracker, diagnostic: Cursor, span: Span) -> Option<()> {
    let summary = diagnostic.text_of("summary")?;
    if diagnostic.text_of("severity")? == "warning" {
        report_warning(runs, &summary, span);
    } else {
        let detail = diagnostic.text_of("detail").unwrap_or_default();
        report_error(runs, &summary, detail.lines().take(1).map(str::to_owned).collect(), span);
    }
    Some(())
}

/// Only planned outputs have an action.
fn outputs(runs: &mut RunTracker, message: Cursor, span: Span) {
    for (name, output) in message.members_of("outputs") {
        let action = match output.text_of("action").as_deref() {
            None | Some("noop") => continue,
            Some("create") => Action::Create,
            Some("delete") => Action::Delete,
            Some(_) => Action::Update,
        };
        let change = ResourceChange {
            stated: Some(Stated::of(action)),
            values: runs.plan.values(None, None),
            ..ResourceChange::new(&PROFILE, Section::Output, name, "output".to_owned())
        };
        runs.add(change, span);
    }
}

fn omits_forgotten(run: &PlanRun) -> bool {
    let numbers = run.version.iter().flat_map(|version| version.split('.')).take(2);
    !run.is_opentofu && numbers.map(|number| number.parse().unwrap_or(0_u32)).ge([1, 16])
}

/// Adds the change in a `planned_change` or `resource_drift` message. Returns `None` if it has no known
/// action or no address.
fn change(runs: &mut RunTracker, change: Cursor, is_drift: bool, span: Span) -> Option<()> {
    let action = match change.text_of("action")?.as_str() {
        "noop" | "move" | "open" => Action::NoOp,
        "create" => Action::Create,
        "read" => Action::Read,
        "update" => Action::Update,
        "replace" => Action::Replace,
        "delete" => Action::Delete,
        "import" => Action::Import,
        "remove" | "forget" => Action::Forget,
        _ => return None,
    };

    let address = change.get("resource")?.text_of("addr")?;
    let previous = change.get("previous_resource").and_then(|resource| resource.text_of("addr"));
    let reason = change.text_of("reason");
    let header = ResourceHeader {
        address: &address,
        previous_address: previous.as_deref(),
        reason: reason.as_deref().map(|reason| match reason {
            "tainted" => "replace_because_tainted",
            "requested" => "replace_by_request",
            "replace_triggered_by" => "replace_by_triggers",
            "cannot_update" => "replace_because_cannot_update",
            same => same,
        }),
        is_drift,
        is_imported: change.has("importing"),
        ..ResourceHeader::default()
    };

    // OpenTofu has no action name for forgetting an object and creating another. Read a no-op with a
    // `replace_` reason as a replacement that keeps the old object.
    let forgets =
        action == Action::NoOp && header.reason.is_some_and(|reason| reason.starts_with("replace_"));
    let mut change = from_header(runs.plan, &header, if forgets { Action::Replace } else { action });
    if forgets {
        change.old_object = OldObject::Survives;
    }
    runs.add(change, span);
    Some(())
}
