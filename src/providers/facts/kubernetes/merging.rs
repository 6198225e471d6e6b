//! How `kubectl apply` merges a manifest into a live object: the patch strategies of the covered kinds.

use json_diff::path::Path;

/// The lists of a pod's `spec` that merge by `name`.
const NAMED_POD_LISTS: [&str; 7] = [
    "containers",
    "ephemeralContainers",
    "imagePullSecrets",
    "initContainers",
    "resourceClaims",
    "schedulingGates",
    "volumes",
];

/// How the elements of two lists are matched.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum ListMerge {
    /// The manifest's list replaces the live one.
    Atomic,
    ByKey(&'static str),
    ByValue,
}

/// `path` starts at the object. Without a schema, only the lists of its metadata are known.
pub fn list_merge(path: &Path, has_schema: bool) -> ListMerge {
    let keys: Vec<&str> = path.keys().collect();
    let merge_key = match keys[..] {
        ["metadata", "finalizers"] => return ListMerge::ByValue,
        ["metadata", "ownerReferences"] => "uid",
        _ if !has_schema => return ListMerge::Atomic,

        ["spec", "ports"] => "port",
        [.., "spec", "hostAliases"] => "ip",
        [.., "spec", "topologySpreadConstraints"] => "topologyKey",
        [.., "containers" | "initContainers", "ports"] => "containerPort",
        [.., "containers" | "initContainers", "volumeDevices"] => "devicePath",
        [.., "containers" | "initContainers", "volumeMounts"] => "mountPath",
        [.., "spec", list] if NAMED_POD_LISTS.contains(&list) => "name",
        [.., "containers" | "initContainers", "env"]
        | ["secrets" | "webhooks"]
        | ["webhooks", "matchConditions"] => "name",
        _ => return ListMerge::Atomic,
    };
    ListMerge::ByKey(merge_key)
}

/// Whether the object at `path` holds alternatives, so that applying one clears the others.
pub fn retains_keys(path: &Path, has_schema: bool) -> bool {
    let keys: Vec<&str> = path.keys().collect();
    has_schema && matches!(keys[..], ["spec", "strategy"] | [.., "spec", "volumes"])
}
