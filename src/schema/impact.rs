//! Destruction and data loss.

use serde::{Deserialize, Serialize};
#[cfg(test)]
use ts_rs::TS;

/// Whether a change destroys an object or loses data. Reports, gates and plan comparison all use this assessment.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
#[serde(rename_all = "camelCase")]
pub struct Impact {
    /// When the existing object is destroyed. `never` includes objects that only leave the state.
    pub destruction: Destruction,
    /// `yes`: data is deleted without a backup, assuming the worst for hidden settings. `possible`: the
    /// object may be stateful, or the action that deletes its data is conditional.
    /// `no` does not mean that a change is safe: a database that leaves a snapshot is still replaced by an
    /// empty one. Call `toAlerts` to show the risks, and `gate` to block them.
    pub data_loss: DataLoss,
    /// Whether the object is destroyed and its type has no data-loss coverage, or the effect of an update is not known.
    pub unknown_type: bool,
}

/// When an object is destroyed: not at all, in a later run, or in the run that the report describes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
#[serde(rename_all = "kebab-case")]
pub enum Destruction {
    #[default]
    Never,
    Deferred,
    Now,
}

/// Whether a change deletes data without a backup or a recovery period.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
#[serde(rename_all = "kebab-case")]
pub enum DataLoss {
    #[default]
    No,
    Possible,
    Yes,
}

/// The outcome for the data, from best to worst: it is kept, the apply fails, the apply fails unless the
/// resource is empty, a backup remains, it is recoverable for a limited time, or it is deleted.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(test, derive(TS))]
#[serde(rename_all = "kebab-case")]
pub enum Ending {
    Kept,
    Refused,
    RefusedNotEmpty,
    Copy,
    Recoverable,
    #[default]
    Deleted,
}

/// Whether a kind of resource is stateless, possibly stateful or stateful.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(test, derive(TS))]
#[serde(rename_all = "kebab-case")]
pub enum HoldsData {
    No,
    Perhaps,
    Surely,
}

/// The data or identity that a change puts at risk. A deletion uses the settings of the last apply, not those of the plan.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
#[serde(rename_all = "camelCase")]
pub struct Stake {
    /// The category, such as "database".
    pub kind: &'static str,
    pub holds_data: HoldsData,
    /// The data that is deleted or, for a stateless resource, the identity that changes.
    pub lost: &'static str,
    pub ending: Ending,
    /// The recovery period, if known.
    pub days: Option<u32>,
    /// Additional information about `ending`.
    pub note: Option<String>,
    /// The name of the final snapshot.
    pub snapshot: Option<String>,
    /// A caveat on the reported loss. Gates ignore it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub caveat: Option<StakeCaveat>,
}

/// `assumed`: the input does not show that the data exists. `identifier`: an ID or an address is lost, but no stored data.
/// `only-if-empty`: the tool cannot delete an object that holds data. `rewritten`: the plan writes the same content again.
/// `with-parent`: the object is part of another that is destroyed. `edited`: its own new content forces the replacement.
/// `reattached`: the replacement uses the retained data again. `superseded`: other resources switch to a new store that
/// starts without the data. `prevented`: `prevent_destroy` stops the plan. `uploaded`: the configuration supplies the old content and
/// the new. `in-place`: the values rule out a possible replacement. `conditional`: the note has the condition of a possible replacement.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
#[serde(rename_all = "kebab-case")]
pub enum StakeCaveat {
    Assumed,
    Identifier,
    OnlyIfEmpty,
    Rewritten,
    WithParent,
    Edited,
    Reattached,
    Superseded,
    Prevented,
    Uploaded,
    InPlace,
    Conditional,
}
