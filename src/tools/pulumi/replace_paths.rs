//! Finds the paths that force replacement in a package schema (upstream: `Resource.ReplaceOnChanges`).

/// A property of a schema.
#[derive(Clone, Debug)]
pub struct SchemaProperty {
    pub name: String,
    pub replaces: bool,
    pub shape: SchemaType,
}

/// A type of a schema.
#[derive(Clone, Debug)]
pub enum SchemaType {
    /// Neither list nor map.
    Scalar,
    /// A list of a type.
    List(Box<SchemaType>),
    /// A map to a type.
    Map(Box<SchemaType>),
    Object(Vec<SchemaProperty>),
}

/// The property paths whose changes replace, sorted: what an SDK generated from the schema passes as `replaceOnChanges`. A
/// marked property covers what is inside it.
pub fn replace_on_changes(properties: &[SchemaProperty]) -> Vec<String> {
    let mut paths = Vec::new();
    collect(properties, "", &mut paths);
    paths.sort();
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

/// The object that a type comes down to. Only the outermost list or map has a step of its own, as upstream.
fn object(shape: &SchemaType) -> Option<&[SchemaProperty]> {
    match shape {
        SchemaType::Scalar => None,
        SchemaType::List(element) | SchemaType::Map(element) => object(element),
        SchemaType::Object(properties) => Some(properties),
    }
}
