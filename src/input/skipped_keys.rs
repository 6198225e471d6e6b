//! The keys under which a plan is passed over when it is read in outline: values, and trees whose keys are somebody's data.

/// Whether the list or object under a key is read only when it is needed. Keys that are written with escapes are none of these.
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
