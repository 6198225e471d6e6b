//! Chooses the edits to the new document that remove a replacement or a spurious update, even without the
//! user's equality rules.
//!
//! ```text
//! old    {"port": "80", "zone": "a", "size": 1}
//! new    {"port": 80,   "zone": "b", "size": 2}
//! rules  {"*": {"port": "immutable", "zone": "immutable", "size": "mutable"}}
//!
//! port   convert to "80"   recommended: only its type differs
//! zone   restore "a"       if unintended: a real change that forces replacement
//! size   no edit           a real change that forces nothing, listed in `remaining`
//! ```
//!
//! With both edits, the replacement becomes an update.
//!
//! Withholding an edit changes other advice, in `js/view/pair/`. A forcing value without an edit is listed in
//! `unavoidable`, and the report says to migrate, unless normalizing or a known issue covers it. Any other
//! value without an edit is part of the provider's fix only if it is a reference or has a suggested rule.

mod conversions;
mod corrected;
mod coupled;
mod edit;
mod in_place;
mod noise;
mod reading;
mod value;

pub use reading::{reading, unsafe_removals};

use super::conclusion::{PairDifference, PairDifferences, data_of_object, differences_of};
use super::review::ReviewedPair;
use crate::providers::facts::Mistyped;
use crate::providers::stateful::data_of_type;
use crate::read::objects::StreamPart;
use crate::schema::{Action, ChangedBy, FixWhen, KnownTrap, PairEdit, PairEditKind, PairFix, PairTool};
use conversions::{Conversions, Mismatches};
use coupled::Coupling;
use edit::{DocumentEdit, is_masked};
use indexmap::IndexMap;
use json_diff::path::{Path, Step};
use json_diff::sort::{Gather, Order};
use noise::has_respelled;
use std::collections::BTreeSet;
use value::{EditedValue, RestoringEdit, edited_values, may_undo};

struct ChosenFix {
    edits: Vec<DocumentEdit>,
    left: Vec<LeftValue>,
}

/// A value that still differs after the edits.
struct LeftValue {
    path: String,
    forces_replace: bool,
    is_open: bool,
}

impl ChosenFix {
    /// Adds the conversions in a value. It is restored as well if the rest of its difference forces
    /// replacement, or is no edit. Returns the action that is left.
    fn add_edits(&mut self, conversions: Conversions, restoration: Option<RestoringEdit>) -> Action {
        let Conversions { mut edits, mut action } = conversions;
        let is_needed = |RestoringEdit { edit, .. }: &RestoringEdit| {
            let is_noise_left = action == Action::Update && edit.shown.when == FixWhen::Recommended;
            edits.is_empty() || action == Action::Replace || is_noise_left
        };

        if let Some(RestoringEdit { edit: mut whole, left }) = restoration.filter(is_needed) {
            // If a conversion rewrites this same string, merge it into the restoration to get one edit.
            if let Some(string) = edits.pop_if(|edit| edit.path == whole.path) {
                whole.shown.inner = string.shown.inner;
            }
            // A recommended restoration loses none of the user's edits, so it replaces the conversions.
            if whole.shown.when == FixWhen::Recommended {
                edits.clear();
            }
            // Copy the flag so that the conversions sort before the restoration. Their indexes refer to the
            // new value, and do not hold in the restored one.
            for edit in &mut edits {
                edit.shown.forces_replace = whole.shown.forces_replace;
            }
            edits.push(whole);
            action = left;
        }
        self.edits.extend(edits);
        action
    }

    fn make_conditional(&mut self) {
        for DocumentEdit { shown, .. } in &mut self.edits {
            shown.when = FixWhen::IfUnintended;
            shown.inner.iter_mut().flatten().for_each(|inner| inner.when = FixWhen::IfUnintended);
        }
    }

    fn described(self) -> PairFix {
        let paths = |forces: bool| -> Vec<String> {
            let left = self.left.iter().filter(|left| !left.is_open && left.forces_replace == forces);
            left.map(|left| left.path.clone()).collect()
        };
        let (unavoidable, remaining) = (paths(true), paths(false));

        // Unlike the lists above, the action includes open keys (those only in Old), taken as removed.
        let action_of = |left: &LeftValue| if left.forces_replace { Action::Replace } else { Action::Update };
        let action = self.left.iter().map(action_of).max().unwrap_or(Action::NoOp);

        PairFix {
            edits: self.edits.into_iter().map(|edit| edit.shown).collect(),
            unavoidable,
            remaining,
            traps: None,
            loses: None,
            action,
        }
    }

    /// The edits that take no secret from the old document: each path with its JSON, or `None` to remove it.
    fn document_edits(&self) -> impl Iterator<Item = (&Path, Option<String>)> {
        let applied = self.edits.iter().filter(|edit| edit.shown.kind != PairEditKind::RestoreSecret);
        applied.map(|edit| (&edit.path, edit.json.clone()))
    }
}

