//! A list or a string with the results of its trials.

use super::blend::{Blend, RowSet, UNSHOWN, blend};
use super::difference::PairDifference;
use crate::schema::{Action, DiffRow};
use json_diff::path::covers;
use resource_diff::decide::SiteContext;

#[derive(Clone)]
pub struct TriedValue<'r> {
    pub(super) context: SiteContext<'r>,
    pub(super) rows: Vec<&'r DiffRow>,
    /// For each row, the action if nothing else changed.
    pub(super) actions: Vec<Action>,
}

impl<'r> TriedValue<'r> {
    pub fn rows(&self) -> impl Iterator<Item = (&'r DiffRow, Action)> {
        self.rows.iter().copied().zip(self.actions.iter().copied())
    }

    /// The JSON of the new value with some rows undone.
    pub fn without(&self, is_undone: &dyn Fn(&DiffRow, Action) -> bool) -> String {
        let kept = self.rows().enumerate().filter(|(_, (row, action))| !is_undone(row, *action));
        self.with_only(kept.fold(UNSHOWN, |set, (index, _)| set | 1 << index)).json
    }

    pub(super) fn with_only(&self, chosen: RowSet) -> Blend {
        blend(self.context.sides(), &self.context.path(), &self.rows, chosen)
    }

    /// Whether a forcing row shows this difference. In a list that the rows pair again, any of them may.
    pub(super) fn blames(&self, difference: &PairDifference) -> bool {
        let path = difference.assessed.path.to_string();
        let mut forcing = self.rows().filter(|(_, action)| *action == Action::Replace);
        forcing.any(|(row, _)| match &row.within {
            Some(value) => covers(&path, &row.path) || (difference.forces_as_written && covers(value, &path)),
            None => row.path == path,
        })
    }
}
