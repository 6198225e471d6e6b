//! Assesses destruction and data loss from the plan's actions, its unmasked values and the provider facts in `data/impact/`.
//!
//! Findings are not consulted, so no rule can hide a loss. An unknown or sensitive setting counts as its worst case.

mod attributes;
mod caveat;
mod ddl;
mod deletion;
mod documents;
mod expiry;
mod fate;
mod instance_disks;
mod lifecycle_policy;
mod log_retention;
mod migration;
mod object_expiry;
mod scale_down;
mod stated_type;
mod update;
mod uploads;

use super::trace::{ChangeId, ReviewedPlan, UPLOAD_SOURCES};
use crate::model::{Listing, OldObject, ResourceChange, Truth};
use crate::providers::routine::RoutineType;
use crate::providers::stateful::{Category, NameReuse, ResourceType};
use crate::schema::{
    Action, Certainty, CounterpartRelation, DataLoss, Destruction, Ending, Event, HoldsData, Impact,
    OldObjectFate, Stake, StakeCaveat,
};
use attributes::{ResourceSettings, Setting};
use deletion::{deletion_stake, indirect_stake};
pub use documents::{assess_documents_destruction, assess_documents_update};
use fate::old_object_fate;
use json_diff::kinds::ChangeKind;
pub use migration::migration_steps;
use scale_down::{
    SCALE_POLICY, is_generic_manifest, is_stateful_set, manifest_scale_down_stake, scale_down_stake,
};
use stated_type::stated_type;
use std::cell::LazyCell;
use std::cmp::Reverse;
use update::{UpdateEvidence, evidence_for, update_stake};

const UPLOAD_NOTE: &str = "It was uploaded from the configuration";

const SNAPSHOT_NOTE: &str = "A final snapshot is taken";

/// An impact, and its details if the type is known.
type Assessed = (Impact, Option<Stake>);

/// Returns the impact of a change and its details, or `None` if it has no impact.
pub fn assess(plan: &ReviewedPlan, id: ChangeId) -> Option<Assessed> {
    let change = plan.change(id).filter(|change| change.section.has_resources())?;
    let action = plan.happens(id);
    let mut found = assess_action(plan, id, action);
    if let Some((data_loss, stake)) = stake_of_other_object(plan, id, action) {
        let impact = found.map_or_default(|(impact, _)| impact);
        found = Some((Impact { data_loss, ..impact }, Some(stake)));
    }
    if change.is_type_inferred {
        return found.map(with_uncertain_type);
    }

    let is_conditional = change.certainty == Some(Certainty::Possible);
    let may_be_update = action == Action::Update || (is_conditional && action == Action::Replace);
    if may_be_update && action != Action::Update {
        found = match assess_action(plan, id, Action::Update) {
            Some(update) if update.0.data_loss != DataLoss::No => gravest_outcome(found, update),
            _ => found.map(|(impact, stake)| {
                (impact, stake.map(|stake| caveat::with_condition(stake, plan, change)))
            }),
        };
    }
    if may_be_update && change.has_unknown_effect && !plan.has_happened(change) {
        found = Some(with_unknown_effect(found.unwrap_or_default()));
    }

    let (mut impact, stake) = found?;
    if is_conditional && impact.data_loss == DataLoss::Yes {
        impact.data_loss = DataLoss::Possible;
    }
    Some((impact, stake))
}

/// The settings by which an update deletes data, or may, as dotted paths without indexes.
pub fn lossy_settings(plan: &ReviewedPlan, id: ChangeId) -> Vec<&'static str> {
    let change = &plan.changes()[id];
    if !change.section.has_resources() || plan.happens(id) != Action::Update {
        return Vec::new();
    }

    let resource_type = ResourceType::get(change.tool, &change.r#type);
    if resource_type.updates.is_empty() {
        return Vec::new();
    }

    let settings = ResourceSettings::new(change, &resource_type, plan.resource_values(id));
    let lossy = resource_type.updates.iter().filter(|(category, update)| {
        update_stake(category, update, &settings).is_some_and(|stake| data_loss(&stake) != DataLoss::No)
    });
    lossy.map(|(_, update)| resource_type.path_of(&update.property)).collect()
}

