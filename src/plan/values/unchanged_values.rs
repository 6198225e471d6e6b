//! Lists the attributes that a change leaves as they are. Only the live page shows them, so no report has them.

use super::attribute_values::values_of_side;
use crate::plan::ReviewedPlan;
use crate::report::ReviewedResource;
use crate::schema::{AttributeValue, ValueType};
use indexmap::IndexMap;
use json_diff::json;
use json_diff::path::{Path, PathSyntax, Step};

impl ReviewedPlan {
    /// The attributes that are equal on both sides and not null, in input order. A mask on either side applies.
    pub fn unchanged_values(&self, id: u32) -> Vec<AttributeValue> {
        let (Some(change), Some(reviewed)) = (self.changes().get(id as usize), self.resource(id)) else {
            return Vec::new();
        };
        if reviewed.has_three_sides() || reviewed.documents.lifecycle().is_some() {
            return Vec::new();
        }

        let [old_values, new_values] = [false, true].map(|is_new| values_of_side(change, &reviewed, is_new));
        let old_indexes: IndexMap<String, usize> =
            old_values.iter().enumerate().map(|(index, old)| (old.path.clone(), index)).collect();

        let mut unchanged = Vec::new();
        for new in &new_values {
            let Some(old) = old_indexes.get(&new.path).map(|index| &old_values[*index]) else { continue };
            if is_unchanged(&reviewed, old, new) {
                unchanged.push(more_masked(old, new));
            }
        }
        unchanged
    }
}

fn is_unchanged(reviewed: &ReviewedResource, old: &AttributeValue, new: &AttributeValue) -> bool {
    if new.value.r#type == ValueType::Unknown {
        return false;
    }
    if let (Some(old), Some(new)) = (&old.value.text, &new.value.text) {
        return json::are_same(old.as_bytes(), new.as_bytes());
    }

    // A masked value has no text to compare, and the input itself may have only a placeholder for it.
    let Ok(path) = Path::parse(&new.path, PathSyntax::Own) else { return false };
    !reviewed.differences().iter().any(|difference| may_overlap(&difference.path, &path))
}

/// Whether one path may contain the other. Indexes are ignored, because a list's elements may be paired in any order.
fn may_overlap(a: &Path, b: &Path) -> bool {
    let [a, b] = [a, b].map(|path| path.0.iter().filter(|step| matches!(step, Step::Key(_))));
    a.zip(b).all(|(a, b)| a == b)
}

fn more_masked(old: &AttributeValue, new: &AttributeValue) -> AttributeValue {
    let mut shown = if old.value.masked.is_some() { old.clone() } else { new.clone() };
    if old.value.redacted_text != new.value.redacted_text {
        shown.value.redacted_text = None;
    }
    shown
}
