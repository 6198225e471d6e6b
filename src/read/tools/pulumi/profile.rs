//! The semantics of Pulumi.

use super::urn;
use crate::model::{ConfigSyntax, ReferenceDetail, ToolProfile};
use crate::read::tools::cloudformation::types::spelled_disks;
use crate::schema::{Event, Tool};
use json_diff::kinds::Dialect;

/// The reason of a replacement that has an `import-replacement` step.
pub const IMPORT_REASON: &str = "import";

pub static PROFILE: ToolProfile = ToolProfile {
    info: Tool {
        id: "pulumi",
        cli: Some("pulumi"),
        counts_unchanged: false,
        strict_imports: true,
        names_stacks: true,
        ..ToolProfile::DEFAULT.info
    },
    dialect: Dialect::Pulumi,
    parse_address: urn::place,
    computed_parts: urn::computed_parts,
    syntax: ConfigSyntax::Program,
    references: ReferenceDetail::Property,
    reasons: &[(IMPORT_REASON, Event::Import)],
    diffs_on_apply: true,
    marks_whole_elements: true,
    prints_state_changes: true,
    mark_row: super::marks::mark_row,
    provider_type: Some(urn::PROVIDER_TYPE),
    is_default_provider: urn::is_default_provider,
    provider_targets: &[
        "region",
        "project",
        "zone",
        "location",
        "subscriptionId",
        "tenantId",
        "profile",
        "assumeRole",
        "assumeRoles",
        "kubeconfig",
        "context",
        "cluster",
        "clusterIdentifier",
        "namespace",
        "host",
        "address",
        "endpoint",
        "endpoints",
    ],
    disk_settings: spelled_disks::settings,
    ..ToolProfile::DEFAULT
};
