//! Lists the objects of a state: a version 4 `.tfstate` file, or its `terraform show -json` form.

use crate::providers::quirks::UNMARKED_SECRETS;
use crate::read::tools::common::builder::PlanBuilder;
use indexmap::IndexMap;
use json_diff::diagnostic::Code;
use json_diff::json::{NodeKind, quoted};
use resource_diff::syntax::cursor::Cursor;

pub struct StateObject<'d> {
    pub address: String,
    pub deposed: Option<String>,
    pub r#type: String,
    pub is_data_source: bool,
    pub is_tainted: bool,
    pub attributes: Cursor<'d>,
    /// Top-level attributes that contain a sensitive value.
    pub sensitive: Vec<String>,
}

/// Keyed by address and deposed key.
pub type StateObjects<'d> = IndexMap<(String, Option<String>), StateObject<'d>>;

pub fn is_state(root: Cursor) -> bool {
    let is_file = root.has("lineage") && root.has("resources");
    let is_empty = || root.members().len() == 1;
    let has_values = || root.get("values").map_or_else(is_empty, |values| values.has("root_module"));
    is_file || (root.has("format_version") && has_values())
}

pub fn outputs(state: Cursor<'_>) -> IndexMap<String, Cursor<'_>> {
    state.get("values").unwrap_or(state).members_of("outputs").collect()
}

pub fn objects<'d>(builder: &mut PlanBuilder, state: Cursor<'d>) -> StateObjects<'d> {
    let mut objects = StateObjects::new();
    let mut modules = vec![state.get("values").and_then(|values| values.get("root_module")).unwrap_or(state)];
    while let Some(module) = modules.pop() {
        builder.expect_list(module, "resources");
        builder.expect_list(module, "child_modules");
        modules.extend(module.elements_of("child_modules").rev());
        for resource in module.elements_of("resources") {
            let listed = resource.get("instances").filter(|instances| instances.kind() == NodeKind::List);
            for instance in listed.map_or_else(|| vec![resource].into_iter(), Cursor::elements) {
                let message = match object(resource, instance) {
                    Some(object) => objects
                        .insert((object.address.clone(), object.deposed.clone()), object)
                        .map(|earlier| format!("`{}` appears more than once in one state", earlier.address)),
                    None => Some("skipped a resource instance without a type, name or attributes".to_owned()),
                };
                if let Some(message) = message {
                    builder.report(Code::PlanEntry, message, instance.span());
                }
            }
        }
    }
    objects
}

/// Reads one resource instance from a state file or from `terraform show -json`. Returns `None` if it lacks a
/// type, an address or attributes.
fn object<'d>(resource: Cursor, instance: Cursor<'d>) -> Option<StateObject<'d>> {
    let r#type = resource.text_of("type")?;
    let is_data_source = resource.text_of("mode").as_deref() == Some("data");
    let attributes = ["attributes", "values"]
        .iter()
        .find_map(|name| instance.get(name))
        .filter(|values| values.is_map())?;
    let address = resource
        .text_of("address")
        .or_else(|| compose_address(resource, instance, &r#type, is_data_source))?;

    let mut sensitive =
        marked_attributes(instance).unwrap_or_else(|| attributes.members().map(|(name, _)| name).collect());
    sensitive.extend(UNMARKED_SECRETS.get(&r#type).into_iter().flatten().cloned());

    Some(StateObject {
        address,
        deposed: instance.text_of("deposed").or_else(|| instance.text_of("deposed_key")),
        r#type,
        is_data_source,
        is_tainted: instance.flag("tainted") || instance.text_of("status").as_deref() == Some("tainted"),
        attributes,
        sensitive,
    })
}

/// A `.tfstate` file stores the parts of an address separately.
fn compose_address(resource: Cursor, instance: Cursor, r#type: &str, is_data_source: bool) -> Option<String> {
    let module = resource.text_of("module").map_or_default(|module| module + ".");
    let mode = if is_data_source { "data." } else { "" };
    let name = resource.text_of("name")?;
    let key = instance.get("index_key").map(|key| match key.text() {
        Some(text) => format!("[{}]", quoted(&text)),
        None => format!("[{}]", key.json()),
    });
    Some(format!("{module}{mode}{type}.{name}{}", key.unwrap_or_default()))
}

/// Returns `None` if the marks cover the whole object or are malformed. Only the first step of a path is used, because
/// deeper steps do not mirror the JSON of sets and dynamic values.
fn marked_attributes(instance: Cursor) -> Option<Vec<String>> {
    if instance.flag("sensitive_values") || instance.is_no_list("sensitive_attributes") {
        return None;
    }
    let in_paths =
        instance.elements_of("sensitive_attributes").map(|path| path.elements().next()?.text_of("value"));
    let in_mask = instance.members_of("sensitive_values").filter(|(_, mask)| mask.holds_true());
    in_paths.chain(in_mask.map(|(name, _)| Some(name))).collect()
}
