//! Relates a planned change to the drift that the plan reports for the same resource.

use crate::model::{ATTRIBUTES, ResourceChange, Section};
use crate::plan::trace::ReviewedPlan;
use crate::plan::trace::id::ChangeId;
use crate::plan::trace::values::known::Values;
use crate::resource::{AssessedDifference, ReviewedResource};
use crate::schema::{Cause, ChangeKind};
use json_diff::json::Document;
use json_diff::path::{Path, Step};
use std::cell::OnceCell;
use std::ops::Deref;
use std::rc::Rc;

pub struct Drift {
    reviewed: Rc<ReviewedResource>,
    differences: Vec<AssessedDifference>,
    recorded: OnceCell<Values>,
}

impl Drift {
    pub fn of(plan: &ReviewedPlan, change: &ResourceChange) -> Option<Drift> {
        let reviewed = plan.resource(plan.drift_of(change)?)?;
        let differences = reviewed.independent(reviewed.differences());
        Some(Drift { recorded: OnceCell::new(), reviewed, differences })
    }

    /// Whether a planned difference reverts the drift. List elements may move, so the whole property is compared too.
    pub fn is_reverted(
        &self,
        difference: &AssessedDifference,
        new: &Document,
        asked: &impl Deref<Target = Values>,
    ) -> bool {
        let (name, path) = (difference.property(), &difference.path);
        let old = &self.reviewed.documents.old;
        if was_default(old, path, &self.reviewed.documents.new) {
            return false;
        }

        let is_as_before =
            || path.find(old).map(|node| old.raw(node)) == path.find(new).map(|node| new.raw(node));
        let recorded = || self.recorded.get_or_init(|| Values::of(old)).get(&name);
        let is_as_recorded = || asked.get(&name).is_some_and(|value| value.fits(recorded()));
        let is_undone =
            || self.differences.iter().any(|other| is_reverse(other, difference)) && is_as_before();
        // The first refresh turns nulls into empty values. Do not count that as drift of the property.
        let has_drifted = self.differences.iter().any(|other| {
            other.path.0.first() == path.0.first()
                && !matches!(other.cause, Cause::Empty | Cause::NullMissing)
        });
        is_undone() || (has_drifted && is_as_recorded())
    }
}

impl ReviewedPlan {
    /// The index of a planned resource's drift entry.
    pub fn drift_of(&self, change: &ResourceChange) -> Option<ChangeId> {
        if change.section != Section::Planned {
            return None;
        }

        let mut at_address = self.inputs.graph.drift_of(change).iter();
        let index = at_address.find(|index| self.changes()[**index].deposed == change.deposed)?;
        Some(*index)
    }
}

/// Whether the refresh only moved an entry out of the provider's defaults, as from `tags_all` into `tags`. The defaults were edited then.
fn was_default(recorded: &Document, path: &Path, refreshed: &Document) -> bool {
    let [Step::Key(name), entry] = &path.0[..] else { return false };
    let Some(value) = path.find(refreshed).map(|node| refreshed.raw(node)) else { return false };
    let mut merged = ATTRIBUTES.derived.iter().filter(|(_, source)| *source == name);
    merged.any(|(merged, _)| {
        let earlier = Path(vec![Step::Key(merged.clone()), entry.clone()]).find(recorded);
        earlier.is_some_and(|node| recorded.raw(node) == value)
    })
}

fn is_reverse(one: &AssessedDifference, other: &AssessedDifference) -> bool {
    use ChangeKind::{Add, Delete, Update};
    one.path == other.path
        && matches!((one.kind, other.kind), (Add, Delete) | (Delete, Add) | (Update, Update))
}
