//! Finds the Pulumi components whose rename explains that of their children.
//!
//! Children inherit an alias: if `sales` has the alias `orders`, its child `sales-db` gets `orders-db`.

use crate::plan::{ChangeId, ReviewedPlan};
use crate::schema::Action;
use std::collections::{BTreeMap, BTreeSet};

/// A deletion and the creation that takes its place.
pub type Rename = [ChangeId; 2];

/// For each renamed object, the outermost component whose alias it would inherit.
pub fn renamed_components(plan: &ReviewedPlan) -> BTreeMap<ChangeId, Rename> {
    let changes = plan.changes();
    let components = ChangeId::all(changes.len()).filter(|id| changes[*id].is_component);
    let by_urn: BTreeMap<_, _> = components.map(|id| (&changes[id].address, id)).collect();

    let parents_of = |&[old, new]: &Rename| {
        let parent = |child: ChangeId, action| {
            let found = *by_urn.get(changes[child].pulumi.parent.as_ref()?)?;
            // A parent's URN has fewer types, which also rules out a cycle.
            let [outer, inner] = [found, child].map(|id| changes[id].address.matches('$').count());
            (outer < inner && plan.happens(found) == action).then_some(found)
        };
        let parents = [parent(old, Action::Delete)?, parent(new, Action::Create)?];

        let name = |id: ChangeId| changes[id].address.splitn(4, "::").last().unwrap_or_default();
        let suffix = name(new).strip_prefix(name(parents[1]));
        let inherited = suffix.map_or(name(new).to_owned(), |suffix| [name(parents[0]), suffix].concat());
        (inherited == name(old) && changes[old].r#type == changes[new].r#type).then_some(parents)
    };

    let mut found = BTreeMap::new();
    let mut partners: BTreeMap<ChangeId, BTreeSet<Rename>> = BTreeMap::new();
    for child in ChangeId::all(changes.len()) {
        let Some(slot) = plan.matching().destination[child] else { continue };
        for rename in std::iter::successors(parents_of(&[child, slot.change]), parents_of) {
            found.insert(child, rename);
            for component in rename {
                partners.entry(component).or_default().insert(rename);
            }
        }
    }

    // One alias can neither split a component nor merge two.
    found.retain(|_, rename| rename.iter().all(|component| partners[component].len() == 1));
    found
}
