//! The results and lookup tables of the analysis. Each is built on first use.

use super::analyzed::{CascadeVerdict, ResourceAnalysis};
use crate::plan::trace::id::ChangeId;
use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};

#[derive(Default)]
pub struct AnalysisCaches {
    /// One for each change. They are kept because dependents read them too.
    pub(super) resources: Vec<OnceCell<Box<ResourceAnalysis>>>,
    pub(super) cascade_verdicts: OnceCell<Vec<CascadeVerdict>>,
    /// The data sources that are read during apply.
    pub(super) deferred_reads: OnceCell<Vec<ChangeId>>,
    /// The cloud identifiers of the objects that are deleted.
    pub(super) deleted_identities: OnceCell<BTreeSet<String>>,
    /// The resources whose old IDs force the replacement of others.
    pub(super) forcing_id_owners: OnceCell<BTreeSet<ChangeId>>,
    pub(super) latest_value_followers: OnceCell<BTreeSet<ChangeId>>,
    /// The number of resources that are created, replaced or read.
    pub(super) pending_count: OnceCell<usize>,
    /// Per stack, the number of resources that have any action.
    pub(super) action_counts: OnceCell<Vec<usize>>,
    pub(super) type_indexes: OnceCell<Vec<TypeIndex>>,
    pub(super) setters: OnceCell<Setters>,
    /// One for each change.
    pub(super) waits_for_destruction: OnceCell<Vec<bool>>,
}

/// The resources that set each element of a parent's list, by the element's content, the list and the parent's name.
pub(super) type Setters = BTreeMap<Vec<String>, Vec<ChangeId>>;

/// The resources of one type, among which another owner of a setting is searched for.
pub(super) struct TypeIndex {
    pub name: String,
    pub changes: Vec<ChangeId>,
    pub by_value: OnceCell<BTreeMap<String, Vec<ChangeId>>>,
}

impl AnalysisCaches {
    pub fn new(change_count: usize) -> AnalysisCaches {
        let resources = (0..change_count).map(|_| OnceCell::new()).collect();
        AnalysisCaches { resources, ..AnalysisCaches::default() }
    }

    /// Frees a resource's analysis. It is recomputed if it is read again.
    pub fn release(&mut self, id: ChangeId) {
        if let Some(analysis) = self.resources.get_mut(id.position()) {
            analysis.take();
        }
    }
}
