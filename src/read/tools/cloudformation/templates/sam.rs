//! Applies the `Globals` of a SAM template to its resources, as AWS's translator does before it expands them.
//!
//! ```text
//! Globals.Function   Timeout: 3    Layers: [a]      Tags: {team: web}
//! own properties     Timeout: 9    Layers: [b]      Tags: {tier: api}
//! result             Timeout: 9    Layers: [a, b]   Tags: {team: web, tier: api}
//! ```

use super::template::entries;
use crate::read::tools::cloudformation::values::calls::is_function;
use indexmap::IndexMap;
use json_diff::json::{self, NodeKind, quoted};
use resource_diff::syntax::cursor::Cursor;

pub const TRANSFORM: &str = "AWS::Serverless-2016-10-31";

/// The bytes of `Globals` that all resources together may inherit.
const MAX_INHERITED: usize = 1 << 23;

/// The lists in which a resource's own items take the place of the global ones.
const REPLACED_LISTS: [&str; 2] =
    ["Function.Architectures", "CapacityProvider.InstanceRequirements.Architectures"];

/// The map that keeps only a resource's own keys, if it has any.
const PRUNED_MAP: &str = "CapacityProvider.ManagedResourceTags";

/// No property of SAM is this deep.
const MAX_PATH_LENGTH: usize = 256;

/// The section of `Globals` that applies to a type.
pub fn globals_section(resource_type: &str) -> Option<&str> {
    resource_type.strip_prefix("AWS::Serverless::")
}

/// The JSON of a template whose resources have their inherited properties. `None` if no `Globals` apply or
/// it would be too large. Their edits are then reported as declarations.
pub fn with_globals(template: Cursor) -> Option<String> {
    if !template.has("Transform") {
        return None;
    }

    let globals = template.get("Globals")?;
    let mut budget = MAX_INHERITED;
    let mut edits = Vec::new();
    for (_, resource) in entries(template, "Resources") {
        let r#type = resource.text_of("Type").unwrap_or_default();
        if let Some(section) = globals_section(&r#type)
            && let Some(inherited) = globals.get(section)
            && resource.get("Properties").is_none_or(is_plain_map)
        {
            budget = budget.checked_sub(inherited.json().len())?;
            edits.push((resource.span(), merged_resource(resource, inherited, section)));
        }
    }

    let (document, root) = template.location();
    Some(json::edited(document, root, edits))
}

fn merged_resource(resource: Cursor, globals: Cursor, section: &str) -> String {
    let ignores_all = resource.text_of("IgnoreGlobals").as_deref() == Some("*");
    let ignored = resource.texts("IgnoreGlobals");
    let mut inherited = globals.members().filter(|(name, _)| !ignores_all && !ignored.contains(name));
    let properties = merged_map(&mut inherited, &mut resource.members_of("Properties"), section);

    let mut members = vec![member("Properties", &properties)];
    for (key, value) in resource.members().filter(|(key, _)| key != "Properties") {
        members.push(member(&key, value.json()));
    }
    format!("{{{}}}", members.join(","))
}

type JsonMembers<'m, 't> = &'m mut dyn Iterator<Item = (String, Cursor<'t>)>;

fn merged_map(global: JsonMembers, own: JsonMembers, path: &str) -> String {
    let mut inherited = IndexMap::new();
    inherited.extend(global);

    let mut members = Vec::new();
    for (key, value) in own {
        members.push(match inherited.swap_remove(&key) {
            Some(global) => member(&key, &merged(global, value, &format!("{path}.{key}"))),
            None => member(&key, value.json()),
        });
    }
    if path != PRUNED_MAP || members.is_empty() {
        members.extend(inherited.iter().map(|(key, value)| member(key, value.json())));
    }
    format!("{{{}}}", members.join(","))
}

fn merged(global: Cursor, own: Cursor, path: &str) -> String {
    if is_plain_map(global) && is_plain_map(own) && path.len() < MAX_PATH_LENGTH {
        return merged_map(&mut global.members(), &mut own.members(), path);
    }

    let are_lists = global.kind() == NodeKind::List && own.kind() == NodeKind::List;
    if are_lists && !REPLACED_LISTS.contains(&path) {
        let items: Vec<&str> = global.elements().chain(own.elements()).map(Cursor::json).collect();
        return format!("[{}]", items.join(","));
    }
    own.json().to_owned()
}

/// A call is never merged, whatever it returns.
fn is_plain_map(value: Cursor) -> bool {
    value.is_map() && !matches!(value.members().as_slice(), [(key, _)] if is_function(key))
}

fn member(key: &str, json: &str) -> String {
    format!("{}:{json}", quoted(key))
}
