//! Normalizes Google Cloud IAM policies, bindings and members.
//!
//! Bindings that differ only in their members are merged, and the order of bindings and members is ignored.
//! Everything else is significant, including the etag and version.

use super::form;
use json_diff::json::{Document, NodeId, NodeKind, quoted};
use json_diff::pulumi_value::Scalar;
use json_diff::sort::Order;
use std::borrow::Cow;

/// Normalizes a policy, a list of bindings, one binding or a list of members.
pub fn canonical(document: &Document, node: NodeId) -> Option<String> {
    if form::is_list_of(document, node, NodeKind::String) {
        return Some(form::set(members(document, node)));
    }

    match document.kind(node) {
        NodeKind::List => bindings(document, document.elements(node)).map(|bindings| form::list(&bindings)),
        NodeKind::Map => match document.member(node, "bindings") {
            Some(list) if document.kind(list) != NodeKind::List => None,
            Some(list) => {
                let list = canonical(document, list)?;
                Some(form::map(document, node, &|key, value| {
                    Some(if key == "bindings" { list.clone() } else { form::exact(document, value) })
                }))
            }
            None => bindings(document, [node].into_iter())?.pop(),
        },
        _ => None,
    }
}

/// Lowercases a member's email address or domain.
pub fn gcp_member(value: Scalar) -> Scalar {
    match value.as_text() {
        Some(text) => Scalar::Text(Cow::Owned(lower_case(text).into_bytes())),
        None => value,
    }
}

fn lower_case(member: &str) -> String {
    let is_address = |kind: &str| matches!(kind, "user" | "group" | "serviceAccount" | "domain");
    match member.split_once(':') {
        Some((kind, address)) if is_address(kind) => [kind, ":", &address.to_ascii_lowercase()].concat(),
        _ => member.to_owned(),
    }
}

fn members(document: &Document, list: NodeId) -> Vec<String> {
    form::elements(document, list, &|document, member| match std::str::from_utf8(&document.content(member)) {
        Ok(text) => quoted(&lower_case(text)),
        Err(_) => form::exact(document, member),
    })
}

struct Binding {
    node: NodeId,
    members: Vec<String>,
    /// The canonical text of all fields except `members`.
    other_fields: String,
}

/// Sorts bindings and merges those that differ only in members. `None` if one is invalid.
fn bindings(document: &Document, bindings: impl Iterator<Item = NodeId>) -> Option<Vec<String>> {
    let mut all = Vec::new();
    for binding in bindings {
        if document.kind(binding) != NodeKind::Map {
            return None;
        }
        document.member(binding, "role")?;
        let list = document.member(binding, "members")?;
        if !form::is_list_of(document, list, NodeKind::String) {
            return None;
        }

        let other_fields = form::map(document, binding, &|key, value| {
            (key != "members").then(|| form::exact(document, value))
        });
        all.push(Binding { node: binding, members: members(document, list), other_fields });
    }

    all.order_by(|a, b| a.other_fields.cmp(&b.other_fields));
    let merged = |group: &[Binding]| {
        let members = form::set(group.iter().flat_map(|binding| &binding.members).cloned().collect());
        form::map(document, group[0].node, &|key, value| {
            Some(if key == "members" { members.clone() } else { form::exact(document, value) })
        })
    };
    Some(all.chunk_by(|a, b| a.other_fields == b.other_fields).map(merged).collect())
}

#[cfg(test)]
mod tests {
    use super::super::tests::are_same;
    use super::*;
    use crate::rules::EqualityWord;

    #[test]
    fn one_member() {
        let table = [
            ("user:Jane@Example.com", "user:jane@example.com"),
            ("serviceAccount:A@P.iam.gserviceaccount.com", "serviceAccount:a@p.iam.gserviceaccount.com"),
            ("domain:Example.COM", "domain:example.com"),
            ("User:Jane@Example.com", "User:Jane@Example.com"),
            ("principal://iam.googleapis.com/A", "principal://iam.googleapis.com/A"),
            ("principalSet://iam.googleapis.com/A", "principalSet://iam.googleapis.com/A"),
            ("allUsers", "allUsers"),
            ("Jane@Example.com", "Jane@Example.com"),
            ("", ""),
            (":", ":"),
        ];
        for (member, expected) in table {
            assert_eq!(lower_case(member), expected);
        }
    }

    #[test]
    fn policies_and_their_parts() {
        let table = [
            (r#"["user:A@x.com","user:b@x.com"]"#, r#"["user:b@x.com","user:a@x.com"]"#, true),
            (r#"["a","a","b"]"#, r#"["a","b","b"]"#, false),
            (r#"["allUsers"]"#, r#"["allusers"]"#, false),
            (r#"["user:a@x.com"]"#, "[]", false),
            (r#"["user:a@x.com", 1]"#, r#"["user:A@x.com", 1]"#, false),
            (
                r#"[{"role":"r","members":["a"]},{"role":"r","members":["b"]}]"#,
                r#"[{"members":["b","a"],"role":"r"}]"#,
                true,
            ),
            (
                r#"[{"role":"r","members":["a"]},{"role":"s","members":["b"]}]"#,
                r#"[{"role":"s","members":["b"]},{"role":"r","members":["a"]}]"#,
                true,
            ),
            (
                r#"[{"role":"r","members":["a"]},{"role":"s","members":["b"]}]"#,
                r#"[{"role":"r","members":["b"]},{"role":"s","members":["a"]}]"#,
                false,
            ),
            (
                r#"[{"role":"r","members":["a"]},{"role":"r","members":["b"],"condition":{"title":"t"}}]"#,
                r#"[{"role":"r","members":["a","b"]}]"#,
                false,
            ),
            (r#"[{"role":"r"}]"#, r#"[{"role":"r"}]"#, false),
            (r#"{"role":"r","members":["a","b"]}"#, r#"{"role":"r","members":["b","a"]}"#, true),
            (r#"{"role":"r","members":["a"]}"#, r#"{"role":"R","members":["a"]}"#, false),
            (
                r#"{"etag":"x","bindings":[{"role":"r","members":["a","b"]}]}"#,
                r#"{"bindings":[{"role":"r","members":["b"]},{"role":"r","members":["a"]}],"etag":"x"}"#,
                true,
            ),
            (r#"{"etag":"x","bindings":[]}"#, r#"{"etag":"y","bindings":[]}"#, false),
            (r#"{"version":1,"bindings":[]}"#, r#"{"bindings":[]}"#, false),
        ];
        for (old, new, expected) in table {
            assert_eq!(are_same(EqualityWord::GcpIam, old, new), expected, "{old} {new}");
        }
    }
}
