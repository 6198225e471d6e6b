//! Selects the migration steps that apply to one resource.

use super::assess_action;
use super::attributes::ResourceSettings;
use super::caveat::is_updated_in_place;
use super::deletion::evaluate;
use super::stated_type::stated_type;
use crate::model::Truth;
use crate::plan::trace::{ChangeId, ReviewedPlan};
use crate::providers::stateful::{Category, MigrationStep, ResourceType, SettingTest, StepCondition};
use crate::schema::{Certainty, Ending, HoldsData, StakeCaveat};

/// Returns the steps in order, or `None` if the replacement leaves no data to migrate. A step that depends on a hidden setting is omitted.
pub fn migration_steps(
    plan: &ReviewedPlan,
    index: ChangeId,
    is_encryption: bool,
) -> Option<Vec<&'static str>> {
    // Data that an in-place update deletes gets no migration steps.
    let stake = assess_action(plan, index, plan.happens(index))?.1?;
    let change = &plan.changes()[index];
    let is_in_place = is_updated_in_place(plan, change) && change.certainty == Some(Certainty::Possible);
    let needs_no_copy = is_in_place
        || matches!(
            stake.caveat,
            Some(StakeCaveat::Edited | StakeCaveat::Reattached | StakeCaveat::Uploaded)
        );
    if stake.holds_data != HoldsData::Surely || stake.ending == Ending::Kept || needs_no_copy {
        return None;
    }

    let resource_type = ResourceType::get(change.tool, &change.r#type);
    let resource_type = stated_type(plan, index, &resource_type).unwrap_or(resource_type);
    let safe_order = resource_type.safe_order(Category::of(&stake)?);
    let settings = ResourceSettings::new(change, &resource_type, plan.resource_values(index));

    let holds = |required: &[SettingTest], excepted: &[SettingTest]| {
        evaluate(required, excepted, &resource_type, &settings, Truth::No) == Truth::Yes
    };
    let is_met = |condition| match condition {
        StepCondition::Encryption => is_encryption,
        StepCondition::Protected => settings
            .general_guards()
            .any(|guard| guard.then.ending == Ending::Refused && holds(&guard.r#if, &guard.except)),
    };

    let steps = safe_order.iter().filter_map(|step| match step {
        MigrationStep::Always(text) => Some(text.as_str()),
        MigrationStep::Conditional(step) => {
            let applies = step.of.as_ref().is_none_or(|types| resource_type.is_one_of(types))
                && !step.except.as_ref().is_some_and(|types| resource_type.is_one_of(types))
                && step.when.is_none_or(is_met)
                && holds(&step.r#if, &[]);
            applies.then_some(step.text.as_str())
        }
    });
    Some(steps.collect())
}
