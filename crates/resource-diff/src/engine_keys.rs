//! The keys that Pulumi adds to a resource's properties for its own use.

use crate::rules::Rules;
use json_diff::path::Step;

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

/// The keys that Pulumi adds to the inputs. Unlike a record, a dynamic provider's code is compared by default.
pub const ENGINE_KEYS: [&str; 3] = [DEFAULTS, INTERNAL, PROVIDER_CODE];

pub fn is_engine_key(key: &str) -> bool {
    ENGINE_KEYS.contains(&key)
}

/// Whether a tool that applies the rules ignores a top-level key: it is Pulumi's own, and no rule names it. Otherwise,
/// `"*": "immutable"` would replace every resource when its provider's code changes.
pub fn is_ignored_engine_key(rules: &Rules, key: &str) -> bool {
    let mut first_steps = rules.rules().iter().filter_map(|rule| rule.pattern.0.first());
    is_engine_key(key) && !first_steps.any(|step| matches!(step, Step::Key(name) if name == key))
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
