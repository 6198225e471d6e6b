//! Cancels the replacements that the live object shows to be needless.
//!
//! ```text
//! rules  *: immutable
//! last   {"size": 1}
//! new    {"size": 2, "fifo": false, "key": null}
//! live   {"size": 1, "fifo": false}
//!
//! size  replaces
//! fifo  cancelled: the service has that value
//! key   updates: it asks for no value, and the service has none, but the null may not be applied yet
//! ```

use super::deviations::deviations;
use super::places::{Places, place};
use super::type_mismatches::type_mismatches;
use crate::compare::OldRole;
use crate::decide::{ChangeEffect, DecidedSites, SiteContext, SiteDecision, sorted_names};
use crate::kinds::{Action, Classification, SettledBy};
use crate::normalize::{NormalValue, is_empty_value};
use crate::rules::{ResolvedRules, Scope};
use json_diff::diff::{PathPart, Side};
use json_diff::json::Document;
use json_diff::kinds::ChangeKind;
use json_diff::path::{Path, PathSyntax};
use std::cell::LazyCell;
use std::rc::Rc;

/// The places of the new inputs that the live object does not confirm.
struct Unconfirmed {
    /// Those that have another live value.
    differing: Places,
    /// Those that have no live value to compare with.
    missing: Places,
    /// Those of both kinds that only a replacement could reach.
    forcing: Places,
    /// The keys that have no live value, and ask for none. They are in no other list.
    unset: Places,
}

pub fn cancel_replacements(edits: &mut DecidedSites, live: &Rc<Document>) {
    for (index, decision) in revised_decisions(edits, live) {
        edits.decisions[index] = decision;
    }
}

/// The edits that force no replacement after all, each with its position.
fn revised_decisions(edits: &DecidedSites, live: &Rc<Document>) -> Vec<(usize, SiteDecision)> {
    let unconfirmed = |converts_types| {
        let role = OldRole::Confirming { converts_types };
        LazyCell::new(move || Unconfirmed::new(&deviations(edits, live, Side::New, role)))
    };
    let (in_any_type, in_new_type) = (unconfirmed(true), unconfirmed(false));
    let retyped = LazyCell::new(|| retyped_properties(edits));

    let mut revised = Vec::new();
    for (index, (decision, site)) in edits.site_decisions().enumerate() {
        let edit = edits.context(site);
        if decision.forces_replace() && can_be_confirmed(&edit) {
            // Only a live value of the new type shows that an edit of the type has arrived.
            let is_retyped = retyped.binary_search(&edit.property()).is_ok();
            let unconfirmed = if is_retyped { &in_new_type } else { &in_any_type };
            revised.push((index, unconfirmed.revise(&edit, *decision)));
        }
    }
    revised
}

impl Unconfirmed {
    fn new(deviations: &DecidedSites) -> Unconfirmed {
        let [mut differing, mut missing, mut forcing, mut unset] = [const { Vec::new() }; 4];
        for (decision, deviation) in deviations.contexts(|_| true) {
            // A value that the service lacks confirms nothing, even if a rule gives it a default.
            let is_missing = is_empty(&deviation, Side::Old);
            let is_open = decision.has_effect() || is_missing;
            // An extra element shifts a list without keys. An extra key leaves the other keys as they are.
            let is_extra = deviation.site.kind == ChangeKind::Delete;
            let is_by_position =
                matches!(deviation.differences.paths.part(deviation.site.path), PathPart::Index(_));
            if !is_open || (is_extra && !is_by_position) {
                continue;
            }

            let span = place(&deviation);
            if is_missing && deviation.differences.is_left_unset(deviation.site) {
                unset.push(span);
                continue;
            }

            if is_extra || !is_missing {
                differing.push(span);
            }
            if is_extra || is_missing {
                missing.push(span);
            }
            if decision.forces_replace() {
                forcing.push(span);
            }
        }

        let [differing, missing, forcing, unset] = [differing, missing, forcing, unset].map(Places::new);
        Unconfirmed { differing, missing, forcing, unset }
    }

    fn revise(&self, edit: &SiteContext, decision: SiteDecision) -> SiteDecision {
        let span = place(edit);
        let adds_unset_key = edit.site.kind == ChangeKind::Add && edit.differences.is_left_unset(edit.site);
        if adds_unset_key && !self.differing.overlap(span) {
            return as_update(decision);
        }

        if !self.differing.overlap(span) && !self.missing.overlap(span) {
            return if self.unset.overlap(span) { as_update(decision) } else { cancelled(decision) };
        }

        // An update may still lead from the live value to the new one: a decrease against the last inputs can be an
        // increase, and an added block can differ only in its mutable members.
        let has_own_place = edit.new.is_some_and(|new| edit.documents.new.span(new) == span);
        if has_own_place && !self.forcing.overlap(span) && !self.missing.cover(span) {
            return as_update(decision);
        }
        decision
    }
}

fn cancelled(decision: SiteDecision) -> SiteDecision {
    let classification = Classification::Ignored(SettledBy::BuiltIn);
    SiteDecision { classification, effect: ChangeEffect::NONE, ..decision }
}

fn as_update(decision: SiteDecision) -> SiteDecision {
    let least = decision.effect.least.min(Action::Update);
    SiteDecision { effect: ChangeEffect { least, most: Action::Update, ..decision.effect }, ..decision }
}

/// The properties in which an edit of only a type forces replacement, sorted.
fn retyped_properties(edits: &DecidedSites) -> Vec<String> {
    let forcing = type_mismatches(edits).into_iter().filter(|mismatch| mismatch.forces_replace);
    let paths = forcing.filter_map(|mismatch| Path::parse(&mismatch.path, PathSyntax::Own).ok());
    sorted_names(paths.map(|path| path.first_name()).collect())
}

/// A service that withholds a value returns nothing or an empty one, so no response confirms a removal. A
/// secret object is one difference, and may hide one.
fn can_be_confirmed(edit: &SiteContext) -> bool {
    let is_secret_object = |side| {
        matches!(edit.differences.normal_value(edit.site, side), Some((NormalValue::Container(..), true)))
    };
    let may_remove = edit.site.kind != ChangeKind::Add
        && (is_empty(edit, Side::New) || is_secret_object(Side::Old) || is_secret_object(Side::New));

    let is_write_only = |rules: &ResolvedRules| rules.scope(Scope::WriteOnly).is_some();
    let has_write_only =
        is_write_only(edit.resolved()) || edit.effect_inside(&is_write_only).most == Action::Replace;
    !may_remove && !has_write_only
}

fn is_empty(context: &SiteContext, side: Side) -> bool {
    context.differences.normal_value(context.site, side).is_some_and(|(value, _)| is_empty_value(&value))
}
