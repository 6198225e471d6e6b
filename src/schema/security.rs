//! The security settings that a change touches.

use serde::Serialize;
#[cfg(test)]
use ts_rs::TS;

/// A security setting or safeguard that is set or changed. Reports rank by it; it is not a security assessment.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
#[serde(rename_all = "camelCase")]
pub struct SecurityChange {
    /// The property path. Empty if the whole resource is deleted.
    pub path: String,
    /// Whether it turns a safeguard off, turns an exposure on, or adds a broad grant.
    pub may_weaken: bool,
    /// The broad grants that it adds, such as `0.0.0.0/0` or `iam:*`.
    pub grants: Vec<String>,
    /// Set if it exposes only objects that the plan creates.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub is_new: Option<bool>,
}

/// A role, user or group to which a policy applies, or the security group of a rule.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
#[serde(rename_all = "camelCase")]
pub struct AccessHolder {
    /// The name of its construct, or else the value that refers to it.
    pub name: String,
    /// Null if it is not a resource of the same stack.
    pub address: Option<String>,
    /// Whether the plan creates it.
    pub is_new: bool,
}

/// A grant or denial that a policy edit adds or removes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
#[serde(rename_all = "camelCase")]
pub struct StatementChange {
    /// The path of the policy's `Statement`.
    pub policy: String,
    pub is_added: bool,
    /// The values of a statement. If only its actions or only its resources change, it omits those whose grants the other side has too.
    pub members: Vec<super::ContextValue>,
    /// Marks an entry without members, which says that a policy is rewritten, with the same access. Its other
    /// entries are then whole statements, and change no access.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(test, ts(as = "Option<bool>", optional))]
    pub is_regrouped: bool,
}
