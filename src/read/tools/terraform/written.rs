//! Records which attributes and blocks the configuration sets for a resource and its provider.

use crate::model::address::is_around;
use crate::model::{Settings, WrittenResource};
use json_diff::json::NodeKind;
use json_diff::sort::Gather;
use resource_diff::syntax::cursor::Cursor;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// The block nesting limit, which no provider reaches.
const MAX_DEPTH: usize = 20;

/// Provider settings. An empty string marks a value that the plan does not show.
#[derive(Default)]
pub struct Providers {
    by_key: BTreeMap<String, Rc<Settings>>,
    /// By provider name, the settings for a resource that may use any of the provider's configurations.
    merged: BTreeMap<String, Rc<Settings>>,
    /// The names of the providers that have several configurations.
    repeated: BTreeSet<String>,
}

impl Providers {
    /// `variables` are the plan's input variables, which often hold the region.
    pub fn new(configuration: Cursor, variables: Option<Cursor>) -> Providers {
        let mut by_key = BTreeMap::new();
        let mut by_name: BTreeMap<String, Vec<Rc<Settings>>> = BTreeMap::new();
        let mut first_keys = BTreeMap::new();
        let mut repeated = BTreeSet::new();
        for (key, provider) in configuration.members_of("provider_config") {
            let settings = Rc::new(settings(provider, variables));
            let source = provider.text_of("full_name").or_else(|| provider.text_of("name"));
            let name = source.as_ref().unwrap_or(&key).rsplit('/').next().unwrap_or_default();
            by_name.entry(name.to_owned()).or_default().push(Rc::clone(&settings));

            let configuration_key = if is_default(provider) { name } else { key.as_str() };
            let first_key = first_keys.entry(name.to_owned()).or_insert_with(|| configuration_key.to_owned());
            if first_key != configuration_key {
                repeated.insert(name.to_owned());
            }
            by_key.insert(key, settings);
        }

        let merged = by_name.into_iter().map(|(name, all)| {
            let merged = merge(by_key.get(&name).map(Rc::as_ref), &all);
            (name, Rc::new(merged))
        });
        Providers { merged: merged.gather(), by_key, repeated }
    }

    /// Returns the provider settings of a configured resource.
    pub fn of(&self, resource: Cursor) -> Rc<Settings> {
        let settings = resource.text_of("provider_config_key").and_then(|key| self.by_key.get(&key).cloned());
        settings.unwrap_or_else(|| self.of_type(&resource.text_of("type").unwrap_or_default()))
    }

