//! Compares an object with the one that takes its place under another address, key or index.

use super::rows::{mark_computed_blocks, mark_rows};
use super::swap_rows::complete_swap;
use crate::model::{ATTRIBUTES, ChangeValues, PulumiDetails, ResourceChange, SideSpans, Truth};
use crate::plan::trace::ReviewedPlan;
use crate::plan::trace::evaluate::resource::DependencyEffects;
use crate::plan::trace::id::ChangeId;
use crate::plan::trace::renames::without_last_key;
use crate::plan::trace::values::attribute_values::values_of_side;
use crate::resource::{AssessedDifference, ReviewedResource, RowFacts};
use crate::schema::{
    Action, AttributeOrigin, AttributeValue, ChangeKind, CounterpartRelation, DiffRow, PlanCauseKind, Stated,
};
use json_diff::path::{Path, PathSyntax};
use json_diff::sort::Gather;
use resource_diff::syntax::cursor::Cursor;
use std::collections::BTreeMap;

impl ReviewedPlan {
    /// The resource that continues this one after a rename, a shift or a new key.
    pub fn successor(&self, index: ChangeId) -> Option<ChangeId> {
        self.diffs.successors.get_or_init(|| self.find_successors()).get(&index).copied()
    }

    /// The diff between a resource's old values and those planned for its successor, if it has one.
    pub fn successor_rows(&self, index: ChangeId) -> Option<Vec<DiffRow>> {
        let is_removed = self.has(index) && matches!(self.happens(index), Action::Delete | Action::Forget);
        let paired = if is_removed { self.paired_change(index) } else { None };
        let successor = match paired {
            Some(paired) => paired.index,
            None => self.successor(index)?,
        };
        let (old, new) = (&self.changes()[index], &self.changes()[successor]);
        let change = as_update(old, new)?;

        let reviewed = self.inputs.review_change(&change, &DependencyEffects::default()).ok()?;

        // Drop a top-level attribute that only one side has, if that proves no edit: plan text hides
        // different attributes of each instance, and another resource type has different attributes.
        let is_excerpt = old.has_elided_values() && old.stated_action() != Some(Action::Delete);
        let mut differences = reviewed.assess_differences();
        differences.retain(|difference| {
            let is_attribute = difference.path.0.len() == 1;
            let is_incomparable = match difference.kind {
                ChangeKind::Add => is_excerpt,
                ChangeKind::Delete => {
                    is_excerpt
                        || old.r#type != new.r#type
                        || self.hides_attribute(successor, &difference.path.first_name())
                }
                _ => false,
            };
            !(is_attribute && is_incomparable)
        });

        // Most unknown values only refer to another new object, so they count as computed. Still show one in
        // place of a JSON document or in an argument of a swap, since either may have been edited.
        let is_swap = match paired {
            Some(paired) => paired.relation == CounterpartRelation::Swap,
            None => self.is_other_instance(index, successor),
        };
        let is_computed = |difference: &AssessedDifference| {
            if is_swap && is_argument(&difference.path, new, &reviewed) {
                return false;
            }
            if !is_swap && self.may_force_after_move(index, new, &difference.path, &reviewed) {
                return false;
            }

            let old = &reviewed.documents.old;
            let was_document =
                difference.path.find(old).is_some_and(|node| Cursor::at(old, node).holds_json_object());
            !was_document || difference.consequence.is_some()
        };
        let mut rows = reviewed
            .rows(&differences, RowFacts { is_computed: &is_computed, is_open: &|_| false, states: None });
        mark_rows(old, &mut rows);
        mark_computed_blocks(new, &reviewed, &mut rows);
        for row in &mut rows {
            row.findings.clear();
            row.forces_replace = false;
            row.computed |= is_generated(row, old, new) || is_read_only(row, &reviewed);
        }

        if is_swap {
            let [before, after] = [false, true].map(|is_new| values_of_side(&change, &reviewed, is_new));
            return Some(complete_swap(rows, &with_origins(before, &self.attribute_values(index)), after));
        }
        Some(rows)
    }

