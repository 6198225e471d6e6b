//! Recognizes the values and declarations that only serve the tool.

use crate::providers::assets::{ASSET_HASH_DIGITS, is_asset_hash};
use crate::read::tools::cloudformation::values::transition::{DELETION_POLICY, Declaration, REPLACE_POLICY};
use crate::read::tools::cloudformation::values::value::Expr;
use json_diff::path::Path;
use resource_diff::syntax::cursor::Cursor;

/// The tables of regional facts that the CDK adds to a stack without a region.
const CDK_MAPPINGS: [&str; 4] = [
    "LatestNodeRuntimeMap",
    "DefaultCrNodeVersionMap",
    "ServiceprincipalMap",
    "AWSCloudFrontPartitionHostedZoneIdMap",
];

/// Whether the CDK writes a declaration for its own use. `sides` are its old and new value.
pub fn is_cdk_declaration(kind: Declaration, name: &str, sides: &[Expr; 2]) -> bool {
    match kind {
        Declaration::Parameter => is_cdk_parameter(name, sides),
        Declaration::Condition => name == "CDKMetadataAvailable",
        Declaration::Rule => name == "CheckBootstrapVersion",
        Declaration::Mapping => CDK_MAPPINGS.contains(&name),
        Declaration::Transform | Declaration::Global => false,
    }
}

fn is_cdk_parameter(name: &str, [old, new]: &[Expr; 2]) -> bool {
    // A changed default, such as another bootstrap qualifier, is the user's decision, so it
    // is not bookkeeping.
    if !old.is_absent() && !new.is_absent() && old.get("Default") != new.get("Default") {
        return false;
    }

    let default = old.get("Default").scalar().or(new.get("Default").scalar());
    let Some(default) = default else {
        let hash = name.strip_prefix("AssetParameters").and_then(|rest| rest.get(..ASSET_HASH_DIGITS));
        let is_from_parent_stack = name.starts_with("referenceto");
        return is_from_parent_stack || hash.is_some_and(is_asset_hash);
    };
    let reads_public_value = name.starts_with("SsmParameterValue") && default.starts_with("/aws/service/");
    reads_public_value || (name == "BootstrapVersion" && default.starts_with("/cdk-bootstrap/"))
}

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
