//! The settings that a tool supplies beside a resource's values.

use resource_diff::syntax::cursor::Cursor;
use std::collections::BTreeMap;

/// Settings by name, each as JSON.
pub type Settings = BTreeMap<String, String>;

/// The prior block device mappings of an instance.
#[derive(Clone, Copy)]
pub struct DiskList<'d> {
    pub value: Option<Cursor<'d>>,
    pub is_sensitive: bool,
    /// Whether the input hides unchanged values, which may be further disks.
    pub may_omit_disks: bool,
}
