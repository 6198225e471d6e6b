//! Provider RPC traces.

use super::outcome::Happens;
use super::value::ValueChange;
use json_diff::words;
use serde::Serialize;
#[cfg(test)]
use ts_rs::TS;

words! { (test)
    /// What the engine asks a provider about a resource.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum ProviderMethod {
        /// What the inputs are, with the provider's defaults and names.
        Check = "check",
        /// What changes, and whether that replaces the resource.
        Diff = "diff",
        /// To create it.
        Create = "create",
        /// To update it in place.
        Update = "update",
        /// What the service has.
        Read = "read",
        /// To delete it.
        Delete = "delete",
    }

    /// How a call of a provider ended.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum CallEnd {
        /// With an answer.
        Answered = "answered",
        /// With an error; of `check`, the inputs are not valid.
        Failed = "failed",
        /// The log has no answer.
        Open = "open",
    }
}

/// One call of a resource's provider, as a log of Pulumi has it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
#[serde(rename_all = "camelCase")]
pub struct ProviderCall {
    pub method: ProviderMethod,
    pub end: CallEnd,
    /// Whether `create` or `update` was only to say what it would return.
    pub preview: bool,
    /// Whether the provider was told what there is so far. For a replacement `check` is asked a second time without that.
    pub has_old: bool,
    /// The properties that `check` refused.
    pub refused: Vec<String>,
    /// The paths of `ignoreChanges` that were sent.
    pub ignore_changes: Vec<String>,
    /// What the engine makes of the answer to `diff`; of `read`, a deletion if the service does not have it any more.
    pub happens: Option<Happens>,
    /// Where that answer and the values disagree, in a sentence each.
    pub disagreements: Vec<String>,
    /// What differs between what the provider got and what it gave; of `diff`, between what it got of old and new.
    pub changes: Vec<ValueChange>,
}
