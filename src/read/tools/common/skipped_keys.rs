//! Keys whose values are parsed on demand. This is an optimization: a new format needs no entry.

/// Whether the list or object under a key is parsed lazily. Keys that contain escapes never match.
pub fn is_skipped(key: &[u8]) -> bool {
    matches!(
        key,
        // Terraform
        b"before"
        | b"after"
        | b"after_unknown"
        | b"before_sensitive"
        | b"after_sensitive"
        | b"before_identity"
        | b"after_identity"
        | b"planned_values"
        | b"prior_state"
        | b"configuration"
        | b"variables"
        | b"output_changes"
        | b"provider_schemas"
        | b"checks"
        // Pulumi
        | b"inputs"
        | b"outputs"
        | b"detailedDiff"
        | b"propertyDependencies"
        | b"stackTrace"
        | b"olds"
        | b"oldInputs"
        | b"news"
        | b"properties"
        // Databricks
        | b"new_state"
        | b"remote_state"
        | b"changes"
        // Pairs
        | b"old"
        | b"new"
        | b"remote"
        | b"state"
    )
}