/// The data that a policy or a retention setting deletes from the object to which it applies.
fn stake_of_other_object(plan: &ReviewedPlan, id: ChangeId, action: Action) -> Option<(DataLoss, Stake)> {
    lifecycle_policy::policy_stake(plan, id, action)
        .or_else(|| log_retention::retention_stake(plan, id, action))
}

/// A conditional replacement is otherwise an update, which can delete data even if the replacement would retain it.
fn gravest_outcome(replacement: Option<Assessed>, (update, lost_in_update): Assessed) -> Option<Assessed> {
    if update.data_loss != DataLoss::Yes {
        return replacement;
    }

    let (impact, stake) = replacement.unwrap_or_default();
    let is_lost_anyway = impact.data_loss == DataLoss::Yes && stake.is_some();
    Some((Impact { data_loss: DataLoss::Yes, ..impact }, if is_lost_anyway { stake } else { lost_in_update }))
}

/// A stake that promises a safeguard says nothing about the update.
fn with_unknown_effect((impact, stake): Assessed) -> Assessed {
    if impact.data_loss == DataLoss::No {
        return (Impact { data_loss: DataLoss::Possible, unknown_type: true, ..impact }, None);
    }
    (Impact { unknown_type: true, ..impact }, stake)
}

/// An inferred type can warn of a loss, but can neither confirm nor rule one out.
fn with_uncertain_type((impact, stake): Assessed) -> Assessed {
    let unknown_type = impact.destruction != Destruction::Never;
    let is_loss = impact.data_loss != DataLoss::No;
    let data_loss = if unknown_type || is_loss { DataLoss::Possible } else { DataLoss::No };
    let stake = stake.filter(|stake| is_loss || stake.holds_data != HoldsData::No);
    (Impact { data_loss, unknown_type, ..impact }, stake)
}

fn assess_action(plan: &ReviewedPlan, id: ChangeId, action: Action) -> Option<Assessed> {
    let change = &plan.changes()[id];
    // Assess a forgotten object if a policy retains it. If the user only stops managing it, assess it only
    // when other resources switch from it to an empty one.
    let is_retained = action == Action::Forget
        && change.old_object == OldObject::Survives
        && (!change.is_removal_requested || plan.is_superseded(id));
    if !is_retained && !matches!(action, Action::Update | Action::Replace | Action::Delete) {
        return None;
    }

    let mut resource_type = ResourceType::get(change.tool, &change.r#type);
    if action != Action::Update {
        resource_type = stated_type(plan, id, &resource_type).unwrap_or(resource_type);
    }
    let assessed = assess_type(plan, id, action, &resource_type);
    if action != Action::Update
        && let Some(safeguarded) = stated_safeguard(change, assessed.as_ref())
    {
        return Some(safeguarded);
    }
    let (impact, stake) = assessed?;

    let is_stated_loss = change.is_stateful == Some(true)
        && impact.destruction != Destruction::Never
        && change.old_object != OldObject::Snapshot;
    if is_stated_loss && impact.data_loss != DataLoss::Yes {
        return Some((
            Impact { data_loss: DataLoss::Yes, unknown_type: false, ..impact },
            Some(stated_stake()),
        ));
    }

    let qualified = |stake| Stake {
        caveat: if is_stated_loss { None } else { caveat::caveat(plan, id, &resource_type, &stake) },
        ..resource_type.word(stake)
    };
    Some((impact, stake.map(qualified)))
}

/// The impact on a retained or backed-up object that only its tool knows to be stateful.
fn stated_safeguard(change: &ResourceChange, assessed: Option<&Assessed>) -> Option<Assessed> {
    let stake = assessed.and_then(|(_, stake)| stake.as_ref());
    if !change.tool.lists_own_resources || stake.is_some_and(|stake| stake.holds_data == HoldsData::Surely) {
        return None;
    }

    let stake = match change.old_object {
        OldObject::Survives if change.is_stateful == Some(true) => {
            Stake { ending: Ending::Kept, note: None, ..stated_stake() }
        }
        OldObject::Snapshot if change.is_stateful != Some(false) => {
            Stake { ending: Ending::Copy, note: Some(SNAPSHOT_NOTE.to_owned()), ..stated_stake() }
        }
        _ => return None,
    };
    Some((assessed.map_or_default(|(impact, _)| *impact), Some(stake)))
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
        caveat: None,
    }
}

