//! Compares an object with the one that takes its place under another address, key or index.

use crate::model::{ATTRIBUTES, ChangeValues, ResourceChange, SideSpans};
use crate::plan::ReviewedPlan;
use crate::plan::evaluate::resource::DependencyEffects;
use crate::report::{AssessedDifference, RowFacts};
use crate::schema::{Action, ChangeKind, DiffRow, PlanCauseKind, Stated};
use std::collections::BTreeMap;

impl ReviewedPlan {
    /// The diff between a resource's old values and those planned for its successor, if it has one.
    pub fn successor_rows(&self, id: u32) -> Option<Vec<DiffRow>> {
        let successor = *self.successors.get_or_init(|| self.find_successors()).get(&id)?;
        let (old, new) = (&self.changes()[id as usize], &self.changes()[successor as usize]);
        let change = as_update(old, new)?;

        let reviewed = self.inputs.review_change(&change, &DependencyEffects::default()).ok()?;

        // Plan text omits other attributes of each instance, and another type has other attributes.
        let is_excerpt = old.has_elided_values() && old.stated_action() != Some(Action::Delete);
        let mut differences = reviewed.assess_differences();
        differences.retain(|difference| {
            let is_attribute = difference.path.0.len() == 1;
            let is_incomparable = match difference.kind {
                ChangeKind::Add => is_excerpt,
                ChangeKind::Delete => is_excerpt || old.r#type != new.r#type,
                _ => false,
            };
            !(is_attribute && is_incomparable)
        });

        // A reference to another new object is unknown, but a document may have been edited too.
        let is_computed = |difference: &AssessedDifference| {
            let old = &reviewed.documents.old;
            let was_document = difference.path.find(old).is_some_and(|node| old.raw(node).starts_with("\"{"));
            !was_document || difference.consequence.is_some()
        };
        let mut rows = reviewed.rows(&differences, RowFacts { is_computed: &is_computed, states: None });
        for row in &mut rows {
            row.forces_replace = false;
            row.computed |= is_generated(row, old, new);
        }
        Some(rows)
    }

    fn find_successors(&self) -> BTreeMap<u32, u32> {
        let mut successors = BTreeMap::new();
        for cause in self.causes() {
            if matches!(cause.kind, PlanCauseKind::Removal | PlanCauseKind::Reorder) {
                let later =
                    |id: &u32| Some((*id, self.matching().later[*id as usize].as_ref()?.change as u32));
                successors.extend(cause.forces.iter().filter_map(later));
                continue;
            }

            let deleted = cause.forces.iter().filter(|id| self.happens(**id as usize) == Action::Delete);
            successors.extend(deleted.zip(&cause.creates));
            successors.extend(cause.shifted.iter().map(|element| (element.from, element.to)));
        }
        successors
    }
}

/// An update from the old values of one change to the new values of another, with the secrets of both.
fn as_update(old: &ResourceChange, new: &ResourceChange) -> Option<ResourceChange> {
    let (ChangeValues::Pair(before), ChangeValues::Pair(after)) = (&old.values, &new.values) else {
        return None;
    };
    let sides = SideSpans {
        old: Some(before.old?),
        new: Some(after.new?),
        unknown: after.unknown,
        ..SideSpans::default()
    };
    Some(ResourceChange {
        values: ChangeValues::Pair(sides),
        stated: Some(Stated::of(Action::Update)),
        replace_paths: Vec::new(),
        changed_paths: None,
        secrets: [&old.secrets[..], &new.secrets].concat(),
        hidden_paths: [&old.hidden_paths[..], &new.hidden_paths].concat(),
        ..new.clone()
    })
}

/// Whether the old value is an identifier that every new object gets anew.
fn is_generated(row: &DiffRow, old: &ResourceChange, new: &ResourceChange) -> bool {
    let text = row.old.as_ref().and_then(|value| value.text.as_deref()).map(|json| json.trim_matches('"'));
    let is_construct_path = text.is_some() && text == old.construct_path.as_deref();
    // An address that is updated in place still shows the identifier of the object that it holds now.
    let is_occupied = new.stated_action() == Some(Action::Update);
    let is_identifier = ATTRIBUTES.identities.contains(&row.path) && (row.new.is_none() || is_occupied);
    is_construct_path || is_identifier
}
