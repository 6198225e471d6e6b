//! Reads `PULUMI_DEBUG_GRPC` logs (upstream: `sdk/go/pulumi-internal/rpcdebug`).
//!
//! A resource's action comes from its `Diff` response if there is one, and from the other calls otherwise.

use super::calls::{Call, ResourceCalls};
use super::profile::PROFILE;
use super::reasons::{DiffReasons, Inputs};
use super::stacks::assign_stacks;
use super::state::{members, unchanged, unknown};
use super::urn::type_in;
use crate::model::{ChangeValues, ResourceChange, Section, SideSpans};
use crate::providers::pulumi_engine::{DiffChanges, DiffResponse, DiffResult};
use crate::read::tools::common::builder::PlanBuilder;
use crate::schema::{Action, CallEnd, ProviderMethod, ReplaceOrder, Stated};
use json_diff::diagnostic::Code;
use json_diff::path::{Path, Step};
use resource_diff::syntax::cursor::Cursor;
use std::rc::Rc;

/// Adds a change for each resource that has provider calls.
pub fn read(builder: &mut PlanBuilder, roots: &[Cursor]) {
    let resources = ResourceCalls::all(builder, roots);
    if resources.is_empty() {
        let message = "the provider log contains no resource calls";
        builder.report(Code::PlanIncomplete, message, None);
    } else if resources.iter().any(is_unfinished) || is_program_running(roots) {
        let message = "the provider log ends in the middle of a run, so changes may be missing";
        builder.report(Code::PlanIncomplete, message, None);
    }

    let is_update = resources.iter().flat_map(|resource| &resource.calls).any(|call| call.is_applied());
    if !is_update && !resources.is_empty() {
        let message = "the provider log of a preview does not show deletions; \
            `pulumi preview --json --show-replacement-steps` does";
        builder.report(Code::PlanDeletions, message, None);
    }
    if resources.iter().any(|resource| has_repeated_diffs(resource)) {
        let message = "the log contains repeated calls for the same resource; the last response is used";
        builder.report(Code::PlanSeveral, message, None);
    }

    for resource in &resources {
        let planned = planned_change(builder, resource);
        let drift = drift(builder, resource, &planned);
        builder.changes.push(planned);
        builder.changes.extend(drift);
    }
    assign_stacks(builder);
}

/// Whether a call has no response, or an existing resource was checked but never diffed.
fn is_unfinished(ResourceCalls { calls, .. }: &ResourceCalls) -> bool {
    let awaits_diff = |call: &Call| call.method == ProviderMethod::Check && call.has_old();
    calls.iter().any(|call| call.end() == CallEnd::Open) || calls.iter().all(awaits_diff)
}

/// Whether the log records the start of the program but not its end.
fn is_program_running(lines: &[Cursor]) -> bool {
    let is_run = |line: &&Cursor| line.text_of("method").as_deref() == Some("/pulumirpc.LanguageRuntime/Run");
    lines.iter().rfind(is_run).and_then(|run| run.text_of("progress")).as_deref() == Some("request_started")
}

/// The indexes of `Diff` calls for program changes. One that directly follows a refresh checks for drift instead.
fn diffs(ResourceCalls { calls, .. }: &ResourceCalls) -> impl Iterator<Item = usize> {
    let follows_refresh = |index: usize| index > 0 && calls[index - 1].is_refresh();
    (0..calls.len())
        .filter(move |index| calls[*index].method == ProviderMethod::Diff && !follows_refresh(*index))
}

/// Whether several such `Diff` calls have responses.
fn has_repeated_diffs(resource: &ResourceCalls) -> bool {
    diffs(resource).filter(|index| resource.calls[*index].answer().is_some()).count() > 1
}