fn assess_type(
    plan: &ReviewedPlan,
    id: ChangeId,
    action: Action,
    resource_type: &ResourceType,
) -> Option<Assessed> {
    let change = &plan.changes()[id];
    // Predict provider behavior only for an action that a tool has yet to apply. A tool's own list of
    // resources need not state the action, because the rules may supply it.
    let has_action = change.stated.is_some() || change.tool.lists_own_resources;
    let is_planned = has_action && !plan.has_happened(change);

    let typed = TypedChange { plan, id, change, action, resource_type, is_planned };
    if action == Action::Update { typed.assess_update() } else { typed.assess_destruction() }
}

/// A change with the facts about its type.
struct TypedChange<'a> {
    plan: &'a ReviewedPlan,
    id: ChangeId,
    change: &'a ResourceChange,
    action: Action,
    resource_type: &'a ResourceType,
    is_planned: bool,
}

impl<'a> TypedChange<'a> {
    /// Parses the resource's values, so call it only if a fact reads them.
    fn settings(&self) -> ResourceSettings<'a> {
        ResourceSettings::new(self.change, self.resource_type, self.plan.resource_values(self.id))
    }

    fn assess_update(&self) -> Option<Assessed> {
        let settings = LazyCell::new(|| self.settings());
        let mut stakes = Vec::new();
        for (category, update) in &self.resource_type.updates {
            let stake = update_stake(category, update, &settings);
            stakes.extend(stake.map(|stake| (evidence_for(update, &settings), stake)));
        }
        if is_stateful_set(self.resource_type) {
            let stake = scale_down_stake(self.resource_type, &settings, &settings.planned(SCALE_POLICY));
            stakes.extend(stake.map(|stake| (UpdateEvidence::Values, stake)));
        }
        if is_generic_manifest(self.resource_type) {
            stakes.extend(manifest_scale_down_stake(&settings).map(|stake| (UpdateEvidence::Values, stake)));
        }

        let rank = |(evidence, stake): &(UpdateEvidence, Stake)| {
            (*evidence != UpdateEvidence::None, stake.holds_data, *evidence)
        };
        let (evidence, stake) = stakes.into_iter().min_by_key(|each| Reverse(rank(each)))?;

        let possible = Impact { data_loss: DataLoss::Possible, ..Impact::default() };
        Some(match evidence {
            _ if !self.is_planned => (possible, None),
            UpdateEvidence::None => with_unknown_effect(Assessed::default()),
            UpdateEvidence::Key => (possible, Some(stake)),
            UpdateEvidence::Values => {
                (Impact { data_loss: data_loss(&stake), ..Impact::default() }, Some(stake))
            }
        })
    }

    fn assess_destruction(&self) -> Option<Assessed> {
        let destruction =
            if self.change.terraform.deferred.is_some() { Destruction::Deferred } else { Destruction::Now };
        let without_loss = Impact { destruction, ..Impact::default() };
        let category = self.category_at_stake();

        match self.change.old_object {
            // Report nothing for a kept upload, because the new object has all the configured content.
            OldObject::Survives | OldObject::Managed if self.is_kept_upload() => None,
            OldObject::Survives if self.may_leave_unknown_data() => {
                let caveat = Some(StakeCaveat::Assumed);
                Some((
                    Impact::default(),
                    Some(Stake { ending: Ending::Kept, note: None, caveat, ..stated_stake() }),
                ))
            }
            OldObject::Survives => Some((Impact::default(), Some(category?.stake(Ending::Kept)))),
            OldObject::Absent => Some((without_loss, None)),
            OldObject::Snapshot => {
                let note = Some(SNAPSHOT_NOTE.to_owned());
                Some((without_loss, category.map(|category| Stake { note, ..category.stake(Ending::Copy) })))
            }
            OldObject::Managed => Some(self.assess_deletion(destruction)),
        }
    }

    /// The impact of deleting the old object. Without a stake, any data that it may hold is a possible loss.
    fn assess_deletion(&self, destruction: Destruction) -> Assessed {
        let resource_type = self.resource_type;
        let settings = LazyCell::new(|| self.settings());
        let indirect =
            if resource_type.deletions.is_empty() { None } else { indirect_stake(resource_type, &settings) };

        let unknown_type = self.is_unknown_type();
        let may_hold_data = unknown_type || self.holds_data() || indirect.is_some();

        let stake = match indirect {
            Some(stake) if self.is_planned => Some(stake),
            _ => self.category_at_stake().map(|category| {
                deletion_stake(resource_type, category, &settings, |reuse| self.reuses_name(reuse, &settings))
            }),
        };
        let stake = stake.map(|stake| self.as_upload(stake));
        let data_loss = match &stake {
            Some(stake) => data_loss(stake),
            None if may_hold_data => DataLoss::Possible,
            None => DataLoss::No,
        };
        (Impact { destruction, data_loss, unknown_type }, stake)
    }

    /// The catalog needs the source of an object, which text hides. A new content hash shows the upload all the same.
    fn as_upload(&self, stake: Stake) -> Stake {
        let is_certain_loss = data_loss(&stake) == DataLoss::Yes;
        if !is_certain_loss
            || !self.change.has_elided_values()
            || !(self.is_upload() || self.lists_new_source())
        {
            return stake;
        }
        Stake { holds_data: HoldsData::Perhaps, note: Some(UPLOAD_NOTE.to_owned()), ..stake }
    }

    /// Whether a table row has `~source`, which shows that both the old object and the new one have a source.
    fn lists_new_source(&self) -> bool {
        if RoutineType::of(&self.change.r#type).is_none_or(|routine| routine.upload_key.is_none()) {
            return false;
        }

        let settings = self.settings();
        UPLOAD_SOURCES.iter().any(|name| settings.listing(name) == Some(Listing::Listed(ChangeKind::Update)))
    }

    fn is_unknown_type(&self) -> bool {
        let is_stated_stateless = self.change.is_stateful == Some(false) && !self.resource_type.is_opaque();
        let settings = LazyCell::new(|| self.settings());
        !self.resource_type.is_known_for(|| settings.whole_prior()) && !is_stated_stateless
    }

    /// Whether a successor takes the place of an object of which neither the catalog nor the tool says if it holds data.
    fn may_leave_unknown_data(&self) -> bool {
        self.is_planned
            && self.action == Action::Replace
            && self.change.is_stateful != Some(true)
            && self.is_unknown_type()
    }

    fn is_upload(&self) -> bool {
        self.plan.routine_replacement(self.id) == Some(CounterpartRelation::Upload)
    }

    fn is_kept_upload(&self) -> bool {
        self.is_upload() && old_object_fate(self.plan, self.id) == Some(OldObjectFate::Kept)
    }

    fn holds_data(&self) -> bool {
        self.resource_type.category.is_some_and(|category| category.holds_data != HoldsData::No)
    }

    /// The identity of a stateless resource matters only if another one takes its place.
    fn category_at_stake(&self) -> Option<&'static Category> {
        let has_stake = self.is_planned && (self.holds_data() || self.action == Action::Replace);
        if has_stake { self.resource_type.category } else { None }
    }

    /// Whether a new object asks for the name of the deleted one.
    fn reuses_name(&self, reuse: &NameReuse, settings: &ResourceSettings) -> Truth {
        if self.action == Action::Delete {
            return self
                .plan
                .because(self.id)
                .iter()
                .any(|because| because.event == Some(Event::Renamed))
                .into();
        }
        keeps_name(reuse, settings)
    }
}

/// Whether a replacement has the old object's name, in the same place.
fn keeps_name(NameReuse { property, within, .. }: &NameReuse, settings: &ResourceSettings) -> Truth {
    let has_same_name = compare(&settings.prior(property), &settings.planned(property));
    let Some(place) = within else { return has_same_name };

    // A side that does not state the place uses the provider's, which may be the same, so assume that it is.
    let (old, new) = (settings.prior(place), settings.planned(place));
    let is_stated = |side: &[Setting]| side.iter().any(|value| value.visible() != Some("null"));
    let has_same_place = if is_stated(&old) && is_stated(&new) { compare(&old, &new) } else { Truth::Yes };
    has_same_name.min(has_same_place)
}

fn compare(old: &[Setting], new: &[Setting]) -> Truth {
    if old.iter().chain(new).any(Setting::is_undetermined) {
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
