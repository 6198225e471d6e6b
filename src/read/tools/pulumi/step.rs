//! Merges the steps of previews and events into one change per resource (upstream: `pkg/display/json.go`,
//! `sdk/go/common/apitype/events.go`).

use super::profile::{IMPORT_REASON, PROFILE};
use super::reasons::{DiffReasons, Inputs, has_id_output};
use super::stacks::{STACK, assign_stacks, stack_of};
use super::state::{
    MemberSpans, ResourceState, StateMark, changed_provider, exported_values, input_sides, members,
    old_object, output_sides, secrets, settings, stack_outputs, unchanged, undisplayed_paths, unknown,
};
use super::urn::type_in;
use crate::model::dynamic_provider::language;
use crate::model::{ChangeValues, OldObject, Printing, PulumiDetails, ResourceChange, Section};
use crate::read::tools::common::builder::PlanBuilder;
use crate::schema::{Action, DiffKind, PropertyDiff, RemovedProtection, ReplaceOrder, Stated};
use indexmap::IndexMap;
use json_diff::diagnostic::{Code, Span};
use json_diff::json::Source;
use json_diff::path::Path;
use json_diff::sort::Gather;
use resource_diff::syntax::cursor::Cursor;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// A step's role in a resource change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum StepRole {
    /// The entire change.
    Whole,
    /// Creates the replacement.
    New,
    /// Removes the replaced object.
    Old,
    Refresh,
}

/// Engine operations. Without `--show-replacement-steps`, a replacement is a single `replace` step.
const OPS: [(&str, Action, StepRole); 15] = [
    ("same", Action::NoOp, StepRole::Whole),
    ("create", Action::Create, StepRole::Whole),
    ("update", Action::Update, StepRole::Whole),
    ("delete", Action::Delete, StepRole::Whole),
    ("replace", Action::Replace, StepRole::Whole),
    ("read", Action::Read, StepRole::Whole),
    ("import", Action::Import, StepRole::Whole),
    // Pulumi discards an external resource by removing it from the state, without deleting it.
    ("discard", Action::Forget, StepRole::Whole),
    // An earlier run already destroyed the object, so this step only removes its state entry.
    ("remove-pending-replace", Action::Forget, StepRole::Whole),
    ("create-replacement", Action::Replace, StepRole::New),
    ("read-replacement", Action::Replace, StepRole::New),
    ("import-replacement", Action::Replace, StepRole::New),
    // Without the other steps of a replacement, these two only remove an old object that an earlier run left.
    ("delete-replaced", Action::Delete, StepRole::Old),
    ("discard-replaced", Action::Forget, StepRole::Old),
    // A refresh counts as a read. Any change that it finds arrives in a separate step.
    ("refresh", Action::Read, StepRole::Refresh),
];

pub fn operation(name: &str) -> Option<(Action, StepRole)> {
    OPS.iter().find(|(op, ..)| *op == name).map(|(_, action, role)| (*action, *role))
}

/// Pulumi deletes the dependents of a replacement that deletes first. If the program no longer has one, only a replacement step shows that.
pub const OMITTED_STEPS: &str =
    "a replacement may also delete dependents that were removed; `--show-replacement-steps` lists them";

/// Field names in previews and in events.
const NAMES: [(&str, &str); 5] = [
    ("oldState", "old"),
    ("newState", "new"),
    ("diffReasons", "diffs"),
    ("replaceReasons", "keys"),
    ("kind", "diffKind"),
];

/// The set of field names that a step uses.
#[derive(Clone, Copy, Debug)]
pub enum Spelling {
    Preview,
    Events,
}

impl Spelling {
    fn is_component(self, state: &ResourceState) -> bool {
        let is_bare_event = matches!(self, Spelling::Events) && state.has(StateMark::Bare);
        (state.has(StateMark::NotCustom) || is_bare_event) && !state.has(StateMark::View)
    }

