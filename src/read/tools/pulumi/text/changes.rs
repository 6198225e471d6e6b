//! Converts the steps of one run to resource changes.

use super::grouping::StepGroup;
use super::heading::TextStep;
use super::links::{LinkedStep, link};
use super::properties;
use super::run::TextRun;
use super::tree::{PrintedProperty, PropertyValue};
use super::values::{are_printed_alike, members, object_sides, value_sides};
use crate::model::{OldObject, ProviderChange, ResourceChange, Section};
use crate::read::tools::common::log::LogLine;
use crate::read::tools::common::text_plan::TextPlan;
use crate::read::tools::pulumi::errors::NamedResources;
use crate::read::tools::pulumi::profile::{IMPORT_REASON, PROFILE};
use crate::read::tools::pulumi::stacks::STACK;
use crate::read::tools::pulumi::step::{StepRole, replace_order};
use crate::read::tools::pulumi::urn;
use crate::schema::{Action, Event, RemovedProtection, ReplaceOrder, Stated};
use indexmap::IndexMap;
use json_diff::diagnostic::Span;
use json_diff::json;
use json_diff::path::{Path, Step};
use json_diff::sort::Order;
use std::collections::BTreeSet;
use std::rc::Rc;

/// Adds the changes of a run, and returns the position of the first damage in its properties.
pub fn push_changes(plan: &mut TextPlan, run: &TextRun, groups: &[StepGroup], stack: usize) -> Option<Span> {
    let mut parent_types = BTreeSet::from([STACK]);
    let qualified_types = run.blocks.iter().filter_map(|block| urn::fields(block.urn?));
    parent_types.extend(qualified_types.flat_map(|[_, _, types, _]| types.rsplit('$').skip(1)));
    let is_destroy = groups.iter().any(|group| group.main().r#type == STACK && group.main().op == "delete");

    let mut builder = RunConverter {
        plan,
        stack,
        section: if run.is_refresh() { Section::Drift } else { Section::Planned },
        delete_event: if is_destroy { Event::Destroy } else { Event::Removed },
        are_lone_deletions_left_over: are_lone_deletions_left_over(run, groups),
        is_preview: run.is_preview(),
        parent_types,
        protected: &run.protected,
        open_block: open_block(run),
        addresses: IndexMap::new(),
        first_damage: None,
        steps: Vec::new(),
    };

    for group in groups {
        builder.push_resource(group);
    }
    link(&mut builder.plan.changes, &builder.steps, run.is_whole());
    builder.push_outputs(&run.outputs);
    builder.first_damage
}

/// Whether a `delete original` without its replacement can only finish an earlier run. A replacement that
/// deletes first prints one too, for a dependent that the program no longer has.
fn are_lone_deletions_left_over(run: &TextRun, groups: &[StepGroup]) -> bool {
    if !run.is_whole() || run.has_failed() {
        return false;
    }

    let mut replacements = groups.iter().map(stated).filter(|stated| stated.action == Action::Replace);
    replacements.all(|stated| stated.order == Some(ReplaceOrder::CreateFirst))
}

/// The last block, if nothing follows it. A block has no closing line, so more properties may be missing.
fn open_block<'r, 't>(run: &'r TextRun<'t>) -> Option<&'r TextStep<'t>> {
    let has_end = run.totals.is_some() || !run.outputs.is_empty();
    run.blocks.last().filter(|block| !has_end && block.outputs.is_empty())
}

struct RunConverter<'p> {
    plan: &'p mut TextPlan,
    stack: usize,
    section: Section,
    delete_event: Event,
    are_lone_deletions_left_over: bool,
    is_preview: bool,
    parent_types: BTreeSet<&'p str>,
    /// The resources at which the run stopped, because they are protected.
    protected: &'p NamedResources,
    open_block: Option<&'p TextStep<'p>>,
    /// How often each address without a URN was used.
    addresses: IndexMap<String, usize>,
    first_damage: Option<Span>,
    steps: Vec<LinkedStep>,
}

