//! The table of rules. A rule's comment states its evidence, and its result states its assessment and priority.

pub mod causes;
mod dynamic;
mod events;
mod intended;
mod moves;
mod owners;
mod pins;
mod previews;
mod provider_faults;
mod providers;
mod security;
mod values;

use super::attributes::ChangedAttributes;
use super::lossy_update;
use super::review::restrict_to_questions;
use super::situation::Advice;
use super::subject::Subject;
use crate::schema::Action;

type ResourceRule = fn(&Subject) -> Option<Advice>;
type AttributeRule = fn(&ChangedAttributes) -> Option<Advice>;
/// Also gets the advice that leads so far.
type FollowUpRule = fn(&Subject, Option<&Advice>) -> Option<Advice>;

/// The rules for an action that the attributes do not explain. In all tables, the first group with a result is the explanation.
const ACTIONS: &[&[ResourceRule]] = &[
    &[providers::updated, providers::replaced, providers::swapped, providers::followed],
    &[events::new_version],
    &[
        moves::refactored,
        moves::renamed,
        moves::retyped,
        moves::shifted_with_keys,
        moves::shifted,
        events::removed,
        events::disabled,
        events::deposed,
        dynamic::requested_or_output,
        events::requested,
        events::tainted,
        events::triggered,
        events::equal_inputs,
        events::awaits_update,
    ],
];

/// The rules for changes whose values the input omits.
const VALUELESS_CHANGES: &[&[ResourceRule]] = &[
    &[previews::respelled],
    &[
        previews::provider_code,
        previews::valueless_update,
        previews::valueless_cause,
        previews::valueless_changes,
    ],
];

const ATTRIBUTES: &[&[AttributeRule]] = &[
    &[values::not_shown],
    &[owners::other_owner],
    &[owners::other_name],
    &[owners::unreturned],
    &[dynamic::own_diff, dynamic::updated_code],
    &[owners::lost_reference],
    &[provider_faults::moved_value],
    &[
        owners::known_issue,
        owners::uncontrolled,
        security::key_alias,
        security::masked,
        security::drift,
        security::second_owner,
        security::provider_default,
        security::unknown,
        security::unset,
        security::added,
        security::secret_changed,
        provider_faults::becomes_unknown,
        provider_faults::provider_setting,
        provider_faults::new_default,
        provider_faults::probable_default,
        provider_faults::reads_empty,
        provider_faults::equal_values,
        provider_faults::zero_block,
        values::public_parameter,
        values::yaml_boolean,
        values::lost_characters,
        values::template_edited,
        values::windows_line_endings,
        values::type_mismatch,
        values::notation,
        values::replace_switch,
        values::service_added,
        values::managed,
        values::drift,
        values::added_outside,
        values::changed_default,
        values::added,
        values::unset,
        values::each_run,
        values::generated_name,
        values::unknown,
        values::collection_type,
        values::lookup,
        values::content_hash,
        values::hashed_trigger,
        values::edited,
        security::secret_hidden,
        owners::ignorable,
    ],
];

/// The rules that depend on the explanation. Dependents do not inherit their advice.
const FOLLOW_UPS: &[FollowUpRule] = &[
    intended::no_longer_forced,
    intended::updatable_outside,
    intended::named_configuration,
    intended::same_name,
    intended::holds_data,
    intended::unmarked_cause,
    intended::unprotected,
    pins::new_logical_ids,
];

/// Returns the advice for a resource's own causes.
pub fn explain(subject: &Subject) -> Vec<Advice> {
    // If the resource changes only because another does, it inherits that advice and gets none of its own.
    if providers::follows_root(subject) || subject.plan.spurious_trigger(subject.index).is_some() {
        return Vec::new();
    }
    // No undo or fix brings back an object that is already deleted.
    if subject.change.pulumi.is_already_deleted {
        return Vec::new();
    }

    first_group(ACTIONS, &|rule| rule(subject)).unwrap_or_else(|| {
        if subject.action == Action::Delete {
            return Vec::new();
        }
        // No visible line is the cause. A follow-up says where to look.
        if subject.change.may_lack_marked_line() {
            return Vec::new();
        }
        // If the tool could not ask the provider about this update, skip the rules below, which would
        // attribute its differences to the provider.
        if subject.change.has_unknown_effect && subject.change.tool.diffs_on_apply {
            return Vec::new();
        }
        let advice = first_group(VALUELESS_CHANGES, &|rule| rule(subject)).or_else(|| {
            if subject.plan.has_rival_causes(subject.index) {
                return previews::rival_causes(subject).map(|advice| vec![advice]);
            }
            let attributes = ChangedAttributes::new(subject)?;
            if let Some(advice) = lossy_update::advise(&attributes, attribute_advice) {
                return Some(advice);
            }
            let mut advice = attribute_advice(&attributes);
            restrict_to_questions(&attributes, &mut advice);
            Some(advice)
        });
        providers::upgraded_default(subject).into_iter().chain(advice.into_iter().flatten()).collect()
    })
}

fn attribute_advice(attributes: &ChangedAttributes) -> Vec<Advice> {
    let Some(mut advice) = first_group(ATTRIBUTES, &|rule| rule(attributes)) else { return Vec::new() };
    advice[0].notable = attributes.has_only_inner_mismatches();
    advice
}

pub fn follow_up(subject: &Subject, lead: Option<&Advice>) -> Vec<Advice> {
    // An object that is already deleted has nothing left to migrate or protect.
    if subject.change.pulumi.is_already_deleted {
        return Vec::new();
    }
    FOLLOW_UPS.iter().filter_map(|rule| rule(subject, lead)).collect()
}

fn first_group<Rule>(groups: &[&[Rule]], check: &dyn Fn(&Rule) -> Option<Advice>) -> Option<Vec<Advice>> {
    groups
        .iter()
        .map(|group| group.iter().filter_map(check).collect::<Vec<_>>())
        .find(|found| !found.is_empty())
}
