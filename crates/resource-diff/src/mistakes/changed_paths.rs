//! Lists the paths at which a rule would give a change its cost.

use super::search::SearchedSites;
use crate::decide::{DecidedSites, SiteContext};
use crate::normalize::document_in;
use crate::rules::Term;
use json_diff::diff::{DiffSite, PathId};
use json_diff::json::{Document, NodeId};
use json_diff::kinds::{ChangeKind, ValueType};
use json_diff::path::{Path, Step};
use json_diff::pulumi_value::type_of;
use std::collections::BTreeSet;

/// The paths of each searched difference, down to `max_depth`.
pub fn changed_paths(
    sites: &DecidedSites,
    search: SearchedSites,
    max_depth: usize,
) -> impl Iterator<Item = BTreeSet<Path>> {
    let mut is_seen = vec![false; sites.differences.paths.count()];
    sites.contexts(search.test()).map(move |(_, context)| {
        let mut paths = BTreeSet::new();
        add_value_paths(&context, max_depth, &mut paths);

        if matches!(search, SearchedSites::AsWritten) {
            // Each ancestor is visited once, so a string with many differences is parsed once.
            sites.differences.paths.up(context.site.path, |path| {
                let is_new = !std::mem::replace(&mut is_seen[path.index()], true);
                if is_new {
                    add_string_paths(sites, path, max_depth, &mut paths);
                }
                is_new
            });
        }
        paths
    })
}

/// Adds the path of a difference, and those inside its values: a block that is added or removed is one difference.
fn add_value_paths(context: &SiteContext, max_depth: usize, paths: &mut BTreeSet<Path>) {
    let own = context.path();
    for (document, node) in [(context.documents.old, context.old), (context.documents.new, context.new)] {
        if let Some(node) = node {
            add_paths(document, node, own.clone(), max_depth, paths);
        }
    }
}

/// If the value at `path` is a string that a rule parses, adds the paths inside it.
fn add_string_paths(sites: &DecidedSites, path: PathId, max_depth: usize, paths: &mut BTreeSet<Path>) {
    if !sites.differences.equalities_of(path).iter().any(Term::exposes_paths) {
        return;
    }

    let context = sites.context(DiffSite { path, kind: ChangeKind::Update });
    for (document, _) in context.sides().into_iter().filter_map(|side| document_in(&side?.str()?)) {
        add_paths(&document, document.root(), context.path(), max_depth, paths);
    }
}

/// Adds the path of a value, and those inside it. All elements of a list get the index 0.
fn add_paths(document: &Document, node: NodeId, path: Path, max_depth: usize, paths: &mut BTreeSet<Path>) {
    if path.0.len() < max_depth {
        add_inner_paths(document, node, &path, max_depth, paths);
    }
    paths.insert(path);
}

fn add_inner_paths(
    document: &Document,
    node: NodeId,
    path: &Path,
    max_depth: usize,
    paths: &mut BTreeSet<Path>,
) {
    let mut add = |step: Step, value: NodeId| {
        add_paths(document, value, path.join(step), max_depth, paths);
    };
    match type_of(document, node) {
        ValueType::Map => {
            for member in document.members(node) {
                add(Step::Key(document.text(member.key)), member.value);
            }
        }
        ValueType::List => document.elements(node).for_each(|element| add(Step::Index(0), element)),
        _ => {}
    }
}
