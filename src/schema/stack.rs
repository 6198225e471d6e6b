//! Stacks: the independent states that a report covers.

use serde::Serialize;
#[cfg(test)]
use ts_rs::TS;

/// One state with its own address space. Renames, drift and cascades never cross stacks.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
#[serde(rename_all = "camelCase")]
#[expect(clippy::struct_excessive_bools, reason = "independent facts")]
pub struct Stack {
    /// Unique in the report: `project/stack` for Pulumi, `plan-1`, `plan-2`, … for concatenated plans, otherwise `default`.
    pub name: String,
    /// For a stack in a CDK stage, the name that reports print, such as `Prod/Web`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub display_name: Option<String>,
    pub tool: Tool,
    /// The tool's version, if the input records it.
    pub version: Option<String>,
    /// False if changes may be missing: the plan is partial or failed, or part of the input was not read.
    pub complete: bool,
    /// Whether a resource that is not listed is known to be unchanged.
    pub omits_unchanged: bool,
    /// Present if the input is a log that stops before one of its plans, so that whole stacks may be missing.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(test, ts(as = "Option<bool>", optional))]
    pub in_truncated_log: bool,
    /// Present if the log has another plan with the same changes, and does not show whether both are of one stack.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(test, ts(as = "Option<bool>", optional))]
    pub has_twin: bool,
    /// Present if the log goes on to apply the plan, or part of it.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(test, ts(as = "Option<bool>", optional))]
    pub is_applied: bool,
    /// Present if only the old CDK app has it. Its resources count as deleted, although `cdk deploy` leaves it in place.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(test, ts(as = "Option<bool>", optional))]
    pub is_removed: bool,
    /// The resource behind each value that it imports from another given stack.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(test, ts(as = "Option<Vec<ImportName>>", optional))]
    pub import_names: Vec<ImportName>,
    /// The exports that it removes or changes, although another given stack is deployed with an import of them.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(test, ts(as = "Option<Vec<ExportInUse>>", optional))]
    pub exports_in_use: Vec<ExportInUse>,
    /// The protections against deletion that it turns off. They are no actions, so they affect no count or gate.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(test, ts(as = "Option<Vec<RemovedProtection>>", optional))]
    pub removed_protections: Vec<RemovedProtection>,
    /// The IAM and security group tables of `cdk diff`, as text with masked credentials.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(test, ts(as = "Option<Vec<String>>", optional))]
    pub access_tables: Vec<String>,
}

/// Pulumi's `protect` option of a resource, or the termination protection of a stack.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
#[serde(rename_all = "camelCase")]
pub struct RemovedProtection {
    /// Null for the stack's own.
    pub address: Option<String>,
    /// False if the input shows only that it changes.
    pub is_certain: bool,
}

impl Stack {
    /// Creates a complete stack.
    pub fn new(name: String, tool: Tool) -> Stack {
        Stack {
            name,
            display_name: None,
            tool,
            version: None,
            complete: true,
            omits_unchanged: false,
            in_truncated_log: false,
            has_twin: false,
            is_applied: false,
            is_removed: false,
            import_names: Vec::new(),
            exports_in_use: Vec::new(),
            removed_protections: Vec::new(),
            access_tables: Vec::new(),
        }
    }
}

/// The resource behind an import.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct ImportName {
    /// The import as values show it: `${ImportValue('Data:InvoicesArn')}`.
    pub expression: String,
    /// The stack, the resource and its attribute: `Data/Invoices.Arn`.
    pub name: String,
}

/// An export whose change fails the update of its stack.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
#[serde(rename_all = "camelCase")]
pub struct ExportInUse {
    /// The logical ID of the output.
    pub output: String,
    pub is_removed: bool,
    /// The names of the stacks that import it.
    pub importers: Vec<String>,
}

/// The tool that planned a stack.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
#[serde(rename_all = "camelCase")]
#[expect(clippy::struct_excessive_bools, reason = "independent properties of a tool")]
pub struct Tool {
    /// For example `terraform` (also for `tofu`), `pulumi` or `custom`.
    pub id: &'static str,
    /// The executable. Null for a custom tool.
    pub cli: Option<&'static str>,
    /// Whether the plan itself is applied, so that a failed plan blocks every change.
    pub applies_plan: bool,
    /// Whether the number of unchanged resources is meaningful.
    pub counts_unchanged: bool,
    /// Whether an import fails unless the configuration matches the existing object.
    pub strict_imports: bool,
    /// Whether addresses include the name of their stack. Otherwise stacks are named by position.
    pub names_stacks: bool,
}
