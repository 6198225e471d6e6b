//! Reads a plan from `terraform show -json` or `tofu show -json` (upstream: `internal/command/jsonplan`).

use super::configuration::Configuration;
use super::profile::PROFILE;
use super::retained::{is_removal_requested, mark_retained};
use super::sensitive::SensitiveMarks;
use super::{locals, secrets, state, triggers};
use crate::model::address::{type_in, without_instances};
use crate::model::{ChangeValues, OldObject, ResourceChange, Section, SideSpans, TerraformDetails};
use crate::read::tools::common::builder::PlanBuilder;
use crate::schema::{Action, Event, ReplaceOrder, Stated};
use json_diff::diagnostic::{Code, Span};
use json_diff::json::{self, NodeKind};
use json_diff::path::{Path, Step};
use resource_diff::syntax::cursor::Cursor;
use std::cell::LazyCell;
use std::collections::BTreeSet;
use std::rc::Rc;

/// Action lists, with the order of a replacement.
const ACTIONS: [(&[&str], Action, Option<ReplaceOrder>); 12] = [
    // OpenTofu 1.11 lists ephemeral resources with `open`. They are never stored, so nothing changes.
    (&["open"], Action::NoOp, None),
    (&["no-op"], Action::NoOp, None),
    (&["create"], Action::Create, None),
    (&["read"], Action::Read, None),
    (&["update"], Action::Update, None),
    (&["delete"], Action::Delete, None),
    (&["forget"], Action::Forget, None),
    (&["delete", "create"], Action::Replace, Some(ReplaceOrder::DeleteFirst)),
    (&["create", "delete"], Action::Replace, Some(ReplaceOrder::CreateFirst)),
    // Terraform writes this only in its `-json` log, from which a plan may have been converted.
    (&["replace"], Action::Replace, None),
    // These two replace without destroying the old object. OpenTofu uses the order with `forget` first.
    (&["create", "forget"], Action::Replace, Some(ReplaceOrder::CreateFirst)),
    (&["forget", "create"], Action::Replace, Some(ReplaceOrder::DeleteFirst)),
];

/// Replacement reasons other than attributes, and their names in a report.
pub const OTHER_REASONS: [(&str, &str); 3] = [
    ("replace_because_tainted", "taint"),
    ("replace_by_request", "request"),
    ("replace_by_triggers", "trigger"),
];

/// The action reason that accompanies `replace_paths`.
const CANNOT_UPDATE: &str = "replace_because_cannot_update";

pub fn read(builder: &mut PlanBuilder, plans: &[Cursor]) {
    builder.read_stacks(&PROFILE, plans, read_stack);
    builder.report_plan_count(plans.len());
}

/// Reads one JSON plan, whose root is `top`, into the stack with the given index.
fn read_stack(builder: &mut PlanBuilder, top: Cursor, stack: usize) {
    let stack = &mut builder.stacks[stack];
    stack.version = top.text_of("terraform_version");
    stack.complete = !is_partial(top);
    if is_from_opentofu(top) {
        stack.tool.cli = Some("tofu");
    }

    report_limitations(builder, top);

    let configuration = top.span_of("configuration").and_then(|span| builder.read_part(span));
    secrets::collect(builder, top, configuration.as_ref());
    let variables = top.span_of("variables").and_then(|span| builder.read_part(span));
    let configuration = configuration.map(|document| Configuration::new(document, variables));
    let configuration = configuration.unwrap_or_default();

    for name in ["resource_changes", "deferred_changes", "resource_drift"] {
        builder.expect_list(top, name);
    }

    read_planned(builder, top, &configuration);
    locals::follow(builder, top);
    triggers::follow(builder, top);
    mark_tainted(builder, top);
    mark_retained(&mut builder.changes);

    for change in top.elements_of("resource_drift") {
        let change = resource(builder, change, Section::Drift);
        builder.changes.extend(change);
    }
    read_outputs(builder, top);
    infer_destroy(&mut builder.changes, top);
}

