//! The semantics of custom resource lists.

use crate::model::{ReferenceDetail, ToolProfile};
use crate::read::tools::cloudformation::types::{access, marks, spelled_disks};
use crate::read::tools::pulumi::urn;
use crate::schema::TemplateForm;

pub static PROFILE: ToolProfile = ToolProfile {
    // A list may name its resources by URN.
    parse_address: urn::place,
    computed_parts: urn::computed_parts,
    is_default_provider: urn::is_default_provider,
    references: ReferenceDetail::Resource,
    cascades_silently: false,
    borrows_types: true,
    has_providers: false,
    lists_own_resources: true,
    template_form: |name| is_template_type(name).then_some(TemplateForm::Listed),
    mark_row: |name, row| if is_template_type(name) { marks::mark_row(name, row) } else { None },
    access_role: access::access_role,
    disk_settings: spelled_disks::settings,
    ..ToolProfile::DEFAULT
};

pub fn is_template_type(name: &str) -> bool {
    name.starts_with("AWS::") || name.starts_with("Custom::")
}
