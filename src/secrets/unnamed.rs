//! Finds the values that may be secret in a fragment whose gaps hide a parent. No pattern matches a path with
//! `(unnamed)`, so these values are judged by their names, at any depth.
//!
//! ```text
//! ~ resource "aws_ssm_parameter" "main" {
//!       ...
//!         ~ value = "a" -> "b"       (unnamed).value   secret, as `value` is
//!         ~ tier  = "a" -> "b"       (unnamed).tier    shown
//!       }
//! ```

use super::masking::redacts;
use super::names::{NameKind, is_value_of_secret};
use crate::model::UNNAMED;
use crate::providers::facts::TypeFacts;
use crate::providers::quirks::UNMARKED_SECRETS;
use json_diff::json::{Document, NodeId, NodeKind};
use json_diff::path::{Path, Step};
use resource_diff::normalize;
use resource_diff::rules::Rules;
use std::collections::BTreeSet;

/// The patterns of the values that are or may be secret, although an unnamed parent conceals that.
pub fn unnamed_secrets(
    documents: [&Document; 2],
    r#type: &str,
    facts: Option<&TypeFacts>,
    rules: &Rules,
) -> BTreeSet<Path> {
    let mut paths = BTreeSet::new();
    for document in documents {
        if !document.raw(document.root()).contains(UNNAMED) {
            continue;
        }

        // An unnamed parent may be the very value that a rule names, or the data of a secret resource.
        let root = rules.root();
        let has_secret_rule = rules.hide_at(root.level()) || rules.have_below(root.level(), redacts);
        let hides_all = has_secret_rule || is_value_of_secret(r#type, "data");

        let search =
            UnnamedSecretSearch { document, r#type, facts, hides_all, described: described_names(document) };
        search.collect(document.root(), &Path::default(), &mut paths);
    }
    paths
}

/// The names that a sibling, such as `type = "SecureString"`, makes secret in any object. A gap can
/// separate the two.
fn described_names(document: &Document) -> BTreeSet<String> {
    let maps = || document.descendants(document.root()).filter(|node| document.kind(*node) == NodeKind::Map);
    let keys = maps().flat_map(|map| document.members(map)).map(|member| document.text(member.key));

    let mut names: BTreeSet<String> = keys.filter(|key| NameKind::depends_on_siblings(key)).collect();
    names.retain(|name| maps().any(|map| NameKind::Plain.member_in(document, map, name).is_secret()));
    names
}

struct UnnamedSecretSearch<'s> {
    document: &'s Document,
    r#type: &'s str,
    facts: Option<&'s TypeFacts>,
    /// Whether every value below an unnamed parent counts as secret.
    hides_all: bool,
    described: BTreeSet<String>,
}

impl UnnamedSecretSearch<'_> {
    /// Adds the patterns of the secrets in `node`, which is the value at `path`.
    fn collect(&self, node: NodeId, path: &Path, paths: &mut BTreeSet<Path>) {
        let document = self.document;
        match document.kind(node) {
            NodeKind::List => {
                for element in document.elements(node) {
                    self.collect(element, &path.join(Step::AnyElement), paths);
                }
            }
            NodeKind::Map => {
                let has_unnamed = document.members(node).any(|member| document.is(member.key, UNNAMED));
                for member in document.members(node) {
                    let name = document.text(member.key);
                    let is_described = (has_unnamed || is_unnamed(path)) && self.described.contains(&name);
                    let is_secret = is_described || (is_unnamed(path) && self.may_be_secret(path, &name));
                    if is_secret {
                        paths.insert(path.join(Step::Key(name)));
                    } else {
                        self.collect(member.value, &path.join(Step::Key(name)), paths);
                    }
                }
            }
            _ if (self.hides_all && is_unnamed(path)) || self.encodes_secret(node) => {
                paths.insert(path.clone());
            }
            _ => {}
        }
    }

    /// Whether a member of `parent` would be secret at the top level, or in any named value around it.
    fn may_be_secret(&self, parent: &Path, name: &str) -> bool {
        let is_curated =
            UNMARKED_SECRETS.get(self.r#type).is_some_and(|names| names.iter().any(|each| each == name));
        (self.hides_all && name != UNNAMED)
            || is_curated
            || self.facts.is_some_and(|facts| facts.has_secret_along(parent, name))
    }

    /// Whether a value is a document, as from `jsonencode`, with a secret below an unnamed parent.
    fn encodes_secret(&self, node: NodeId) -> bool {
        if self.document.kind(node) != NodeKind::String || !self.document.raw(node).contains(UNNAMED) {
            return false;
        }
        let Some((inner, _)) = normalize::document_in(&self.document.str(node)) else {
            return self.hides_all;
        };

        let mut paths = BTreeSet::new();
        let search = UnnamedSecretSearch { document: &inner, described: described_names(&inner), ..*self };
        search.collect(inner.root(), &Path::default(), &mut paths);
        !paths.is_empty()
    }
}

/// Whether a path leads to an unnamed value, or into one.
fn is_unnamed(path: &Path) -> bool {
    path.keys().any(|key| key == UNNAMED)
}
