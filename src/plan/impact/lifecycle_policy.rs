//! Assesses an ECR lifecycle policy that is a resource of its own.

use super::attributes::ResourceSettings;
use super::expiry::expires_more;
use super::update::{stake_of, update_stake};
use crate::plan::trace::{ChangeId, ReviewedPlan};
use crate::providers::stateful::{LossTrigger, ResourceType};
use crate::schema::{Action, Stake};

/// The images at stake. An edit replaces a policy, and a new one applies to an existing repository.
pub fn policy_stake(plan: &ReviewedPlan, id: ChangeId, action: Action) -> Option<Stake> {
    let change = &plan.changes()[id];
    if !matches!(action, Action::Create | Action::Replace) || plan.has_happened(change) {
        return None;
    }

    let resource_type = ResourceType::get(change.tool, &change.r#type);
    let (category, update) =
        *resource_type.updates.iter().find(|(_, update)| update.when == LossTrigger::ImageExpiry)?;
    let is_repository = resource_type.category.is_some();
    if is_repository || plan.affects_only_new_objects(id, &plan.documents(id)?.new) {
        return None;
    }

    let settings = ResourceSettings::new(change, &resource_type, plan.resource_values(id));
    if action == Action::Replace {
        return update_stake(category, update, &settings);
    }

    // A policy that moves to another address is destroyed and created, so compare it with the destroyed one.
    let predecessor = plan.predecessor(id, &|each| plan.parent_names(each));
    let old = predecessor.map_or_else(Vec::new, |old| {
        ResourceSettings::new(&plan.changes()[old], &resource_type, plan.resource_values(old))
            .prior(&update.property)
    });
    expires_more(&old, &settings.planned(&update.property)).then(|| stake_of(category, update))
}