/// Reads the resource changes, including deferred ones.
fn read_planned(builder: &mut PlanBuilder, top: Cursor, configuration: &Configuration) {
    let planned = top.elements_of("resource_changes");
    builder.changes.reserve(planned.len());
    for change in planned {
        let change = resource(builder, change, Section::Planned);
        builder.changes.extend(change.map(|change| configuration.applied_to(change)));
    }

    for deferred in top.elements_of("deferred_changes") {
        let Some(change) = deferred.get("resource_change") else {
            builder.report(Code::PlanEntry, "skipping a deferred change without a resource", deferred.span());
            continue;
        };
        let change = resource(builder, change, Section::Planned);
        let deferred = Some(deferred.text_of("reason").unwrap_or_else(|| "unknown".to_owned()));
        if let Some(change) = change {
            let mut change = configuration.applied_to(change);
            change.terraform.deferred = deferred;
            builder.changes.push(change);
        }
    }
}

fn read_outputs(builder: &mut PlanBuilder, top: Cursor) {
    let Some(document) = top.span_of("output_changes").and_then(|span| builder.read_part(span)) else {
        return;
    };
    let outputs = Cursor::root(&document);
    if !outputs.is_map() && outputs.kind() != NodeKind::Null {
        builder.report(Code::PlanEntry, "skipping `output_changes`: expected an object", outputs.span());
    }

    for (name, change) in outputs.members() {
        let entry = ResourceChange::new(&PROFILE, Section::Output, name, "output".to_owned());
        let entry = values(builder, entry, change);
        builder.changes.push(entry);
    }
}

/// Checks the provider registry or, for built-in providers, `applyable`, which Terraform has written since 1.8.
fn is_from_opentofu(top: Cursor) -> bool {
    let providers = || top.elements_of("resource_changes").filter_map(|change| change.get("provider_name"));
    if providers().any(|name| name.json().starts_with("\"registry.opentofu.org/")) {
        return true;
    }

    let minor = top
        .text_of("terraform_version")
        .and_then(|version| version.strip_prefix("1.")?.split('.').next()?.parse::<u32>().ok());
    minor >= Some(8)
        && top.has("errored")
        && !top.has("applyable")
        && top.has("timestamp")
        && providers().all(|name| name.json().starts_with("\"terraform.io/builtin/"))
}

/// Whether `-target` or a deferral left changes for another run.
fn is_partial(top: Cursor) -> bool {
    top.get("complete").is_some_and(|flag| flag.kind() == NodeKind::False) && !top.flag("errored")
}

/// A deletion or a triggered replacement does not state that its object is tainted, so read that from the
/// prior state.
fn mark_tainted(builder: &mut PlanBuilder, top: Cursor) {
    let may_hide_taint = |change: &ResourceChange| {
        change.stated_action() == Some(Action::Delete) || change.other_reasons.contains(&"trigger")
    };
    let Some(span) = top.span_of("prior_state") else { return };
    if !builder.changes.iter().any(may_hide_taint)
        || !json::contains(builder.source.slice(span), "\"tainted\"")
    {
        return;
    }
    let Some(outline) = state::outline(builder, span) else { return };
    let tainted = state::resources(&outline).filter(|each| each.flag("tainted") && !each.has("deposed_key"));
    let tainted: BTreeSet<String> = tainted.filter_map(|each| each.text_of("address")).collect();
    for change in builder.changes.iter_mut().filter(|change| may_hide_taint(change)) {
        change.terraform.is_tainted = tainted.contains(&change.address);
    }
}

/// Recognizes `-destroy`, which deletes everything without a reason. A partial plan proves it only for resources still
/// configured. Before format 1.0, no deletion has a reason, so one must be of a configured block that has no instance keys.
fn infer_destroy(changes: &mut [ResourceChange], top: Cursor) {
    let planned = || changes.iter().filter(|change| change.section == Section::Planned);
    let deletes_all =
        planned().all(|change| matches!(change.stated_action(), Some(Action::Delete | Action::Read)));
    let omits_reasons = top.text_of("format_version").is_some_and(|version| version.starts_with("0."));
    let is_declared = |change: &ResourceChange| {
        change.stated_action() == Some(Action::Delete)
            && change.written.is_some()
            && change.address == change.name
    };
    let is_destroy = deletes_all && (!omits_reasons || planned().any(is_declared));

    let is_partial = is_partial(top);
    for change in changes {
        change.delete_event =
            (is_destroy && (!is_partial || change.written.is_some())).then_some(Event::Destroy);
    }
}

