//! Reads the output of `aws cloudformation describe-change-set`, with or without `--include-property-values`, and the
//! list of changes that the console shows.

use super::record::Record;
use super::resource::emit::StackEmitter;
use super::types::profile::{PROFILE, REMOVED};
use super::values::difference::Differ;
use super::values::parameters::StackParameters;
use super::values::transition::{
    DELETION_POLICY, Definition, REPLACE_POLICY, Retention, Transition, Transitions,
};
use super::values::value::Expr;
use crate::model::Truth;
use crate::read::tools::common::builder::{DEFAULT_STACK, PlanBuilder};
use crate::schema::Action;
use json_diff::diagnostic::{Code, Problem};
use json_diff::json::{self, Limits};
use resource_diff::syntax::cursor::Cursor;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// The placeholder for a value that depends on the deployment.
pub(super) const UNKNOWN: &str = "{{changeSet:KNOWN_AFTER_APPLY}}";

/// A change set without changes has the status `FAILED` and one of these reasons.
const NO_CHANGES: [&str; 2] =
    ["The submitted information didn't contain changes", "No updates are to be performed"];

/// The key of a change as the API and the console write it.
pub const ENTRY_KEYS: [&str; 2] = ["\"ResourceChange\":", "\"resourceChange\":"];

/// Whether a value is an element of `Changes`, or the `ResourceChange` in one.
pub fn is_entry(value: Cursor) -> bool {
    let record = Record(value);
    record.has("ResourceChange") || (record.has("LogicalResourceId") && record.has("Action"))
}

pub fn read(builder: &mut PlanBuilder, documents: &[Cursor]) {
    let (entries, change_sets): (Vec<Cursor>, Vec<Cursor>) =
        documents.iter().partition(|each| is_entry(**each));
    let change_set_ids: BTreeSet<String> =
        change_sets.iter().filter_map(|root| root.text_of("ChangeSetId")).collect();
    for root in change_sets {
        builder.expect_list(root, "Changes");
        builder.problems.extend(incompleteness(root));
        read_stack(
            builder,
            root.text_of("StackName"),
            root.elements_of("Changes").as_slice(),
            &change_set_ids,
        );
    }
    if let Some(first) = entries.first() {
        let message = "the input is only part of a change set, so changes may be missing";
        builder.report(Code::PlanFragment, message, first.span());
        let stack = read_stack(builder, None, &entries, &change_set_ids);
        builder.stacks[stack].complete = false;
    }
}

fn incompleteness(root: Cursor) -> Option<Problem> {
    let reason = root.text_of("StatusReason").unwrap_or_default();
    let (field, message, note) = match root.text_of("Status").as_deref() {
        _ if root.get("NextToken").is_some() => (
            "NextToken",
            "the change set has more pages",
            "Run `describe-change-set` without `--max-items` or `--no-paginate`.",
        ),
        Some("FAILED") if NO_CHANGES.iter().any(|phrase| reason.starts_with(phrase)) => return None,
        // The reason is not quoted, because it can contain parameter values.
        Some("FAILED") => {
            ("StatusReason", "CloudFormation failed to create the change set", "See its `StatusReason`.")
        }
        Some("CREATE_COMPLETE") | None if root.get("Changes").is_some() => return None,
        _ => (
            "Status",
            "the change set has no final list of changes",
            "Run `aws cloudformation wait change-set-create-complete`, then `describe-change-set`.",
        ),
    };
    Some(Problem::new(Code::PlanIncomplete, message, root.span_of(field)).with_note(note))
}

/// Returns the index of the stack.
fn read_stack(
    builder: &mut PlanBuilder,
    name: Option<String>,
    entries: &[Cursor],
    change_set_ids: &BTreeSet<String>,
) -> usize {
    let mut name = name.unwrap_or_else(|| DEFAULT_STACK.to_owned());
    if builder.stacks.contains_key(&name) {
        name = format!("{name} ({})", builder.stacks.len() + 1);
    }
    let stack = builder.stack(name, &PROFILE);
    builder.stacks[stack].omits_unchanged = true;

    let mut resources = Vec::new();
    let mut drifted = Vec::new();
    let mut physical_ids = BTreeMap::new();
    for entry in entries {
        if !builder.is_whole(*entry, format_args!("a change")) {
            continue;
        }
        let change = Record(*entry).record("ResourceChange").unwrap_or(Record(*entry));
        let Some(mut resource) = transition(change, builder.limits) else {
            let message =
                "skipped a change without a `LogicalResourceId`, a `ResourceType` or a known `Action`";
            builder.report(Code::PlanEntry, message, entry.span());
            continue;
        };

        let nested = change.text_of("ChangeSetId");
        resource.is_accounted_for = nested.as_ref().is_some_and(|id| change_set_ids.contains(id));
        resource.is_accounted_for |= resource.keeps_physical_id();
        let is_nested = nested.is_some() || resource.latest().behavior().is_nested_stack();
        if is_nested && !resource.is_accounted_for && resource.action != Action::Forget {
            builder.problems.push(unread_nested_stack(&resource.id, *entry));
        }

        if let Some(id) = change.get("PhysicalResourceId") {
            physical_ids.insert(resource.id.clone(), id.json().to_owned());
        }
        drifted.extend(drift(change, &resource, builder.limits));
        resources.push(resource);
    }

    // A change set lists only the references that cause a change, so assume that any symbol may change.
    let emitter = StackEmitter {
        stack,
        differ: Differ(&|_| Truth::Maybe),
        parameters: &StackParameters::default(),
        declarations: &[],
    };
    let first = builder.changes.len();
    emitter.resources(builder, &Transitions::new(resources), None);
    for change in &mut builder.changes[first..] {
        change.prior_id = physical_ids.get(&change.address).cloned();
    }

    for resource in &drifted {
        StackEmitter { differ: Differ::STATIC, ..emitter }.drift(builder, resource);
    }
    stack
}

