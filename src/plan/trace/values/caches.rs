//! Lookup tables over the values of a whole plan. Each is built on first use.

use crate::plan::trace::id::ChangeId;
use crate::schema::EditSource;
use std::cell::{OnceCell, RefCell};
use std::collections::{BTreeMap, BTreeSet};

/// Maps each change that destroys a shared object to another change that holds it.
pub type SharedObjects = BTreeMap<ChangeId, ChangeId>;

/// Changes by their stack and by each name that refers to them.
pub type NameIndex = BTreeMap<(usize, String), Vec<ChangeId>>;

/// By stack and module argument, the attributes that only that argument supplies.
pub type ArgumentUses = BTreeMap<(usize, EditSource), SuppliedAttributes>;

#[derive(Default)]
pub struct SuppliedAttributes {
    /// Each with its resource.
    pub attributes: Vec<(ChangeId, String)>,
    pub unchanged_values: OnceCell<Vec<String>>,
}

#[derive(Default)]
pub struct ValueCaches {
    pub(super) argument_uses: OnceCell<ArgumentUses>,
    /// The cloud IDs of the destroyed objects, sorted.
    pub(super) lost_ids: OnceCell<Vec<(String, ChangeId)>>,
    pub(super) shared_objects: OnceCell<SharedObjects>,
    pub(super) parts: PartIndexes,
    /// The removed objects whose users switch to a new, empty one.
    pub(super) superseded: OnceCell<BTreeSet<ChangeId>>,
}

/// Relates parts, such as rules and attachments, to their parents.
#[derive(Default)]
pub(super) struct PartIndexes {
    pub created: OnceCell<NameIndex>,
    pub destroyed: OnceCell<NameIndex>,
    /// The buckets that stay.
    pub buckets: OnceCell<NameIndex>,
    /// For each folded type that gets new objects, whether all of them are creations rather than replacements.
    pub new_types: OnceCell<BTreeMap<String, bool>>,
    pub rewritten: OnceCell<BTreeSet<ChangeId>>,
    /// The addresses to which updated and replaced resources refer.
    pub used_by_existing: OnceCell<BTreeSet<String>>,
    pub attaches_to_existing: OnceCell<bool>,
    /// For each type, its deleted resources by what they apply to.
    pub deleted_by_identity: RefCell<BTreeMap<String, BTreeMap<Vec<String>, ChangeId>>>,
}
