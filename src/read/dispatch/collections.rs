//! Recognizes documents that describe many resources. Compared as one resource, a deleted database in them looks like an update.

use super::detect::is_plan;
use crate::model::Plan;
use crate::read::tools::pulumi::stack_export::{self, deployment};
use crate::read::tools::terraform::state_diff::{compare_states, may_be_state};
use crate::read::tools::terraform::state_file::is_state;
use json_diff::diagnostic::{Code, Problem};
use json_diff::json::{Document, Limits};
use resource_diff::syntax::cursor::Cursor;

/// Compares two Pulumi stack exports or two Terraform states. Returns `None` for any other input.
pub fn exports(old: Vec<u8>, new: Vec<u8>, limits: Limits) -> Option<Plan> {
    if may_be_state(&old)
        && may_be_state(&new)
        && let Some(plan) = compare_states(old.clone(), new.clone(), limits)
    {
        return Some(plan);
    }
    stack_export::exports(old, new, limits)
}

/// Returns a warning if the document is a whole state, template or plan.
pub fn many_resources_warning(document: &Document) -> Option<Problem> {
    let root = Cursor::root(document);
    let kind =
        if is_plan(document) { "a plan" } else { collection_kind(root).or_else(|| wrapped_kind(root))? };
    let message = format!("the input is {kind}, but it is compared as a single resource");
    let note = "The verdict does not show which resources are replaced or deleted. Use a plan or a preview for \
         that.";
    let problem = Problem::new(Code::ManyResources, message, None).with_note(note);
    Some(if is_state(root) {
        problem.with_note("reviewExports() compares two states by resource address.")
    } else {
        problem
    })
}

/// Recognizes a state in a wrapper, and the `Resources` section of a template on its own.
fn wrapped_kind(root: Cursor) -> Option<&'static str> {
    root.members().map(|(_, value)| value).chain(root.elements()).find_map(|child| {
        if is_terraform_state(child) {
            return Some("a Terraform state file");
        }
        child.text_of("Type").filter(|name| name.contains("::")).map(|_| "a CloudFormation template")
    })
}

fn is_terraform_state(root: Cursor) -> bool {
    let has_any = |names: &[&str]| names.iter().any(|name| root.has(name));
    let is_whole_state = has_any(&["lineage", "terraform_version", "format_version"])
        && has_any(&["resources", "modules", "values"]);
    let is_indexed = |instance: Cursor| instance.has("attributes") && instance.has("index_key");
    is_whole_state
        || has_any(&["root_module", "child_modules"])
        || root.elements_of("instances").any(is_indexed)
}

/// A type token such as `aws:rds:Instance` or `random:RandomPet`.
fn has_pulumi_type(resource: Cursor) -> bool {
    resource.text_of("type").is_some_and(|name| name.contains(':') && !name.contains("::"))
}

fn collection_kind(root: Cursor) -> Option<&'static str> {
    if is_terraform_state(root) {
        Some("a Terraform state file")
    } else if is_cloudformation_template(root) {
        Some("a CloudFormation template")
    } else if root.has("ChangeSetId") || root.has("ChangeSetName") {
        Some("a CloudFormation change set")
    } else if is_terraform_configuration(root) {
        Some("a Terraform configuration")
    } else if root.members_of("resources").any(|(_, resource)| has_pulumi_type(resource)) {
        Some("a Pulumi YAML program")
    } else if root.has("contentVersion") && root.has("resources") {
        Some("an Azure Resource Manager template")
    } else if root.has("bundle") && root.has("resources") {
        Some("a Databricks bundle")
    } else if deployment(root).is_some() || (root.has("state_version") && root.has("state")) {
        Some("a stack's state")
    } else {
        lists_resources(root).then_some("a collection of resources")
    }
}

fn is_cloudformation_template(root: Cursor) -> bool {
    root.has("AWSTemplateFormatVersion")
        || root.members_of("Resources").any(|(_, resource)| resource.has("Type"))
        || root.has("TemplateBody")
}

fn is_terraform_configuration(root: Cursor) -> bool {
    root.members_of("resource")
        .any(|(name, blocks)| name.contains('_') && blocks.members().any(|(_, block)| block.is_map()))
}

fn lists_resources(root: Cursor) -> bool {
    /// An object with both keys of any pair is a resource.
    const KEY_PAIRS: [[&str; 2]; 6] = [
        ["type", "instances"],
        ["type", "apiVersion"],
        ["type", "properties"],
        ["type", "urn"],
        ["type", "address"],
        ["kind", "apiVersion"],
    ];

    let listed = root.elements_of("resources").chain(root.elements_of("items")).chain(root.elements());
    let mut entries = listed.chain(root.members_of("resources").map(|(_, entry)| entry));
    entries.any(|entry| KEY_PAIRS.iter().any(|keys| keys.iter().all(|key| entry.has(key))))
}
