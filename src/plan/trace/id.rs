//! Identifies a change within its plan.

use crate::secrets::{Redact, Redaction};
use std::ops::{Index, IndexMut};

/// The position of a change in its plan. It indexes every table that has one entry for each change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ChangeId(u32);

impl ChangeId {
    pub fn at(position: usize) -> ChangeId {
        ChangeId(position as u32)
    }

    pub fn position(self) -> usize {
        self.0 as usize
    }

    /// The IDs of a plan with `count` changes.
    pub fn all(count: usize) -> impl DoubleEndedIterator<Item = ChangeId> + Clone {
        (0..count).map(ChangeId::at)
    }
}

/// Pairs each entry of a table with its change.
pub fn with_ids<T>(table: &[T]) -> impl DoubleEndedIterator<Item = (ChangeId, &T)> + Clone {
    table.iter().enumerate().map(|(position, entry)| (ChangeId::at(position), entry))
}

/// A report stores IDs as numbers.
impl From<u32> for ChangeId {
    fn from(number: u32) -> ChangeId {
        ChangeId(number)
    }
}

impl From<ChangeId> for u32 {
    fn from(id: ChangeId) -> u32 {
        id.0
    }
}

impl<T> Index<ChangeId> for [T] {
    type Output = T;

    fn index(&self, id: ChangeId) -> &T {
        &self[id.position()]
    }
}

impl<T> IndexMut<ChangeId> for [T] {
    fn index_mut(&mut self, id: ChangeId) -> &mut T {
        &mut self[id.position()]
    }
}

impl<T> Index<ChangeId> for Vec<T> {
    type Output = T;

    fn index(&self, id: ChangeId) -> &T {
        &self[id.position()]
    }
}

impl<T> IndexMut<ChangeId> for Vec<T> {
    fn index_mut(&mut self, id: ChangeId) -> &mut T {
        &mut self[id.position()]
    }
}

impl Redact for ChangeId {
    fn redact(&mut self, _: &Redaction) {}
}
