//! Tells why a plan forgets an object. A `removed` block asks for that. `lifecycle.destroy = false` only retains an object
//! that would be deleted, and its successor starts empty.

use crate::model::{ResourceChange, Section};
use crate::schema::Action;
use std::collections::BTreeSet;

/// Whether the reason may be that of a `removed` block. Text gives none.
pub fn is_removal_requested(reason: Option<&str>) -> bool {
    reason.is_none_or(|reason| reason.starts_with("delete_because_no_"))
}

/// A `removed` block cannot name a configured resource. So if one plan also has an instance that stays, it has no such block.
pub fn mark_retained(changes: &mut [ResourceChange]) {
    let is_forgotten = |change: &ResourceChange| change.stated_action() == Some(Action::Forget);
    if !changes.iter().any(is_forgotten) {
        return;
    }

    let mut configured = BTreeSet::new();
    for change in changes.iter().filter(|change| change.section == Section::Planned) {
        if !matches!(change.stated_action(), Some(Action::Forget | Action::Delete)) {
            configured.insert(change.name.clone());
        }
    }
    for change in changes.iter_mut().filter(|change| is_forgotten(change)) {
        change.is_removal_requested &= !configured.contains(&change.name);
    }
}
