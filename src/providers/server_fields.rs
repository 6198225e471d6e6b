//! Recognizes the built-in rules that ignore what the Kubernetes API server sets.

use resource_diff::rules::{ResolvedRules, Scope};

/// The reason that those rules give.
pub const SERVER_FIELD: &str = "set by Kubernetes";

pub fn is_server_field(resolved: &ResolvedRules) -> bool {
    resolved.scope(Scope::Ignore).is_some_and(|term| term.reason() == Some(SERVER_FIELD))
}
