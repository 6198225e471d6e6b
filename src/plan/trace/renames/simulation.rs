//! Predicts the plan that follows a set of moves.
//!
//! A slot keeps its object if no forcing value differs, and each unknown one comes from a parent that is kept too. This is a least
//! fixed point, computed with a work list from the moved objects to the leaves of their cascades.

use super::comparison::SlotComparison;
use super::lineage::{Needs, Placement};
use super::matching::Matching;
use super::objects::Objects;
use crate::plan::trace::id::{ChangeId, with_ids};
use crate::providers::facts::Forcing;
use crate::schema::Action;
use json_diff::path::Path;
use std::collections::BTreeMap;

/// By object and slot. Both simulations compare the same pairs.
pub type SlotComparisons = BTreeMap<[ChangeId; 2], SlotComparison>;

/// How to count a difference whose effect is not known.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Assume {
    Best,
    Worst,
}

/// A slot that keeps its object. For an update or a deferred read, the change disappears.
pub struct Kept {
    /// The kept slots that it needs, each with the property that refers to it.
    pub parents: Vec<(String, ChangeId)>,
    /// The properties that are still updated in place.
    pub remaining: Vec<String>,
}

pub struct NextPlan {
    /// Per slot.
    pub kept: Vec<Option<Kept>>,
    /// The kept slots, each after its parents.
    pub order: Vec<ChangeId>,
}

/// A condition that is never met, because it lists no slot that could be kept.
const UNSATISFIABLE: Vec<ChangeId> = Vec::new();

/// The requirements for a slot to keep its object.
#[derive(Default)]
struct Conditions {
    /// Per property, the slots of which one must be kept.
    required: Vec<(String, Vec<ChangeId>)>,
    /// The same for properties that are otherwise updated in place.
    optional: Vec<(String, Vec<ChangeId>)>,
}

/// Predicts which slots keep their objects once the moves in `matching` are applied.
pub fn simulate(
    objects: &Objects,
    matching: &Matching,
    assume: Assume,
    compared: &mut SlotComparisons,
) -> NextPlan {
    let count = matching.destination.len();
    let conditions: Vec<_> =
        ChangeId::all(count).map(|slot| conditions(objects, matching, slot, assume, compared)).collect();
    let mut users = vec![Vec::new(); count];
    for (slot, conditions) in with_ids(&conditions) {
        for parent in conditions.iter().flat_map(|each| &each.required).flat_map(|(_, slots)| slots) {
            users[*parent].push(slot);
        }
    }

    let mut prediction = NextPlan { kept: (0..count).map(|_| None).collect(), order: Vec::new() };
    let mut pending: Vec<ChangeId> = ChangeId::all(count).collect();
    while let Some(slot) = pending.pop() {
        let Some(Conditions { required, .. }) = &conditions[slot] else { continue };
        let kept = &prediction.kept;
        let parent = |(property, slots): &(String, Vec<ChangeId>)| {
            Some((property.clone(), *slots.iter().find(|slot| kept[**slot].is_some())?))
        };
        if kept[slot].is_none()
            && let Some(parents) = required.iter().map(parent).collect()
        {
            prediction.kept[slot] = Some(Kept { parents, remaining: Vec::new() });
            prediction.order.push(slot);
            pending.extend(&users[slot]);
        }
    }

    for slot in &prediction.order {
        let optional = conditions[*slot].iter().flat_map(|each| &each.optional);
        let unmet = optional.filter(|(_, slots)| slots.iter().all(|slot| prediction.kept[*slot].is_none()));
        let remaining = unmet.map(|(property, _)| property.clone()).collect();
        if let Some(kept) = &mut prediction.kept[*slot] {
            kept.remaining = remaining;
        }
    }
    prediction
}

