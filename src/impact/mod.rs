//! Assesses destruction and data loss from the plan's actions, its unmasked values and the provider facts in `data/impact/`.
//!
//! Findings are not consulted, so no rule can hide a loss. An unknown or sensitive setting counts as its worst case.

mod attributes;
mod catalog;
mod caveat;
mod ddl;
mod deletion;
mod facts;
mod migration;
mod spelling;
mod stated_type;
mod update;

use crate::model::{OldObject, Section};
use crate::plan::ReviewedPlan;
use crate::schema::{Action, Certainty, DataLoss, Destruction, Ending, Event, HoldsData, Impact, Stake};
use attributes::{ResourceSettings, Setting};
use catalog::ResourceType;
use deletion::{Truth, deletion_stake, gravest, indirect_stake};
use facts::NameReuse;
pub use migration::migration_steps;
use stated_type::stated_type;
use std::cell::LazyCell;
use update::update_stake;

/// Returns the impact of a change and its details, or `None` if it has no impact.
pub fn assess(plan: &ReviewedPlan, id: u32) -> Option<(Impact, Option<Stake>)> {
    let change = plan.changes().get(id as usize).filter(|change| change.section != Section::Output)?;
    let action = plan.happens(id as usize);
    let found = assess_action(plan, id, action);
    if change.is_type_inferred {
        return found.map(with_uncertain_type);
    }
    if change.certainty != Some(Certainty::Possible) {
        return found;
    }

    let (mut impact, mut stake) = found?;
    // A conditional replacement is otherwise an update, which can delete data too.
    if action == Action::Replace
        && let Some((update, lost)) = assess_action(plan, id, Action::Update)
        && update.data_loss == DataLoss::Yes
    {
        if impact.data_loss != DataLoss::Yes || stake.is_none() {
            stake = lost;
        }
        impact.data_loss = DataLoss::Yes;
    }
    if impact.data_loss == DataLoss::Yes {
        impact.data_loss = DataLoss::Possible;
    }
    Some((impact, stake))
}

/// Describes the data that a stateful type may store.
pub fn data_of_type(tool: &str, name: &str) -> Option<&'static str> {
    let resource_type = ResourceType::new(tool, name);
    let category = resource_type.category.filter(|category| category.holds_data != HoldsData::No)?;
    Some(resource_type.word(category.stake(Ending::Deleted)).lost)
}

/// An inferred type can warn of a loss, but can neither confirm nor rule one out.
fn with_uncertain_type((impact, stake): (Impact, Option<Stake>)) -> (Impact, Option<Stake>) {
    let unknown_type = impact.destruction != Destruction::Never;
    let is_loss = impact.data_loss != DataLoss::No;
    let data_loss = if unknown_type || is_loss { DataLoss::Possible } else { DataLoss::No };
    let stake = stake.filter(|stake| is_loss || stake.holds_data != HoldsData::No);
    (Impact { data_loss, unknown_type, ..impact }, stake)
}

