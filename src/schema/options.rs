//! Options of a comparison.

use super::outcome::FieldAction;
use json_diff::kinds::Dialect;
use serde::Deserialize;
#[cfg(test)]
use ts_rs::TS;

/// Which rules decide about a difference of three sides, and in which order: those of Databricks' command line.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize)]
#[cfg_attr(test, derive(TS))]
#[serde(rename_all = "kebab-case")]
pub enum ThreeWayPolicy {
    /// The current ones: what the service never returns is no drift, and a map with nothing but defaults is none either.
    #[default]
    Latest,
    /// Those before that.
    Earlier,
}

/// The user's own decision about the differences at a path, for where no rule says it.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[cfg_attr(test, derive(TS))]
pub struct Override {
    /// The property path; it covers what lies below.
    pub path: String,
    /// What is to be done.
    pub action: FieldAction,
    /// Why; an override without a reason is not used.
    pub reason: String,
}

/// What `old` is.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize)]
#[cfg_attr(test, derive(TS))]
#[serde(rename_all = "kebab-case")]
pub enum OldIs {
    /// The inputs of the last run.
    #[default]
    Inputs,
    /// What create, update or read returned.
    State,
}

/// Options of a comparison. Documents and rules are texts beside them.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct Options {
    /// The resource type, which selects the rules.
    pub r#type: Option<String>,
    /// What `old` is.
    pub old_is: OldIs,
    /// Which values are equal without any rule.
    pub dialect: Dialect,
    /// Property paths, as Pulumi writes them, at which the new value is reset to the old one before anything is compared.
    pub ignore_changes: Vec<String>,
    /// Property paths, as Pulumi writes them, whose changes replace the resource.
    pub replace_on_changes: Vec<String>,
    /// Whether a replacement deletes the old resource first; it overrules the rules and the provider.
    pub delete_before_replace: Option<bool>,
    /// For three sides: which rules decide, and in which order.
    pub three_way_policy: ThreeWayPolicy,
    /// For three sides: the user's own decisions.
    pub overrides: Vec<Override>,
    /// Property paths that an update may send; `*` for all, as without a mask.
    pub update_mask: Option<Vec<String>>,
    /// Property paths that no update sends.
    pub excluded_from_update: Vec<String>,
    /// Paths of secret values to show.
    pub reveal: Vec<String>,
    /// Other limits than the defaults.
    pub limits: LimitOptions,
}

/// Limits of a comparison.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize)]
#[cfg_attr(test, derive(TS))]
pub struct LimitOptions {
    /// The most lists and maps inside one another; default 10,000.
    pub depth: Option<u32>,
    /// The largest document, in bytes; default 512 MiB.
    pub bytes: Option<u32>,
}
