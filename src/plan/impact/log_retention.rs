//! Assesses the CDK's `Custom::LogRetention`, which manages a log group that is no resource of its stack.
//!
//! Its handler sets the period when the resource is created, whether or not the group exists. If `RemovalPolicy` is `destroy`, it
//! deletes the group with the resource. The catalog covers a shorter period in an update.

use super::attributes::{ResourceSettings, Setting};
use super::update::{is_shortened, stake_of};
use crate::model::{OldObject, ResourceChange};
use crate::plan::trace::{ChangeId, ReviewedPlan, with_ids};
use crate::providers::stateful::ResourceType;
use crate::schema::{Action, Certainty, DataLoss, Ending, HoldsData, Stake};

const TYPE: &str = "Custom::LogRetention";
const GROUP_NAME: &str = "log_group_name";

/// The length of the hash with which the CDK ends a logical ID.
const HASH_LENGTH: usize = 8;

const FIRST_PERIOD: &str = "It sets a period for a log group that may exist already";

pub fn retention_stake(plan: &ReviewedPlan, id: ChangeId, action: Action) -> Option<(DataLoss, Stake)> {
    let change = &plan.changes()[id];
    if change.r#type != TYPE || plan.has_happened(change) {
        return None;
    }

    let resource_type = ResourceType::get(change.tool, TYPE);
    let settings = ResourceSettings::new(change, &resource_type, plan.resource_values(id));
    let switches_group =
        action == Action::Replace && settings.prior(GROUP_NAME) != settings.planned(GROUP_NAME);

    let leaves_group = action == Action::Delete || switches_group;
    if leaves_group && destroys_group(&settings) {
        let (category, _) = *resource_type.updates.first()?;
        return Some((DataLoss::Yes, Stake { lost: "its log group", ..category.stake(Ending::Deleted) }));
    }

    if action != Action::Create && !switches_group {
        return None;
    }
    first_period_stake(plan, id, &resource_type, &settings).map(|stake| (DataLoss::Possible, stake))
}

/// `cdk diff` does not show the policy of a removed resource. Most keep their group, so the worst is not assumed there.
fn destroys_group(settings: &ResourceSettings) -> bool {
    let may_destroy =
        |policy: &Setting| policy.visible() == Some("destroy") || matches!(policy, Setting::Expression(_));
    settings.change.old_object == OldObject::Managed
        && settings.prior("removal_policy").iter().any(may_destroy)
}

/// The events that expire because a group which may exist gets a period, or a shorter one from a moved resource.
fn first_period_stake(
    plan: &ReviewedPlan,
    id: ChangeId,
    resource_type: &ResourceType,
    settings: &ResourceSettings,
) -> Option<Stake> {
    let (category, update) = *resource_type.updates.first()?;
    let period = settings.planned(&update.property);
    if period.is_empty() {
        return None;
    }

    let settings_of =
        |id: ChangeId| ResourceSettings::new(&plan.changes()[id], resource_type, plan.resource_values(id));
    let group_of = |id: ChangeId| {
        let is_deleted = plan.happens(id) == Action::Delete;
        let names =
            if is_deleted { settings_of(id).prior(GROUP_NAME) } else { settings_of(id).planned(GROUP_NAME) };
        match &names[..] {
            [Setting::Visible(name) | Setting::Expression(name)] => Some(vec![name.clone()]),
            _ => None,
        }
    };
    if let Some(predecessor) = plan.predecessor(id, &group_of) {
        let old = settings_of(predecessor).prior(&update.property);
        let is_known = old.iter().chain(&period).all(|value| value.visible().is_some());
        let is_loss = old != period && (!is_known || is_shortened(update, settings, &old, &period));
        return is_loss.then(|| stake_of(category, update));
    }

    let holds_data = group_has_events(plan, settings)?;
    Some(Stake { holds_data, note: Some(FIRST_PERIOD.to_owned()), ..stake_of(category, update) })
}

/// `None` if the group is that of a new resource, or the whole stack is new.
fn group_has_events(plan: &ReviewedPlan, settings: &ResourceSettings) -> Option<HoldsData> {
    let change = settings.change;
    let (mut new, mut has_others) = (Vec::new(), false);
    for (id, other) in with_ids(plan.changes()).filter(|(_, other)| other.stack == change.stack) {
        let is_replaced = plan.happens(id) == Action::Replace && other.certainty != Some(Certainty::Possible);
        if plan.happens(id) == Action::Create || is_replaced {
            new.push(other);
        } else {
            has_others = true;
        }
    }

    let names = settings.planned(GROUP_NAME);
    let is_owner = |other: &&ResourceChange| match &names[..] {
        [Setting::Expression(name)] => refers_to(name, &other.address),
        _ => is_parent_construct(other, change),
    };
    if new.iter().any(is_owner) {
        return None;
    }

    let Some(literal) = names.iter().find_map(Setting::visible) else { return Some(HoldsData::Surely) };
    if is_of_existing_function(plan, change.stack, literal) {
        return Some(HoldsData::Surely);
    }

    // Any other literal name does not show whether its group exists. Assume that it may,
    // unless the whole stack is new.
    has_others.then_some(HoldsData::Perhaps)
}

/// Whether a resource of the stack already names the function that writes to this group.
fn is_of_existing_function(plan: &ReviewedPlan, stack: usize, group: &str) -> bool {
    let Some(name) = group.strip_prefix("/aws/lambda/") else { return false };

    with_ids(plan.changes()).filter(|(_, other)| other.stack == stack).any(|(id, other)| {
        let resource_type = ResourceType::get(other.tool, &other.r#type);
        let settings = ResourceSettings::new(other, &resource_type, plan.resource_values(id));
        settings.prior("function_name").iter().any(|old| old.visible() == Some(name))
    })
}

/// Recognizes `${Api}` and `${Api.Name}`.
fn refers_to(expression: &str, logical_id: &str) -> bool {
    expression.split("${").skip(1).any(|symbol| symbol.split(['}', '.']).next() == Some(logical_id))
}

/// `ApiF70053CD` is the function of `ApiLogRetention9B5D8C1A`.
fn is_parent_construct(candidate: &ResourceChange, retention: &ResourceChange) -> bool {
    let Some((parent, _)) = retention.address.rsplit_once("LogRetention") else { return false };
    let hash = candidate.address.strip_prefix(parent);
    !parent.is_empty() && hash.is_some_and(|hash| hash.len() == HASH_LENGTH)
}
