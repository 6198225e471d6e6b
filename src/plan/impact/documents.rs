//! Assesses two documents with the catalog of plans, so that a gate on data means the same for every input.

use super::attributes::ResourceSettings;
use super::deletion::{deletion_stake, gravest, indirect_stake};
use super::object_expiry::{earlier_expiry, rules_of};
use super::scale_down::{
    SCALE_POLICY, SCALE_SETTINGS, is_generic_manifest, is_stateful_set, lacks_claim_templates,
    manifest_scale_down_stake, scale_down_stake,
};
use super::update::{expiry_stake, update_stake};
use super::{Assessed, data_loss};
use crate::model::{PairAttributes, ResourceChange, Section, ToolProfile, Truth};
use crate::plan::trace::ResourceValues;
use crate::providers::stateful::{LossTrigger, ResourceType, is_same_name};
use crate::schema::{DataLoss, Destruction, Ending, HoldsData, Impact, Stake};
use json_diff::diff::Side;
use json_diff::path::Path;
use resource_diff::syntax::cursor::Cursor;

/// The impact of an update, if it deletes data. `tool` must borrow the types of all others.
pub fn assess_documents_update(tool: &'static ToolProfile, all: &[PairAttributes]) -> Option<Assessed> {
    let stake = gravest(all.iter().filter_map(|attributes| lost_in_update(tool, attributes)))?;
    Some((Impact { data_loss: data_loss(&stake), ..Impact::default() }, Some(stake)))
}

/// The impact of a replacement or deletion. No safeguard counts, because the warning on two documents reads none.
/// The exception is a `StatefulSet` that `may_keep_claims`.
pub fn assess_documents_destruction(
    tool: &'static ToolProfile,
    all: &[PairAttributes],
    may_keep_claims: bool,
) -> Assessed {
    let stake =
        gravest(all.iter().filter_map(|attributes| lost_in_destruction(tool, attributes, may_keep_claims)));
    let unknown_type = all
        .first()
        .is_none_or(|first| !ResourceType::get(tool, &first.r#type).is_known_for(|| whole_old(first)));

    let data_loss = match &stake {
        Some(stake) => data_loss(stake),
        None if unknown_type => DataLoss::Possible,
        None => DataLoss::No,
    };
    (Impact { destruction: Destruction::Now, data_loss, unknown_type }, stake)
}

fn lost_in_update(tool: &'static ToolProfile, attributes: &PairAttributes) -> Option<Stake> {
    let resource_type = ResourceType::get(tool, &attributes.r#type);
    let is_stateful_set = is_stateful_set(&resource_type);
    let is_generic_manifest = is_generic_manifest(&resource_type);
    if resource_type.updates.is_empty() && !is_stateful_set && !is_generic_manifest {
        return None;
    }

    // New may omit a setting that the service keeps, so read only those that the comparison calls changed.
    let is_changed =
        |name: &str| attributes.changed.iter().any(|path| meets(path, resource_type.path_of(name)));
    let change = change_of(tool, attributes);
    let settings = ResourceSettings::new(&change, &resource_type, Some(ResourceValues::of_pair(attributes)));
    if is_generic_manifest {
        return manifest_scale_down_stake(&settings);
    }

    let may_have_claims = is_stateful_set && !whole_old(attributes).is_some_and(lacks_claim_templates);
    if may_have_claims && SCALE_SETTINGS.into_iter().any(is_changed) {
        // An apply keeps a policy that New omits, unless the same tool has set it.
        let planned = settings.planned(SCALE_POLICY);
        let policy = if planned.is_empty() { settings.prior(SCALE_POLICY) } else { planned };
        return scale_down_stake(&resource_type, &settings, &policy);
    }
    let updates = resource_type.updates.iter().filter(|(_, update)| is_changed(&update.property));
    gravest(updates.filter_map(|(category, update)| update_stake(category, update, &settings)))
}

fn lost_in_destruction(
    tool: &'static ToolProfile,
    attributes: &PairAttributes,
    may_keep_claims: bool,
) -> Option<Stake> {
    let resource_type = ResourceType::get(tool, &attributes.r#type);
    let change = change_of(tool, attributes);
    let settings = ResourceSettings::new(&change, &resource_type, Some(ResourceValues::of_pair(attributes)));

    // A new `StatefulSet` of the same name adopts the pods that the old one left running, and then scales them down.
    let keeps_claims = may_keep_claims && is_stateful_set(&resource_type);
    let is_renamed = attributes.changed.iter().any(|path| path.keys().eq(["metadata", "name"]));
    if keeps_claims
        && !is_renamed
        && let Some(stake) = lost_in_update(tool, attributes)
    {
        return Some(stake);
    }

    let own =
        resource_type.category.filter(|category| category.holds_data != HoldsData::No).map(|category| {
            // A setting can raise the stake, as a data disk does for a virtual machine.
            let by_settings =
                deletion_stake(&resource_type, category, &settings, |_| Truth::Maybe).holds_data;
            let ending = if keeps_claims { Ending::Copy } else { Ending::Deleted };
            resource_type
                .word(Stake { holds_data: by_settings.max(category.holds_data), ..category.stake(ending) })
        });
    let is_replaced = Cursor::root(&attributes.new).is_map();
    let own =
        if own.is_none() && is_replaced { expired_by_new_policy(&resource_type, &settings) } else { own };
    gravest(own.into_iter().chain(indirect_stake(&resource_type, &settings)))
}

/// A replaced lifecycle policy may apply to another bucket, which need not be empty or have had any rule.
fn expired_by_new_policy(resource_type: &ResourceType, settings: &ResourceSettings) -> Option<Stake> {
    let (category, update) =
        *resource_type.updates.iter().find(|(_, update)| update.when == LossTrigger::ObjectExpiry)?;
    let expiry = earlier_expiry(&[], &rules_of(settings, &update.property, Side::New))?;
    Some(expiry_stake(category, update, &expiry))
}

fn whole_old(attributes: &PairAttributes) -> Option<Cursor<'_>> {
    attributes.is_whole.then(|| Cursor::root(&attributes.old))
}

fn change_of(tool: &'static ToolProfile, attributes: &PairAttributes) -> ResourceChange {
    ResourceChange::new(tool, Section::Planned, String::new(), attributes.r#type.clone())
}

/// Whether a path leads to the setting at a dotted path, or into it.
fn meets(path: &Path, dotted: &str) -> bool {
    path.keys().zip(dotted.split('.')).all(|(key, name)| is_same_name(key, name))
}