impl RunConverter<'_> {
    /// Adds the drift and the change that the steps of one object describe.
    fn push_resource(&mut self, group: &StepGroup) {
        let main = group.main();
        let address = self.address(group);
        let mut change = ResourceChange {
            stack: self.stack,
            ..ResourceChange::new(&PROFILE, self.section, address, main.r#type.to_owned())
        };

        for step in &group.0 {
            self.push_drift(step, &change);
        }
        if self.is_refresh(main) {
            return;
        }

        change.stated = Some(stated(group));
        change.delete_event = Some(if self.is_left_over(group) { Event::Deposed } else { self.delete_event });
        change.old_object = self.old_object(group);
        change.is_removal_requested = main.op == "discard";
        if group.0.iter().any(|step| step.op == "import-replacement") {
            change.other_reasons.push(IMPORT_REASON);
        }
        if main.role() == StepRole::Old {
            change.deposed = main.id.map(str::to_owned);
        }
        change.prior_id = main.id.map(json::quoted);
        let mut urns = group.0.iter().filter_map(|step| step.urn);
        change.previous_address = urns.find(|urn| *urn != change.address).map(str::to_owned);
        change.is_component = main.r#type == STACK;
        change.has_failed = group.0.iter().any(|step| step.has_failed && step.op != "same");
        self.plan.stacks[self.stack].removed_protections.extend(removed_protection(group, &change.address));
        if main.is_protected || self.protected.contains(main.r#type, main.name) {
            Rc::make_mut(&mut change.settings).insert("protect".to_owned(), "true".to_owned());
        }

        let properties = self.properties(group, &mut change);
        self.set_values(group, &properties, &mut change);

        self.steps.push(LinkedStep::new(self.plan.changes.len(), group, &properties));
        self.plan.changes.push(change);
    }

    /// Sets the old and new values that the action calls for, and records the changes that have no printed value.
    fn set_values(&mut self, group: &StepGroup, properties: &[PrintedProperty], change: &mut ResourceChange) {
        let [old, new] = object_sides(properties, change);
        change.values = match group.main().action() {
            Some(Action::Create) => self.plan.values(None, Some(&new)),
            Some(Action::Delete | Action::Forget) => self.plan.values(Some(&old), None),
            Some(Action::NoOp) => self.plan.values(Some("{}"), Some("{}")),
            action => {
                add_valueless_causes(group, properties, change);
                // If no step of an update lists all its changed keys, leave the values unknown: any property
                // may change, including one that deletes data.
                let is_unknown = action == Some(Action::Update)
                    && group.0.iter().all(|step| step.omits_keys || step.role() == StepRole::Refresh);
                change.printed.gaps.listed.is_incomplete = is_unknown;
                if is_unknown {
                    self.plan.values(None, None)
                } else {
                    self.plan.values(Some(&old), Some(&new))
                }
            }
        };
    }

    /// A preview lists every leftover. A deletion that only its update has can start a replacement that
    /// fails.
    fn is_left_over(&self, group: &StepGroup) -> bool {
        let is_previewed = group.0.iter().any(|step| !step.is_applied && step.role() == StepRole::Old);
        let is_unplanned = self.is_preview && !is_previewed;
        self.are_lone_deletions_left_over && group.main().role() == StepRole::Old && !is_unplanned
    }

    fn is_refresh(&self, step: &TextStep) -> bool {
        step.role() == StepRole::Refresh || (self.section == Section::Drift && step.op == "same")
    }

    /// The URN if it is shown, and otherwise its last two fields.
    fn address(&mut self, group: &StepGroup) -> String {
        if let Some(urn) = group.main().urn.or_else(|| group.0.iter().find_map(|step| step.urn)) {
            return urn.to_owned();
        }
        let address = match (group.main().r#type, group.0.iter().find(|step| !step.name.is_empty())) {
            ("", _) => "(unknown resource)".to_owned(),
            (r#type, None) => r#type.to_owned(),
            (r#type, Some(step)) => format!("{type}::{}", step.name),
        };

        let count = self.addresses.entry(address.clone()).or_default();
        *count += usize::from(group.main().role() != StepRole::Refresh);
        if *count <= 1 { address } else { format!("{address} ({count})") }
    }

    fn old_object(&self, group: &StepGroup) -> OldObject {
        let main = group.main();
        let is_component = main.id.is_none() && self.parent_types.contains(main.r#type);
        if is_component {
            OldObject::Absent
        } else if main.is_retained || group.0.iter().any(|step| step.op.starts_with("discard")) {
            OldObject::Survives
        } else {
            OldObject::Managed
        }
    }

    /// The properties of the most detailed step, completed with the old inputs that a `delete-replaced` step lists.
    fn properties<'t>(
        &mut self,
        group: &StepGroup<'_, 't>,
        change: &mut ResourceChange,
    ) -> Vec<PrintedProperty<'t>> {
        let main = group.main();
        let mut shown = Vec::new();
        let mut old_inputs = Vec::new();
        let mut applied = Vec::new();
        let has_preview = group.0.iter().any(|step| !step.is_applied);
        for step in &group.0 {
            let (properties, damage) = properties::parse(self.plan, &step.body, step.property_column);
            self.first_damage = self.first_damage.or(damage);
            change.printed.is_redacted |= damage.is_some();
            let may_lack_end = self.open_block.is_some_and(|block| std::ptr::eq(block, *step));
            change.printed.is_cut |= damage.is_some() || step.op.is_empty() || may_lack_end;

            if step.role() == StepRole::Old {
                old_inputs.extend(properties);
                continue;
            }

            let has_main_action = step.action() == main.action() || step.op.is_empty();
            // Prefer the properties of `create-replacement`: it compares inputs, whereas `replace` can
            // include outputs.
            let is_preferred = step.role() == StepRole::New || !has_changes(&shown);
            let is_more_detailed = shown.is_empty() || (is_preferred && has_changes(&properties));
            if has_main_action && !properties.is_empty() && is_more_detailed {
                shown = properties;
            } else if has_main_action && step.is_applied && has_preview {
                applied.extend(properties.into_iter().filter(|property| !property.marker.is_empty()));
            }
        }

        // An update can change more than its preview showed, so add the keys that only the update
        // marks as changed.
        applied.retain(|property| {
            !shown.iter().any(|other| other.key == property.key && !other.marker.is_empty())
        });
        shown.retain(|property| !applied.iter().any(|other| other.key == property.key));
        shown.extend(applied);

        let mut keys = BTreeSet::new();
        keys.extend(shown.iter().map(|property| property.key));
        let is_main_step_old = main.role() == StepRole::Old;
        for property in old_inputs {
            let is_usable = is_main_step_old || property.marker.is_empty();
            if is_usable && keys.insert(property.key) {
                shown.push(property);
            }
        }
        shown
    }

    /// A refresh prints the changes that it finds as outputs.
    fn push_drift(&mut self, step: &TextStep, resource: &ResourceChange) {
        let (outputs, _) =
            properties::parse(self.plan, &step.outputs, Some(step.property_column.unwrap_or(0)));
        if self.is_refresh(step) && has_changes(&outputs) {
            let mut drift = ResourceChange {
                section: Section::Drift,
                stated: Some(Stated::of(Action::Update)),
                ..resource.clone()
            };
            let [old, new] = object_sides(&outputs, &mut drift);
            drift.values = self.plan.values(Some(&old), Some(&new));
            self.plan.changes.push(drift);
        }
    }

    fn push_outputs<'t>(&mut self, lines: &[&'t LogLine<'t>]) {
        let (outputs, _) = properties::parse(self.plan, lines, Some(0));
        for entries in members(&outputs).filter(|entries| !entries[0].marker.is_empty()) {
            let mut change = ResourceChange::new(
                &PROFILE,
                Section::Output,
                entries[0].key.to_owned(),
                "output".to_owned(),
            );
            let [old, new] = value_sides(entries, &mut change);
            let stated = match (&old, &new) {
                (None, Some(_)) => Some(Stated::of(Action::Create)),
                (Some(_), None) => Some(Stated::of(Action::Delete)),
                _ => None,
            };

            let values = self.plan.values(old.as_deref(), new.as_deref());
            self.plan.changes.push(ResourceChange { stated, values, stack: self.stack, ..change });
        }
    }
}

