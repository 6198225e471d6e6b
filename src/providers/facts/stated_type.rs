//! Reads the resource type that a document states.

use json_diff::json::{Document, NodeKind};
use json_diff::path::{Path, Step};
use resource_diff::syntax::cursor::Cursor;

/// A resource type, and where the document has the resource's attributes.
#[derive(Clone, PartialEq, Eq)]
pub struct StatedType {
    pub name: String,
    pub roots: Vec<Path>,
    /// Whether `apiVersion` and `kind` state it, rather than a tool's wrapper.
    pub is_manifest: bool,
}

/// Returns the type that both documents state, or the only document if the resource is created or deleted.
pub fn stated_type(documents: [&Document; 2]) -> Option<StatedType> {
    let roots = documents.map(Cursor::root).into_iter().filter(|root| root.kind() != NodeKind::Null);
    let mut types = roots.map(|root| of_manifest(root).or_else(|| of_wrapper(root)));
    let mut first = types.next()??;
    if let Some(second) = types.next() {
        let second = second.filter(|second| second.name == first.name)?;
        // Compare only the roots that both sides have, if there are any. A preview's new state has no outputs
        // yet, which must not be reported as their removal.
        if first.roots.iter().any(|root| second.roots.contains(root)) {
            first.roots.retain(|root| second.roots.contains(root));
        }
    }
    Some(first)
}

fn of_manifest(root: Cursor) -> Option<StatedType> {
    Some(StatedType { name: manifest_token(root)?, roots: vec![Path::default()], is_manifest: true })
}

/// Names `{"apiVersion": "apps/v1", "kind": "Job"}` as Pulumi does: `kubernetes:apps/v1:Job`.
pub fn manifest_token(root: Cursor) -> Option<String> {
    let version = root.text_of("apiVersion").filter(|version| version == "v1" || version.contains("/v"))?;
    let group = if version == "v1" { "core/" } else { "" };
    Some(format!("kubernetes:{group}{version}:{}", root.text_of("kind")?))
}

/// Reads one resource that was cut out of a template, a state or a Pulumi program.
pub fn of_wrapper(root: Cursor) -> Option<StatedType> {
    let key = |name: &str| Step::Key(name.to_owned());
    if let Some(name) = root.text_of("Type").filter(|name| name.contains("::")) {
        return Some(StatedType { name, roots: vec![Path(vec![key("Properties")])], is_manifest: false });
    }
    let name = root.text_of("type").filter(|name| name.contains(['_', ':']))?;
    let maps = ["values", "inputs", "outputs", "properties"];
    let maps = maps.into_iter().filter(|name| root.get(name).is_some_and(Cursor::is_map));
    let mut roots: Vec<Path> = maps.map(|name| Path(vec![key(name)])).collect();
    if root.elements_of("instances").any(|instance| instance.has("attributes")) {
        roots.push(Path(vec![key("instances"), Step::AnyElement, key("attributes")]));
    }
    (!roots.is_empty()).then_some(StatedType { name, roots, is_manifest: false })
}
