//! Pairs the resources that are compared although no move would keep the object.

use super::swaps::find_swaps;
use crate::plan::ReviewedPlan;
use crate::schema::{Counterpart, CounterpartRelation};
use std::collections::BTreeMap;

/// Both halves of each pair, by change index.
#[derive(Default)]
pub struct Counterparts(BTreeMap<usize, PairedChange>);

#[derive(Clone, Copy)]
pub struct PairedChange {
    pub index: usize,
    pub relation: CounterpartRelation,
}

impl Counterparts {
    fn insert(&mut self, old: usize, new: usize, relation: CounterpartRelation) {
        self.0.insert(old, PairedChange { index: new, relation });
        self.0.insert(new, PairedChange { index: old, relation });
    }
}

impl ReviewedPlan {
    pub fn counterpart(&self, id: u32) -> Option<Counterpart> {
        let PairedChange { index, relation } = self.paired_change(id as usize)?;
        Some(Counterpart { address: self.changes()[index].address.clone(), relation })
    }

    pub(super) fn paired_change(&self, index: usize) -> Option<PairedChange> {
        self.counterparts.get_or_init(|| self.find_counterparts()).0.get(&index).copied()
    }

    fn find_counterparts(&self) -> Counterparts {
        let mut found = Counterparts::default();
        for (old, change) in self.changes().iter().enumerate() {
            if let Some(new) = change.next_revision {
                found.insert(old, new, CounterpartRelation::Revision);
            }
        }

        for [old, new] in find_swaps(self, &|index| found.0.contains_key(&index)) {
            found.insert(old, new, CounterpartRelation::Swap);
        }
        found
    }
}
