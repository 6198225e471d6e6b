//! Indexes the planned actions that were read, against which the rest of the input is checked.

use crate::model::{ResourceChange, Section};
use crate::schema::Action;
use std::collections::{BTreeMap, BTreeSet};

/// The planned actions that were read.
#[derive(Default)]
pub struct ActionIndex<'p> {
    /// Keyed by address, and also by type, since Pulumi's text has no addresses.
    pub named: BTreeSet<(&'p str, Action)>,
    pub addresses: BTreeSet<&'p str>,
    counts: BTreeMap<Action, usize>,
    pub has_drift: bool,
}

impl<'p> ActionIndex<'p> {
    pub fn new(changes: &'p [ResourceChange]) -> Self {
        let has_drift = changes.iter().any(|change| change.section == Section::Drift);
        let addresses = changes.iter().map(|change| change.address.as_str()).collect();
        let mut index = ActionIndex { addresses, has_drift, ..ActionIndex::default() };

        // Pulumi prints the results of a refresh like planned changes, so index its drift too.
        let is_printed = |change: &&ResourceChange| match change.section {
            Section::Planned => true,
            Section::Drift => change.tool.prints_state_changes,
            Section::Output | Section::Declaration => false,
        };
        for change in changes.iter().filter(is_printed) {
            let Some(stated) = &change.stated else { continue };
            // Pulumi prints the removal of a retained resource as a deletion, so index it as one.
            let is_retained = stated.action == Action::Forget && change.tool.prints_state_changes;
            let action = if is_retained { Action::Delete } else { stated.action };
            index.named.extend([(change.address.as_str(), action), (change.r#type.as_str(), action)]);
            *index.counts.entry(action).or_default() += 1;
        }
        index
    }

    pub fn count(&self, action: Action) -> usize {
        ActionIndex::including(action).filter_map(|action| self.counts.get(&action)).sum()
    }

    /// A replacement includes a creation and a deletion.
    pub fn including(action: Action) -> impl Iterator<Item = Action> {
        let replacement = matches!(action, Action::Create | Action::Delete).then_some(Action::Replace);
        std::iter::once(action).chain(replacement)
    }
}

pub fn action_named(verb: &str) -> Option<Action> {
    match verb {
        "create" | "created" | "add" => Some(Action::Create),
        "update" | "updated" | "change" => Some(Action::Update),
        "replace" | "replaced" => Some(Action::Replace),
        "delete" | "deleted" | "destroy" => Some(Action::Delete),
        "forget" | "remove" => Some(Action::Forget),
        _ => None,
    }
}
