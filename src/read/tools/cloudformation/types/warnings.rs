//! Finds updates that are expected to fail, or that risk more than their actions show.

use super::profile::TYPE_CHANGE;
use crate::model::Truth;
use crate::read::tools::cloudformation::values::transition::{
    REPLACE_POLICY, Retention, Transition, Transitions,
};
use crate::read::tools::cloudformation::values::value::Expr;
use crate::schema::Action;
use json_diff::diagnostic::{Code, Problem};
use std::collections::BTreeMap;

const PROTECTIONS: [&str; 4] = [
    "DeletionProtection",
    "DeletionProtectionEnabled",
    "DisableApiTermination",
    "TerminationProtectionEnabled",
];

pub fn find(resources: &Transitions) -> Vec<Problem> {
    let mut problems = name_conflicts(resources);
    for resource in resources.outcomes().filter(|each| each.action != Action::NoOp) {
        let checks = [
            type_change,
            named_replacement,
            rejected_update,
            service_token,
            policy_change,
            protection,
            replacement_note,
        ];
        problems.extend(checks.iter().filter_map(|check| check(resource)));
        problems.extend(emptied_warning(resource, resources));
    }
    problems
}

fn type_change(resource: &Transition) -> Option<Problem> {
    if resource.reason != Some(TYPE_CHANGE) {
        return None;
    }

    let old = resource.old.as_ref()?;
    let message = format!(
        "the update is expected to fail: the type of `{}` cannot change from `{}` to `{}`",
        resource.id,
        old.r#type,
        resource.latest().r#type
    );
    let note = "If both types describe the same object, deploy `DeletionPolicy: Retain`, remove the resource, then import it as the new type (with the CDK, use `cdk orphan --unstable=orphan` and `cdk import`). Otherwise, use another logical ID.";
    Some(Problem::new(Code::DeploymentFails, message, None).with_note(note))
}

fn named_replacement(resource: &Transition) -> Option<Problem> {
    let names = resource.name_properties();
    if resource.action != Action::Replace
        || resource.schema.is_some_and(|schema| schema.deletes_first)
        || names.iter().any(|name| resource.changed.contains_key(*name))
    {
        return None;
    }

    let (id, name) = (&resource.id, names.first()?);
    let (code, outcome) = match resource.chance {
        Truth::Yes => (Code::DeploymentFails, "the update is expected to fail"),
        _ => (Code::DeploymentRisk, "the update fails if a replacement is required"),
    };
    let message =
        format!("{outcome}: `{id}` has a custom name and cannot be replaced while `{name}` stays the same");
    Some(
        Problem::new(code, message, None)
            .with_note("Revert the change, or choose a new name and migrate any data."),
    )
}

fn rejected_update(resource: &Transition) -> Option<Problem> {
    let mut rejected = resource.latest().behavior().rejected_updates();
    let name =
        rejected.find(|name| resource.action == Action::Update && resource.changed.contains_key(*name))?;
    let (code, outcome) = match resource.changed.get(name) {
        Some(Truth::Yes) => (Code::DeploymentFails, "the update is expected to fail"),
        _ => (Code::DeploymentRisk, "the update fails if the value changes"),
    };
    let message = format!("{outcome}: AWS rejects changes to `{name}` of `{}`", resource.id);
    let note = "Revert the change, or create a resource with another logical ID and migrate to it.";
    Some(Problem::new(code, message, None).with_note(note))
}

fn service_token(resource: &Transition) -> Option<Problem> {
    const TOKEN: &str = "ServiceToken";
    let (old, new) = (resource.old.as_ref()?, resource.new.as_ref()?);
    if !old.is_custom() || old.r#type != new.r#type {
        return None;
    }

    let is_edited = old.properties.get(TOKEN) != new.properties.get(TOKEN);
    let (code, outcome) = match resource.changed.get(TOKEN)? {
        Truth::Yes => (Code::DeploymentFails, "the update is expected to fail"),
        _ if is_edited => (Code::DeploymentRisk, "the update fails if the value changes"),
        _ => return None,
    };
    let message =
        format!("{outcome}: CloudFormation does not allow a change to `{TOKEN}` of `{}`", resource.id);
    let note =
        "Keep the old handler, or give the resource another logical ID. The old handler then deletes it.";
    Some(Problem::new(code, message, None).with_note(note))
}

