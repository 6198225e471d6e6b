//! Merges the differences inside a value that the tool hides, because their paths would show its keys.

use super::plan_metadata::{NewIs, PlanMetadata};
use crate::schema::Classification;
use json_diff::diff::{DiffSite, PathId};
use json_diff::kinds::ChangeKind;
use json_diff::path::Path;
use resource_diff::compare::{Difference, Differences};
use resource_diff::decide::SiteDecision;

/// Merges all differences inside an undisplayed value into one at that value's path. Each merged difference has the
/// strongest classification and the combined effect of its parts, so the outcome stays the same.
pub fn merge_undisplayed(
    differences: &mut Differences,
    decisions: &mut Vec<SiteDecision>,
    plan_metadata: &PlanMetadata,
) {
    if plan_metadata.undisplayed.is_empty() {
        return;
    }

    let unmerged = std::mem::take(&mut differences.all).into_iter().zip(std::mem::take(decisions));
    for (difference, decision) in unmerged {
        let Some(path) = undisplayed_ancestor(differences, difference.site.path, plan_metadata) else {
            differences.all.push(difference);
            decisions.push(decision);
            continue;
        };

        let site = DiffSite { path, kind: ChangeKind::Update };
        let whole = Difference { site, classification: difference.classification, replaced_by: None };
        // The differences inside one value are adjacent, so only the last entry can be the one to merge into.
        let last = differences.all.last_mut().filter(|last| last.site.path == path);
        let Some((last, merged)) = last.zip(decisions.last_mut()) else {
            differences.all.push(whole);
            decisions.push(decision);
            continue;
        };

        let effect = merged.effect.and(decision.effect);
        if strength(decision) > strength(*merged) {
            *last = whole;
            *merged = decision;
        }
        merged.effect = effect;
    }
}

/// The outermost undisplayed value above a path.
fn undisplayed_ancestor(
    differences: &Differences,
    path: PathId,
    plan_metadata: &PlanMetadata,
) -> Option<PathId> {
    let Differences { paths, pairs, .. } = differences;
    let (mut found, mut path) = (None, path);
    while path != PathId::ROOT && is_inside_undisplayed(&paths.positional(pairs, path), plan_metadata) {
        path = paths.parent(path);
        found = Some(path);
    }
    found
}

/// The attribute names of a resource are public, even if all of it is sensitive.
fn is_inside_undisplayed(path: &Path, plan_metadata: &PlanMetadata) -> bool {
    path.0.len() > usize::from(plan_metadata.new_is != NewIs::Output)
        && plan_metadata.undisplayed.surround(path)
}

/// Shortens a path to the part that may be displayed.
pub fn visible_part(path: &Path, plan_metadata: &PlanMetadata) -> Path {
    let mut path = path.clone();
    while !plan_metadata.undisplayed.is_empty() && is_inside_undisplayed(&path, plan_metadata) {
        path.0.pop();
    }
    path
}

/// Orders the decisions inside an undisplayed value. An earlier field outweighs all later ones.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
#[expect(clippy::struct_excessive_bools, reason = "a sort key")]
struct DecisionStrength {
    is_real: bool,
    is_masked: bool,
    has_own_effect: bool,
    has_effect: bool,
    is_finding: bool,
    is_difference: bool,
}

fn strength(decision: SiteDecision) -> DecisionStrength {
    DecisionStrength {
        is_real: decision.is_real(),
        is_masked: decision.classification == Classification::Masked,
        has_own_effect: decision.has_effect() && !decision.is_consequence,
        has_effect: decision.has_effect(),
        is_finding: decision.is_finding(),
        is_difference: decision.is_difference(),
    }
}
