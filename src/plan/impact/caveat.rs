//! Finds the caveat on a reported loss. Gates ignore it, and assume the worst.

use super::attributes::ResourceSettings;
use super::uploads::is_uploaded_again;
use crate::model::{OldObject, ResourceChange, Truth};
use crate::plan::trace::{ChangeId, ReviewedPlan, with_ids};
use crate::providers::stateful::{ResourceType, TYPES, is_same_name};
use crate::schema::{Action, Ending, Event, HoldsData, Stake, StakeCaveat};
use json_diff::path::{Path, PathSyntax, Step};

const SECRET_DATA: [&str; 3] = ["data", "string_data", "binary_data"];

const CLAIM_NAME_PARTS: [&str; 3] =
    ["metadata.name", "metadata.namespace", "spec.volume_claim_template.metadata.name"];

pub fn caveat(
    plan: &ReviewedPlan,
    index: ChangeId,
    resource_type: &ResourceType,
    stake: &Stake,
) -> Option<StakeCaveat> {
    let action = plan.happens(index);
    if action == Action::Update {
        return None;
    }
    if stake.kind == "address" || resource_type.is_in(&TYPES.identifiers) {
        return Some(StakeCaveat::Identifier);
    }
    if stake.kind == "secret store" && action == Action::Replace && plan.is_rewritten(index) {
        return Some(StakeCaveat::Rewritten);
    }

    if action == Action::Replace && is_edited_secret(plan, index, resource_type) {
        return Some(StakeCaveat::Edited);
    }
    if action == Action::Replace && stake.ending == Ending::Copy && reuses_claims(plan, index, resource_type)
    {
        return Some(StakeCaveat::Reattached);
    }

    if plan.changes()[index].terraform.is_destroy_prevented && stake.holds_data != HoldsData::No {
        return Some(StakeCaveat::Prevented);
    }

    let is_managed = plan.changes()[index].old_object == OldObject::Managed;
    match stake.ending {
        Ending::Kept if is_managed && plan.destroyed_parent(index).is_some() => Some(StakeCaveat::WithParent),
        Ending::Kept | Ending::Copy
            if stake.holds_data == HoldsData::Surely && is_superseded(plan, index) =>
        {
            Some(StakeCaveat::Superseded)
        }
        Ending::Deleted if is_deleted_only_if_empty(plan, index) => Some(StakeCaveat::OnlyIfEmpty),
        Ending::Deleted
            if stake.holds_data == HoldsData::Surely && is_uploaded_again(plan, index, resource_type) =>
        {
            Some(StakeCaveat::Uploaded)
        }
        _ => stake.caveat,
    }
}

/// Whether the input rules out a possible replacement. Partial text may omit the property that forces it.
pub fn is_updated_in_place(plan: &ReviewedPlan, change: &ResourceChange) -> bool {
    change.cloudformation.is_updated_in_place && !plan.is_partial(change)
}

/// Adds what is known about whether a possible replacement happens.
pub fn with_condition(stake: Stake, plan: &ReviewedPlan, change: &ResourceChange) -> Stake {
    if is_updated_in_place(plan, change) {
        return Stake { caveat: Some(StakeCaveat::InPlace), ..stake };
    }

    let deletes_data = stake.ending == Ending::Deleted && stake.holds_data != HoldsData::No;
    match change.cloudformation.replaced_only_if {
        Some(condition) if deletes_data => Stake {
            caveat: Some(StakeCaveat::Conditional),
            note: Some(format!("This change replaces it only if {condition}")),
            ..stake
        },
        _ => stake,
    }
}

/// A rename has its own warning, and its fix keeps the data.
fn is_superseded(plan: &ReviewedPlan, index: ChangeId) -> bool {
    plan.is_superseded(index)
        && !plan.because(index).iter().any(|because| because.event == Some(Event::Renamed))
}

/// Whether a Kubernetes Secret is replaced because of its own data, which the plan then writes.
fn is_edited_secret(plan: &ReviewedPlan, index: ChangeId, resource_type: &ResourceType) -> bool {
    if !resource_type.is_one_of("kubernetes_secret kubernetes_secret_v1") {
        return false;
    }
    let Some(documents) = plan.documents(index) else { return false };

    let change = &plan.changes()[index];
    let is_written = |property: &str| {
        let has_data = documents.new_side().is_zero(&Path(vec![Step::Key(property.to_owned())])) == Truth::No;
        let has_valueless_edit =
            change.printed.valueless_changes.iter().any(|(path, _)| path.first_name() == property);
        has_valueless_edit || has_data
    };
    let reasons = plan.because(index);
    let paths = reasons.iter().filter_map(|reason| Path::parse(reason.path.as_ref()?, PathSyntax::Own).ok());
    paths
        .map(|path| path.first_name())
        .any(|property| SECRET_DATA.iter().any(|name| is_same_name(&property, name)) && is_written(&property))
}

/// Whether a `StatefulSet` keeps everything from which Kubernetes derives the names of its claims.
fn reuses_claims(plan: &ReviewedPlan, index: ChangeId, resource_type: &ResourceType) -> bool {
    if !resource_type.is_one_of("kubernetes_stateful_set kubernetes_stateful_set_v1") {
        return false;
    }

    let settings = ResourceSettings::new(&plan.changes()[index], resource_type, plan.resource_values(index));
    CLAIM_NAME_PARTS.iter().all(|name| {
        let old = settings.prior(name);
        let is_known = !old.is_empty() && old.iter().all(|value| value.visible().is_some());
        is_known && old == settings.planned(name)
    })
}

/// A custom resource can empty a bucket first, so there must be none, also among the resources that the input omits.
fn is_deleted_only_if_empty(plan: &ReviewedPlan, index: ChangeId) -> bool {
    let change = &plan.changes()[index];
    let is_protected = TYPES.deleted_only_if_empty.contains(&change.r#type) && !change.tool.borrows_types;
    if !is_protected || plan.is_partial(change) || plan.omits_unchanged(change) {
        return false;
    }

    !with_ids(plan.changes()).any(|(position, other)| {
        let is_custom = other.r#type.starts_with("Custom::") || other.r#type.ends_with("::CustomResource");
        is_custom && plan.happens(position) != Action::NoOp
    })
}