fn policy_change(resource: &Transition) -> Option<Problem> {
    let best = resource.sides().map(|side| side.retention(REPLACE_POLICY)).min()?;
    if resource.action != Action::Replace || best >= resource.worst_retention(REPLACE_POLICY) {
        return None;
    }

    let message = format!("`{REPLACE_POLICY}` of `{}` changes in the update that replaces it", resource.id);
    let note = "This report assumes the more destructive policy. Deploy the policy change on its own first.";
    Some(Problem::new(Code::DeploymentRisk, message, None).with_note(note))
}

/// Old resources are deleted during the cleanup, where a failure does not roll back the update.
fn protection(resource: &Transition) -> Option<Problem> {
    let old = resource.old.as_ref().filter(|old| resource.destroys() && old.r#type.starts_with("AWS::"))?;
    let is_replaced = resource.action == Action::Replace;
    if is_replaced && resource.schema.is_some_and(|schema| schema.deletes_first) {
        return None;
    }

    let is_on = |name: &str| {
        let mut scopes = old.properties.get("Replicas").items().iter().chain([&old.properties]);
        scopes.any(|scope| matches!(scope.get(name).scalar(), Some("true" | "ACTIVE")))
    };
    let name = PROTECTIONS.into_iter().find(|name| is_on(name))?;
    let action = if is_replaced { "replacement" } else { "removal" };
    let message = format!("`{name}` does not prevent the {action} of `{}`", resource.id);
    let note = "Only the cleanup fails, which leaves the old resource outside the stack. Use a stack policy to block the update.";
    Some(Problem::new(Code::DeploymentRisk, message, None).with_note(note))
}

/// If a replacement would delete the old resource, the warning about its data states the condition instead.
fn replacement_note(resource: &Transition) -> Option<Problem> {
    let condition = resource.replaced_only_if()?;
    if resource.retention == Retention::Delete && protection(resource).is_none() {
        return None;
    }

    let message = format!("this change replaces `{}` only if {condition}", resource.id);
    Some(Problem::new(Code::PredictionLimit, message, None))
}

/// New resources are created before removed ones are deleted, so they cannot take over a name.
fn name_conflicts(resources: &Transitions) -> Vec<Problem> {
    let mut taken = BTreeMap::new();
    let removed = resources.all.iter().filter(|each| each.is_removal());
    taken.extend(removed.filter_map(|each| Some((each.custom_name()?, each.id.clone()))));
    let conflict = |created: &Transition| {
        let owner = taken.get(&created.custom_name()?)?;
        let (id, name) = (&created.id, *created.name_properties().first()?);
        let message = format!(
            "the update is expected to fail: `{id}` is created while `{owner}` still has the same `{name}`"
        );
        let note = "Keep the old logical ID, or give the new resource another name.";
        Some(Problem::new(Code::DeploymentFails, message, None).with_note(note))
    };
    resources.all.iter().filter(|each| each.action == Action::Create).filter_map(conflict).collect()
}

/// For a destroyed cleanup handler such as that of `autoDeleteObjects`: its target, and whether it empties one that would otherwise keep
/// its data.
pub fn cleanup_target<'r>(handler: &Transition, resources: &'r Transitions) -> Option<(&'r str, bool)> {
    if !handler.destroys() {
        return None;
    }

    let old = handler.old.as_ref()?;
    let (property, tag) = old.behavior().empties()?;
    let Expr::Reference(id) = old.properties.get(property) else { return None };
    let target = resources.get(id)?;

    let state = if target.action == Action::Update { &target.new } else { &target.old };
    let is_tagged = state.as_ref()?.properties.contains(&|value| value.scalar() == Some(tag));
    let is_triggered = handler.action == Action::Delete || handler.changed.contains_key(property);
    let is_lost_anyway = target.destroys() && target.retention == Retention::Delete;
    // If the old target lacks the tag, assume a handler that predates it, and empties its target regardless.
    let checks_tag = target.old.as_ref()?.properties.contains(&|value| value.scalar() == Some(tag));
    Some((&target.id, is_triggered && (is_tagged || !checks_tag) && !is_lost_anyway))
}

fn emptied_warning(handler: &Transition, resources: &Transitions) -> Option<Problem> {
    let (target, true) = cleanup_target(handler, resources)? else { return None };
    let message = format!("deleting `{}` empties `{target}`, although that resource is kept", handler.id);
    Some(
        Problem::new(Code::DeploymentRisk, message, None)
            .with_note("If the custom resource has a new logical ID, restore the old one."),
    )
}
