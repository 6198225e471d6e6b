//! Provider RPC traces.

use super::outcome::Happens;
use super::value::ValueChange;
use json_diff::words;
use serde::Serialize;
#[cfg(test)]
use ts_rs::TS;

words! { (test)
    /// A provider RPC method that the engine calls for a resource.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum ProviderMethod {
        /// Returns the inputs with the provider's defaults and generated names.
        Check = "check",
        /// Returns the changes and whether they require a replacement.
        Diff = "diff",
        /// Creates the resource.
        Create = "create",
        /// Updates the resource in place.
        Update = "update",
        /// Reads the live state from the cloud API.
        Read = "read",
        /// Deletes the resource.
        Delete = "delete",
    }

    /// The result of a provider call.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum CallEnd {
        /// The provider responded.
        Answered = "answered",
        /// The provider returned an error. For `check`, the inputs are invalid.
        Failed = "failed",
        /// The log contains no response.
        Open = "open",
    }
}

/// One provider call for a resource, from a Pulumi log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
#[serde(rename_all = "camelCase")]
pub struct ProviderCall {
    pub method: ProviderMethod,
    pub end: CallEnd,
    /// Whether `create` or `update` was a dry run that only predicts its outputs.
    pub preview: bool,
    /// Whether the request included prior values. For a replacement, `check` is called a second time without them.
    pub has_old: bool,
    /// The properties that `check` rejected.
    pub refused: Vec<String>,
    /// The `ignoreChanges` paths in the request.
    pub ignore_changes: Vec<String>,
    /// The action that the engine derives from a `diff` response. For `read`, a deletion if the resource no longer exists.
    pub happens: Option<Happens>,
    /// Inconsistencies between the response and the values, one sentence each.
    pub disagreements: Vec<String>,
    /// Differences between the request and the response. For `diff`, between the old and new values in the request.
    pub changes: Vec<ValueChange>,
}
