//! Everything that generic stages need to know about a tool. They consult the profile, never the format or an address prefix.

use super::address::{Place, instance_keys};
use super::settings::{DiskList, Settings};
use crate::schema::{DiffRow, Event, RowMark, TemplateForm, Tool};
use json_diff::kinds::Dialect;
use json_diff::path::Path;
use resource_diff::syntax::cursor::Cursor;
use std::ops::Range;

#[derive(Debug)]
#[expect(clippy::struct_excessive_bools, reason = "independent properties of a tool")]
pub struct ToolProfile {
    /// The part that reports expose. Use its `id` as a key into data, never to branch.
    pub info: Tool,
    pub dialect: Dialect,
    pub parse_address: fn(&str) -> Place,
    /// The parts of an address that a program computes, in order. Only these can hold a secret.
    pub computed_parts: fn(&str) -> Vec<Range<usize>>,
    pub syntax: ConfigSyntax,
    pub references: ReferenceDetail,
    /// Maps the tool's action reasons to events.
    pub reasons: &'static [(&'static str, Event)],
    /// The action reason of a data source that waits for a dependency.
    pub late_read_reason: Option<&'static str>,
    /// The reason that a report adds to a replacement whose old object survives.
    pub retention_reason: Option<&'static str>,
    /// Whether the new side is the whole planned state, not only the inputs.
    pub plans_state: bool,
    /// Whether the apply diffs again once unknown values are known, which can cancel a replacement.
    pub diffs_on_apply: bool,
    /// Whether its providers may mark every member of an edited list element as changed.
    pub marks_whole_elements: bool,
    /// Whether a replacement can propagate to dependents without a stated reason.
    pub cascades_silently: bool,
    /// Whether its types may be spelled as those of any other tool. They hold the same data, but have none of that tool's defaults.
    pub borrows_types: bool,
    /// Whether a provider stands between the configuration and the service, and may add defaults or rewrite values.
    pub has_providers: bool,
    /// Whether the tool hands over a list of its own resources. It has no outputs or configuration, and rules may decide its actions.
    pub lists_own_resources: bool,
    /// Whether a value refers to a resource by spelling out its address.
    pub refers_by_address: bool,
    /// Whether a rename is fixed by keeping the old address rather than by a move. The reader then finds the renames.
    pub pins_addresses: bool,
    /// Whether a replacement trigger is a resource rather than a value.
    pub triggers_by_resource: bool,
    /// Whether text output lists drift like planned changes, and retained resources like deletions.
    pub prints_state_changes: bool,
    /// Whether it compares two configurations, so that a changed property was edited, and no difference comes from state.
    pub compares_configurations: bool,
    /// Whether a resource of this type has the properties of a template.
    pub template_form: fn(&str) -> Option<TemplateForm>,
    /// Recognizes a row that the tool's way of packaging code causes. It gets the resource's type.
    pub mark_row: fn(&str, &DiffRow) -> Option<RowMark>,
    /// Translates an instance's list of disks to the settings that the data-loss guards read.
    pub disk_settings: fn(DiskList) -> Settings,
    /// How a resource of this type grants access.
    pub access_role: fn(&str) -> Option<AccessRole>,
    /// The type prefix of providers, if they are resources of the plan.
    pub provider_type: Option<&'static str>,
    /// Whether the tool has created the provider at this address itself, for the resources that name none.
    pub is_default_provider: fn(&str) -> bool,
    /// Whether a value of a created or destroyed resource only serves the tool. It gets the address, all values and the value's path.
    pub is_bookkeeping: fn(&str, Cursor, &Path) -> bool,
    /// The provider settings that select where its resources are, such as the region.
    pub provider_targets: &'static [&'static str],
    /// The start of a reference to a value that the cloud updates.
    pub public_parameter: Option<&'static str>,
}

impl ToolProfile {
    /// A tool without special semantics. Profiles override what differs.
    pub const DEFAULT: ToolProfile = ToolProfile {
        info: Tool {
            id: "custom",
            cli: None,
            applies_plan: false,
            counts_unchanged: true,
            strict_imports: false,
            names_stacks: false,
        },
        dialect: Dialect::Json,
        parse_address: Place::dotted,
        computed_parts: instance_keys,
        syntax: ConfigSyntax::Unknown,
        references: ReferenceDetail::Attribute,
        reasons: &[],
        late_read_reason: None,
        retention_reason: None,
        plans_state: false,
        diffs_on_apply: false,
        marks_whole_elements: false,
        cascades_silently: true,
        borrows_types: false,
        has_providers: true,
        lists_own_resources: false,
        refers_by_address: false,
        pins_addresses: false,
        triggers_by_resource: false,
        prints_state_changes: false,
        compares_configurations: false,
        template_form: |_| None,
        mark_row: |_, _| None,
        disk_settings: |_| Settings::new(),
        access_role: |_| None,
        provider_type: None,
        is_default_provider: |_| false,
        is_bookkeeping: |_, _, _| false,
        provider_targets: &[],
        public_parameter: None,
    };
}

/// The part that a type plays in granting access.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AccessRole {
    /// It holds its own policies or rules, as a role or a security group does.
    Holder,
    /// It applies to the holders that these properties name.
    AttachedBy(&'static [&'static str]),
}

/// The configuration language, which determines the smallest value that a fix can assign.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ConfigSyntax {
    /// An attribute inside nested blocks.
    Blocks,
    /// The enclosing object literal.
    Program,
    /// Any nested key.
    Yaml,
    /// A top-level property.
    Unknown,
}

/// How precisely the input describes a dependency.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReferenceDetail {
    /// Only the two resources. Dependents may still show values that are about to change.
    Resource,
    /// Also the property that holds the reference.
    Property,
    /// Also the referenced attribute, where known.
    Attribute,
}
