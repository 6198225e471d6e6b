//! What a configuration writes of a resource, which properties and blocks, and of its provider.

use crate::input::cursor::Cursor;
use crate::model::address::is_around;
use crate::model::{Settings, WrittenResource};
use json_diff::json::NodeKind;
use std::collections::BTreeMap;
use std::rc::Rc;

/// Blocks inside one another that are looked for: no provider has that many.
const DEPTH: usize = 20;

/// The settings of each provider by its key in the configuration.
#[derive(Default)]
pub struct Providers(BTreeMap<String, Rc<Settings>>);

impl Providers {
    /// `variables` are those of the plan: a region is often one of them.
    pub fn new(configuration: Cursor, variables: Option<Cursor>) -> Providers {
        let providers = configuration.members_of("provider_config");
        Providers(providers.map(|(key, provider)| (key, Rc::new(settings(provider, variables)))).collect())
    }

    /// Those of a resource's provider.
    pub fn of(&self, resource: Cursor) -> Rc<Settings> {
        resource.text_of("provider_config_key").map(|key| self.named(&key)).unwrap_or_default()
    }

    /// Those of the provider that types belong to by their name, unless a program says otherwise.
    pub fn of_type(&self, r#type: &str) -> Rc<Settings> {
        self.named(r#type.split('_').next().unwrap_or_default())
    }

    fn named(&self, key: &str) -> Rc<Settings> {
        self.0.get(key).cloned().unwrap_or_default()
    }
}

fn settings(provider: Cursor, variables: Option<Cursor>) -> Settings {
    let mut settings = Vec::new();
    let mut open = provider.get("expressions").map_or(Vec::new(), |all| members(&[], all));
    while let Some((path, expression)) = open.pop() {
        if !is_value(expression) && path.len() <= DEPTH {
            for block in blocks(expression) {
                open.extend(members(&path, block));
            }
            continue;
        }
        let of_variable = || {
            let reference = expression.texts("references").into_iter().next()?;
            variables?.get(reference.strip_prefix("var.")?)?.get("value")
        };
        if let Some(value) = expression.get("constant_value").or_else(of_variable) {
            settings.push((format!("provider.{}", path.join(".")), value.json().to_owned()));
        }
    }
    settings.into_iter().collect()
}

/// What is written of one resource.
pub fn written(resource: Cursor) -> WrittenResource {
    let expressions = resource.get("expressions");
    let mut paths = Vec::new();
    let mut open: Vec<(Vec<String>, Cursor)> =
        expressions.iter().flat_map(|all| members(&[], *all)).collect();
    while let Some((path, expression)) = open.pop() {
        if is_value(expression) || path.len() > DEPTH {
            continue;
        }
        for block in blocks(expression) {
            open.extend(members(&path, block));
        }
        paths.push(path.join("."));
    }
    let top = || expressions.iter().flat_map(|all| all.members());
    WrittenResource {
        properties: top().map(|(name, _)| name).collect(),
        blocks: paths.into_iter().collect(),
        sources: top().filter_map(|(name, expression)| Some((name, source(expression)?))).collect(),
    }
}

/// The one input, local value, data source or module that an expression refers to.
fn source(expression: Cursor) -> Option<String> {
    let references = expression.texts("references");
    let (first, others) = references.split_first()?;
    let is_one = others.iter().all(|other| is_around(other, first));
    let is_source = ["var.", "local.", "data.", "module."].iter().any(|start| first.starts_with(start));
    (is_one && is_source).then(|| first.clone())
}

/// The blocks of one kind: there may be several.
fn blocks(expression: Cursor) -> Vec<Cursor> {
    if expression.kind() == NodeKind::List { expression.elements().collect() } else { vec![expression] }
}

fn members<'d>(path: &[String], block: Cursor<'d>) -> Vec<(Vec<String>, Cursor<'d>)> {
    block.members().map(|(name, member)| ([path, &[name]].concat(), member)).collect()
}

/// Whether an expression is a value and no block. One of which a plan shows nothing calls a function.
fn is_value(expression: Cursor) -> bool {
    let is_map = expression.kind() == NodeKind::Map;
    is_map
        && (expression.has("constant_value")
            || expression.has("references")
            || expression.members().next().is_none())
}
