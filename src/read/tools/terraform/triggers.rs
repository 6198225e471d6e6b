//! Infers the targets of `replace_triggered_by`, which plans omit, from the dependencies recorded in state.

use super::state;
use crate::model::address::without_instances;
use crate::model::{Dependency, ResourceChange};
use crate::read::tools::common::builder::PlanBuilder;
use crate::schema::{Action, LinkKind};
use json_diff::sort::Gather;
use resource_diff::syntax::cursor::Cursor;
use std::collections::{BTreeMap, BTreeSet};

/// Transitive dependencies, by resource name.
type Recorded = BTreeMap<String, BTreeSet<String>>;

/// The dependency limit, because the search is quadratic.
const MAX_DEPENDENCIES: usize = 100;

/// Links each triggered resource to its trigger, if that is unambiguous.
pub fn follow(builder: &mut PlanBuilder, top: Cursor) {
    let is_triggered = |change: &ResourceChange| {
        change.other_reasons.contains(&"trigger")
            && change.configured.is_some()
            && change.open_references.is_empty()
    };
    if !builder.changes.iter().any(is_triggered) {
        return;
    }

    let state = top.span_of("prior_state").and_then(|span| state::outline(builder, span));
    let recorded = state.iter().flat_map(state::resources).filter_map(|resource| {
        Some((
            without_instances(&resource.text_of("address")?),
            resource.texts("depends_on").into_iter().collect(),
        ))
    });
    let recorded: Recorded = recorded.gather();

    let changing = builder.changes.iter().filter(|change| {
        change.stated.as_ref().is_some_and(|stated| matches!(stated.action, Action::Update | Action::Replace))
    });
    let changing: BTreeSet<String> = changing.map(|change| change.name.clone()).collect();

    for change in builder.changes.iter_mut().filter(|change| is_triggered(change)) {
        let used = change.dependencies.iter().map(|used| used.address.as_str());
        if let Some(trigger) = trigger(&change.name, &used.collect::<Vec<_>>(), &recorded, &changing) {
            let mut dependencies = recorded.get(&change.name).into_iter().flatten();
            change.terraform.has_sole_trigger =
                dependencies.all(|name| *name == trigger || !changing.contains(name));
            change.dependencies.push(Dependency::new(trigger, LinkKind::Trigger));
        }
    }
}

/// Finds the only changing dependency that no reference explains. Gives up if a referenced resource changes, as it
/// could also be the trigger.
fn trigger(name: &str, used: &[&str], recorded: &Recorded, changing: &BTreeSet<String>) -> Option<String> {
    if used.iter().any(|used| changing.contains(*used)) {
        return None;
    }

    let dependencies = recorded.get(name)?;
    if dependencies.len() > MAX_DEPENDENCIES || used.len() > MAX_DEPENDENCIES {
        return None;
    }

    let depends_on = |from: &str, to: &str| recorded.get(from).is_some_and(|targets| targets.contains(to));
    let is_explained = |target: &str| used.iter().any(|used| *used == target || depends_on(used, target));
    let unexplained: Vec<&String> = dependencies
        .iter()
        .filter(|target| changing.contains(*target) && *target != name && !is_explained(target))
        .collect();

    let mut direct =
        unexplained.iter().filter(|target| !unexplained.iter().any(|other| depends_on(other, target)));
    let first = direct.next()?;
    direct.next().is_none().then(|| (*first).clone())
}
