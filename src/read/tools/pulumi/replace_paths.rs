//! Finds the paths that force replacement in a package schema (upstream: `Resource.ReplaceOnChanges`).

use json_diff::sort::Order;

/// A schema property.
#[derive(Clone, Debug)]
pub struct SchemaProperty {
    pub name: String,
    pub replaces: bool,
    pub shape: SchemaType,
}

/// A schema type.
#[derive(Clone, Debug)]
pub enum SchemaType {
    /// Neither list nor map.
    Scalar,
    /// A list's element type.
    List(Box<SchemaType>),
    /// A map's value type.
    Map(Box<SchemaType>),
    Object(Vec<SchemaProperty>),
}

/// The sorted paths that a generated SDK passes as `replaceOnChanges`. A marked property covers its children.
pub fn replace_on_changes(properties: &[SchemaProperty]) -> Vec<String> {
    let mut paths = Vec::new();
    collect(properties, "", &mut paths);
    paths.order();
    paths
}

fn collect(properties: &[SchemaProperty], parent: &str, paths: &mut Vec<String>) {
    for SchemaProperty { name, replaces, shape } in properties {
        let elements = match shape {
            SchemaType::List(_) => "[*]",
            SchemaType::Map(_) => ".*",
            SchemaType::Scalar | SchemaType::Object(_) => "",
        };
        let path = format!("{parent}{name}{elements}");
        if *replaces {
            paths.push(path);
        } else if let Some(properties) = object(shape) {
            collect(properties, &format!("{path}."), paths);
        }
    }
}

/// Unwraps lists and maps to an object type. As upstream, only the outermost one adds a path segment.
fn object(shape: &SchemaType) -> Option<&[SchemaProperty]> {
    match shape {
        SchemaType::Scalar => None,
        SchemaType::List(element) | SchemaType::Map(element) => object(element),
        SchemaType::Object(properties) => Some(properties),
    }
}