    /// Returns the provider settings of a removed resource, whose provider alias the plan does not record.
    pub fn of_type(&self, r#type: &str) -> Rc<Settings> {
        self.merged.get(provider_name(r#type)).cloned().unwrap_or_default()
    }

    /// Whether the provider of a resource type has several configurations.
    pub fn has_several_configurations(&self, r#type: &str) -> bool {
        self.repeated.contains(provider_name(r#type))
    }
}

/// `aws_s3_bucket` → `aws`
fn provider_name(r#type: &str) -> &str {
    r#type.split('_').next().unwrap_or_default()
}

/// Whether an entry of `provider_config` is the root module's default configuration. A module that only
/// requires or uses the provider has an entry too, but inherits that configuration.
fn is_default(provider: Cursor) -> bool {
    let is_configured_in_module = provider.has("module_address") && provider.has("expressions");
    !provider.has("alias") && !is_configured_in_module
}

/// Takes top-level settings from the default configuration. A setting inside a block is known only if all
/// configurations agree.
fn merge(default: Option<&Settings>, all: &[Rc<Settings>]) -> Settings {
    let nested: BTreeMap<_, _> = all
        .iter()
        .flat_map(|settings| settings.iter())
        .filter(|(name, _)| name.matches('.').count() > 1)
        .gather();
    let mut merged = default.cloned().unwrap_or_else(|| Settings::from([presence()]));
    for (name, value) in nested {
        let is_agreed = all.iter().all(|settings| settings.get(name) == Some(value));
        merged.insert(name.clone(), if is_agreed { value.clone() } else { String::new() });
    }
    merged
}

/// The setting that says that the plan has the provider's configuration.
fn presence() -> (String, String) {
    ("provider".to_owned(), "true".to_owned())
}

/// Flattens a provider's configuration to JSON values with keys such as `provider.region`. An unknown value
/// is empty inside a block, and otherwise omitted.
fn settings(provider: Cursor, variables: Option<Cursor>) -> Settings {
    let mut settings = vec![presence()];
    let mut pending = provider.get("expressions").map_or(Vec::new(), |all| members(&[], all));
    while let Some((path, expression)) = pending.pop() {
        if !is_value(expression) && path.len() <= MAX_DEPTH {
            for block in blocks(expression) {
                pending.extend(members(&path, block));
            }
            continue;
        }

        let variable_value = || {
            let reference = expression.texts("references").into_iter().next()?;
            variables?.get(reference.strip_prefix("var.")?)?.get("value")
        };
        // A plan records `!var.x` like `var.x`, so a variable's value could invert a safeguard inside a
        // block. Accept only constants there.
        let is_nested = path.len() > 1;
        let value = match expression.get("constant_value") {
            None if !is_nested => variable_value(),
            constant => constant,
        };
        if value.is_some() || is_nested {
            let json = value.map(|value| value.json().to_owned());
            settings.push((format!("provider.{}", path.join(".")), json.unwrap_or_default()));
        }
    }
    settings.into_iter().gather()
}

/// Reads the shape of a resource's configuration.
pub fn written(resource: Cursor) -> WrittenResource {
    let properties = resource.members_of("expressions").map(|(name, _)| name).collect();
    let mut written = WrittenResource { properties, ..WrittenResource::default() };
    for (name, expression) in expressions(resource) {
        if !is_value(expression) {
            written.blocks.insert(name);
            continue;
        }

        if !is_constant(expression) {
            written.evaluated.insert(name.clone());
        }
        if !written.attributes.insert(name.clone()) {
            // The attribute occurs again in a repeated block, where its source may differ, so record none.
            written.sources.remove(&name);
        } else if let Some(source) = source(expression) {
            written.sources.insert(name, source);
        }
    }
    written
}

/// In JSON syntax, a template such as `"${var.size}"` is recorded as a constant too.
fn is_constant(expression: Cursor) -> bool {
    let Some(constant) = expression.get("constant_value") else { return expression.has("constant_value") };
    !expression.has("references") && !constant.json().contains("${")
}

/// The attributes and nested blocks of a resource, by their paths without indexes.
pub fn expressions(resource: Cursor<'_>) -> Vec<(String, Cursor<'_>)> {
    let mut found = Vec::new();
    let mut pending = resource.get("expressions").map_or(Vec::new(), |all| members(&[], all));
    while let Some((path, expression)) = pending.pop() {
        if !is_value(expression) && path.len() <= MAX_DEPTH {
            for block in blocks(expression) {
                pending.extend(members(&path, block));
            }
        }
        found.push((path.join("."), expression));
    }
    found
}

/// The single variable, local, data source or module that an expression references.
fn source(expression: Cursor) -> Option<String> {
    let references = expression.texts("references");
    let (first, others) = references.split_first()?;
    let is_one = others.iter().all(|other| is_around(other, first));
    let is_source = ["var.", "local.", "data.", "module."].iter().any(|start| first.starts_with(start));
    (is_one && is_source).then(|| first.clone())
}

/// The blocks of one type, which may repeat.
fn blocks(expression: Cursor) -> Vec<Cursor> {
    if expression.kind() == NodeKind::List { expression.elements().collect() } else { vec![expression] }
}

fn members<'d>(path: &[String], block: Cursor<'d>) -> Vec<(Vec<String>, Cursor<'d>)> {
    block.members().map(|(name, member)| ([path, &[name]].concat(), member)).collect()
}

/// Whether an expression is a value rather than a block. An empty one is a function call.
fn is_value(expression: Cursor) -> bool {
    let is_map = expression.kind() == NodeKind::Map;
    is_map
        && (expression.has("constant_value")
            || expression.has("references")
            || expression.members().next().is_none())
}
