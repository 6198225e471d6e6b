//! Splits the reasons for a change into the changes that it follows and those of its own.

use super::deferrals::{DeferralLink, Deferrals};
use super::edits::OwnEdit;
use super::stack::{StackChanges, StackPosition};
use crate::plan::trace::id::ChangeId;
use crate::plan::trace::{CausalAttribute, is_change};
use crate::resource::KnownValue;
use crate::schema::{Action, Because, Event};

/// The references of one attribute that are examined.
const MAX_REFERENCES: usize = 20;

#[derive(Default)]
pub struct Links {
    /// The changes that it follows.
    pub parents: Vec<StackPosition>,
    /// The deferrals that make its values unknown.
    pub deferrals: Vec<DeferralLink>,
    pub has_own: bool,
    /// The changed attributes among its own reasons.
    pub own_paths: Vec<String>,
    /// Whether its own values are those of another index.
    pub is_shifted: bool,
}

impl Links {
    /// Classifies each reason for the change at `at`: a parent, a deferred read, an index shift or a reason of its own.
    pub fn new(stack: &StackChanges, deferrals: &Deferrals, at: StackPosition) -> Links {
        let mut links = Links::default();
        if !is_change(stack.action(at)) {
            return links;
        }

        let plan = stack.plan;
        let index = stack.order[at];
        let mut reasons = plan.because(index);
        // A replaced provider replaces its resources whatever else changes, so ignore their other reasons.
        if reasons.first().is_some_and(|first| first.event == Some(Event::Provider))
            && plan.roots[index] != index
        {
            reasons.truncate(1);
        }

        for reason in &reasons {
            let attribute = reason.path.as_ref().and_then(|path| {
                let attributes = plan.causal_attributes(index);
                attributes.iter().find(|attribute| attribute.path().to_string() == *path)
            });
            let parents = parents(stack, at, reason, attribute);
            if !parents.is_empty() {
                links.parents.extend(parents);
            } else if let Some(deferral) = deferrals.behind(stack, at, reason, attribute) {
                links.deferrals.push(deferral);
            } else if reason.event == Some(Event::Shifted) {
                links.is_shifted = true;
            } else {
                links.has_own = true;
                if reason.event.is_none() {
                    links.own_paths.extend(reason.path.clone());
                }
            }
        }

        // If a shifted instance has parents and no reason of its own, treat it as their dependent, not as
        // part of the shift.
        links.is_shifted &= links.has_own || links.parents.is_empty();
        links.has_own |= links.is_shifted || reasons.is_empty();
        links
    }

    /// The first parent, unless the resource has a reason of its own.
    pub fn follows(&self) -> Option<StackPosition> {
        if self.has_own || !self.deferrals.is_empty() {
            return None;
        }
        self.parents.first().copied()
    }
}

/// The changes behind one reason: the root of its cascade, or else the objects whose IDs the attribute held.
fn parents(
    stack: &StackChanges,
    at: StackPosition,
    reason: &Because,
    attribute: Option<&CausalAttribute>,
) -> Vec<StackPosition> {
    if !matches!(reason.event, None | Some(Event::Dependency | Event::Trigger | Event::Provider)) {
        return Vec::new();
    }

    let plan = stack.plan;
    let index = stack.order[at];
    let Some(address) = &reason.of else {
        let Some(attribute) = attribute else { return Vec::new() };
        let mut held = plan.held_owners(index, attribute);
        if held.is_empty() {
            held.extend(copied_from(stack, at, attribute));
        }
        return held.into_iter().filter_map(|owner| stack.position(owner)).collect();
    };

    let Some(root) = stack.find(address) else { return Vec::new() };
    let root = predecessor(stack, at, root, attribute).unwrap_or(root);
    // If the replacement only awaits an update's unknown outputs, give it no parent. It then stays a cause of
    // its own, with the advice that updating first may cancel it.
    let is_awaited = stack.action(root) == Action::Update && plan.awaited_update(index).is_some();
    if root == at || !is_change(stack.action(root)) || is_awaited {
        return Vec::new();
    }
    vec![root]
}

/// The deleted resource that an attribute referred to before it referred to a created one.
fn predecessor(
    stack: &StackChanges,
    at: StackPosition,
    created: StackPosition,
    attribute: Option<&CausalAttribute>,
) -> Option<StackPosition> {
    let plan = stack.plan;
    if stack.action(created) != Action::Create {
        return None;
    }
    let origin = plan.matching().origin[stack.order[created]].map(|origin| origin.change);
    let held = attribute.map_or_default(|attribute| plan.held_owners(stack.order[at], attribute));
    stack.position(origin.into_iter().chain(held).find(|index| plan.happens(*index) == Action::Delete)?)
}

/// The replaced resource that an attribute refers to as a whole, as in `join("", role[*].name)`, and whose changed value it repeats.
fn copied_from(stack: &StackChanges, at: StackPosition, attribute: &CausalAttribute) -> Option<ChangeId> {
    let plan = stack.plan;
    let property = attribute.difference.property();
    let values = |index: ChangeId, attribute: &CausalAttribute| {
        let edit = OwnEdit::new(at, &plan.documents(index)?, attribute)?;
        let is_concealed = edit.values.iter().all(|json| KnownValue::of_json(json).is_concealed());
        (edit.is_edited && edit.values[0].starts_with('"') && !is_concealed).then_some(edit.values)
    };

    let references = plan.inputs.graph.used(stack.order[at]).take(MAX_REFERENCES);
    for (used, number) in references.filter(|(used, _)| plan.happens(*used) == Action::Replace) {
        if stack.change(at).dependencies[number].property.as_ref() == Some(&property) {
            let copy = values(stack.order[at], attribute)?;
            let originals = plan.causal_attributes(used);
            if originals.iter().any(|original| values(used, original).as_ref() == Some(&copy)) {
                return Some(used);
            }
        }
    }
    None
}
