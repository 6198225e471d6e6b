//! Where a plan and the values disagree: paths that the plan names, and at which nothing differs that can be seen.

use super::documents::Documents;
use super::effect::SiteDecision;
use super::plan_facts::{PlanFacts, PlanMismatch};
use crate::compare::Differences;
use json_diff::diff::DiffSite;
use json_diff::listed::Listed;
use json_diff::path::{Path, Step};
use json_diff::path_set::PatternSet;
use json_diff::sorted::SortedSet;
use std::cell::LazyCell;

/// Holds the paths that a plan names against the differences that were found.
pub fn plan_mismatch(
    plan_facts: &PlanFacts,
    differences: &Differences,
    decisions: &[SiteDecision],
    documents: &Documents,
) -> PlanMismatch {
    let PlanFacts { replace_paths, changed_paths, .. } = plan_facts;
    let sites = differences.all.iter().map(|difference| difference.site);
    let found: Vec<(&SiteDecision, DiffSite)> =
        decisions.iter().zip(sites).filter(|(decision, _)| decision.is_difference()).list();
    let sites = || found.iter().map(|(_, site)| *site);
    let unseen_changed_paths = changed_paths.as_ref().map_or_else(Vec::new, |changed_paths| {
        // What is on no side is set by the service alone: it changes because something else does.
        let inputs = LazyCell::new(|| top_level_names(documents));
        unseen(changed_paths, differences, sites())
            .filter(|path| !replace_paths.end_at(path) && inputs.contains(&path.first_name()))
            .cloned()
            .list()
    });
    PlanMismatch {
        differs: found.iter().any(|(decision, _)| !decision.is_consequence),
        unseen_replace_paths: unseen(replace_paths, differences, sites()).cloned().list(),
        unseen_changed_paths,
    }
}

/// Those of the paths at which nothing differs, nor in them or around them.
fn unseen<'p>(
    named: &'p PatternSet,
    differences: &Differences,
    sites: impl Iterator<Item = DiffSite>,
) -> impl Iterator<Item = &'p Path> {
    let (paths, pairs) = (&differences.paths, &differences.pairs);
    let first = |path: &'p Path| match path.0.first() {
        Some(Step::Key(key)) => key.as_str(),
        _ => "",
    };
    let names: SortedSet<&str> = named.list().iter().map(first).collect();
    let has_whole = named.list().iter().any(|path| path.0.is_empty());
    let mut is_seen = vec![false; named.list().len()];
    let mut left = is_seen.len();
    // Most differences are in properties that are not named, and those of one property stand together.
    let mut unnamed = None;
    for site in sites {
        let property = paths.outermost(site.path);
        if left == 0 || unnamed == Some(property) {
            continue;
        }
        if has_whole || paths.first_key(pairs, property).is_none_or(|key| names.contains(&*key)) {
            for index in named.meeting(&paths.positional(pairs, site.path)) {
                left -= usize::from(!std::mem::replace(&mut is_seen[index], true));
            }
        } else {
            unnamed = Some(property);
        }
    }
    named.list().iter().zip(is_seen).filter(|(_, is_seen)| !is_seen).map(|(path, _)| path)
}

/// The names of the top-level properties of both sides.
fn top_level_names(documents: &Documents) -> SortedSet<String> {
    let Documents { old, new, .. } = documents;
    old.property_names().into_iter().chain(new.property_names()).collect()
}
