//! Chooses the edits to the new document that remove a replacement or a spurious update, even without the user's equality rules.

mod conversions;
mod corrected;
mod coupled;
mod edit;
mod in_place;
mod reading;

pub use reading::{reading, unsafe_removals};

use super::attributes::is_masked_by_service;
use super::edit::has_stored_digest;
use super::rank::edit_rank;
use crate::conclusion::{
    PairDifference, PairDifferences, data_of_object, differences_of, gains_reference, host_of,
    is_new_revision,
};
use crate::diff::decide::SiteContext;
use crate::impact::data_of_type;
use crate::input::excerpt::Excerpt;
use crate::input::objects::StreamPart;
use crate::providers::facts::Mistyped;
use crate::report::ReviewedPair;
use crate::rules::Scope;
use crate::schema::{
    Action, Cause, ChangedBy, Classification, FixWhen, KnownTrap, PairEdit, PairEditKind, PairFix, PairTool,
    ReallyChanges, ValueType,
};
use crate::syntax::cursor::Cursor;
use crate::syntax::yaml::is_alias;
use conversions::{Conversions, Mismatches};
use coupled::Coupling;
use edit::{DocumentEdit, is_masked, quotable};
use indexmap::IndexMap;
use json_diff::json::quoted;
use json_diff::path::{Path, Step};
use json_diff::pulumi_value;
use json_diff::sort::{Gather, Order};
use std::collections::BTreeSet;

/// From 2^53 on, different integers round to the same double.
const MAX_EXACT_INTEGER: f64 = 9_007_199_254_740_992.0;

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

/// A value that is edited as a whole, and the differences in it.
struct EditedValue<'d, 'r> {
    context: SiteContext<'r>,
    parts: Vec<&'d PairDifference<'r>>,
}

impl ChosenFix {
    /// Adds the conversions in a value. It is restored as well if what is `left` of its difference forces
    /// replacement, or is no edit.
    fn add_conversions(
        &mut self,
        conversions: Conversions,
        restoration: Option<DocumentEdit>,
        left: LeftValue,
    ) {
        let Conversions { mut edits, is_complete } = conversions;
        let is_needed = |edit: &DocumentEdit| left.forces_replace || edit.shown.when == FixWhen::Recommended;

        match restoration.filter(is_needed) {
            _ if is_complete => {}
            None => self.left.push(left),
            Some(mut whole) => {
                // A string has one edit.
                if let Some(string) = edits.pop_if(|edit| edit.path == whole.path) {
                    whole.shown.inner = string.shown.inner;
                }
                // Restoring an equivalent value undoes no edit, so it needs no alternative.
                if whole.shown.when == FixWhen::Recommended {
                    edits.clear();
                }
                // The conversions must rank first, because their indexes do not hold in the restored value.
                for edit in &mut edits {
                    edit.shown.forces_replace = whole.shown.forces_replace;
                }
                edits.push(whole);
            }
        }
        self.edits.extend(edits);
    }

