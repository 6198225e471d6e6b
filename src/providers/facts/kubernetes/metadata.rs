//! The metadata that controllers and deployment tools add to any object.

use super::field::{AddedValues, Field};
use super::kinds::is_cluster_scoped;
use resource_diff::syntax::cursor::Cursor;
use std::sync::LazyLock;

/// The names of annotations, labels and finalizers that users do not write themselves.
static ADDED: LazyLock<serde_json::Value> = LazyLock::new(|| {
    serde_json::from_str(include_str!(concat!(env!("OUT_DIR"), "/kubernetes/added-metadata.json")))
        .expect("embedded data is valid")
});

/// The annotation of an object whose name Pulumi made up.
const AUTONAMED: &str = "pulumi.com/autonamed";

pub fn add_metadata(added: &mut AddedValues, object: Field) {
    let metadata = object.key("metadata");
    for metadata in [metadata, object.at("spec.template.metadata")] {
        for map in ["annotations", "labels"] {
            for name in names(map) {
                added.add_if(metadata.key(map).key(name), added.was_applied(name) != Some(true));
            }
        }
    }
    let finalizers = metadata.key("finalizers");
    for finalizer in finalizers.elements() {
        let name = finalizer.live_text();
        let is_added =
            names("finalizers").any(|known| known == name) && added.was_applied(&name) != Some(true);
        added.add_if(Field { manifest: None, ..finalizer }, is_added);
    }
    if metadata.key("annotations").key("meta.helm.sh/release-name").is_live() {
        added.default(metadata.key("labels").key("app.kubernetes.io/managed-by"), r#""Helm""#);
    }
    let is_adopted = metadata.key("uid").is_live() && added.was_applied("ownerReferences") != Some(true);
    for owner in metadata.key("ownerReferences").elements() {
        added.add_if(owner, is_adopted && owner.key("controller").live.is_some_and(Cursor::is_true));
    }
}

/// The namespace that a manifest names, if its kind has one.
pub fn namespace_of(manifest: Cursor) -> Option<String> {
    let namespace = manifest.get("metadata")?.get("namespace")?.written()?;
    (!namespace.is_empty() && !is_cluster_scoped(manifest)).then_some(namespace)
}

/// A namespace that only New names. Old was applied in the one that its command chose, which is probably the same.
pub fn added_namespace(old: Cursor, new: Cursor) -> Option<String> {
    if old.get("metadata")?.get("namespace").is_some_and(|namespace| !namespace.is_zero()) {
        return None;
    }
    namespace_of(new)
}

/// Whether Pulumi made up the name in an object's `metadata`.
pub fn is_autonamed(metadata: Cursor) -> bool {
    metadata.get("annotations").is_some_and(|annotations| annotations.has(AUTONAMED))
}

/// Adds a name that the server made from `generateName`, or that Pulumi made up.
pub fn add_generated_name(added: &mut AddedValues, metadata: Field) {
    added.add_if(metadata.key("annotations").key(AUTONAMED), true);
    let (name, prefix) = (metadata.key("name"), metadata.key("generateName"));
    let is_generated = prefix.is_set() && name.live_text().starts_with(&prefix.text());
    added.add_if(name, is_generated || metadata.live.is_some_and(is_autonamed));
}

fn names(list: &str) -> impl Iterator<Item = &'static str> {
    ADDED[list].as_array().into_iter().flatten().filter_map(serde_json::Value::as_str)
}