/// A block shows that `protect` is turned off. A row shows only that it changes.
fn removed_protection(group: &StepGroup, address: &str) -> Option<RemovedProtection> {
    let is_certain = group.0.iter().any(|step| step.is_unprotected);
    let is_changed = group.0.iter().any(|step| step.keys().any(|key| key == "protect"));
    let is_turned_on = !is_certain && group.0.iter().any(|step| step.is_protected);
    if is_turned_on || !(is_certain || is_changed) {
        return None;
    }

    Some(RemovedProtection { address: Some(address.to_owned()), is_certain })
}

fn has_changes(properties: &[PrintedProperty]) -> bool {
    properties.iter().any(|property| !property.marker.is_empty())
}

/// Changed properties without a header are at least an update.
fn stated(group: &StepGroup) -> Stated {
    let main = group.main();
    match main.action().unwrap_or(Action::Update) {
        Action::Delete if main.is_retained => Stated::of(Action::Forget),
        Action::Replace => {
            let parts = group
                .0
                .iter()
                .filter(|step| step.role() == StepRole::Old || step.action() == Some(Action::Replace));

            let mut reasons = Vec::new();
            if main.is_retained {
                reasons.push("forget".to_owned());
            }
            if group.is_counted_as("import") {
                reasons.push("importing".to_owned());
            }
            if group.is_previewed_as_update() {
                reasons.push("previewed-update".to_owned());
            }
            if group.is_applied_as_update() {
                reasons.push("applied-update".to_owned());
            }
            Stated { action: Action::Replace, reasons, order: replace_order(parts.map(|step| step.role())) }
        }
        Action::Delete if group.0.iter().any(|step| step.is_applied) => {
            Stated { reasons: vec!["applied".to_owned()], ..Stated::of(Action::Delete) }
        }
        action => Stated::of(action),
    }
}

