//! Replaces shifted indexes with stable keys, taken from an attribute that identifies each instance.

use crate::model::Place;
use crate::plan::trace::ReviewedPlan;
use crate::plan::trace::id::ChangeId;
use crate::plan::trace::renames::MoveSet;
use crate::schema::{Action, AddressMove};
use json_diff::path::Path;

const MAX_INSTANCES: usize = 100;
const MAX_KEY_LENGTH: usize = 120;
const MAX_CANDIDATES: usize = 5;

impl ReviewedPlan {
    /// Returns the identifying attribute and the moves that convert shifted lists to `for_each`, if the user can edit them.
    pub fn keyed_moves<'p>(&self, set: &'p MoveSet) -> Option<&'p (String, Vec<AddressMove>)> {
        set.keyed.get_or_init(|| keyed_moves(self, set)).as_ref()
    }
}

/// Returns the identifying attribute, and a move such as `user[1]` to `user["bob"]` for each surviving instance.
fn keyed_moves(plan: &ReviewedPlan, set: &MoveSet) -> Option<(String, Vec<AddressMove>)> {
    let mut lists: Vec<&[ChangeId]> = Vec::new();
    for index in set.members.iter().copied() {
        let change = &plan.changes()[index];
        let is_external = change.written.as_ref().is_some_and(|written| written.external_module.is_some());
        // Suggest no keys inside an external module, or a module instance such as `module.a[0]`: all
        // instances share one definition, but each would need its own keys.
        if is_external || Place::dotted(&change.address).module.contains('[') {
            return None;
        }
        if !lists.contains(&plan.instances_of(index)) {
            lists.push(plan.instances_of(index));
        }
    }
    if lists.iter().any(|list| list.len() > MAX_INSTANCES) {
        return None;
    }

    let (attribute, keys) = lists.iter().find_map(|list| keys_of(plan, list))?;
    let mut moves = Vec::new();
    for index in lists.iter().flat_map(|list| survivors(plan, list)) {
        let change = &plan.changes()[index];
        let position = Place::dotted(&change.address).key;
        let (_, key) = keys.iter().find(|(other, _)| *other == position)?;
        let resource = change.address.strip_suffix(&position)?;
        moves.push(AddressMove { from: change.address.clone(), to: format!("{resource}[{key}]") });
    }
    Some((attribute, moves))
}

/// The instances whose objects are still wanted.
fn survivors<'p>(plan: &'p ReviewedPlan, list: &'p [ChangeId]) -> impl Iterator<Item = ChangeId> + 'p {
    let matching = plan.matching();
    list.iter().copied().filter(move |index| {
        let stays = matching.origin[*index].is_none()
            && !matches!(plan.happens(*index), Action::Create | Action::Delete);
        matching.destination[*index].is_some() || stays
    })
}

/// Returns an attribute with a distinct string for each survivor, and each survivor's index with that string as JSON.
fn keys_of(plan: &ReviewedPlan, list: &[ChangeId]) -> Option<(String, Vec<(String, String)>)> {
    // Unchanged instances need a move too, and plan text omits them. So give up if an index is missing, or if
    // text has no creation or deletion to show where the list ends.
    let position = |index: &ChangeId| Place::dotted(&plan.changes()[*index].address).key;
    let has_all =
        (0..list.len()).all(|number| list.iter().any(|index| position(index) == format!("[{number}]")));
    let shifted =
        list.iter().find(|index| matches!(plan.happens(**index), Action::Replace | Action::Update))?;
    let has_last = !plan.changes()[*shifted].has_elided_values()
        || list.iter().any(|index| matches!(plan.happens(*index), Action::Create | Action::Delete));
    if !has_all || !has_last {
        return None;
    }

    let attributes = plan.causal_attributes(*shifted).iter().filter(|attribute| !attribute.is_unknown());
    attributes.take(MAX_CANDIDATES).find_map(|attribute| {
        let mut keys: Vec<(String, String)> = Vec::new();
        for index in survivors(plan, list) {
            let key = key_at(plan, index, attribute.path())
                .filter(|key| keys.iter().all(|(_, other)| other != key))?;
            keys.push((position(&index), key));
        }
        Some((attribute.path().to_string(), keys))
    })
}

/// Accepts only strings that need no escaping in an address.
fn key_at(plan: &ReviewedPlan, index: ChangeId, path: &Path) -> Option<String> {
    let json = plan.resource(index)?.recorded(path)?;
    let is_plain =
        json.bytes().all(|byte| (byte.is_ascii_graphic() || byte == b' ') && !b"\\{".contains(&byte));
    (json.starts_with('"')
        && is_plain
        && json.len() <= MAX_KEY_LENGTH
        && !plan.changes()[index].printed.is_redacted)
        .then_some(json)
}