    fn described(self) -> PairFix {
        let paths = |forces: bool| -> Vec<String> {
            let left = self.left.iter().filter(|left| !left.is_open && left.forces_replace == forces);
            left.map(|left| left.path.clone()).collect()
        };
        let (unavoidable, remaining) = (paths(true), paths(false));

        // Like every action, this one counts open keys as removed.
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
    let facts = &differences.facts?.facts;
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
    let fix = choose(&differences_of(&reviewed, pair.outcome(), Some(pair)))?;
    let edits = fix.document_edits().map(|(path, json)| (pair.path_in_new(path), json));
    corrected::apply(pair.documents(), &edits.gather())
}

/// Chooses the old values to restore and the mistyped values to convert. `None` if editing the new document is no fix.
fn choose(differences: &PairDifferences) -> Option<ChosenFix> {
    // The API server also rejects a value of the wrong type in a new or otherwise unchanged object.
    if matches!(differences.resource.plain.action, Action::Create | Action::NoOp) {
        let edits: Vec<_> =
            differences.mistyped.iter().filter_map(|wrong| conversion(differences, wrong)).collect();
        return (!edits.is_empty()).then_some(ChosenFix { edits, left: Vec::new() });
    }

    // No edit to the new document alone reconciles it with both the state and the live resource.
    let is_local = differences.all.iter().all(|each| each.assessed.side == ChangedBy::Local);
    let is_modified = matches!(differences.resource.plain.action, Action::Update | Action::Replace);
    if !is_local || differences.is_unaligned || !is_modified {
        return None;
    }
    // A value in another format, such as a URL for a zone, may not be valid in the new document.
    if differences.facts.is_some_and(|facts| facts.is_old_foreign) {
        return None;
    }

    let mismatches = Mismatches::of(differences);
    let values = edited_values(differences, &mismatches)?;
    let may_undo = may_undo(differences);
    let mut uses: Vec<Option<FixWhen>> =
        values.values().map(|value| value.usage(differences, may_undo)).collect();
    revert_coupled(differences, &values, &mut uses);

    let mut fix = ChosenFix { edits: Vec::new(), left: Vec::new() };
    for ((path, value), usage) in values.iter().zip(uses) {
        let restoration = usage.map(|when| value.edit(differences, path, when));
        let is_copied_whole = usage == Some(FixWhen::Recommended) && value.is_reshaped();
        let conversions =
            if is_copied_whole { None } else { value.conversions(differences, &mismatches, path) };

        let forces_replace =
            conversions.as_ref().map_or(value.forces(), |each| value.forces_after(&each.edits));
        let left = LeftValue { path: path.to_string(), forces_replace, is_open: value.is_open(differences) };
        match (conversions, restoration) {
            (Some(conversions), restoration) => fix.add_conversions(conversions, restoration, left),
            (None, Some(restoration)) => fix.edits.push(restoration),
            (None, None) => fix.left.push(left),
        }
    }

    let restored: BTreeSet<&[Step]> = fix.edits.iter().map(|edit| &edit.path.0[..]).gather();
    let is_restored = |path: &Path| (0..=path.0.len()).any(|length| restored.contains(&path.0[..length]));
    let mistyped = differences.mistyped.iter().filter(|wrong| !is_restored(&wrong.path));
    let conversions: Vec<DocumentEdit> =
        mistyped.filter_map(|wrong| conversion(differences, wrong)).collect();
    fix.edits.extend(conversions);

    fix.edits.order_by_key(|edit| edit_rank(edit.shown.when, edit.shown.forces_replace));
    Some(fix)
}

fn may_undo(differences: &PairDifferences) -> bool {
    // The objects of a stream change together: reverting a selector disconnects its Service.
    if differences.reviewed.documents.stream == Some(StreamPart::Object) {
        return false;
    }

    // A new revision is how a task definition is deployed.
    if is_new_revision(differences) {
        return false;
    }

    // No edit restores a key that only Old has. While one forces the replacement, an undo would avoid nothing, and would undo only
    // half of a renamed key.
    !differences.all.iter().any(|each| each.forces_as_written && !each.open_keys.is_empty())
}

/// Assigns each difference to the outermost value that must be edited as a whole.
fn edited_values<'d, 'r>(
    differences: &'d PairDifferences<'r>,
    mismatches: &Mismatches<'r>,
) -> Option<IndexMap<Path, EditedValue<'d, 'r>>> {
    let mut hosts = Vec::new();
    for part in differences.effective() {
        let context = mismatches.list_around(&host_of(&part.context?));
        hosts.push((context.path(), context, part));
    }
    let contexts: IndexMap<&[Step], SiteContext> =
        hosts.iter().map(|(path, context, _)| (&path.0[..], *context)).collect();
    let mut values: IndexMap<Path, EditedValue> = IndexMap::new();
    for (path, _, part) in &hosts {
        let (steps, context) =
            (0..=path.0.len()).find_map(|length| contexts.get_key_value(&path.0[..length]))?;
        let value = values
            .entry(Path(steps.to_vec()))
            .or_insert(EditedValue { context: *context, parts: Vec::new() });
        value.parts.push(part);
    }
    Some(values)
}

impl EditedValue<'_, '_> {
    fn forces(&self) -> bool {
        self.parts.iter().any(|part| part.forces_as_written)
    }