/// The conditions under which a slot keeps its object. `None` if it gets a new one whatever happens to its parents.
fn conditions(
    objects: &Objects,
    matching: &Matching,
    slot: ChangeId,
    assume: Assume,
    compared: &mut SlotComparisons,
) -> Option<Conditions> {
    let object = matching.occupant(slot)?;
    let change = &objects.changes()[slot];
    let is_moved = object != slot;
    let action = objects.action(slot)?;
    if objects.changes()[object].terraform.is_tainted {
        return None;
    }
    if is_moved && let Some(rename) = &objects.changes()[object].rename {
        // The reader has already compared the two halves of this rename. Ignore the forcing values that
        // derive from the address, because the fix pins them too.
        let is_replaced = rename.forcing.iter().any(|(_, is_derived)| !is_derived);
        return (assume == Assume::Best || !is_replaced).then(Conditions::default);
    }

    let may_follow = match action {
        Action::Read => return deferred_read(objects, slot),
        Action::Replace => change.other_reasons.is_empty() && !change.replace_paths.is_empty(),
        Action::Update => true,
        _ => false,
    };
    if !is_moved && (!may_follow || change.unknown.is_empty() || change.has_unseen_changes()) {
        return None;
    }

    let placement = Placement { objects, matching, object: objects.get(object)?, slot: objects.get(slot)? };
    let comparison = compared
        .entry([object, slot])
        .or_insert_with(|| SlotComparison::new(placement.object, placement.slot));
    let conditions = value_conditions(&placement, comparison, assume)?;
    if is_moved {
        return Some(conditions);
    }

    let is_explained =
        |path: &Path| conditions.required.iter().any(|(property, _)| *property == path.first_name());
    let only_follows_parents =
        !conditions.required.is_empty() && change.replace_paths.iter().all(is_explained);
    only_follows_parents.then_some(conditions)
}

/// The conditions that the differences between an object and its slot impose. `None` if a known value rules it out.
fn value_conditions(
    placement: &Placement,
    comparison: &SlotComparison,
    assume: Assume,
) -> Option<Conditions> {
    let is_moved = placement.object.index != placement.slot.index;
    let SlotComparison { known, unknown, .. } = comparison;
    // Whether the slot counts as kept only if such a difference disappears.
    let must_disappear = |forcing| match forcing {
        // An updated resource that stays at its address counts as kept only if nothing is left to update, so
        // even a difference that forces nothing must disappear.
        Forcing::Never => placement.slot.action == Action::Update && !is_moved,
        Forcing::Maybe => assume == Assume::Worst,
        Forcing::Always => true,
    };

    let mut conditions = Conditions::default();
    // If a known difference may force replacement, list only such differences, so that a doubtful move names
    // just the reasons for the doubt.
    let is_doubtful = known.iter().any(|difference| difference.forcing > Forcing::Never);
    for difference in known {
        if is_doubtful && difference.forcing == Forcing::Never {
            continue;
        }
        // No parent can make a known difference disappear.
        if must_disappear(difference.forcing) {
            return None;
        }
        conditions.optional.push((difference.property.clone(), UNSATISFIABLE));
    }

    // An unknown value keeps its old value if the parents that supply it are kept.
    for difference in unknown {
        let Needs { mut slots, is_untraced } = placement.needs(difference);
        let changes_anyway = is_untraced && (assume == Assume::Worst || !is_moved);
        if changes_anyway {
            slots.push(UNSATISFIABLE);
        } else if is_untraced && difference.is_forcing_argument {
            // The best case assumes that this untraced value stays. Still list it as remaining, so that a
            // doubtful move names the reason for the doubt.
            conditions.optional.push((difference.property.clone(), UNSATISFIABLE));
        }

        // If the value may force replacement, require its parents even in the best case, so that a dependent
        // is never suggested for a move without its parent.
        let is_required = difference.forcing == Forcing::Maybe || must_disappear(difference.forcing);
        let all = if is_required { &mut conditions.required } else { &mut conditions.optional };
        all.extend(slots.into_iter().map(|slots| (difference.property.clone(), slots)));
    }
    Some(conditions)
}

/// A data source is read during planning once nothing that it depends on changes.
fn deferred_read(objects: &Objects, slot: ChangeId) -> Option<Conditions> {
    let used = objects.inputs.graph.used(slot).map(|(used, _)| used);
    let changing = used.filter(|used| !matches!(objects.action(*used), Some(Action::NoOp | Action::Delete)));
    let required: Vec<_> = changing.map(|used| (String::new(), vec![used])).collect();
    (!required.is_empty()).then_some(Conditions { required, optional: Vec::new() })
}
