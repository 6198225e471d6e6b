//! Keeps credentials out of the paths that select a list element by its key.

use crate::secrets::{NameKind, credentials_in, is_secret_name};
use json_diff::json::{Document, NodeId};
use resource_diff::compare::SecretTests;

/// With these, a path selects a list element by its key, unless that may be secret.
pub const SECRET_TESTS: SecretTests = SecretTests { is_secret_name, has_credential };

fn has_credential(document: &Document, element: NodeId, name: &str) -> bool {
    let kind = NameKind::Plain.member_in(document, element, name);
    document.member(element, name).is_some_and(|key| !credentials_in(document, key, kind).is_empty())
}
