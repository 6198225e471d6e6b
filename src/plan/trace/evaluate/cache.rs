//! Keeps evaluated resources, so that later stages do not parse and compare them again.
//!
//! A cache belongs to one review, and so to one set of rules. A resource enters it before the secrets of the other resources are
//! known. Only its documents are available until [`ResourceCache::read`] has given it those secrets.

use super::resource;
use crate::model::Plan;
use crate::plan::trace::id::ChangeId;
use crate::resource::{Documents, ReviewedResource};
use json_diff::json::Limits;
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;

/// The limit on the total size of the cached resources' JSON, across all stacks. A resource that does not
/// fit is evaluated again each time it is read.
const MAX_BYTES: usize = 4_000_000;

/// Even a resource without values takes memory.
const BYTES_PER_RESOURCE: usize = 500;

/// The bytes that are in use. Its clones share them.
#[derive(Clone, Default)]
pub struct CacheBudget(Rc<Cell<usize>>);

impl CacheBudget {
    /// Returns false if the bytes do not fit.
    fn spend(&self, bytes: usize) -> bool {
        let total = self.0.get() + bytes;
        if total > MAX_BYTES {
            return false;
        }
        self.0.set(total);
        true
    }
}

#[derive(Default)]
pub struct ResourceCache {
    budget: CacheBudget,
    unread: BTreeMap<ChangeId, Rc<ReviewedResource>>,
    read: BTreeMap<ChangeId, Rc<ReviewedResource>>,
    /// The last one beyond the budget, because its findings, groups and details are usually read together.
    last_read: Option<(ChangeId, Rc<ReviewedResource>)>,
}

impl ResourceCache {
    pub fn new(budget: &CacheBudget) -> ResourceCache {
        ResourceCache { budget: budget.clone(), ..ResourceCache::default() }
    }

    /// Replaces any earlier evaluation of the resource.
    pub fn keep(&mut self, id: ChangeId, reviewed: Option<ReviewedResource>) {
        let was_kept = self.unread.remove(&id).is_some();
        let Some(reviewed) = reviewed else { return };

        let Documents { old, new, .. } = &reviewed.documents;
        let bytes = old.bytes(old.root()).len() + new.bytes(new.root()).len() + BYTES_PER_RESOURCE;
        if was_kept || self.budget.spend(bytes) {
            self.unread.insert(id, Rc::new(reviewed));
        }
    }

    /// `in_plan` prepares a resource for display when it is first read.
    pub fn read(
        &mut self,
        id: ChangeId,
        in_plan: impl FnOnce(ReviewedResource) -> ReviewedResource,
    ) -> Option<Rc<ReviewedResource>> {
        if let Some(evaluated) = self.unread.remove(&id).and_then(Rc::into_inner) {
            self.read.insert(id, Rc::new(in_plan(evaluated)));
        }
        self.already_read(id).cloned()
    }

    fn documents(&self, id: ChangeId) -> Option<Documents> {
        let reviewed = self.already_read(id).or_else(|| self.unread.get(&id))?;
        Some(reviewed.documents.clone())
    }

    pub fn set_last_read(&mut self, id: ChangeId, reviewed: &Rc<ReviewedResource>) {
        self.last_read = Some((id, Rc::clone(reviewed)));
    }

    pub fn release(&mut self, id: ChangeId) {
        self.unread.remove(&id);
        self.read.remove(&id);
    }

    fn already_read(&self, id: ChangeId) -> Option<&Rc<ReviewedResource>> {
        match &self.last_read {
            Some((last, reviewed)) if *last == id => Some(reviewed),
            _ => self.read.get(&id),
        }
    }
}

/// The parsed values of a plan's resources.
#[derive(Clone, Copy)]
pub struct PlanDocuments<'p> {
    pub plan: &'p Plan,
    pub limits: Limits,
    pub cache: &'p RefCell<ResourceCache>,
}

impl PlanDocuments<'_> {
    /// Parses a resource's values only if its evaluation is not cached. `None` if they are unreadable.
    pub fn of(&self, id: ChangeId) -> Option<Documents> {
        let cached = self.cache.borrow().documents(id);
        cached.or_else(|| resource::documents(self.plan, &self.plan.changes[id], self.limits).ok())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_stacks_of_a_review_share_one_budget() {
        let budget = CacheBudget::default();
        let (first, second) = (ResourceCache::new(&budget), ResourceCache::new(&budget));
        assert!(first.budget.spend(MAX_BYTES - 10));
        assert!(!second.budget.spend(11));
        assert!(second.budget.spend(10));
    }
}