fn unread_nested_stack(id: &str, entry: Cursor) -> Problem {
    let message = format!("the changes in nested stack `{id}` were not read");
    let note = "Create the change set with `--include-nested-stacks`, and append the description of each nested change set to the input.";
    Problem::new(Code::PlanIncomplete, message, entry.span()).with_note(note)
}

/// In a drift-aware change set, the change from the previous deployment to the actual state.
fn drift(change: Record, resource: &Transition, limits: Limits) -> Option<Transition<'static>> {
    let contexts = ["PreviousDeploymentContext", "BeforeContext"]
        .map(|field| change.get(field).and_then(|node| context(node, limits)).unwrap_or_default());
    let has_contexts = !contexts.iter().any(Expr::is_absent);
    let side = || Definition::new(resource.latest().r#type.clone(), Expr::Absent, true.into());
    let mut sides = [side(), side()];
    let mut drift = Transition::new(resource.id.clone(), [None, None]);

    for target in change.records("Details").filter_map(|detail| detail.record("Target")) {
        let Some((values, name)) = target.record("Drift").zip(target.text_of("Name")) else { continue };
        let is_repeated = drift.changed.insert(name.clone(), Truth::Yes).is_some();
        if is_repeated {
            continue;
        }

        let is_whole_property =
            target.text_of("Path").is_none_or(|path| path.strip_prefix("/Properties/") == Some(&name));
        for (index, field) in ["PreviousValue", "ActualValue"].into_iter().enumerate() {
            let value = if has_contexts {
                contexts[index].get("Properties").get(&name).clone()
            } else if is_whole_property && let Some(value) = values.get(field) {
                Expr::from_json(value, 0)
            } else {
                Expr::Absent
            };
            set_property(&mut sides[index], &name, value);
        }
    }

    let is_deleted = change.text_of("ResourceDriftStatus").as_deref() == Some("DELETED");
    [drift.old, drift.new] = sides.map(|side| Some(Rc::new(side)));
    drift.action = if is_deleted { Action::Delete } else { Action::Update };
    drift.has_values = false;
    (is_deleted || !drift.changed.is_empty()).then_some(drift)
}

fn transition(change: Record, limits: Limits) -> Option<Transition<'static>> {
    let (action, chance) = stated_action(change)?;
    let r#type = change.text_of("ResourceType")?;
    let exists = [!matches!(action, Action::Create | Action::Import), action != Action::Delete];
    let contexts = ["BeforeContext", "AfterContext"].map(|field| context(change.get(field)?, limits));
    let has_values = contexts.iter().zip(exists).all(|(context, exists)| context.is_some() || !exists);
    let mut sides = contexts.map(|context| {
        let body = if has_values { context.unwrap_or_default() } else { Expr::Absent };
        Definition::new(r#type.clone(), body, true.into())
    });

    let mut resource = Transition::new(change.text_of("LogicalResourceId")?, [None, None]);
    resource.action = action;
    resource.chance = chance;
    resource.has_values = has_values;
    if exists == [true, true] {
        for detail in change.records("Details") {
            read_detail(detail, &mut resource, &mut sides);
        }
    }
    let [old, new] = sides.map(Rc::new);
    resource.old = exists[0].then_some(old);
    resource.new = exists[1].then_some(new);

    resource.retention = retention(change, &resource);
    if action == Action::Delete {
        resource.action = resource.retention.removal();
        resource.reason = Some(REMOVED);
    }
    Some(resource)
}

