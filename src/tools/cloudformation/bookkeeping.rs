//! Recognizes the values of a created or destroyed resource that say nothing about it.

use super::transition::{DELETION_POLICY, REPLACE_POLICY};
use crate::syntax::cursor::Cursor;
use json_diff::path::Path;

/// Whether the CDK writes this key of `Metadata` for its own use.
pub fn is_cdk_metadata(key: &str) -> bool {
    key.starts_with("aws:asset:") || key.starts_with("aws:cdk:")
}

/// `resource` has the properties and the attributes of the resource with the logical ID `address`.
pub fn is_bookkeeping(address: &str, resource: Cursor, path: &Path) -> bool {
    let (document, root) = resource.location();
    let Some(value) = path.find_in(document, root).map(|node| Cursor::at(document, node)) else {
        return false;
    };

    let keys: Vec<&str> = path.keys().collect();
    match keys[..] {
        ["Metadata", key, ..] => is_cdk_metadata(key),
        ["DependsOn"] => true,
        [REPLACE_POLICY] => resource.get(DELETION_POLICY).is_some_and(|other| other.json() == value.json()),
        [.., policy, "Version"] if policy.contains("Policy") => value.text().as_deref() == Some("2012-10-17"),
        [.., name] => name.ends_with("Name") && value.text().as_deref() == Some(address),
        [] => false,
    }
}
