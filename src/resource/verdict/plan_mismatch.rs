//! Finds paths that the plan marks as changed although their visible values are equal.

use super::documents::Documents;
use super::plan_metadata::{PlanMetadata, PlanMismatch};
use super::undisplayed::visible_part;
use crate::schema::Classification;
use json_diff::diff::DiffSite;
use json_diff::json::{Document, NodeKind};
use json_diff::path::{Path, Step};
use json_diff::path_set::PatternSet;
use json_diff::pulumi_value::has_opaque;
use resource_diff::compare::Differences;
use resource_diff::decide::SiteDecision;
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

    let edited = LazyCell::new(|| EditedElements::new(plan_metadata, differences, &found));
    let unseen_changed_paths = changed_paths.as_ref().map_or_else(Vec::new, |changed_paths| {
        // Skip a changed path whose property neither document has: it is computed, and changes only as a
        // consequence of another change.
        let inputs = LazyCell::new(|| top_level_names(documents));
        unseen(changed_paths, differences, sites())
            .filter(|path| !replace_paths.end_at(path) && inputs.contains(&path.first_name()))
            .filter(|path| !is_equal_member(path, &edited.all, plan_metadata, documents))
            .collect()
    });
    let unseen_nulls = unseen(&plan_metadata.marked_nulls, differences, sites());
    let unseen_nulls = unseen_nulls.filter(|path| !replace_paths.end_at(path));
    let unseen_replace_paths = unseen(replace_paths, differences, sites())
        .filter(|path| !is_equal_member(path, &edited.forcing, plan_metadata, documents));

    let visible = |path| visible_part(path, plan_metadata);
    PlanMismatch {
        differs: found.iter().any(|(decision, _)| !decision.is_consequence),
        unseen_replace_paths: unseen_replace_paths.map(visible).collect(),
        unseen_changed_paths: unseen_changed_paths.into_iter().chain(unseen_nulls).map(visible).collect(),
    }
}

/// The list elements that contain a difference, if the plan may mark their other members too.
#[derive(Default)]
struct EditedElements {
    all: BTreeSet<Path>,
    /// Those in which a difference forces replacement.
    forcing: BTreeSet<Path>,
}

impl EditedElements {
    fn new(
        plan_metadata: &PlanMetadata,
        differences: &Differences,
        found: &[(&SiteDecision, DiffSite)],
    ) -> Self {
        let mut edited = EditedElements::default();
        if !plan_metadata.marks_whole_elements {
            return edited;
        }

        // Skip masked differences: a value that is secret on both sides does not show that
        // its element was edited.
        for (_, site) in
            found.iter().filter(|(decision, _)| decision.classification != Classification::Masked)
        {
            let path = differences.paths.positional(&differences.pairs, site.path);
            if plan_metadata.replace_paths.cover(&path) {
                edited.forcing.extend(enclosing_elements(&path));
            }
            edited.all.extend(enclosing_elements(&path));
        }
        edited
    }
}

fn enclosing_elements(path: &Path) -> impl Iterator<Item = Path> {
    let ends = (1..path.0.len()).filter(|end| matches!(path.0[end - 1], Step::Index(_)));
    ends.map(|end| Path(path.0[..end].to_vec()))
}

/// Whether a path without a difference has a visible value on both sides, inside one of the `edited` elements.
fn is_equal_member(
    path: &Path,
    edited: &BTreeSet<Path>,
    plan_metadata: &PlanMetadata,
    documents: &Documents,
) -> bool {
    let is_visible = |side: &Document| {
        path.find(side).is_some_and(|node| side.kind(node) != NodeKind::Null && !has_opaque(side, node))
    };
    enclosing_elements(path).any(|element| edited.contains(&element))
        && !plan_metadata.undisplayed.meet(path)
        && is_visible(&documents.old)
        && is_visible(&documents.new)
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
    // The differences of one top-level property are adjacent. Count the unseen paths that overlap the current
    // property, and skip its remaining differences when none is left.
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