fn assess_action(plan: &ReviewedPlan, id: u32, action: Action) -> Option<(Impact, Option<Stake>)> {
    let change = &plan.changes()[id as usize];
    let is_retained =
        action == Action::Forget && change.old_object == OldObject::Survives && !change.is_removal_requested;
    if !is_retained && !matches!(action, Action::Update | Action::Replace | Action::Delete) {
        return None;
    }

    let mut resource_type = ResourceType::get(change.tool, &change.r#type);
    if action != Action::Update {
        resource_type = stated_type(plan, id as usize, &resource_type).unwrap_or(resource_type);
    }
    let (impact, stake) = assess_type(plan, id, action, &resource_type)?;

    let is_stated_loss = change.is_stateful == Some(true) && impact.destruction != Destruction::Never;
    if is_stated_loss && impact.data_loss != DataLoss::Yes {
        return Some((
            Impact { data_loss: DataLoss::Yes, unknown_type: false, ..impact },
            Some(stated_stake()),
        ));
    }

    let qualified = |stake| Stake {
        caveat: if is_stated_loss { None } else { caveat::caveat(plan, id as usize, &resource_type, &stake) },
        ..resource_type.word(stake)
    };
    Some((impact, stake.map(qualified)))
}

/// The stake of a resource that only its tool knows to be stateful.
fn stated_stake() -> Stake {
    Stake {
        kind: "stateful resource",
        holds_data: HoldsData::Surely,
        lost: "its data",
        ending: Ending::Deleted,
        days: None,
        note: Some("The plan marks it as stateful".to_owned()),
        snapshot: None,
        safe_order: Vec::new(),
        caveat: None,
    }
}

fn assess_type(
    plan: &ReviewedPlan,
    id: u32,
    action: Action,
    resource_type: &ResourceType,
) -> Option<(Impact, Option<Stake>)> {
    let change = &plan.changes()[id as usize];
    let settings =
        LazyCell::new(|| ResourceSettings::new(change, resource_type, plan.resource_values(id as usize)));
    // Provider behavior is predicted only for an action that a tool has yet to apply. In a list, the rules may supply it.
    let has_action = change.stated.is_some() || change.tool.borrows_types;
    let is_planned = has_action && !plan.has_happened(change);
    if action == Action::Update {
        let updates = resource_type.updates.iter();
        let stake =
            gravest(updates.filter_map(|(category, update)| update_stake(category, update, &settings)))?;
        let data_loss = if is_planned { data_loss(&stake) } else { DataLoss::Possible };
        return Some((Impact { data_loss, ..Impact::default() }, is_planned.then_some(stake)));
    }

    let destruction = if change.deferred.is_some() { Destruction::Deferred } else { Destruction::Now };
    let holds_data = resource_type.category.is_some_and(|category| category.holds_data != HoldsData::No);
    // The identity of a stateless resource matters only if another one takes its place.
    let has_stake = is_planned && (holds_data || action == Action::Replace);
    let category = if has_stake { resource_type.category } else { None };
    match change.old_object {
        OldObject::Survives => return Some((Impact::default(), Some(category?.stake(Ending::Kept)))),
        OldObject::Absent => return Some((Impact { destruction, ..Impact::default() }, None)),
        OldObject::Snapshot => {
            let note = Some("A final snapshot is taken".to_owned());
            let stake = category.map(|category| Stake { note, ..category.stake(Ending::Copy) });
            return Some((Impact { destruction, ..Impact::default() }, stake));
        }
        OldObject::Managed => {}
    }

    let reuses_name = |reuse: &NameReuse| {
        if action == Action::Delete {
            return plan.because(id).iter().any(|because| because.event == Some(Event::Renamed)).into();
        }
        keeps_name(reuse, &settings)
    };

    let indirect =
        if resource_type.deletions.is_empty() { None } else { indirect_stake(resource_type, &settings) };
    let is_stated_stateless = change.is_stateful == Some(false) && !resource_type.is_opaque();
    let unknown_type = !resource_type.is_known() && !is_stated_stateless;
    let fallback =
        if unknown_type || holds_data || indirect.is_some() { DataLoss::Possible } else { DataLoss::No };
    let stake = match indirect {
        Some(stake) if is_planned => Some(stake),
        _ => category.map(|category| deletion_stake(resource_type, category, &settings, reuses_name)),
    };
    Some((Impact { destruction, data_loss: stake.as_ref().map_or(fallback, data_loss), unknown_type }, stake))
}

/// Whether a replacement has the old object's name, in the same place.
fn keeps_name(NameReuse { property, within, .. }: &NameReuse, settings: &ResourceSettings) -> Truth {
    let has_same_name = compare(&settings.prior(property), &settings.planned(property));
    let Some(place) = within else { return has_same_name };

    // A side that does not state the place uses the provider's, which may be the same.
    let (old, new) = (settings.prior(place), settings.planned(place));
    let is_stated = |side: &[Setting]| side.iter().any(|value| value.visible() != Some("null"));
    let has_same_place = if is_stated(&old) && is_stated(&new) { compare(&old, &new) } else { Truth::Yes };
    has_same_name.min(has_same_place)
}

fn compare(old: &[Setting], new: &[Setting]) -> Truth {
    if old.iter().chain(new).any(|value| *value == Setting::Unknown) {
        return Truth::Maybe;
    }
    (old == new).into()
}

fn data_loss(stake: &Stake) -> DataLoss {
    match (stake.ending, stake.holds_data) {
        (Ending::Deleted, HoldsData::Surely) => DataLoss::Yes,
        (Ending::Deleted, HoldsData::Perhaps) => DataLoss::Possible,
        _ => DataLoss::No,
    }
}