fn planned_change(builder: &mut PlanBuilder, resource: &ResourceCalls) -> ResourceChange {
    let ResourceCalls { urn, calls, secret_outputs } = resource;
    // Of several `Diff` calls, use the last answered one, as the engine does, or else the last one.
    let diff = diffs(resource).max_by_key(|index| (calls[*index].answer().is_some(), *index));
    let r#type = calls.iter().find_map(|call| call.asked("type")?.text()).filter(|text| !text.is_empty());
    let r#type = r#type.unwrap_or_else(|| type_in(urn));
    let mut change = ResourceChange::new(&PROFILE, Section::Planned, urn.clone(), r#type);
    change.secrets = secret_outputs.iter().map(|name| Path(vec![Step::Key(name.clone())])).collect();

    change.pulumi.calls = calls.iter().map(|call| call.logged(builder)).collect();
    for (index, call) in calls.iter().enumerate().filter(|(index, _)| Some(*index) != diff) {
        if call.method == ProviderMethod::Diff && call.end() == CallEnd::Answered {
            change.pulumi.calls[index].values = DiffExchange::read(builder, *call, &change.r#type).values;
        }
    }

    match diff {
        Some(index) => add_diff_response(builder, &mut change, calls, index),
        None => add_implied_action(&mut change, resource),
    }
    change
}

/// A `Diff` response and the values that it compared.
struct DiffExchange {
    answer: Option<DiffResult>,
    inputs: Inputs,
    reasons: DiffReasons,
    values: SideSpans,
}

impl DiffExchange {
    /// Reads a `Diff` call, and infers whether the provider compared the new inputs with the old ones or with the
    /// state.
    fn read(builder: &mut PlanBuilder, diff: Call, r#type: &str) -> DiffExchange {
        let answer = diff.answer().and_then(|response| diff_result(builder, response));
        let [old, new, state] = ["oldInputs", "news", "olds"].map(|name| diff.asked(name).map(Cursor::span));
        let inputs = Inputs { old: members(builder, old), new: members(builder, new) };
        let reasons = answer.as_ref().map_or_default(diff_reasons);

        // Use `news` as it is: the engine has already applied `ignoreChanges` to it.
        let mut values = SideSpans {
            old: Some(old.or(state).unwrap_or(builder.empty)),
            new: Some(new.unwrap_or(builder.empty)),
            state,
            ..SideSpans::default()
        };
        reasons.set_baseline(builder, &inputs, r#type, &mut values);

        let names_nothing = reasons.is_empty() && reasons.diffs.is_empty();
        if state.is_some() && !values.is_state && names_nothing {
            let [old, new] = [old, new].map(|side| side.map(|span| builder.source.slice(span)));
            match answer.as_ref().map(|answer| answer.changes) {
                // The provider reports a change. If the inputs are equal, it must have compared
                // with the state.
                Some(DiffChanges::Some) => values.is_state = old == new,
                // The provider reports no change despite an edit. Assume that it compared with the state,
                // which may already have the edited values.
                Some(DiffChanges::None) if old != new && !inputs.has_removal() => {
                    values.is_state = true;
                    values.state_diff = Some(Vec::new());
                }
                _ => {}
            }
        }
        DiffExchange { answer, inputs, reasons, values }
    }
}

/// Adds the `Diff` response that the engine acts on.
fn add_diff_response(builder: &mut PlanBuilder, change: &mut ResourceChange, calls: &[Call], index: usize) {
    let DiffExchange { answer, inputs, reasons, values } =
        DiffExchange::read(builder, calls[index], &change.r#type);
    let stated = engine_action(calls, index, answer.as_ref().and_then(stated));
    let is_same = stated.as_ref().is_some_and(|stated| stated.action == Action::NoOp);

    change.pulumi.calls[index].values = values.clone();
    change.stated = stated;
    change.replace_paths = if is_same { Vec::new() } else { reasons.replace_paths(&inputs) };
    change.changed_paths = if is_same { Some(Vec::new()) } else { reasons.changed_paths(&inputs) };
    change.unknown = Rc::new(unknown(builder, &inputs.new));
    change.values = ChangeValues::Pair(if is_same { unchanged(values) } else { values });
}

/// The engine's action, which also depends on imports and options such as `replaceOnChanges`.
fn engine_action(calls: &[Call], diff: usize, answered: Option<Stated>) -> Option<Stated> {
    if is_imported(calls) {
        return Some(Stated::of(Action::Import));
    }
    let after = &calls[diff + 1..];
    let is_new = |call: &Call| {
        matches!(call.method, ProviderMethod::Check | ProviderMethod::Create) && !call.has_old()
    };
    let is_replace = answered.as_ref().is_some_and(|stated| stated.action == Action::Replace);
    let is_replaced = !is_replace && after.iter().any(is_new);
    let stated = if is_replaced { Some(Stated::of(Action::Replace)) } else { answered };
    stated.map(|stated| Stated { order: order(after).or(stated.order), ..stated })
}

/// Whether a resource was read without prior state and then checked.
fn is_imported(calls: &[Call]) -> bool {
    let is_found = |call: &Call| call.method == ProviderMethod::Read && !call.has_old();
    let found = calls.iter().position(is_found);
    found.is_some_and(|found| calls[found..].iter().any(|call| call.method == ProviderMethod::Check))
}

/// The order of a completed replacement.
fn order(calls: &[Call]) -> Option<ReplaceOrder> {
    let place = |method| calls.iter().position(|call| call.method == method && !call.is_preview());
    let (created, deleted) = place(ProviderMethod::Create).zip(place(ProviderMethod::Delete))?;
    Some(if deleted < created { ReplaceOrder::DeleteFirst } else { ReplaceOrder::CreateFirst })
}

/// The action that each call implies without a `Diff`, strongest first.
const IMPLIED_ACTIONS: [(ProviderMethod, Action); 5] = [
    (ProviderMethod::Create, Action::Create),
    (ProviderMethod::Delete, Action::Delete),
    (ProviderMethod::Update, Action::Update),
    (ProviderMethod::Read, Action::Read),
    // A preview stops after `Check` for a new resource, so `Check` alone implies a creation.
    (ProviderMethod::Check, Action::Create),
];

/// Infers the action from the other calls of a resource that has no `Diff`.
fn add_implied_action(change: &mut ResourceChange, resource: &ResourceCalls) {
    let last = |method| resource.calls.iter().rfind(|call| call.method == method);
    let state = last(ProviderMethod::Delete).and_then(|call| call.asked("properties")).map(Cursor::span);
    let implied = IMPLIED_ACTIONS.iter().find_map(|(method, action)| Some((last(*method)?, *action)));
    let (action, new) = match implied {
        _ if is_imported(&resource.calls) => (Action::Import, None),
        Some((call, Action::Create)) if !call.has_old() => {
            let action = if state.is_some() { Action::Replace } else { Action::Create };
            (action, call.asked("properties").or_else(|| call.answered("inputs")).map(Cursor::span))
        }
        Some((_, action)) if action != Action::Create => (action, None),
        _ => return,
    };

    let order = if action == Action::Replace { order(&resource.calls) } else { None };
    let values = SideSpans { old: state, new, state, is_state: state.is_some(), ..SideSpans::default() };
    change.stated = Some(Stated { order, ..Stated::of(action) });
    if state.or(new).is_some() {
        change.values = ChangeValues::Pair(values);
    }
}

/// Returns the drift that a refresh found.
fn drift(
    builder: &mut PlanBuilder,
    resource: &ResourceCalls,
    planned: &ResourceChange,
) -> Option<ResourceChange> {
    let is_completed_refresh = |call: &&Call| call.is_refresh() && call.end() == CallEnd::Answered;
    let values = resource.calls.iter().rfind(is_completed_refresh)?.logged(builder).values;
    let [old, new] = [values.old, values.new].map(|side| side.map(|span| builder.source.slice(span)));
    let differs = old != new;
    differs.then(|| ResourceChange {
        stated: new.is_none().then(|| Stated::of(Action::Delete)),
        values: ChangeValues::Pair(values),
        secrets: planned.secrets.clone(),
        ..ResourceChange::new(&PROFILE, Section::Drift, planned.address.clone(), planned.r#type.clone())
    })
}

/// Parses a `Diff` response as the engine does.
fn diff_result(builder: &mut PlanBuilder, response: Cursor) -> Option<DiffResult> {
    let document = builder.read_part(response.span())?;
    let (DiffResponse { result, .. }, problems) = DiffResponse::read(&document);
    builder.problems.extend(problems);
    // Without the flag, the engine ignores the detailed diff.
    let detailed = if response.flag("hasDetailedDiff") { result.detailed } else { None };
    Some(DiffResult { detailed, ..result })
}

fn diff_reasons(result: &DiffResult) -> DiffReasons {
    DiffReasons {
        replaces: result.replace_keys.clone(),
        diffs: result.changed_keys.clone(),
        detail: result.detailed.clone().unwrap_or_default(),
        by_engine: false,
    }
}

/// Maps a response to an action. "No changes" overrides everything else. If the provider defers to the engine, the
/// values decide.
fn stated(result: &DiffResult) -> Option<Stated> {
    let action = match result.changes {
        DiffChanges::Unknown => return None,
        DiffChanges::None => Action::NoOp,
        DiffChanges::Some if result.replaces() => Action::Replace,
        DiffChanges::Some => Action::Update,
    };
    let order =
        if result.delete_before_replace { ReplaceOrder::DeleteFirst } else { ReplaceOrder::CreateFirst };
    let order = (action == Action::Replace).then_some(order);
    Some(Stated { action, reasons: result.replace_keys.clone(), order })
}
