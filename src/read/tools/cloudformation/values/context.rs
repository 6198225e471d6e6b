//! The inputs of a prediction besides the two templates.

use serde::Deserialize;
use std::collections::BTreeMap;

/// The parameters, nested templates and tags of a stack.
#[derive(Default, Deserialize)]
#[serde(default)]
pub struct TemplateContext {
    /// Values of parameters and pseudo parameters, before and after the update.
    pub parameters: BTreeMap<String, String>,
    /// Deployed values that differ from `parameters`.
    pub old_parameters: BTreeMap<String, String>,
    /// The new templates of nested stacks, by `aws:asset:path` or `TemplateURL`.
    pub nested_templates: BTreeMap<String, String>,
    pub old_nested_templates: BTreeMap<String, String>,
    /// The tags of the stack itself.
    pub tags: BTreeMap<String, String>,
    pub old_tags: BTreeMap<String, String>,
    /// The name of the stack among several.
    pub name: String,
    /// Whether the deployment turns off the stack's termination protection.
    pub removes_protection: bool,
    /// The CDK's name for a stack in a stage, such as `Prod/Web`.
    pub display_name: Option<String>,
    /// Whether only the old app has the stack.
    pub is_removed: bool,
}
