//! Finds paths that the plan marks as changed although their visible values are equal.

use super::documents::Documents;
use super::effect::SiteDecision;
use super::hidden::visible_part;
use super::plan_metadata::{PlanMetadata, PlanMismatch};
use crate::diff::compare::Differences;
use json_diff::diff::DiffSite;
use json_diff::path::Path;
use json_diff::path_set::PatternSet;
use std::cell::LazyCell;
use std::collections::BTreeSet;

/// Compares the plan's paths with the differences found.
pub fn plan_mismatch(
    plan_metadata: &PlanMetadata,
    differences: &Differences,
    decisions: &[SiteDecision],
    documents: &Documents,
) -> PlanMismatch {
    let PlanMetadata { replace_paths, changed_paths, .. } = plan_metadata;
    let sites = differences.all.iter().map(|difference| difference.site);
    let found: Vec<(&SiteDecision, DiffSite)> =
        decisions.iter().zip(sites).filter(|(decision, _)| decision.is_difference()).collect();
    let sites = || found.iter().map(|(_, site)| *site);

    let unseen_changed_paths = changed_paths.as_ref().map_or_else(Vec::new, |changed_paths| {
        // A property on neither side is computed, and changes as a consequence.
        let inputs = LazyCell::new(|| top_level_names(documents));
        unseen(changed_paths, differences, sites())
            .filter(|path| !replace_paths.end_at(path) && inputs.contains(&path.first_name()))
            .map(|path| visible_part(path, plan_metadata))
            .collect()
    });

    PlanMismatch {
        differs: found.iter().any(|(decision, _)| !decision.is_consequence),
        unseen_replace_paths: unseen(replace_paths, differences, sites())
            .map(|path| visible_part(path, plan_metadata))
            .collect(),
        unseen_changed_paths,
    }
}

/// The paths with no difference at, below or above them.
fn unseen<'p>(
    named: &'p PatternSet,
    differences: &Differences,
    sites: impl Iterator<Item = DiffSite>,
) -> impl Iterator<Item = &'p Path> {
    let (paths, pairs) = (&differences.paths, &differences.pairs);
    let meeting = |path| named.meeting(&paths.positional(pairs, path));
    let mut is_seen = vec![false; named.list().len()];
    let mut unseen_count = is_seen.len();
    // A property's differences are adjacent. Track it, and how many overlapping paths are still unseen.
    let mut property = None;
    let mut unseen_in_property = 0;

    for site in sites {
        if unseen_count == 0 {
            break;
        }

        let outermost = paths.outermost(site.path);
        // Saves a second lookup if the site is the property itself.
        let mut site_overlaps = None;
        if property != Some(outermost) {
            property = Some(outermost);
            let property_overlaps = meeting(outermost);
            unseen_in_property = property_overlaps.iter().filter(|index| !is_seen[**index]).count();
            site_overlaps = (site.path == outermost).then_some(property_overlaps);
        }
        if unseen_in_property == 0 {
            continue;
        }

        for index in site_overlaps.unwrap_or_else(|| meeting(site.path)) {
            if !is_seen[index] {
                is_seen[index] = true;
                unseen_in_property -= 1;
                unseen_count -= 1;
            }
        }
    }

    named.list().iter().zip(is_seen).filter(|(_, is_seen)| !is_seen).map(|(path, _)| path)
}

/// The names of the top-level properties of both sides.
fn top_level_names(documents: &Documents) -> BTreeSet<String> {
    let Documents { old, new, .. } = documents;
    old.property_names().into_iter().chain(new.property_names()).collect()
}
