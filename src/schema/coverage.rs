//! The basis of a verdict on two documents.

use serde::Serialize;
#[cfg(test)]
use ts_rs::TS;

/// Rule and fact coverage of the keys that differ between two documents.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
#[serde(rename_all = "camelCase")]
pub struct Coverage {
    /// The `type` option, or else the type that the documents state. Empty if there is neither.
    pub r#type: String,
    /// Whether the user's rules or options give any key a cost, such as `mutable` or `immutable`.
    pub has_cost_rules: bool,
    /// The provider facts that apply, such as `aws 6.46.0`; null if none do.
    pub source: Option<String>,
    /// Whether the facts describe a Kubernetes manifest. The API server rejects changes to its immutable fields.
    pub is_manifest: bool,
    /// The paths of the findings that the facts mark as forcing replacement, unless the values are equal.
    pub forcing: Vec<String>,
    /// The paths of the findings that force replacement under a condition that the facts cannot evaluate.
    pub conditional: Vec<String>,
    /// The paths of the findings whose top-level attribute the facts do not list.
    pub unlisted: Vec<String>,
    /// The paths of the findings that a rule or fact resolves, and that force replacement in a strict comparison.
    pub resolved_forcing: Vec<String>,
    /// The paths of the findings that force replacement, but that no fix reverts because that could weaken security.
    pub security: Vec<String>,
    /// The paths of the findings that only the old document has, and that the facts say the service does not set.
    pub removed: Vec<String>,
    /// The keys that the new document omits and that the facts call computed or unset. They are not findings; `counts.ignored` includes them.
    pub unset: Vec<String>,
}