/// Reports an unknown version, an incomplete plan and action invocations.
fn report_limitations(builder: &mut PlanBuilder, top: Cursor) {
    let version = top.text_of("format_version").or_else(|| top.text_of("plan_format_version"));
    let is_known = |version: &str| version.starts_with("0.") || version.starts_with("1.");
    if let Some(version) = version.filter(|version| !is_known(version)) {
        let message = format!(
            "unsupported plan format version {version}; reading it as version 1 and ignoring newer fields"
        );
        builder.report(Code::PlanVersion, message, top.span_of("format_version"));
    }

    if top.flag("errored") {
        let message = "planning failed: this plan is incomplete and cannot be applied";
        builder.report(Code::PlanIncomplete, message, top.span_of("errored"));
    }

    let deferred =
        top.elements_of("deferred_action_invocations").filter_map(|each| each.get("action_invocation"));
    let actions =
        top.elements_of("action_invocations").chain(deferred).filter_map(|action| action.text_of("address"));
    let actions: BTreeSet<String> = actions.map(|address| format!("`{address}`")).collect();
    if !actions.is_empty() {
        let actions = actions.into_iter().collect::<Vec<_>>().join(", ");
        let message = format!("the apply also invokes actions, whose effects are not analyzed: {actions}");
        builder.report(Code::PlanActions, message, top.span_of("action_invocations"));
    }

    if is_partial(top) {
        let message = "the plan is partial: deferred or excluded changes require another run";
        builder.report(Code::PlanContinued, message, top.span_of("complete"));
    }
}