pub fn fix(differences: &PairDifferences) -> Option<PairFix> {
    let mut fix = choose(differences)?.described();
    if differences.resource.plain.action == Action::Create {
        return Some(PairFix { action: Action::Create, ..fix });
    }

    fix.traps = Some(known_traps(differences)).filter(|traps| !traps.is_empty());
    if differences.all.iter().any(|each| each.forces_as_written && !each.is_open) {
        fix.loses = data_at_stake(differences);
    }

    let has_advice = !fix.edits.is_empty() || !fix.unavoidable.is_empty() || fix.traps.is_some();
    has_advice.then_some(fix)
}

/// The data that a replacement can delete, if the type is known to be stateful.
pub fn data_at_stake(differences: &PairDifferences) -> Option<String> {
    let facts = differences.facts.map(|applied| &*applied.facts).or(differences.outranked_type)?;
    if facts.is_manifest {
        return data_of_object(differences);
    }

    let data = match &facts.schema_type {
        Some(name) => data_of_type(PairTool::CloudFormation.as_str(), name),
        None => data_of_type(facts.tool.as_str(), &facts.name),
    };
    data.map(str::to_owned)
}

fn known_traps(differences: &PairDifferences) -> Vec<KnownTrap> {
    if differences.facts.is_none() {
        return Vec::new();
    }

    let knowledge = differences.reviewed.knowledge();
    let trap_of = |each: &PairDifference| {
        let fact = knowledge.trap(&each.assessed.path)?;
        let remedy = fact.trap.as_ref()?.advice.clone();
        Some(KnownTrap { path: each.assessed.path.to_string(), reason: fact.reason.clone(), remedy })
    };
    differences.effective().into_iter().filter(|each| !each.is_open).filter_map(trap_of).collect()
}

/// Returns the new document with the fix applied, or `None` if it has no edit that can be applied.
pub fn corrected_new(pair: &ReviewedPair) -> Option<String> {
    if matches!(pair.documents().stream, Some(StreamPart::Paired | StreamPart::Object)) {
        return None;
    }

    let reviewed = pair.resource();
    let fix = choose(&differences_of(&reviewed, pair.outcome(), Some(pair)).with_trials())?;
    let edits = fix.document_edits().map(|(path, json)| (pair.path_in_new(path), json));
    corrected::apply(pair.documents(), &edits.gather())
}

/// Chooses the old values to restore and the mistyped values to convert. `None` if editing the new document is no fix.
fn choose(differences: &PairDifferences) -> Option<ChosenFix> {
    // For a new or unchanged object, only convert the values whose type the API server would reject.
    if matches!(differences.resource.plain.action, Action::Create | Action::NoOp) {
        let edits: Vec<_> =
            differences.mistyped.iter().filter_map(|wrong| conversion(differences, wrong)).collect();
        return (!edits.is_empty()).then_some(ChosenFix { edits, left: Vec::new() });
    }

    // Offer no fix if the live resource has drifted: no edit to New alone matches both it and the state.
    let is_local = differences.all.iter().all(|each| each.assessed.side == ChangedBy::Local);
    let is_modified = matches!(differences.resource.plain.action, Action::Update | Action::Replace);
    if !is_local || differences.is_unaligned || !is_modified || differences.is_replaced_regardless() {
        return None;
    }
    // Offer no fix if Old is in another format, such as the output of a describe command. Its values, such as
    // a URL for a zone, may not be valid in New.
    if differences.facts.is_some_and(|facts| facts.is_old_foreign) {
        return None;
    }

    let mismatches = Mismatches::of(differences);
    let values = edited_values(differences, &mismatches)?;
    let may_undo = may_undo(differences, &values);
    let mut uses: Vec<Option<FixWhen>> =
        values.values().map(|value| value.usage(differences, may_undo)).collect();
    revert_unmatched_labels(differences, &values, &mut uses);
    revert_coupled(differences, &values, &mut uses);
    withhold_label_undo(differences, &values, &mut uses);

    let mut fix = ChosenFix { edits: Vec::new(), left: Vec::new() };
    for ((path, value), usage) in values.iter().zip(uses) {
        let restoration = usage.map(|when| value.restoration(differences, path, when));
        let is_copied_whole = usage == Some(FixWhen::Recommended) && value.is_reshaped();
        let conversions =
            if is_copied_whole { None } else { value.conversions(differences, &mismatches, path) };

        let action = if value.forces() { Action::Replace } else { Action::Update };
        let left =
            fix.add_edits(conversions.unwrap_or(Conversions { edits: Vec::new(), action }), restoration);
        if left != Action::NoOp {
            let (forces_replace, is_open) = (left == Action::Replace, value.is_open(differences));
            fix.left.push(LeftValue { path: path.to_string(), forces_replace, is_open });
        }
    }

    let restored: BTreeSet<&[Step]> = fix.edits.iter().map(|edit| &edit.path.0[..]).gather();
    let is_restored = |path: &Path| (0..=path.0.len()).any(|length| restored.contains(&path.0[..length]));
    let mistyped = differences.mistyped.iter().filter(|wrong| !is_restored(&wrong.path));
    let conversions: Vec<DocumentEdit> =
        mistyped.filter_map(|wrong| conversion(differences, wrong)).collect();
    fix.edits.extend(conversions);

    fix.edits.order_by_key(|edit| edit_rank(edit.shown.when, edit.shown.forces_replace));

    if !speaks_for_old(differences, &values) {
        fix.make_conditional();
    }
    Some(fix)
}