    fn conversions(
        &self,
        differences: &PairDifferences,
        mismatches: &Mismatches,
        path: &Path,
    ) -> Option<Conversions> {
        if !mismatches.are_below(path) || !self.is_editable(differences) {
            return None;
        }
        mismatches.convert(differences, &self.context, &self.parts)
    }

    /// Whether anything but the scalars that some edits convert forces replacement.
    fn forces_after(&self, conversions: &[DocumentEdit]) -> bool {
        if self.is_reshaped() {
            return self.forces();
        }

        let scalars = conversions.iter().filter(|edit| edit.shown.inner.is_none());
        let converted: BTreeSet<&Path> = scalars.map(|edit| &edit.path).gather();
        let is_converted = |part: &PairDifference| {
            part.assessed.cause == Cause::Type && converted.contains(&part.assessed.path)
        };
        self.parts.iter().any(|part| part.forces_as_written && !is_converted(part))
    }

    fn is_reshaped(&self) -> bool {
        let SiteContext { documents, old, new, .. } = self.context;
        old.map(|old| documents.old.kind(old)) != new.map(|new| documents.new.kind(new))
    }

    /// Whether Old says what New should have here.
    fn is_editable(&self, differences: &PairDifferences) -> bool {
        // An edit that makes the template match the live resource is a change of the template, which can replace it.
        !differences.is_live_against_template
            && !self.parts.iter().any(|part| part.is_unmatched)
            && !has_stored_digest(&differences.reviewed.documents.old, &self.context.path())
    }

    /// When to restore the old value; `None` if the fix leaves it.
    fn usage(&self, differences: &PairDifferences, may_undo: bool) -> Option<FixWhen> {
        if self.has_open_key() || self.would_replace_reference() || !self.is_editable(differences) {
            return None;
        }
        if differences.reviewed.documents.excerpt.is_some() && self.may_be_cut() {
            return None;
        }

        // A stream is usually rendered from a chart, so only a rejection or a replacement is worth an edit.
        let is_in_stream = differences.reviewed.documents.stream == Some(StreamPart::Object);
        if is_in_stream && differences.mistyped.is_empty() && !self.forces() {
            return None;
        }

        // In a line diff, another spelling may be the user's edit. Its reading states the condition.
        let is_line_diff = differences.excerpt().is_some_and(Excerpt::is_line_diff);
        let is_spurious =
            self.parts.iter().all(|part| is_noise(differences, part)) || self.is_blank_computed();
        if is_spurious && !is_line_diff {
            return Some(FixWhen::Recommended);
        }
        (may_undo && self.forces() && self.can_revert(differences)).then_some(FixWhen::IfUnintended)
    }

    /// Whether restoring the old value would put a literal in the place of a reference.
    fn would_replace_reference(&self) -> bool {
        let gains_one = |part: &&PairDifference| {
            let Some(context) = part.context else { return false };
            let is_resource_object = part.assessed.cause == Cause::Reference
                && context.new.is_some_and(|new| Cursor::at(context.documents.new, new).is_map());
            is_resource_object || gains_reference(&context)
        };
        let restores_value =
            |part: &&PairDifference| part.context.is_some_and(|context| context.old.is_some());

        self.parts.iter().any(gains_one) && self.parts.iter().any(restores_value)
    }

    /// An excerpt may show only a part of a list, an object or a multi-line string, and not the value of an alias.
    fn may_be_cut(&self) -> bool {
        let old = self.context.old.map(|old| Cursor::at(self.context.documents.old, old));
        old.is_some_and(|old| {
            old.is_container() || old.json().contains("\\n") || old.str().is_some_and(|text| is_alias(&text))
        })
    }

    /// Copying such a key to New can cause the replacement that the fix is to avoid, as with a generated name.
    fn has_open_key(&self) -> bool {
        self.parts.iter().any(|part| !part.open_keys.is_empty())
    }

