//! The semantics of `CloudFormation`.

use super::access::access_role;
use super::bookkeeping::is_bookkeeping;
use super::marks::mark_row;
use super::spelled_disks;
use crate::model::{ConfigSyntax, ToolProfile};
use crate::read::tools::cloudformation::values::transition::CONDITION;
use crate::schema::{Event, TemplateForm, Tool};

pub const REMOVED: &str = "removed";
pub const TYPE_CHANGE: &str = "type-change";
/// Precedes the name of a property that only may force replacement.
pub const CONDITIONAL: &str = "conditional:";

pub static PROFILE: ToolProfile = ToolProfile {
    info: Tool {
        id: "cloudformation",
        cli: Some("aws"),
        counts_unchanged: false,
        ..ToolProfile::DEFAULT.info
    },
    syntax: ConfigSyntax::Yaml,
    reasons: &[(REMOVED, Event::Removed), (CONDITION, Event::Condition), (TYPE_CHANGE, Event::TypeChange)],
    cascades_silently: false,
    has_providers: false,
    refers_by_address: true,
    pins_addresses: true,
    compares_configurations: true,
    is_bookkeeping,
    // An empty type name means an output, which has no template form.
    template_form: |name| (!name.is_empty()).then_some(TemplateForm::Declared),
    mark_row,
    access_role,
    public_parameter: Some("{{resolve:ssm:/aws/service/"),
    disk_settings: spelled_disks::settings,
    ..ToolProfile::DEFAULT
};
