//! Assesses a lifecycle policy that is a resource of its own, as that of an ECR repository or an S3 bucket is.

use super::attributes::{ResourceSettings, Setting};
use super::expiry::expires_more;
use super::object_expiry::{
    EarlierExpiry, LifecycleRule, ObjectVersion, changed_rules, earlier_expiry, rules_of,
};
use super::update::{expiry_stake, stake_of, update_stake};
use crate::plan::trace::{ChangeId, ReviewedPlan};
use crate::providers::stateful::{Category, LossTrigger, LossyUpdate, ResourceType};
use crate::schema::{Action, DataLoss, Stake};
use json_diff::diff::Side;

/// The ends of the folded types to which a policy for objects applies.
const BUCKET_TYPES: [&str; 2] = ["bucket", "storageaccount"];

/// The data at stake. An edit can replace a policy, and a new one applies to an existing repository or bucket.
pub fn policy_stake(plan: &ReviewedPlan, id: ChangeId, action: Action) -> Option<(DataLoss, Stake)> {
    let change = &plan.changes()[id];
    if !matches!(action, Action::Create | Action::Replace) || plan.has_happened(change) {
        return None;
    }

    let resource_type = ResourceType::get(change.tool, &change.r#type);
    let is_expiry =
        |update: &LossyUpdate| matches!(update.when, LossTrigger::ImageExpiry | LossTrigger::ObjectExpiry);
    let (category, update) = *resource_type.updates.iter().find(|(_, update)| is_expiry(update))?;
    let holds_data_itself = resource_type.category.is_some();
    if holds_data_itself || plan.affects_only_new_objects(id, &plan.documents(id)?.new) {
        return None;
    }

    let policy = LifecyclePolicy { plan, id, action, resource_type: &resource_type, category, update };
    if update.when == LossTrigger::ObjectExpiry {
        return policy.objects_at_stake();
    }
    policy.images_at_stake().map(|stake| (DataLoss::Possible, stake))
}

/// A created or replaced policy, with the facts about its type.
struct LifecyclePolicy<'a> {
    plan: &'a ReviewedPlan,
    id: ChangeId,
    action: Action,
    resource_type: &'a ResourceType,
    category: &'static Category,
    update: &'static LossyUpdate,
}

impl LifecyclePolicy<'_> {
    fn settings_of(&self, id: ChangeId) -> ResourceSettings<'_> {
        ResourceSettings::new(&self.plan.changes()[id], self.resource_type, self.plan.resource_values(id))
    }

    /// A policy that moves to another address is destroyed and created.
    fn predecessor(&self) -> Option<ResourceSettings<'_>> {
        let id = self.plan.predecessor(self.id, &|each| self.plan.parent_names(each))?;
        Some(self.settings_of(id))
    }

    fn images_at_stake(&self) -> Option<Stake> {
        let (settings, property) = (self.settings_of(self.id), &self.update.property);
        if self.action == Action::Replace {
            return update_stake(self.category, self.update, &settings);
        }

        let old = self.predecessor().map_or_else(Vec::new, |old| old.prior(property));
        expires_more(&old, &settings.planned(property)).then(|| stake_of(self.category, self.update))
    }

    fn objects_at_stake(&self) -> Option<(DataLoss, Stake)> {
        let expiry = self.earlier_expiry()?;
        let is_shown = !matches!(expiry.when, Setting::Listed | Setting::Unlisted);
        let loss =
            if is_shown && expiry.of == ObjectVersion::Current { DataLoss::Yes } else { DataLoss::Possible };
        Some((loss, expiry_stake(self.category, self.update, &expiry)))
    }

    fn earlier_expiry(&self) -> Option<EarlierExpiry> {
        let (plan, settings, property) = (self.plan, self.settings_of(self.id), &self.update.property);
        if self.action == Action::Replace {
            let is_replaced = |bucket| plan.happens(bucket) == Action::Replace;
            if plan.destroyed_parent(self.id).is_some_and(is_replaced) {
                return None;
            }
            if !plan.switches_parent(self.id) {
                let [old, new] = changed_rules(&settings, property);
                return earlier_expiry(&old, &new);
            }
        }

        // An input without values names no bucket. Assume that it exists, unless the plan creates one.
        let new = rules_of(&settings, property, Side::New);
        if plan.parent_names(self.id).is_some_and(|names| names.is_empty()) {
            if BUCKET_TYPES.iter().any(|ending| plan.only_creates_type(ending)) {
                return None;
            }
            if new.is_empty() {
                return Some(EarlierExpiry { of: ObjectVersion::Current, when: Setting::Listed });
            }
        }

        earlier_expiry(&self.current_rules(), &new)
    }

    /// The rules of a destroyed policy for the same bucket, and those that the bucket's own state lists.
    fn current_rules(&self) -> Vec<LifecycleRule> {
        let moved = self.predecessor().map(|old| rules_of(&old, &self.update.property, Side::Old));
        let inline = self.plan.existing_bucket(self.id).map(|id| {
            let bucket = &self.plan.changes()[id];
            let bucket_type = ResourceType::get(bucket.tool, &bucket.r#type);
            let settings = ResourceSettings::new(bucket, &bucket_type, self.plan.resource_values(id));
            rules_of(&settings, "lifecycle_rule", Side::Old)
        });
        moved.into_iter().chain(inline).flatten().collect()
    }
}
