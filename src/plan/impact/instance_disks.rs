//! Derives the disk settings of an instance that lists its root volume and its data disks together.

use crate::model::{DiskList, ResourceChange, Settings};
use crate::plan::trace::ResourceValues;
use crate::providers::stateful::is_same_name;
use json_diff::path::{Path, Step};
use resource_diff::syntax::cursor::Cursor;

/// The type, as the catalog names it.
pub const INSTANCE: &str = "AWS:EC2:Instance";

pub fn settings(change: &ResourceChange, values: &ResourceValues, may_omit_disks: bool) -> Settings {
    let old = Cursor::root(&values.documents.old);
    let member = old.members().find(|(key, _)| is_same_name(key, "block_device_mappings"));
    let is_sensitive = member.as_ref().is_some_and(|(key, list)| {
        let (document, node) = list.location();
        values.is_sensitive(document, node, &Path(vec![Step::Key(key.clone())]))
    });

    (change.tool.disk_settings)(DiskList {
        value: member.map(|(_, list)| list),
        is_sensitive,
        may_omit_disks,
    })
}