/// Whether anything suggests that Old is right. Between two versions of a file, New is usually the
/// correction.
fn speaks_for_old(differences: &PairDifferences, values: &IndexMap<Path, EditedValue>) -> bool {
    let is_new_rejected = !differences.mistyped.is_empty();
    is_new_rejected || values.values().any(EditedValue::forces) || differences.old_may_be_state()
}

/// Restores the pod labels that the selector no longer matches.
fn revert_unmatched_labels(
    differences: &PairDifferences,
    values: &IndexMap<Path, EditedValue>,
    uses: &mut [Option<FixWhen>],
) {
    for ((path, value), usage) in values.iter().zip(uses) {
        let is_unmatched = differences.unmatched_labels.iter().any(|label| path.contains(label));
        if is_unmatched && may_undo(differences, values) && value.can_revert(differences) {
            usage.get_or_insert(FixWhen::IfUnintended);
        }
    }
}

fn revert_coupled(
    differences: &PairDifferences,
    values: &IndexMap<Path, EditedValue>,
    uses: &mut [Option<FixWhen>],
) {
    let Some(facts) = differences.facts else { return };
    let (mut reverted, mut kept) = (Vec::new(), Vec::new());
    for (path, usage) in values.keys().zip(&*uses) {
        let paths = if *usage == Some(FixWhen::IfUnintended) { &mut reverted } else { &mut kept };
        paths.push(path);
    }

    let couplings = Coupling::find(facts, &differences.reviewed.documents, &reverted, &kept);
    for ((path, value), usage) in values.iter().zip(uses) {
        if couplings.iter().any(|coupling| coupling.includes(path)) && value.can_revert(differences) {
            usage.get_or_insert(FixWhen::IfUnintended);
        }
    }
}

/// In a line diff of several objects, a Service may select the new labels, so an undo in the workload alone
/// could disconnect it. The selector stays in `unavoidable`, and the report says to restore all of them.
fn withhold_label_undo(
    differences: &PairDifferences,
    values: &IndexMap<Path, EditedValue>,
    uses: &mut [Option<FixWhen>],
) {
    let is_one_of_several = differences.excerpt().is_some_and(|excerpt| excerpt.object_key.is_some());
    // Exempt a PersistentVolumeClaim, whose selector picks a volume, not pods.
    let may_select_pods = differences.facts.is_some_and(|applied| {
        applied.facts.is_manifest && !applied.facts.name.ends_with("PersistentVolumeClaim")
    });
    if !is_one_of_several || !may_select_pods {
        return;
    }

    for ((path, value), usage) in values.iter().zip(uses) {
        // A label that only lost its quotes keeps its edit, because no Service can select a number.
        if value.is_only_retyped() {
            continue;
        }

        let is_selector = path.keys().take(2).eq(["spec", "selector"]);
        let is_pod_label = path.keys().take(4).eq(["spec", "template", "metadata", "labels"]);
        // A pod label that forces replacement by itself, as in a Job, keeps its edit.
        let follows_selector = is_pod_label && !value.forces();
        if is_selector || follows_selector {
            usage.take_if(|when| *when == FixWhen::IfUnintended);
        }
    }
}

/// Gives a value of the new document the type that the API server requires.
fn conversion(differences: &PairDifferences, wrong: &Mistyped) -> Option<DocumentEdit> {
    // Show the value only for a spelling such as an unquoted `off`. Its row shows `false`, so only the fix
    // can say to write `"off"`.
    let is_shown = wrong.respelled_at.is_some() && may_quote(differences, wrong);

    let shown = PairEdit {
        path: wrong.path.to_string(),
        kind: PairEditKind::Convert,
        when: FixWhen::Recommended,
        forces_replace: false,
        r#type: Some(wrong.wanted),
        value: if is_shown { wrong.converted.clone() } else { None },
        member: None,
        inner: None,
        undoes: None,
    };
    Some(DocumentEdit { path: wrong.path.clone(), json: Some(wrong.converted.clone()?), shown })
}

/// Whether the report shows a mistyped value without redaction.
fn may_quote(differences: &PairDifferences, wrong: &Mistyped) -> bool {
    let reviewed = differences.reviewed;
    let row = differences.all.iter().find(|each| has_respelled(each.values()[1], wrong));
    if let Some(row) = row
        && reviewed.documents.lifecycle().is_none()
    {
        return row.context.is_some_and(|context| !is_masked(differences, &context));
    }

    let rules = reviewed.decision().sites.differences.rules();
    let value = reviewed.explained.masking.value_at(rules, &reviewed.documents.new, &wrong.path);
    value.is_some_and(|value| value.masked.is_none())
}

/// Edits come in this order: spurious replacements, other replacements, updates, and spurious updates.
fn edit_rank(when: FixWhen, forces_replace: bool) -> u8 {
    match (when, forces_replace) {
        (FixWhen::Recommended, true) => 0,
        (FixWhen::Recommended, false) => 3,
        (_, true) => 1,
        (_, false) => 2,
    }
}