fn stated_action(change: Record) -> Option<(Action, Truth)> {
    let replacement = change.get("Replacement").and_then(Cursor::written);
    Some(match (change.text_of("Action")?.as_str(), replacement.as_deref()) {
        ("Add", _) => (Action::Create, Truth::Yes),
        ("Import", _) => (Action::Import, Truth::Yes),
        ("Remove", _) => (Action::Delete, Truth::Yes),
        ("Modify" | "SyncWithActual", Some("True" | "true")) => (Action::Replace, Truth::Yes),
        ("Modify", Some("False" | "false")) => (Action::Update, Truth::Yes),
        // Only CloudFormation's record of the resource changes, so count it as no change.
        ("SyncWithActual", None | Some("False" | "false")) => (Action::NoOp, Truth::Yes),
        ("Modify" | "Dynamic" | "SyncWithActual", _) => (Action::Replace, Truth::Maybe),
        _ => return None,
    })
}

/// Reads a resource's values from a JSON string or an object. A truncated string counts as a change set without values.
fn context(node: Cursor, limits: Limits) -> Option<Expr> {
    let value = match node.text() {
        Some(text) => Expr::from_json(Cursor::root(&json::read(text.into_bytes(), limits).ok()?), 0),
        None => Expr::from_json(node, 0),
    };
    matches!(value, Expr::Map(_)).then(|| with_unknowns(&value))
}

pub(super) fn with_unknowns(value: &Expr) -> Expr {
    value.rewrite(&|inner| inner.scalar()?.contains(UNKNOWN).then_some(Expr::Unknown))
}

fn read_detail(detail: Record, resource: &mut Transition, sides: &mut [Definition; 2]) {
    let Some(target) = detail.record("Target") else { return };
    if states_no_edit(detail, target) {
        return;
    }

    let attribute = target.text_of("Attribute");
    let is_property = matches!(attribute.as_deref(), Some("Properties" | "Tags") | None);
    let name = if is_property { target.text_of("Name").or(attribute) } else { attribute };
    let Some(name) = name else { return };

    let is_first = resource.changed.insert(name.clone(), Truth::Yes).is_none();
    let path = target.text_of("Path").and_then(|path| Some(path.strip_prefix("/Properties/")?.to_owned()));
    let path = path.unwrap_or_else(|| name.clone());
    if resource.action == Action::Replace {
        add_forcing_path(resource, target, &path);
    }
    if matches!(detail.text_of("ChangeSource").as_deref(), Some("ResourceReference" | "ResourceAttribute")) {
        sides[1].references.extend(detail.text_of("CausingEntity").map(|entity| (name.clone(), entity)));
    }

    if !resource.has_values && path == name {
        for (side, field) in sides.iter_mut().zip(["BeforeValue", "AfterValue"]) {
            if let Some(value) = target.get(field) {
                set_property(side, &name, with_unknowns(&Expr::from_json(value, 0)));
            }
        }
    }

    // This property is listed as changed, but masked, truncated and dynamic values can look equal. Make
    // masked parts unknown, and the whole new value if it still equals the old one.
    let [old, new] = sides.each_ref().map(|side| side.properties.get(&name));
    if is_first && is_property && (resource.has_values || !old.is_absent()) {
        let unmasked = new.rewrite(&|value| value.scalar()?.contains("****").then_some(Expr::Unknown));
        let planned =
            if Differ::STATIC.differs(old, &unmasked) == Truth::No { Expr::Unknown } else { unmasked };
        set_property(&mut sides[1], &name, planned);
    }
}

/// A synced property already has its new value. `Automatic` marks a nested stack whose own resource was not edited.
fn states_no_edit(detail: Record, target: Record) -> bool {
    target.text_of("AttributeChangeType").as_deref() == Some("SyncWithActual")
        || matches!(detail.text_of("ChangeSource").as_deref(), Some("NoModification" | "Automatic"))
}

/// Records a path if its change requires, or may require, replacement.
fn add_forcing_path(resource: &mut Transition, target: Record, path: &str) {
    let chance = match target.text_of("RequiresRecreation").as_deref() {
        Some("Always") => Truth::Yes,
        Some("Conditionally") => Truth::Maybe,
        _ => return,
    };
    resource.forced_by.push((path.to_owned(), chance));
}

fn set_property(side: &mut Definition, name: &str, value: Expr) {
    if let Expr::Map(fields) = &mut side.properties
        && !value.is_absent()
    {
        fields.insert(name.to_owned(), value);
    }
}

fn retention(change: Record, resource: &Transition) -> Retention {
    let policy = match resource.action {
        Action::Delete => DELETION_POLICY,
        Action::Replace => REPLACE_POLICY,
        _ => return Retention::Delete,
    };
    let is_visible = resource.sides().any(|side| !side.attributes.get(policy).is_absent());
    let declared = if is_visible { resource.worst_retention(policy) } else { Retention::Delete };

    let Some(stated) = change.text_of("PolicyAction") else { return declared };
    let stated = Retention::parse(stated.trim_start_matches("ReplaceAnd"));
    let is_changing = resource.changed.contains_key(policy)
        || change.0.texts(&change.key("Scope")).iter().any(|scope| scope == policy)
        || resource.sides().any(|side| side.retention(policy) != resource.latest().retention(policy));
    if is_changing { stated.max(declared) } else { stated }
}
