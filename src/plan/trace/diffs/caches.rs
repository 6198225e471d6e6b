//! The pairs of resources that are compared with each other. Each table is built on first use.

use crate::plan::trace::id::ChangeId;
use crate::schema::CounterpartRelation;
use std::cell::OnceCell;
use std::collections::BTreeMap;

#[derive(Default)]
pub struct DiffCaches {
    /// The resource that takes another's place after a rename, a shift or a new key.
    pub(super) successors: OnceCell<BTreeMap<ChangeId, ChangeId>>,
    pub(super) counterparts: OnceCell<Counterparts>,
}

/// Both halves of each revision and swap.
pub type Counterparts = BTreeMap<ChangeId, PairedChange>;

#[derive(Clone, Copy)]
pub struct PairedChange {
    pub index: ChangeId,
    pub relation: CounterpartRelation,
}