/// Adds the causes that the properties do not show, or records that no input changes.
fn add_valueless_causes(group: &StepGroup, properties: &[PrintedProperty], change: &mut ResourceChange) {
    let valueless_before = change.printed.valueless_changes.len();
    let names_keys = add_keys_without_values(group, properties, change);

    let are_inputs_equal = are_printed_alike(properties)
        && change.printed.valueless_changes.len() == valueless_before
        && !change.printed.is_redacted;
    if are_inputs_equal {
        for (_, event) in &mut change.printed.valueless_changes {
            *event = Event::NoInputChange;
        }
    }

    change.pulumi.provider_change = provider_change(group).map(Box::new);
    change.printed.shows_equal_inputs = are_inputs_equal && change.pulumi.provider_change.is_none();
    add_provider_cause(change, names_keys && !are_inputs_equal);

    let mut valueless = std::mem::take(&mut change.printed.valueless_changes);
    valueless.order_by_key(|(path, _)| change.provider_setting_rank(path));
    change.printed.valueless_changes = valueless;
}

/// Adds the keys that only a row names. Returns whether the steps mark any key as changed.
fn add_keys_without_values(
    group: &StepGroup,
    properties: &[PrintedProperty],
    change: &mut ResourceChange,
) -> bool {
    let is_replaced = change.stated_action() == Some(Action::Replace);
    let mut seen = BTreeSet::new();
    add_marked_keys(properties, &mut seen);

    let steps = group.0.iter().filter(|step| step.role() != StepRole::Refresh);
    for &(key, kind) in steps.flat_map(|step| &step.changed_keys) {
        // A replacement's row lists these resource options as if they were properties. Skip them.
        if is_replaced && matches!(key, "provider" | "protect") {
            continue;
        }
        if !seen.insert(key) {
            continue;
        }

        if is_replaced && key == "taint" {
            change.other_reasons.push("taint");
        } else {
            change
                .printed
                .valueless_changes
                .push((Path(vec![Step::Key(key.to_owned())]), Event::ValueHidden));
            change.printed.gaps.listed.keys.push((key.to_owned(), kind));
        }
    }

    // Record a key that a row cuts off only if no other row or block has a key that starts with it.
    let is_whole_elsewhere = |start: &str| !start.is_empty() && seen.iter().any(|key| key.starts_with(start));
    if group.0.iter().all(|step| step.omits_keys || step.role() == StepRole::Refresh) {
        let cut_key =
            group.0.iter().filter_map(|step| step.cut_key).find(|(start, _)| !is_whole_elsewhere(start));
        change.printed.gaps.listed.cut_key = cut_key.map(|(start, kind)| (start.to_owned(), kind));
    }
    !seen.is_empty()
}

/// Collects the marked keys at any depth, because a dynamic provider can name a nested key in its row.
fn add_marked_keys<'t>(properties: &[PrintedProperty<'t>], keys: &mut BTreeSet<&'t str>) {
    for property in properties.iter().filter(|property| !property.marker.is_empty()) {
        keys.insert(property.key);
        if let PropertyValue::Container { children, .. } = &property.value {
            add_marked_keys(children, keys);
        }
    }
}

/// A provider upgrade is printed like a provider replacement, and rarely forces one. Beside another change, it only gets a row.
fn add_provider_cause(change: &mut ResourceChange, has_other_change: bool) {
    let Some(provider) = change.pulumi.provider_change.as_deref() else { return };
    if change.stated_action() != Some(Action::Replace) {
        return;
    }

    if !has_other_change || *provider == ProviderChange::Replacement {
        change.other_reasons.push("provider");
        return;
    }

    let event = if provider.names().is_some() { Event::Provider } else { Event::ValueHidden };
    change.printed.valueless_changes.insert(0, (Path(vec![Step::Key("provider".to_owned())]), event));
}

fn provider_change(group: &StepGroup) -> Option<ProviderChange> {
    let named =
        group.0.iter().find_map(|step| step.providers).map(|(old, new)| urn::provider_change(old, new));
    named.or_else(|| group.0.iter().any(|step| step.changes_provider).then_some(ProviderChange::Unspecified))
}
