//! Selects the differences that cause a resource's action.

use super::listed_outputs::drop_listed_outputs;
use crate::model::{ATTRIBUTES, ResourceChange};
use crate::plan::trace::values::auto_names::is_regenerated_name;
use crate::resource::{AssessedDifference, ReviewedResource};
use crate::schema::{Action, Cause, ChangeKind, Classification};
use json_diff::path::{Path, Step};
use json_diff::path_set::PatternSet;
use json_diff::sort::{Gather, Order};
use std::collections::{BTreeMap, BTreeSet};

/// The differences that force replacement, or else all that are not consequences of another, most significant first.
pub fn causal_differences(
    change: &ResourceChange,
    action: Action,
    reviewed: &ReviewedResource,
    all: &[AssessedDifference],
) -> Vec<AssessedDifference> {
    let mut differences = reviewed.independent(all);
    if action == Action::Replace {
        // Also keep a difference at one of the plan's replace paths, even if a rule equates its values.
        let replace_paths = &reviewed.decision().plan_metadata.replace_paths;
        retain_if_any(&mut differences, |each| each.forces_replace || replace_paths.meet(&each.path));
    }
    // Drop ignored differences only in a three-way plan, where the tool itself skips them. Elsewhere, the
    // tool applies a change even if the user's rules ignore it.
    if reviewed.has_three_sides() {
        retain_if_any(&mut differences, |each| !matches!(each.class, Classification::Ignored(_)));
    }

    differences.order_by_key(|difference| match difference.class {
        Classification::Different if difference.suggested.is_none() => 0,
        Classification::Different | Classification::Masked => 1,
        Classification::Unknown => 2,
        _ => 3,
    });
    if change.is_provider() {
        differences.order_by_key(|difference| change.provider_setting_rank(&difference.path));
        if change.has_unmarked_cause() {
            retain_if_any(&mut differences, |each| change.is_provider_target(&each.path));
        }
    }

    differences.retain(|each| !is_regenerated_name(change, &reviewed.documents, &each.path));
    drop_listed_outputs(change, reviewed, &mut differences);
    drop_derived_copies(&mut differences);
    drop_text_artifacts(change, &mut differences);
    if change.has_unmarked_cause() {
        drop_non_forcing(change, reviewed, &mut differences);
    }

    // A computed attribute can be listed as forcing the very replacement that made it unknown. So drop
    // unknown top-level attributes that the configuration does not set, unless nothing else remains.
    if let Some(written) = &change.written {
        retain_if_any(&mut differences, |each| {
            each.cause != Cause::Unknown
                || each.path.0.len() != 1
                || written.properties.contains(&each.property())
        });
    }
    differences
}

/// Drops the differences that cannot force a replacement whose cause the plan does not mark.
fn drop_non_forcing(
    change: &ResourceChange,
    reviewed: &ReviewedResource,
    differences: &mut Vec<AssessedDifference>,
) {
    // For a command, keep only the changed triggers, if there are any. Its other inputs replace it only if
    // the program asks for that.
    if change.r#type.starts_with("command:") {
        retain_if_any(differences, |each| ATTRIBUTES.triggers.contains(&each.property()));
    }

    if let Some(facts) = &reviewed.type_facts {
        differences.retain(|each| facts.can_force(&each.path) != Some(false));
    }
}

/// Filters, unless that would remove every difference.
fn retain_if_any(differences: &mut Vec<AssessedDifference>, holds: impl Fn(&AssessedDifference) -> bool) {
    if differences.iter().any(&holds) {
        differences.retain(&holds);
    }
}

/// Drops differences that a valueless change describes better, and computed attributes that only look like the cause of a replacement.
fn drop_text_artifacts(change: &ResourceChange, differences: &mut Vec<AssessedDifference>) {
    let hidden: PatternSet = change.valueless_causes().map(|(path, _)| path.clone()).collect();
    let configured = if change.has_unmarked_cause() { change.configured.as_ref() } else { None };
    differences.retain(|difference| match (difference.class, difference.cause) {
        (Classification::Unknown, Cause::Contract | Cause::WriteOnly) if hidden.meet(&difference.path) => {
            false
        }
        (Classification::Unknown, _) => configured.is_none_or(|names| names.contains(&difference.property())),
        _ => true,
    });
}

/// Drops differences that a derived attribute only repeats, as `tags_all` repeats `tags`.
fn drop_derived_copies(differences: &mut Vec<AssessedDifference>) {
    let kinds: BTreeMap<&Path, ChangeKind> = differences.iter().map(|each| (&each.path, each.kind)).gather();
    let copies = differences.iter().filter_map(|derived| {
        let name = ATTRIBUTES.derived.get(derived.path.name()?)?;
        let own = Path([&[Step::Key(name.clone())], &derived.path.0[1..]].concat());
        // If both have the same kind of change, drop the derived one. Otherwise the tag only moved to or from
        // the provider's default tags, so keep the derived change and drop the other.
        Some(if *kinds.get(&own)? == derived.kind { derived.path.clone() } else { own })
    });
    let copies: BTreeSet<Path> = copies.gather();
    differences.retain(|difference| !copies.contains(&difference.path));
}
