//! Pairs the resources that are compared although no move would keep the object.

use super::caches::{Counterparts, PairedChange};
use super::swaps::find_swaps;
use crate::plan::trace::ReviewedPlan;
use crate::plan::trace::id::{ChangeId, with_ids};
use crate::schema::CounterpartRelation;

impl ReviewedPlan {
    /// The other half of a new revision, a new upload or a swap.
    pub fn other_half(&self, id: ChangeId) -> Option<(ChangeId, CounterpartRelation)> {
        self.paired_change(id).map(|PairedChange { index, relation }| (index, relation))
    }

    pub(super) fn paired_change(&self, index: ChangeId) -> Option<PairedChange> {
        self.diffs.counterparts.get_or_init(|| self.find_counterparts()).get(&index).copied()
    }

    fn find_counterparts(&self) -> Counterparts {
        let mut found = Counterparts::default();
        for (old, change) in with_ids(self.changes()) {
            if let Some(new) = change.next_version {
                add_pair(&mut found, old, ChangeId::at(new), CounterpartRelation::Revision);
            } else if let Some(relation) = self.routine_replacement(old) {
                add_pair(&mut found, old, old, relation);
            }
        }

        for [old, new] in find_swaps(self, &|index| found.contains_key(&index)) {
            add_pair(&mut found, old, new, CounterpartRelation::Swap);
        }
        found
    }
}

fn add_pair(found: &mut Counterparts, old: ChangeId, new: ChangeId, relation: CounterpartRelation) {
    found.insert(old, PairedChange { index: new, relation });
    found.insert(new, PairedChange { index: old, relation });
}