    /// Whether an unknown value may replace the object at its new address, in a plan that does not show where the value comes from.
    fn may_force_after_move(
        &self,
        index: ChangeId,
        successor: &ResourceChange,
        path: &Path,
        reviewed: &ReviewedResource,
    ) -> bool {
        if !successor.tool.plans_state || successor.written.is_some() {
            return false;
        }

        let is_kept = |id| self.moves().effect(id).is_some_and(|effect| effect.is_avoided);
        if let Some(facts) = &reviewed.type_facts {
            return facts.is_forcing_argument(path) && !is_kept(index);
        }

        let name = path.first_name();
        let is_output = ATTRIBUTES.identities.contains(&name)
            || ATTRIBUTES.derived.contains_key(&name)
            || (ATTRIBUTES.is_local(&successor.r#type) && !ATTRIBUTES.triggers.contains(&name));
        let has_kept_source =
            self.held_ids(index).iter().any(|held| held.property == name && is_kept(held.owner));
        !is_output && !has_kept_source && reviewed.documents.old_side().is_zero(path) == Truth::No
    }

    /// Whether a created instance of the same resource has another key, and no move keeps the old object. They may be unrelated.
    fn is_other_instance(&self, deleted: ChangeId, created: ChangeId) -> bool {
        let [old, new] = [deleted, created].map(|id| &self.changes()[id].address);
        self.happens(deleted) == Action::Delete
            && self.happens(created) == Action::Create
            && without_last_key(old) == without_last_key(new)
            && self.by_counterpart(deleted, Action::Delete).is_none()
    }

    fn find_successors(&self) -> BTreeMap<ChangeId, ChangeId> {
        let mut successors = BTreeMap::new();
        for cause in self.causes() {
            let forced = cause.forces.iter().copied().map(ChangeId::from);
            if matches!(cause.kind, PlanCauseKind::Removal | PlanCauseKind::Reorder) {
                successors
                    .extend(forced.filter_map(|id| Some((id, self.matching().destination[id]?.change))));
                continue;
            }

            let deleted = forced.filter(|id| self.happens(*id) == Action::Delete);
            successors.extend(deleted.zip(cause.creates.iter().copied().map(ChangeId::from)));
            for element in &cause.shifted {
                successors.insert(element.from.into(), element.to.into());
            }
        }
        successors
    }
}

/// The old values with the masks of both resources, and the origins that they have in the deletion.
fn with_origins(mut values: Vec<AttributeValue>, of_deletion: &[AttributeValue]) -> Vec<AttributeValue> {
    let origins: BTreeMap<&str, AttributeOrigin> =
        of_deletion.iter().map(|each| (&*each.path, each.origin)).gather();
    for each in &mut values {
        each.origin = origins.get(&*each.path).copied().unwrap_or(each.origin);
    }
    values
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
        // A secret may have another list index in the other resource, so mask every index.
        secrets: old.secrets.iter().chain(&new.secrets).map(Path::with_wildcards).collect(),
        pulumi: PulumiDetails {
            undisplayed_paths: [&old.pulumi.undisplayed_paths[..], &new.pulumi.undisplayed_paths].concat(),
            ..new.pulumi.clone()
        },
        ..new.clone()
    })
}

/// Whether the configuration sets the attribute that a path is in.
fn is_argument(path: &Path, change: &ResourceChange, reviewed: &ReviewedResource) -> bool {
    match &change.configured {
        Some(names) => names.contains(&path.first_name()),
        None => reviewed.type_facts.as_ref().is_some_and(|facts| facts.is_required(path)),
    }
}

/// The provider sets such a value for each object, so it is nobody's edit.
fn is_read_only(row: &DiffRow, reviewed: &ReviewedResource) -> bool {
    let Some(facts) = &reviewed.type_facts else { return false };
    Path::parse(&row.path, PathSyntax::Own).is_ok_and(|path| facts.is_read_only(&path))
}

/// Whether the old value is an identifier that every new object gets anew.
fn is_generated(row: &DiffRow, old: &ResourceChange, new: &ResourceChange) -> bool {
    let text = row.old.as_ref().and_then(|value| value.text.as_deref()).map(|json| json.trim_matches('"'));
    let is_construct_path = text.is_some() && text == old.cloudformation.construct_path.as_deref();
    // If the successor is updated in place, its planned ID is that of the object now at its address, so a
    // different ID is no edit.
    let is_occupied = new.stated_action() == Some(Action::Update);
    let is_identifier = ATTRIBUTES.identities.contains(&row.path) && (row.new.is_none() || is_occupied);
    is_construct_path || is_identifier
}
