//! Finds the changes that must be reverted with others, because a resource is invalid if only one of them is.

use crate::model::ATTRIBUTES;
use crate::providers::facts::AppliedFacts;
use crate::providers::quirks::{fold_name, is_plural_of};
use crate::resource::Documents;
use json_diff::json::quoted;
use json_diff::path::{Path, Step};
use std::collections::BTreeSet;

/// The further edits that a revert requires, for one root of the documents.
pub struct Coupling {
    root: Path,
    /// The folded names of top-level attributes.
    attributes: BTreeSet<String>,
    /// The JSON of the old and the new selector, if it is reverted.
    selectors: Option<String>,
}

impl Coupling {
    /// `kept` are the paths of the changes that are not `reverted`.
    pub fn find(
        facts: &AppliedFacts,
        documents: &Documents,
        reverted: &[&Path],
        kept: &[&Path],
    ) -> Vec<Coupling> {
        let at = |root: &Path| {
            let selector =
                Path([&root.0[..], &["spec", "selector"].map(|key| Step::Key(key.to_owned()))].concat());
            let texts = [&documents.old, &documents.new]
                .map(|side| selector.find(side).map_or("", |node| side.raw(node)));
            Coupling {
                root: root.clone(),
                attributes: coupled_attributes(&names_below(root, reverted), &names_below(root, kept)),
                selectors: reverted.iter().any(|path| selector.contains(path)).then(|| texts.concat()),
            }
        };
        facts.roots().iter().map(at).collect()
    }

    pub fn includes(&self, path: &Path) -> bool {
        match (&keys_below(&self.root, path)[..], &self.selectors) {
            // Kubernetes requires a selector to match the template's labels, so include those that it uses.
            (["spec", "template", "metadata", "labels", rest @ ..], Some(selectors)) => {
                rest.first().is_none_or(|label| selectors.contains(&quoted(label)))
            }
            ([name, ..], _) => {
                let name = fold_name(name);
                self.attributes.iter().any(|coupled| *coupled == name || is_plural_of(coupled, &name))
            }
            _ => false,
        }
    }
}

/// The attributes to revert with the `reverted` ones, unless a `kept` edit may need their new value, as a new
/// index of a table needs the definition of its key.
fn coupled_attributes(reverted: &BTreeSet<String>, kept: &BTreeSet<String>) -> BTreeSet<String> {
    let is_needed = |name: &String| {
        ATTRIBUTES.shared.get(name).into_iter().flatten().any(|user| kept.contains(&fold_name(user)))
    };

    let coupled = ATTRIBUTES.coupled.iter().filter(|(name, _)| reverted.contains(&fold_name(name)));
    coupled
        .flat_map(|(_, others)| others)
        .filter(|name| !is_needed(name))
        .map(|name| fold_name(name))
        .collect()
}

/// The folded names of the attributes of a root that the paths are in.
fn names_below(root: &Path, paths: &[&Path]) -> BTreeSet<String> {
    paths.iter().filter_map(|path| Some(fold_name(keys_below(root, path).first()?))).collect()
}

/// The keys of a path below a root; none if it is elsewhere.
fn keys_below<'p>(root: &Path, path: &'p Path) -> Vec<&'p str> {
    if !root.contains(path) {
        return Vec::new();
    }

    let steps = path.0.iter().skip(root.0.len());
    steps.filter_map(|step| if let Step::Key(key) = step { Some(key.as_str()) } else { None }).collect()
}