/// Reads one entry of a list such as `resource_changes`. Reports and skips an invalid entry.
pub(super) fn resource(
    builder: &mut PlanBuilder,
    resource: Cursor,
    section: Section,
) -> Option<ResourceChange> {
    let Some(address) = resource.text_of("address") else {
        builder.report(Code::PlanEntry, "skipping a resource without an address", resource.span());
        return None;
    };
    if !builder.is_whole(resource, format_args!("`{address}`")) {
        return None;
    }

    let r#type = resource.text_of("type").unwrap_or_else(|| type_in(&address).to_owned());
    let has_actions = |change: &Cursor| change.get("actions").is_some_and(Cursor::has_elements);
    let Some(change) = resource.get("change").filter(has_actions) else {
        let message = format!("skipping `{address}`: it has no planned action");
        builder.report(Code::PlanEntry, message, resource.span());
        return None;
    };

    let entry = ResourceChange {
        previous_address: resource.text_of("previous_address").filter(|before| *before != address),
        deposed: resource.text_of("deposed"),
        name: without_instances(&address),
        ..ResourceChange::new(&PROFILE, section, address, r#type)
    };
    let mut entry = values(builder, entry, change);

    // Terraform before 0.15 does not mark sensitive values, so mask the type's known secret
    // attributes instead.
    if !change.has("before_sensitive") && !change.has("after_sensitive") {
        add_unmarked_secrets(&mut entry, change.json());
    }
    add_action_reason(&mut entry, resource.text_of("action_reason"));
    Some(entry)
}

/// Adds the known secret attributes of the resource type that may occur in `text`, the JSON of its change.
fn add_unmarked_secrets(entry: &mut ResourceChange, text: &str) {
    // Add only the paths whose key is in the text, because any secret path disables the shortcut for
    // unchanged values. A `\u` escape could hide a key, so add all paths if there is one.
    let has_escape = LazyCell::new(|| json::contains(text, "\\u"));
    let may_occur = |path: &Path| *has_escape || json::contains(text, &path.first_name());
    entry.secrets.extend(secrets::of_type(&entry.r#type).filter(may_occur));
}

fn add_action_reason(entry: &mut ResourceChange, reason: Option<String>) {
    entry.is_removal_requested = is_removal_requested(reason.as_deref());
    entry.other_reasons = OTHER_REASONS
        .iter()
        .filter(|(name, _)| reason.as_deref() == Some(*name))
        .map(|(_, reason)| *reason)
        .collect();

    if let Some(stated) = &mut entry.stated {
        let is_known = |reason: &str| reason == CANNOT_UPDATE || !entry.other_reasons.is_empty();
        entry.has_unknown_reason |= reason.as_deref().is_some_and(|reason| !is_known(reason));
        stated.reasons.splice(0..0, reason);
    }
}

/// Completes `entry` with the action, values, secrets and replace paths of a `change` object.
pub(super) fn values(builder: &mut PlanBuilder, entry: ResourceChange, change: Cursor) -> ResourceChange {
    let actions: Vec<_> =
        change.elements_of("actions").map(|action| action.str().unwrap_or_default()).collect();
    let known = ACTIONS.iter().find(|(names, ..)| *names == actions);
    if known.is_none() {
        let message =
            format!("`{}` has unknown actions; inferring the action from its values", entry.address);
        builder.report(Code::PlanEntry, message, change.span());
    }
    let is_forgotten = known.is_some_and(|(names, ..)| names.contains(&"forget"));
    let stated = known.map(|&(_, action, order)| stated_action(change, action, order));

    let marks = SensitiveMarks::read(builder, change);
    let paths: Vec<Option<Path>> = change.elements_of("replace_paths").map(path).collect();
    let has_unreadable_reason = paths.contains(&None) || change.is_no_list("replace_paths");
    if has_unreadable_reason {
        let message = format!("invalid replace_paths for `{}`: each path must be a list", entry.address);
        builder.report(Code::PlanEntry, message, change.span_of("replace_paths"));
    }

    if actions == ["open"] {
        // Leave out the values of an ephemeral resource: they are often credentials, and there is nothing to
        // compare them with.
        return ResourceChange { stated, ..entry };
    }

    let is_update = stated.as_ref().is_some_and(|stated| stated.action == Action::Update);
    let unknown = unknown(builder, change.span_of("after_unknown"));
    ResourceChange {
        stated,
        old_object: if is_forgotten { OldObject::Survives } else { OldObject::Managed },
        changes_secrecy: is_update && !marks.remarked.is_empty(),
        secrets: marks.paths,
        terraform: TerraformDetails {
            secrets_follow_moves: true,
            remarked: marks.remarked,
            unknown_is_computed: true,
            ..TerraformDetails::default()
        },
        unknown: builder.shared_unknown(unknown),
        replace_paths: paths.into_iter().flatten().collect(),
        has_unknown_reason: has_unreadable_reason,
        values: ChangeValues::Pair(SideSpans {
            old: change.span_of("before").filter(|span| !builder.is_null(*span)),
            new: change.span_of("after").filter(|span| !builder.is_null(*span)),
            unknown: change.span_of("after_unknown").filter(|span| builder.holds_true(*span)),
            ..SideSpans::default()
        }),
        ..entry
    }
}

/// Combines an action with any import that accompanies it.
fn stated_action(change: Cursor, action: Action, order: Option<ReplaceOrder>) -> Stated {
    let is_imported = change.get("importing").is_some();
    let action = if is_imported && action == Action::NoOp { Action::Import } else { action };

    let mut reasons = Vec::new();
    if is_imported && action != Action::Import {
        reasons.push("importing".to_owned());
    }
    Stated { action, reasons, order }
}

/// Parses a list of keys and indexes.
fn path(steps: Cursor) -> Option<Path> {
    if steps.kind() != NodeKind::List {
        return None;
    }

    let step = |step: Cursor| match step.kind() {
        NodeKind::String => step.text().map(Step::Key),
        NodeKind::Number => step.written()?.parse().ok().map(Step::Index),
        _ => None,
    };
    steps.elements().map(step).collect::<Option<_>>().map(Path)
}

/// The top-level properties that contain unknown values.
fn unknown(builder: &mut PlanBuilder, tree: Option<Span>) -> BTreeSet<String> {
    let tree = tree.filter(|span| builder.holds_true(*span)).and_then(|span| builder.read_part(span));
    let members = tree.iter().flat_map(|tree| Cursor::root(tree).members());
    members.filter(|(_, member)| member.holds_true()).map(|(name, _)| name).collect()
}

impl Configuration {
    /// Adds the resource's configuration to a change.
    fn applied_to(&self, mut entry: ResourceChange) -> ResourceChange {
        entry.terraform.declared_parts = self.declared_parts(&entry.name);
        entry.terraform.has_several_provider_configurations =
            self.providers.has_several_configurations(&entry.r#type);

        // A resource that is no longer configured still gets its provider's settings, which
        // govern its deletion.
        let Some(resource) = self.of(&entry.name) else {
            return ResourceChange { settings: self.providers.of_type(&entry.r#type), ..entry };
        };
        ResourceChange {
            configured: Some(Rc::clone(&resource.configured)),
            open_references: Rc::clone(&resource.open_references),
            dependencies: resource.dependencies.clone(),
            written: Some(Rc::clone(&resource.written)),
            settings: Rc::clone(&resource.settings),
            ..entry
        }
    }
}

pub fn is_plan(document: Cursor) -> bool {
    let has_version = document.has("format_version") || document.has("plan_format_version");
    document.has("resource_changes")
        || (has_version && (document.has("planned_values") || document.has("output_changes")))
}
