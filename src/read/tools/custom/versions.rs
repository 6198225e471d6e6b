//! Finds the versions in a list that are deleted beside their successors.

use crate::model::{ChangeValues, ResourceChange};
use crate::providers::routine::{RoutineType, set_attribute};
use crate::read::tools::common::builder::PlanBuilder;
use crate::read::tools::common::versions::{VersionCandidate, pair_versions};
use crate::schema::Action;
use json_diff::json::Document;
use json_diff::sort::Gather;
use resource_diff::syntax::cursor::Cursor;
use std::collections::BTreeMap;

/// Links each deleted version to its successor, among the changes from index `first` on.
pub fn link_versions(builder: &mut PlanBuilder, first: usize) {
    let changes = builder.changes.iter().enumerate().skip(first);
    let candidates = changes.filter_map(|(index, change)| {
        let is_removed = is_removed(change)?;
        Some(VersionCandidate { index, r#type: &change.r#type, address: &change.address, is_removed })
    });

    for [old, new] in pair_versions(candidates) {
        if is_same_series(builder, old, new) == Some(true) {
            builder.changes[old].next_version = Some(new);
        }
    }
}

/// `None` unless an entry is a creation or a deletion with values, and holds no data.
fn is_removed(change: &ResourceChange) -> Option<bool> {
    let ChangeValues::Pair(sides) = &change.values else { return None };
    match (sides.old, sides.new, change.stated_action()) {
        _ if change.is_stateful == Some(true) => None,
        (Some(_), None, None | Some(Action::Delete)) => Some(true),
        (None, Some(_), None | Some(Action::Create)) => Some(false),
        _ => None,
    }
}

/// Whether two versions name the same owner. A list states no order, so neither may own a stage.
fn is_same_series(builder: &mut PlanBuilder, old: usize, new: usize) -> Option<bool> {
    let routine = RoutineType::of(&builder.changes[old].r#type)?;
    let documents = [only_side(builder, old)?, only_side(builder, new)?];
    let sides = documents.each_ref().map(Cursor::root);

    let has_stage =
        |side: &Cursor| routine.stage.as_ref().is_some_and(|name| set_attribute(*side, name).is_some());
    let [before, after] = sides.map(|side| {
        let series = side.members().filter(|(name, _)| routine.names_series(name));
        series
            .map(|(name, value)| (name, value.text().filter(|_| !value.is_special())))
            .gather::<BTreeMap<_, _>>()
    });
    let is_known = !before.is_empty() && before.values().all(Option::is_some);
    Some(is_known && before == after && !sides.iter().any(has_stage))
}

fn only_side(builder: &mut PlanBuilder, index: usize) -> Option<Document> {
    let ChangeValues::Pair(sides) = &builder.changes[index].values else { return None };
    let span = sides.old.or(sides.new)?;
    builder.read_part(span)
}
