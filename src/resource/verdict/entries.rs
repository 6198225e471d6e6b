//! Decides an entry of a tool's own list. The rules are that tool's, and the entry may have a live object.
//!
//! ```text
//! rules  hours: integer
//! old    {"hours": "72", "size": 1}
//! new    {"hours": 72,   "size": 2}
//! ```
//!
//! The tool sees only `size` change, so `hours` is counted, but is no finding.

use super::documents::Documents;
use super::plan_metadata::PlanMetadata;
use super::undisplayed::visible_part;
use crate::schema::{Action, Classification, SettledBy};
use json_diff::diff::DiffSite;
use json_diff::kinds::ChangeKind;
use json_diff::path::{Path, Step};
use json_diff::path_set::PatternSet;
use json_diff::sort::Order;
use resource_diff::LiveDrift;
use resource_diff::compare::Differences;
use resource_diff::decide::{DecidedSites, SiteDecision};

/// Decides with the live object, if there is one. The result has only the drift that no edit covers, at paths that
/// a report may show.
pub fn settle(sites: &mut DecidedSites, documents: &Documents, plan_metadata: &PlanMetadata) -> LiveDrift {
    let Some(live) = &plan_metadata.live else { return LiveDrift::default() };
    let edits = sites.decisions.clone();
    let LiveDrift { mut repaired, unrepaired, rewritten } = live.settle(sites);
    record_cancellations(sites, edits);

    let shown = |paths: Vec<Path>| {
        let shorten = |path| visible_part(&part_in_inputs(path, documents), plan_metadata);
        let mut shown: Vec<Path> = paths.into_iter().map(shorten).collect();
        shown.order();
        shown.dedup_by(|inner, outer| outer.contains(inner));
        shown
    };
    let Differences { paths, pairs, .. } = &sites.differences;
    // The index of a removed element names another one in the new inputs.
    let keeps_path =
        |DiffSite { kind, path }: DiffSite| kind != ChangeKind::Delete || paths.ends_with_key(path);
    let edits = sites.contexts(SiteDecision::is_real).filter(|(_, edit)| keeps_path(edit.site));
    let edited: PatternSet = edits.map(|(_, edit)| paths.positional(pairs, edit.site.path)).collect();

    repaired.retain(|path| !edited.cover(path));
    LiveDrift { repaired: shown(repaired), unrepaired: shown(unrepaired), rewritten: shown(rewritten) }
}

/// Hides the cancelled `edits` from explanations, which read the differences. A list in which a removal still forces
/// replacement keeps all of its edits: by position, the removal of its first element is an edit of each.
fn record_cancellations(sites: &mut DecidedSites, edits: Vec<SiteDecision>) {
    let forcing = sites.contexts(SiteDecision::forces_replace);
    let removals = forcing.filter(|(_, edit)| edit.site.kind == ChangeKind::Delete);
    let shrunk: PatternSet = removals.filter_map(|(_, edit)| outermost_list(edit.path())).collect();

    let DecidedSites { differences: Differences { paths, pairs, all, .. }, decisions, .. } = sites;
    for ((decision, edit), difference) in decisions.iter_mut().zip(edits).zip(all) {
        if decision.classification == edit.classification {
            continue;
        }

        if shrunk.cover(&paths.path(pairs, difference.site.path)) {
            *decision = edit;
        } else {
            difference.classification = decision.classification;
        }
    }
}

/// The part of a path before its first index, if it has one.
fn outermost_list(mut path: Path) -> Option<Path> {
    let length = path.0.iter().position(|step| matches!(step, Step::Index(_)))?;
    path.0.truncate(length);
    Some(path)
}

/// Cuts a path where it leaves the new inputs or enters a string, so that it holds no nested key of a response.
fn part_in_inputs(mut path: Path, documents: &Documents) -> Path {
    while path.0.len() > 1 && path.find(&documents.new).is_none() {
        path.0.pop();
    }
    path
}

/// Whether the rules make a difference equal or ignore it, or the live object cancels it.
pub fn is_settled(classification: Classification) -> bool {
    matches!(classification, Classification::Same(SettledBy::Rule) | Classification::Ignored(_))
}

/// Whether an entry's action needs no settled difference to explain it.
pub fn is_explained(sites: &DecidedSites, drift: &LiveDrift, plan_metadata: &PlanMetadata) -> bool {
    let has = |test: fn(SiteDecision) -> bool| sites.decisions.iter().copied().any(test);
    match plan_metadata.stated {
        Some(Action::Replace) => !plan_metadata.replace_paths.is_empty() || has(SiteDecision::forces_replace),
        Some(Action::Update) => !drift.repaired.is_empty() || has(SiteDecision::has_effect),
        _ => true,
    }
}

/// Turns the settled differences into unlisted ones, except those that `replaces` names. Returns whether it hid all.
pub fn hide_settled(sites: &mut DecidedSites, plan_metadata: &PlanMetadata) -> bool {
    let DecidedSites { differences: Differences { paths, pairs, all, .. }, decisions, .. } = sites;
    let mut are_all_hidden = true;
    for (decision, difference) in decisions.iter_mut().zip(all) {
        if !is_settled(decision.classification) {
            continue;
        }

        if plan_metadata.replace_paths.meet(&paths.positional(pairs, difference.site.path)) {
            are_all_hidden = false;
        } else if decision.classification.is_same() {
            decision.classification = Classification::Unchanged;
        } else {
            decision.classification = Classification::Computed;
        }
    }
    are_all_hidden
}
