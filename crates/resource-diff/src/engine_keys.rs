//! The keys that Pulumi adds to a resource's properties for its own use.

/// Lists the keys of an object that the provider filled in.
pub const DEFAULTS: &str = "__defaults";

/// Holds a serialized dynamic provider, with every variable that its code captures.
pub const PROVIDER_CODE: &str = "__provider";

const INTERNAL: &str = "__internal";

/// Holds the private state of a bridged provider.
const PRIVATE_STATE: &str = "__meta";

/// Whether a key is metadata that no provider compares.
pub(crate) fn is_record(key: &str) -> bool {
    key == DEFAULTS || key == INTERNAL
}

/// Whether Pulumi adds a key to the inputs. Unlike a record, a dynamic provider's code is compared by default.
pub fn is_engine_key(key: &str) -> bool {
    is_record(key) || key == PROVIDER_CODE
}

/// Whether Pulumi adds a key to the inputs or the outputs.
pub fn is_engine_key_in_state(key: &str) -> bool {
    is_engine_key(key) || key == PRIVATE_STATE
}

/// What the Kubernetes and native providers record in the state, beside the outputs.
const PROVIDER_RECORDS: [&str; 4] =
    ["__inputs", "__initialApiVersion", "__fieldManager", "__createBeforeDelete"];

/// Whether Pulumi or one of its providers adds a key. Other tools start real settings with `__` too, as in
/// Prometheus's `__metrics_path__`.
pub fn is_pulumi_metadata(key: &str) -> bool {
    is_engine_key_in_state(key) || PROVIDER_RECORDS.contains(&key) || key.starts_with("__pulumi")
}
