//! The scope of the built-in kinds, and the data that they store.

use resource_diff::syntax::cursor::Cursor;
use serde_json::Value;
use std::sync::LazyLock;

static KINDS: LazyLock<Value> = LazyLock::new(|| {
    serde_json::from_str(include_str!(concat!(env!("OUT_DIR"), "/kubernetes/kinds.json")))
        .expect("embedded data is valid")
});

/// The API groups of Config Connector, AWS Controllers for Kubernetes, Azure Service Operator and Crossplane end in these. Their
/// objects stand for cloud resources, so many fields are immutable.
const CLOUD_GROUPS: [&str; 5] =
    [".cnrm.cloud.google.com", ".services.k8s.aws", ".azure.com", ".crossplane.io", ".upbound.io"];

/// The kind of a manifest, unless it is a custom resource, which may reuse the name of a built-in kind.
pub fn built_in_kind(manifest: Cursor) -> Option<String> {
    manifest
        .text_of("apiVersion")
        .filter(|version| !version.contains('.') || version.contains(".k8s.io/"))?;
    manifest.text_of("kind")
}

/// Whether the API server updates the whole `spec` of a type such as `kubernetes:example.com/v1:Wheel`. It does for a custom
/// resource, unless a definition or a webhook objects, and it did in the retired group `extensions`.
pub fn has_mutable_spec(name: &str) -> bool {
    let group = group_of(name);
    let is_cloud_resource = CLOUD_GROUPS.iter().any(|suffix| group.ends_with(suffix));
    group == "extensions" || (is_custom_type(name) && !is_cloud_resource)
}

pub fn is_custom_type(name: &str) -> bool {
    let group = group_of(name);
    let is_built_in = KINDS["builtInGroups"].as_array().into_iter().flatten().any(|listed| *listed == group);
    group.contains('.') && !is_built_in
}

fn group_of(name: &str) -> &str {
    name.split([':', '/']).nth(1).unwrap_or_default()
}

/// Whether the API server is known to ignore a manifest's namespace.
pub fn is_cluster_scoped(manifest: Cursor) -> bool {
    let Some(kind) = built_in_kind(manifest) else { return false };
    KINDS["clusterScoped"].as_array().into_iter().flatten().any(|listed| *listed == kind)
}

/// The data that deleting an object of a built-in kind can delete.
pub fn stored_data(kind: &str, object: Cursor) -> Option<&'static str> {
    let claim_policy =
        || object.get("spec")?.get("persistentVolumeClaimRetentionPolicy")?.text_of("whenDeleted");
    if kind == "StatefulSet" && claim_policy().as_deref() != Some("Delete") {
        return None;
    }
    KINDS["storedData"][kind].as_str()
}
