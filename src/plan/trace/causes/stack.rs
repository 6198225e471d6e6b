//! The resources of one stack, in the order of their addresses.

use crate::model::{ResourceChange, Section};
use crate::plan::trace::id::{ChangeId, with_ids};
use crate::plan::trace::{CausalAttribute, ReviewedPlan};
use crate::schema::Action;
use std::collections::BTreeMap;
use std::ops::{Index, IndexMut};

/// The place of a resource in [`StackChanges`]. It indexes any list that has one item for each resource.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct StackPosition(pub u32);

impl<T> Index<StackPosition> for [T] {
    type Output = T;

    fn index(&self, at: StackPosition) -> &T {
        &self[at.0 as usize]
    }
}

impl<T> IndexMut<StackPosition> for [T] {
    fn index_mut(&mut self, at: StackPosition) -> &mut T {
        &mut self[at.0 as usize]
    }
}

/// Resources by an address, or by a part of one.
pub type PositionIndex = BTreeMap<String, Vec<StackPosition>>;

/// The planned resources of one stack, sorted by address.
pub struct StackChanges<'p> {
    pub plan: &'p ReviewedPlan,
    /// The change index at each position.
    pub order: Box<[ChangeId]>,
    /// Deposed objects come last.
    by_address: PositionIndex,
}

impl<'p> StackChanges<'p> {
    pub fn all(plan: &'p ReviewedPlan) -> Vec<StackChanges<'p>> {
        let mut stacks = vec![BTreeMap::<String, Vec<ChangeId>>::new(); plan.inputs.plan.stacks.len()];
        for (index, change) in with_ids(plan.changes()) {
            if change.section == Section::Planned && change.terraform.deferred.is_none() {
                let all = stacks[change.stack].entry(change.address.clone()).or_default();
                all.insert(if change.deposed.is_none() { 0 } else { all.len() }, index);
            }
        }
        stacks.into_iter().map(|indexes| StackChanges::new(plan, indexes)).collect()
    }

    fn new(plan: &'p ReviewedPlan, indexes: BTreeMap<String, Vec<ChangeId>>) -> StackChanges<'p> {
        let (mut order, mut by_address) = (Vec::new(), PositionIndex::new());
        for (address, indexes) in indexes {
            by_address
                .insert(address, (order.len() as u32..).take(indexes.len()).map(StackPosition).collect());
            order.extend(indexes);
        }
        StackChanges { plan, order: order.into(), by_address }
    }

    pub fn positions(&self) -> impl Iterator<Item = StackPosition> + use<> {
        (0..self.order.len() as u32).map(StackPosition)
    }

    pub fn with_action(&self, action: Action) -> impl Iterator<Item = StackPosition> {
        self.positions().filter(move |at| self.action(*at) == action)
    }

    /// A list with a default value for each resource.
    pub fn table<T: Default>(&self) -> Box<[T]> {
        self.positions().map(|_| T::default()).collect()
    }

    pub fn change(&self, at: StackPosition) -> &'p ResourceChange {
        &self.plan.changes()[self.order[at]]
    }

    pub fn action(&self, at: StackPosition) -> Action {
        self.plan.happens(self.order[at])
    }

    pub fn causal_attributes(&self, at: StackPosition) -> &[CausalAttribute] {
        self.plan.causal_attributes(self.order[at])
    }

    pub fn find(&self, address: &str) -> Option<StackPosition> {
        self.by_address.get(address)?.first().copied()
    }

    /// The position of a change, or of the current object at its address.
    pub fn position(&self, index: ChangeId) -> Option<StackPosition> {
        self.find(&self.plan.changes()[index].address)
    }
}
