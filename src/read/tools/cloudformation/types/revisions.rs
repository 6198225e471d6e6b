//! Revision metadata from a template: the successor of each version, and whether a version is exported.

use crate::providers::routine::RoutineType;
use crate::read::tools::cloudformation::values::transition::Transition;
use crate::read::tools::cloudformation::values::value::{Expr, split_reference};
use crate::read::tools::common::versions::{VersionCandidate, pair_versions};
use crate::schema::Action;
use json_diff::sort::Gather;
use std::collections::BTreeMap;

/// Whether other stacks may use a revision. `outputs` are the stack's old and new outputs, if the input has them all.
pub fn may_be_exported(resource: &Transition, outputs: Option<&[Expr; 2]>) -> Option<bool> {
    RoutineType::of(&resource.latest().r#type).filter(|routine| routine.can_be_shared())?;
    Some(outputs.is_none_or(|outputs| is_exported(&resource.id, outputs)))
}

fn is_exported(id: &str, outputs: &[Expr; 2]) -> bool {
    let is_reference =
        |value: &Expr| matches!(value, Expr::Reference(target) if split_reference(target).0 == id);
    let mut all = outputs.iter().flat_map(|side| side.fields().values());
    all.any(|output| !output.get("Export").is_absent() && output.get("Value").contains(&is_reference))
}

/// For each removed version, the logical ID of the one that is created in its place.
pub fn successors<'t>(all: &[&'t Transition]) -> BTreeMap<&'t str, &'t str> {
    let is_candidate =
        |each: &Transition| (each.is_removal() || each.action == Action::Create) && !each.follows_condition();
    let candidates = all.iter().enumerate().filter(|(_, each)| is_candidate(each));
    let pairs = pair_versions(candidates.map(|(index, each)| VersionCandidate {
        index,
        r#type: &each.latest().r#type,
        address: &each.id,
        is_removed: each.is_removal(),
    }));

    let versions = pairs.into_iter().map(|[old, new]| [all[old], all[new]]);
    versions
        .filter(|[old, new]| is_same_series(old, new, all))
        .map(|[old, new]| (&*old.id, &*new.id))
        .gather()
}

/// Whether two versions belong to one object, which the update keeps.
fn is_same_series(old: &Transition, new: &Transition, all: &[&Transition]) -> bool {
    let Some(routine) = RoutineType::of(&old.latest().r#type) else { return false };
    if !old.has_values || !new.has_values {
        return true;
    }

    let is_replaced = |id: &str| all.iter().any(|each| each.id == id && each.action == Action::Replace);
    let [before, after] = [old, new].map(|side| &side.latest().properties);
    let names = before.fields().keys().chain(after.fields().keys());
    names.filter(|name| routine.names_series(name)).all(|name| {
        let owner = after.get(name);
        let is_owner_replaced =
            matches!(owner, Expr::Reference(target) if is_replaced(split_reference(target).0));
        before.get(name) == owner && !is_owner_replaced
    })
}