    /// Translates a preview's field name.
    fn of(self, name: &'static str) -> &'static str {
        match self {
            Spelling::Preview => name,
            Spelling::Events => {
                NAMES.iter().find(|(preview, _)| *preview == name).map_or(name, |(_, event)| event)
            }
        }
    }
}

#[derive(Clone, Debug)]
pub struct PreviewStep {
    pub op: String,
    pub urn: String,
    r#type: String,
    old: Option<ResourceState>,
    new: Option<ResourceState>,
    reasons: DiffReasons,
    is_component: bool,
}

impl PreviewStep {
    /// Reads a step. Reports and skips one without a URN.
    pub fn read(builder: &mut PlanBuilder, step: Cursor, spelling: Spelling) -> Option<PreviewStep> {
        let op = step.text_of("op").unwrap_or_default();
        // Skip this internal step, which configures a provider and concerns no resource.
        if op == "extend-parameterize" {
            return None;
        }
        let Some(urn) = step.text_of("urn") else {
            builder.report(Code::PlanEntry, "skipping a step without a URN", step.span());
            return None;
        };
        if !builder.is_whole(step, format_args!("a step for `{urn}`")) {
            return None;
        }

        let [old, new] = ["oldState", "newState"].map(|name| {
            let outline = step.get(spelling.of(name)).and_then(|state| builder.read_outline(state.span()))?;
            Some(ResourceState::read(builder, Cursor::root(&outline), &urn))
        });
        let state_type = new.as_ref().or(old.as_ref()).map(|state| state.r#type.clone());
        let r#type = state_type.unwrap_or_else(|| type_in(&urn));

        let states: Vec<&ResourceState> = old.iter().chain(&new).collect();
        let has_no_object = !states.is_empty() && states.iter().all(|state| spelling.is_component(state));

        Some(PreviewStep {
            op,
            is_component: has_no_object || r#type == STACK,
            r#type,
            urn,
            old,
            new,
            reasons: DiffReasons {
                replaces: step.texts(spelling.of("replaceReasons")),
                diffs: step.texts(spelling.of("diffReasons")),
                detail: detail(builder, step.get("detailedDiff").map(Cursor::span), spelling),
                by_engine: true,
            },
        })
    }

    /// Adds the outputs, which exist only after the step completes.
    pub fn add_outputs(&mut self, builder: &PlanBuilder, done: PreviewStep) {
        for (side, done) in [(&mut self.old, done.old), (&mut self.new, done.new)] {
            match (side, done) {
                (Some(side), Some(done)) => {
                    side.outputs = done.outputs.or(side.outputs).or(Some(builder.empty));
                }
                (side, done) => *side = side.take().or(done),
            }
        }
    }

    pub fn is_stack(&self) -> bool {
        self.r#type == STACK
    }

    fn removes_protection(&self) -> bool {
        let [old, new] = [&self.old, &self.new].map(|side| Some(side.as_ref()?.has(StateMark::Protected)));
        old == Some(true) && new == Some(false)
    }

    /// The engine asks for no diff if it has already deleted the object, ahead of one that it depends on.
    fn replaces_without_diff(&self) -> bool {
        self.op == "replace" && self.reasons.is_empty() && self.reasons.diffs.is_empty()
    }

    fn has_property_dependencies(&self) -> bool {
        let state = self.new.as_ref().or(self.old.as_ref());
        state.is_some_and(|state| state.dependencies.iter().any(|link| link.property.is_some()))
    }

    fn known(&self) -> Option<(Action, StepRole)> {
        operation(&self.op)
    }

    fn action(&self) -> Option<Action> {
        self.known().map(|(action, _)| action)
    }

    fn role(&self) -> StepRole {
        self.known().map_or(StepRole::Whole, |(_, role)| role)
    }

    /// The strongest step determines the action. A replacement outranks its own delete step.
    fn strength(&self) -> (bool, bool, Action, Reverse<StepRole>) {
        let action = self.action().unwrap_or(Action::Update);
        (self.role() != StepRole::Refresh, action == Action::Replace, action, Reverse(self.role()))
    }

    /// The old URN of a renamed resource.
    fn previous_urn(&self) -> Option<&str> {
        self.old.as_ref().map(|old| &*old.urn).filter(|urn| *urn != self.urn)
    }

    /// The ID of the already replaced object that this step removes.
    pub fn deposed_id(&self) -> Option<&str> {
        if !matches!(self.action(), Some(Action::Delete | Action::Forget)) {
            return None;
        }
        self.old.as_ref()?.deposed_id.as_deref()
    }

    /// Whether this is a refresh that changed the outputs.
    pub fn finds_drift(&self, source: &Source) -> bool {
        let outputs = |state: &Option<ResourceState>| Some(source.slice(state.as_ref()?.outputs?));
        let sides = outputs(&self.old).zip(outputs(&self.new));
        self.role() == StepRole::Refresh && sides.is_some_and(|(old, new)| old != new)
    }

    /// Converts a refresh result to a drift entry.
    pub fn drift(self, builder: &mut PlanBuilder) -> ResourceChange {
        let action = if self.role() == StepRole::Refresh { Some(Action::Update) } else { self.action() };
        let old = self.old.as_ref();
        let new = if action == Some(Action::Delete) { None } else { self.new.as_ref() };
        let inputs = Inputs { old: MemberSpans::default(), new: MemberSpans::default() };
        ResourceChange {
            stated: action.map(|action| Stated { action, reasons: Vec::new(), order: None }),
            values: ChangeValues::Pair(output_sides(builder, old, new)),
            changed_paths: self.reasons.changed_paths(&inputs),
            secrets: secrets(old, new),
            pulumi: PulumiDetails {
                undisplayed_paths: undisplayed_paths(old, new),
                ..PulumiDetails::default()
            },
            ..ResourceChange::new(&PROFILE, Section::Drift, self.urn, self.r#type)
        }
    }
}

/// Parses `{path: {kind, inputDiff}}`. Like the engine, treats unknown kinds as updates.
fn detail(builder: &mut PlanBuilder, span: Option<Span>, spelling: Spelling) -> Vec<PropertyDiff> {
    let detail = span.and_then(|span| builder.read_part(span));
    let entry = |(path, entry): (String, Cursor)| {
        let kind = entry.text_of(spelling.of("kind"));
        let kind = DiffKind::ALL.iter().find(|known| Some(known.as_str()) == kind.as_deref());
        PropertyDiff {
            path,
            kind: kind.copied().unwrap_or(DiffKind::Update),
            input_diff: entry.flag("inputDiff"),
        }
    };
    detail.iter().flat_map(|detail| Cursor::root(detail).members()).map(entry).collect()
}

/// The steps of a run, in source order.
#[derive(Default)]
pub struct Steps {
    all: Vec<PreviewStep>,
    by_urn: IndexMap<String, Vec<usize>>,
    /// By URN. Any step or event of a resource may be the only one that marks an output.
    secrets: BTreeMap<String, Vec<Path>>,
}

impl Steps {
    pub fn add(&mut self, step: PreviewStep) {
        self.note_secrets(&step);
        self.by_urn.entry(step.urn.clone()).or_default().push(self.all.len());
        self.all.push(step);
    }

    fn note_secrets(&mut self, step: &PreviewStep) {
        let paths = secrets(step.old.as_ref(), step.new.as_ref());
        if !paths.is_empty() {
            self.secrets.entry(step.urn.clone()).or_default().extend(paths);
        }
    }

    /// Finds the step that `done` completes: the same operation, or a refresh.
    pub fn begun(&mut self, done: &PreviewStep) -> Option<&mut PreviewStep> {
        self.note_secrets(done);
        let before = self.by_urn.get(&done.urn)?;
        let has_op = |op: &str| before.iter().rev().find(|index| self.all[**index].op == op);
        let index = *has_op(&done.op).or_else(|| has_op("refresh"))?;
        Some(&mut self.all[index])
    }

    /// Adds a change for each resource and stack output.
    pub fn push_changes(mut self, builder: &mut PlanBuilder) {
        let secrets = std::mem::take(&mut self.secrets);
        let objects = self.by_object(builder.source);
        if objects.iter().any(|steps| may_hide_deletions(steps)) {
            builder.report(Code::PlanDeletions, OMITTED_STEPS, None);
        }

        for steps in objects {
            if let Some(step) = steps.iter().find(|step| step.known().is_none()) {
                let message =
                    format!("`{}` has an unknown operation; inferring the action from its values", step.urn);
                builder.report(Code::PlanEntry, message, None);
            }

            let order = order(&steps);
            let is_imported = steps.iter().any(|step| step.action() == Some(Action::Import));
            let is_reimported = steps.iter().any(|step| step.op == "import-replacement");
            let skips_diff = steps.iter().any(PreviewStep::replaces_without_diff);
            let is_already_deleted = is_already_deleted(&steps);
            let Some(step) = merged(steps) else { continue };
            // List the stack's outputs, unless its new state has none: they may still be unknown,
            // rather than removed.
            if step.r#type == STACK && step.new.as_ref().is_none_or(|new| new.outputs.is_some()) {
                let outputs = stack_outputs(builder, step.old.as_ref(), step.new.as_ref());
                builder.changes.extend(outputs);
            }

            if step.removes_protection() {
                let stack = stack_of(builder, &step.urn);
                let removed = RemovedProtection { address: Some(step.urn.clone()), is_certain: true };
                builder.stacks[stack].removed_protections.push(removed);
            }

            let secrets = secrets.get(&step.urn).cloned().unwrap_or_default();
            let mut change = ResourceChange { secrets, ..resource_change(builder, &step, order) };
            if let Some(stated) = &mut change.stated
                && is_imported
                && stated.action != Action::Import
            {
                stated.reasons.push("importing".to_owned());
            }
            if is_reimported {
                change.other_reasons = vec![IMPORT_REASON];
            }

            // A delete-first replacement without a diff means that the engine deletes the resource ahead of
            // one that it depends on. Exclude a changed trigger, which leaves no diff either.
            let has_own_reason = !skips_diff || change.other_reasons.contains(&"trigger");
            change.pulumi.is_deleted_with_source =
                order == Some(ReplaceOrder::DeleteFirst) && !has_own_reason;
            change.pulumi.is_already_deleted = is_already_deleted;
            builder.changes.push(change);
        }
        assign_stacks(builder);
    }

    /// Groups steps by object, following aliases. A pending deletion from an earlier run is a separate object with the
    /// same URN.
    fn by_object(self, source: &Source) -> Vec<Vec<PreviewStep>> {
        let keys = self.object_keys(source);

        let mut index_of = IndexMap::new();
        let mut groups: Vec<Vec<PreviewStep>> = Vec::new();
        for (key, step) in keys.into_iter().zip(self.all) {
            let index = *index_of.entry(key).or_insert(groups.len());
            if index == groups.len() {
                groups.push(Vec::new());
            }
            groups[index].push(step);
        }
        groups
    }

    /// For each step, the current URN of its object, and its ID if an earlier run replaced it.
    fn object_keys(&self, source: &Source) -> Vec<(String, Option<String>)> {
        let renamed: BTreeMap<&str, &str> =
            self.all.iter().filter_map(|step| Some((step.previous_urn()?, &*step.urn))).gather();
        let id = |step: &PreviewStep| Some(source.slice(step.old.as_ref()?.id?));
        let replacing = self.all.iter().filter(|step| step.action() == Some(Action::Replace));
        let replaced: BTreeSet<(String, Option<&str>)> =
            replacing.map(|step| (step.urn.clone(), id(step))).gather();

        let mut keys = Vec::with_capacity(self.all.len());
        for step in &self.all {
            let has_old_urn = matches!(step.role(), StepRole::Old | StepRole::Refresh);
            let urn = match renamed.get(&*step.urn) {
                Some(&new_urn) if has_old_urn => new_urn.to_owned(),
                _ => step.urn.clone(),
            };
            let is_replaced_now = replaced.contains(&(urn.clone(), id(step)));
            let deposed_id = if is_replaced_now { None } else { step.deposed_id() };
            keys.push((urn, deposed_id.map(str::to_owned)));
        }
        keys
    }
}

/// Whether a replacement lacks its other steps, and is not known to create first. That of an external resource always does.
fn may_hide_deletions(steps: &[PreviewStep]) -> bool {
    let is_external = |step: &PreviewStep| step.old.as_ref().is_some_and(|old| old.has(StateMark::External));
    steps.iter().any(|step| step.op == "replace" && !is_external(step))
        && !steps.iter().any(|step| matches!(step.role(), StepRole::New | StepRole::Old))
        && flagged_order(steps) != Some(ReplaceOrder::CreateFirst)
}

fn order(steps: &[PreviewStep]) -> Option<ReplaceOrder> {
    let is_part =
        |step: &&PreviewStep| step.role() == StepRole::Old || step.action() == Some(Action::Replace);
    replace_order(steps.iter().filter(is_part).map(PreviewStep::role)).or_else(|| flagged_order(steps))
}

/// The half that runs first flags the old state before the `replace` step is printed. Only a failed update
/// leaves both flags.
fn flagged_order(steps: &[PreviewStep]) -> Option<ReplaceOrder> {
    let old = steps.iter().find(|step| step.op == "replace")?.old.as_ref()?;
    match (old.deposed_id.is_some(), old.has(StateMark::PendingReplacement)) {
        (true, false) => Some(ReplaceOrder::CreateFirst),
        (false, true) => Some(ReplaceOrder::DeleteFirst),
        _ => None,
    }
}

/// Whether the replacement is created for an object that is flagged as deleted, although no step before deletes it. An
/// earlier update did that then. A retained object gets the same flag, but still exists. So may one with
/// `deletedWith`, which is flagged before the other resource's deletion succeeds.
fn is_already_deleted(steps: &[PreviewStep]) -> bool {
    let first_half = steps.iter().find(|step| matches!(step.role(), StepRole::New | StepRole::Old));
    let Some(creation) = first_half.filter(|step| step.op == "create-replacement") else { return false };

    let Some(old) = &creation.old else { return false };
    old.has(StateMark::PendingReplacement)
        && !old.has(StateMark::DeletedWithOther)
        && old_object(Some(old)) == OldObject::Managed
}

/// Infers the replacement order. The `replace` step follows whichever half runs first.
pub fn replace_order(mut parts: impl Iterator<Item = StepRole>) -> Option<ReplaceOrder> {
    match (parts.next()?, parts.next()) {
        (StepRole::New, _) | (StepRole::Whole, Some(StepRole::Old)) => Some(ReplaceOrder::CreateFirst),
        (StepRole::Old, _) | (StepRole::Whole, Some(StepRole::New)) => Some(ReplaceOrder::DeleteFirst),
        _ => None,
    }
}

/// Returns the strongest step, completed from the other steps of a replacement.
fn merged(mut steps: Vec<PreviewStep>) -> Option<PreviewStep> {
    let strongest = (0..steps.len()).max_by_key(|index| steps[*index].strength())?;
    let mut strongest = steps.remove(strongest);
    if strongest.action() != Some(Action::Replace) {
        return Some(strongest);
    }

    for step in steps.into_iter().filter(|step| matches!(step.role(), StepRole::New | StepRole::Old)) {
        // A cascading replacement has its reasons on the create step. Use them unless property dependencies explain it.
        let is_silent = strongest.reasons.is_empty() && !strongest.has_property_dependencies();
        if step.role() == StepRole::New && is_silent {
            strongest.reasons.replaces = step.reasons.replaces;
        }
        strongest.old = strongest.old.or(step.old);
        strongest.new = strongest.new.or(step.new);
    }
    Some(strongest)
}

fn resource_change(
    builder: &mut PlanBuilder,
    step: &PreviewStep,
    order: Option<ReplaceOrder>,
) -> ResourceChange {
    let (old, new) = (step.old.as_ref(), step.new.as_ref());
    let action = step.action();
    // A refresh sends no new inputs, so treat its values as unchanged, like those of a `same` step.
    let is_same = action == Some(Action::NoOp) || step.role() == StepRole::Refresh;
    let is_replaced = action == Some(Action::Replace);
    let inputs = Inputs {
        old: members(builder, old.and_then(|old| old.inputs)),
        new: members(builder, new.and_then(|new| new.inputs)),
    };

    let is_stack_update = step.r#type == STACK && action == Some(Action::Update);
    let mut values = input_sides(builder, old, new);
    step.reasons.set_baseline(builder, &inputs, &step.r#type, &mut values);
    if is_stack_update && new.is_some_and(|new| new.outputs.is_some()) {
        // The stack's root resource has no inputs, so compare its outputs.
        values = output_sides(builder, old, new);
    }
    if is_same {
        values = unchanged(values);
    }
    let is_modified = matches!(action, Some(Action::Update | Action::Replace));
    let outputs =
        if is_modified { step.reasons.named_outputs(builder, &inputs, &values) } else { Vec::new() };
    let other_reasons = if is_replaced { other_reasons(builder, step, &inputs) } else { Vec::new() };
    let may_compare_id =
        other_reasons == ["request"] && language(&step.r#type).is_some() && has_id_output(builder, &values);

    ResourceChange {
        is_component: step.is_component,
        printed: Printing::without_values(outputs),
        previous_address: step.previous_urn().map(str::to_owned),
        deposed: step.deposed_id().map(str::to_owned),
        stated: stated(builder.source, step, order),
        other_reasons,
        replace_paths: step.reasons.replace_paths(&inputs),
        has_unknown_reason: is_replaced && step.reasons.is_ambiguous(&inputs),
        // An empty list says that nothing changed, so even the masked values of a `same` step
        // count as unchanged.
        changed_paths: if is_same { Some(Vec::new()) } else { step.reasons.changed_paths(&inputs) },
        unknown: builder.shared_unknown(unknown(builder, &inputs.new)),
        dependencies: new.or(old).map_or_default(|state| state.dependencies.clone()),
        pulumi: PulumiDetails {
            provider_change: changed_provider(builder, old, new),
            parent: new.or(old).and_then(|state| state.parent.clone()),
            may_compare_id,
            undisplayed_paths: undisplayed_paths(old, new),
            ..PulumiDetails::default()
        },
        old_object: old_object(old),
        is_removal_requested: old.is_some_and(|old| old.has(StateMark::External)),
        exported_values: exported_values(old),
        settings: Rc::new(settings(old, new)),
        values: ChangeValues::Pair(values),
        ..ResourceChange::new(&PROFILE, Section::Planned, step.urn.clone(), step.r#type.clone())
    }
}

/// The step's action with its reasons. `None` for an unknown operation.
fn stated(source: &Source, step: &PreviewStep, order: Option<ReplaceOrder>) -> Option<Stated> {
    let action = step.action()?;
    let (old, new) = (step.old.as_ref(), step.new.as_ref());
    let is_retained = old.is_some_and(|old| old.has(StateMark::Retained));
    let has_failed = old.is_some_and(|old| old.has(StateMark::Failed));
    let inputs = |state: &ResourceState| state.inputs.map(|span| source.slice(span));

    let mut reasons = step.reasons.replaces.clone();
    if action == Action::Replace && is_retained {
        reasons.push("forget".to_owned());
    }
    if action == Action::Update && has_failed && old.map(inputs) == new.map(inputs) {
        reasons.push("#initerror".to_owned());
    }

    Some(Stated {
        action: if action == Action::Delete && is_retained { Action::Forget } else { action },
        reasons,
        order: if action == Action::Replace { order } else { None },
    })
}

/// Returns non-property replacement reasons.
fn other_reasons(builder: &PlanBuilder, step: &PreviewStep, inputs: &Inputs) -> Vec<&'static str> {
    let mut reasons = step.reasons.other_reasons(inputs);
    if step.old.as_ref().is_some_and(|old| old.has(StateMark::Tainted)) {
        for reason in reasons.iter_mut().filter(|reason| **reason == "request") {
            *reason = "taint";
        }
    }

    // The engine gives no reason for a changed `replacementTrigger`, so infer it if both states have one and
    // they differ. Adding or removing a trigger does not replace.
    let [old, new] = [&step.old, &step.new]
        .map(|side| side.as_ref().and_then(|state| state.trigger).map(|span| builder.source.slice(span)));
    if step.reasons.is_empty() && old.zip(new).is_some_and(|(old, new)| old != new) {
        reasons.push("trigger");
    }
    reasons
}