    /// Whether only its open keys can really change.
    fn is_open(&self, differences: &PairDifferences) -> bool {
        self.has_open_key() && self.parts.iter().all(|part| part.is_open || is_noise(differences, part))
    }

    fn can_revert(&self, differences: &PairDifferences) -> bool {
        if self.has_open_key() || self.would_replace_reference() {
            return false;
        }
        if self.context.old.is_some_and(|old| is_masked_by_service(self.context.documents.old, old)) {
            return false;
        }
        self.parts.iter().all(|part| {
            let is_valid = !differences.mistyped_in_old.contains(&part.assessed.path);
            let is_safe_edit = part.assessed.class == Classification::Different && !part.is_risky && is_valid;
            is_noise(differences, part) || is_safe_edit
        })
    }

    /// Whether the new document has `""` for a value that the service assigns, such as `clusterIP`. Omitting it keeps that value.
    fn is_blank_computed(&self) -> bool {
        let SiteContext { documents, new, .. } = self.context;
        self.forces()
            && new.is_some_and(|new| documents.new.raw(new) == r#""""#)
            && self.context.has_scope_from_facts()
            && self.context.resolved().scope(Scope::Computed).is_some()
    }

    /// The edit that restores the old value at `path`, or removes the key if there is none to restore.
    fn edit(&self, differences: &PairDifferences, path: &Path, when: FixWhen) -> DocumentEdit {
        let SiteContext { documents, old, new, .. } = self.context;
        let old = if self.is_blank_computed() { None } else { old };
        let json = old.map(|old| documents.old.raw(old));
        let is_masked = is_masked(differences, &self.context);

        let is_conversion = json
            .zip(new.map(|new| documents.new.raw(new)))
            .is_some_and(|(old, new)| old == quoted(new) || new == quoted(old));
        let kind = match json {
            None => PairEditKind::Remove,
            // New has this value already, so even a secret takes nothing from Old.
            Some(_) if is_conversion => PairEditKind::Convert,
            Some(_) if is_masked => PairEditKind::RestoreSecret,
            Some(_) => PairEditKind::Restore,
        };

        let shown = PairEdit {
            path: path.to_string(),
            kind,
            when,
            forces_replace: self.forces(),
            r#type: old.map(|old| pulumi_value::type_of(documents.old, old)),
            value: json.and_then(|json| quotable(json, is_masked)),
            inner: None,
        };
        DocumentEdit { path: path.clone(), json: json.map(str::to_owned), shown }
    }
}

/// Whether the new value should be the old one: it is equivalent, or a conversion has changed it, as from `"14.10"` to `14.1`.
fn is_noise(differences: &PairDifferences, difference: &PairDifference) -> bool {
    let really_changes = difference.assessed.really_changes();
    // A new value that corrects the type of the old one stays.
    if differences.mistyped_in_old.contains(&difference.assessed.path) {
        return false;
    }
    // Whoever wrote `off` did not mean the old `"false"`.
    let [old, new] = difference.values();
    if let Some(wrong) = differences.mistyped.iter().find(|wrong| has_respelled(new, wrong)) {
        return wrong.converted.as_deref() == old.map(Cursor::json);
    }
    if really_changes.is_spurious() {
        return true;
    }

    let Some(context) = difference.context else { return true };
    let SiteContext { documents, old: Some(old), new: Some(_), .. } = context else { return false };
    let mistyped = differences.mistyped.iter().find(|wrong| wrong.path == difference.assessed.path);
    if mistyped.is_some_and(|wrong| wrong.converted.as_deref() == Some(documents.old.raw(old))) {
        return true;
    }
    if difference.assessed.class != Classification::Different || difference.assessed.cause == Cause::Unknown {
        return false;
    }

    is_accidental_conversion(differences, difference, &context)
}

/// Whether the values differ in type, and the new one looks like an unintended conversion of the old one.
fn is_accidental_conversion(
    differences: &PairDifferences,
    difference: &PairDifference,
    context: &SiteContext,
) -> bool {
    let SiteContext { documents, old: Some(old), new: Some(new), .. } = *context else { return false };
    let really_changes = difference.assessed.really_changes();

    let types = [pulumi_value::type_of(documents.old, old), pulumi_value::type_of(documents.new, new)];
    let is_data = |each: &ValueType| {
        matches!(
            each,
            ValueType::String | ValueType::Number | ValueType::Boolean | ValueType::List | ValueType::Map
        )
    };
    if types[0] == types[1] || !types.iter().all(is_data) {
        return false;
    }

    // An object that the service expands or a list that it joins is not what New should send.
    let is_expanded = difference.assessed.cause == Cause::Reference && types[0] == ValueType::Map;
    let has_container = types.iter().any(|each| matches!(each, ValueType::List | ValueType::Map));
    if is_expanded || (has_container && difference.assessed.suggested.is_none()) {
        return false;
    }

    let is_same_number =
        as_number(documents.old.raw(old)).is_some_and(|old| Some(old) == as_number(documents.new.raw(new)));
    let is_deliberate = is_same_number
        && match types {
            // Quoting a number that lost digits is the user's own fix.
            [ValueType::Number, ValueType::String] => true,
            [ValueType::String, ValueType::Number] => {
                has_edited_digits(&documents.old.str(old), documents.new.raw(new))
            }
            _ => false,
        };
    if is_deliberate {
        return false;
    }

    really_changes == ReallyChanges::Unknown || (is_same_number && !is_masked(differences, context))
}

fn as_number(json: &str) -> Option<f64> {
    json.trim_matches('"').parse().ok()
}

/// Whether a number has digits that converting the old string cannot have produced.
fn has_edited_digits(old_string: &str, new_number: &str) -> bool {
    // No conversion adds a digit, as from `"15.1"` to `15.10`.
    if new_number.len() > old_string.len() {
        return true;
    }

    // A conversion through a double prints its shortest form, so any other digits are the user's edit.
    as_number(new_number)
        .is_some_and(|value| value.abs() >= MAX_EXACT_INTEGER && value.to_string() != new_number)
}

fn revert_coupled(
    differences: &PairDifferences,
    values: &IndexMap<Path, EditedValue>,
    uses: &mut [Option<FixWhen>],
) {
    let Some(facts) = differences.facts else { return };
    let reverted = values.keys().zip(&*uses).filter(|(_, usage)| **usage == Some(FixWhen::IfUnintended));
    let couplings = Coupling::find(
        facts,
        &differences.reviewed.documents,
        &reverted.map(|(path, _)| path).collect::<Vec<_>>(),
    );
    for ((path, value), usage) in values.iter().zip(uses) {
        if couplings.iter().any(|coupling| coupling.includes(path)) && value.can_revert(differences) {
            usage.get_or_insert(FixWhen::IfUnintended);
        }
    }
}

/// Gives a value of the new document the type that the API server requires.
fn conversion(differences: &PairDifferences, wrong: &Mistyped) -> Option<DocumentEdit> {
    // Its row shows `false`, so only the fix can say to write `"off"`.
    let is_shown = wrong.respelled_at.is_some() && may_quote(differences, wrong);

    let shown = PairEdit {
        path: wrong.path.to_string(),
        kind: PairEditKind::Convert,
        when: FixWhen::Recommended,
        forces_replace: false,
        r#type: Some(wrong.wanted),
        value: if is_shown { wrong.converted.clone() } else { None },
        inner: None,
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

    let rules = reviewed.decision().differences.rules();
    let value = reviewed.explained.masking.value_at(rules, &reviewed.documents.new, &wrong.path);
    value.is_some_and(|value| value.masked.is_none())
}

/// Whether a value of the new document is or contains this mistyped scalar, and JSON spells that differently.
fn has_respelled(value: Option<Cursor>, wrong: &Mistyped) -> bool {
    wrong.respelled_at.zip(value).is_some_and(|(offset, value)| value.range().contains(&offset))
}
