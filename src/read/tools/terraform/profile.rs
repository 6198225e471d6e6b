//! The semantics of Terraform and `OpenTofu`.

use crate::model::{ConfigSyntax, ToolProfile};
use crate::read::tools::cloudformation::types::spelled_disks;
use crate::schema::{Event, Tool};

pub static PROFILE: ToolProfile = ToolProfile {
    info: Tool { id: "terraform", cli: Some("terraform"), applies_plan: true, ..ToolProfile::DEFAULT.info },
    syntax: ConfigSyntax::Blocks,
    reasons: &[
        ("delete_because_no_resource_config", Event::Removed),
        ("delete_because_no_module", Event::Removed),
        ("delete_because_no_move_target", Event::Removed),
        ("delete_because_wrong_repetition", Event::Repetition),
        ("delete_because_count_index", Event::CountIndex),
        ("delete_because_each_key", Event::EachKey),
        ("delete_because_enabled_false", Event::Disabled),
    ],
    retention_reason: Some("forget"),
    late_read_reason: Some("read_because_dependency_pending"),
    plans_state: true,
    cascades_silently: false,
    triggers_by_resource: true,
    disk_settings: spelled_disks::settings,
    ..ToolProfile::DEFAULT
};

/// The address of a fragment that names no resource.
pub const UNKNOWN_ADDRESS: &str = "(unknown resource)";
