//! Lists the attributes that a change leaves as they are. Only the live page shows them, so no report has them.

use crate::model::{HIDDEN, ResourceChange};
use crate::plan::trace::ReviewedPlan;
use crate::plan::trace::id::ChangeId;
use crate::plan::trace::values::attribute_values::values_of_side;
use crate::resource::ReviewedResource;
use crate::schema::{AttributeValue, DiffRow, ValueType};
use indexmap::IndexMap;
use json_diff::json;
use json_diff::path::{Path, PathSyntax};
use std::collections::BTreeSet;

impl ReviewedPlan {
    /// The attributes that are equal on both sides and not null, in input order. A mask on either side applies.
    pub fn unchanged_values(&self, id: ChangeId) -> Vec<AttributeValue> {
        let (Some(change), Some(reviewed)) = (self.change(id), self.resource(id)) else {
            return Vec::new();
        };
        if reviewed.has_three_sides() || reviewed.documents.lifecycle().is_some() {
            return Vec::new();
        }

        let [old_values, new_values] = [false, true].map(|is_new| values_of_side(change, &reviewed, is_new));
        let old_indexes: IndexMap<String, usize> =
            old_values.iter().enumerate().map(|(index, old)| (old.path.clone(), index)).collect();
        let changed = ChangedPaths::new(change, &self.rows(id));

        let mut unchanged = Vec::new();
        for new in &new_values {
            let Some(old) = old_indexes.get(&new.path).map(|index| &old_values[*index]) else { continue };
            let Ok(path) = Path::parse(&new.path, PathSyntax::Own) else { continue };

            if !changed.overlap(&path)
                && is_stated(change, &reviewed, &path, new)
                && are_equal(&reviewed, &path, old, new)
            {
                unchanged.push(more_masked(old, new));
            }
        }
        unchanged
    }
}

/// The paths of a diff. Equal text does not rule out a change: an inserted element may resemble the one that it displaces.
#[derive(Default)]
struct ChangedPaths {
    paths: BTreeSet<String>,
    ancestors: BTreeSet<String>,
}

impl ChangedPaths {
    fn new(change: &ResourceChange, rows: &[DiffRow]) -> ChangedPaths {
        let mut changed = ChangedPaths::default();
        for path in rows.iter().filter_map(|row| Path::parse(&row.path, PathSyntax::Own).ok()) {
            changed.add(&path);
        }
        for (path, _) in &change.printed.valueless_changes {
            changed.add(path);
        }
        changed
    }

    fn add(&mut self, path: &Path) {
        self.paths.insert(path.to_string());
        for ancestor in prefixes(path) {
            self.ancestors.insert(ancestor.to_string());
        }
    }

    fn overlap(&self, path: &Path) -> bool {
        self.ancestors.contains(&path.to_string())
            || prefixes(path).any(|prefix| self.paths.contains(&prefix.to_string()))
    }
}

/// From the root to the path itself.
fn prefixes(path: &Path) -> impl Iterator<Item = Path> {
    (0..=path.0.len()).map(|length| Path(path.0[..length].to_vec()))
}

/// Whether the input has the whole value, and its place. Plan text omits list elements, and the indexes of blocks.
fn is_stated(
    change: &ResourceChange,
    reviewed: &ReviewedResource,
    path: &Path,
    attribute: &AttributeValue,
) -> bool {
    if attribute.value.r#type == ValueType::Unknown {
        return false;
    }
    if !change.has_elided_values() {
        return true;
    }

    let is_marker = path.keys().any(|key| key == HIDDEN);
    let is_partial = attribute.value.is_excerpt.is_some() || change.printed.inexact_paths.contains(path);
    let lacks_index = prefixes(path).any(|list| reviewed.omits_indexes(&list));

    !is_marker && !is_partial && !lacks_index
}

fn are_equal(reviewed: &ReviewedResource, path: &Path, old: &AttributeValue, new: &AttributeValue) -> bool {
    if let (Some(old), Some(new)) = (&old.value.text, &new.value.text) {
        return json::are_same(old.as_bytes(), new.as_bytes());
    }

    // A masked value has no text, so compare the raw JSON. The lack of a reported difference would not prove
    // equality, because a rule may ignore one.
    let documents = [&reviewed.documents.old, &reviewed.documents.new];
    let [Some(old), Some(new)] = documents.map(|document| Some(document.raw(path.find(document)?))) else {
        return false;
    };
    json::are_same(old.as_bytes(), new.as_bytes())
}

fn more_masked(old: &AttributeValue, new: &AttributeValue) -> AttributeValue {
    let mut shown = if old.value.masked.is_some() { old.clone() } else { new.clone() };
    if old.value.redacted_text != new.value.redacted_text {
        shown.value.redacted_text = None;
    }
    shown
}
