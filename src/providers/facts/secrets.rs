//! Finds the values that provider facts mark as sensitive.

use super::table::{Attribute, Trait, TypeFacts};
use json_diff::json::{Document, NodeId, NodeKind};
use json_diff::path::{Path, Step};
use resource_diff::normalize;
use std::collections::BTreeSet;

impl TypeFacts {
    /// Whether the JSON text of a resource may set a sensitive attribute. This is cheaper than parsing it.
    pub fn may_set_secret(&self, text: &str) -> bool {
        // Splitting at quotes yields each string and the text after it, so look for a sensitive key that is
        // not null. An escape could break that split, so any backslash gives true.
        let mut parts = text.split('"').skip(1);
        text.contains('\\')
            || std::iter::from_fn(|| parts.next().zip(parts.next()))
                .any(|(string, after)| self.root.has_secret_stem(string) && !after.starts_with(":null"))
    }

    /// The patterns of the sensitive attributes that are set in any of the documents.
    pub fn sensitive_paths(&self, documents: &[&Document]) -> BTreeSet<Path> {
        let mut paths = BTreeSet::new();
        for document in documents {
            collect(&self.root, document, document.root(), &[], &mut paths);
        }
        paths
    }

    /// Whether the resource, or any attribute on a path, has a member of this name that is or holds a secret.
    pub fn has_secret_along(&self, path: &Path, name: &str) -> bool {
        let mut parents = std::iter::once(&self.root).chain(self.root.along(path).flatten());
        parents.any(|parent| parent.child_with_secrets(name).is_some())
    }
}

/// Adds the patterns of the nonempty sensitive values in `node`, which is the value of `attribute` at
/// `steps`.
fn collect(
    attribute: &Attribute,
    document: &Document,
    node: NodeId,
    steps: &[Step],
    paths: &mut BTreeSet<Path>,
) {
    if !attribute.has_secrets || normalize::is_empty(document, node) {
        return;
    }
    if attribute.is(Trait::Sensitive) {
        paths.insert(Path(steps.to_vec()));
        return;
    }

    let below = |step| [steps, &[step]].concat();
    let is_element = matches!(steps.last(), Some(Step::Any | Step::AnyElement));
    match document.kind(node) {
        NodeKind::List if !is_element => {
            for element in document.elements(node) {
                collect(attribute, document, element, &below(Step::AnyElement), paths);
            }
        }
        NodeKind::Map => {
            for member in document.members(node) {
                if attribute.is(Trait::Map) && !is_element {
                    collect(attribute, document, member.value, &below(Step::Any), paths);
                } else if let Some(child) = attribute.child_with_secrets(&document.str(member.key)) {
                    let steps = below(Step::Key(document.text(member.key)));
                    collect(child, document, member.value, &steps, paths);
                }
            }
        }
        _ => {}
    }
}
