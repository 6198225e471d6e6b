//! Decides for one value of the new document whether the fix restores it, and how much of it.

use super::conversions::{Conversions, Mismatches};
use super::edit::{DocumentEdit, is_masked, quotable};
use super::noise::is_noise;
use crate::pair::conclusion::{
    PairDifference, PairDifferences, WholeValue, gains_reference, is_new_revision,
};
use crate::providers::stored_digest::holds_stored_digest;
use crate::read::excerpt::Excerpt;
use crate::read::objects::StreamPart;
use crate::resource::{has_old_digest, identifying_member, is_masked_by_service};
use crate::schema::{
    Action, Cause, ChangeKind, Classification, DiffRow, FixWhen, PairEdit, PairEditKind, SettledBy, ValueType,
};
use indexmap::IndexMap;
use json_diff::json::quoted;
use json_diff::path::Path;
use json_diff::pulumi_value;
use resource_diff::decide::SiteContext;
use resource_diff::rules::{Scope, Term};
use resource_diff::syntax::cursor::Cursor;
use resource_diff::syntax::yaml::is_alias;

/// A value that is edited as a whole, and the differences in it.
pub struct EditedValue<'d, 'r> {
    context: SiteContext<'r>,
    parts: Vec<&'d PairDifference<'r>>,
    has_sensitive_row: bool,
    has_inner_edit: bool,
    /// Whether a revert would copy a key that only Old has. That can cause the replacement that the fix is to
    /// avoid, as with a generated name.
    copies_open_key: bool,
}

/// An edit that restores a value or a part of it.
pub struct RestoringEdit {
    pub edit: DocumentEdit,
    /// The action that the value still causes after it.
    pub left: Action,
}

pub fn may_undo(differences: &PairDifferences, values: &IndexMap<Path, EditedValue>) -> bool {
    // Offer no undo for one object of a stream, because its objects change together. For example, reverting a
    // selector would disconnect its Service.
    if differences.reviewed.documents.stream == Some(StreamPart::Object) {
        return false;
    }

    // Offer no undo for an edited ECS task definition: a new revision is how it is deployed.
    if is_new_revision(differences) {
        return false;
    }

    // No edit restores a key that only Old has. If such a key forces the replacement, offer no undo: it would
    // avoid nothing, and would undo only half of a renamed key.
    let mut kept = values.values().filter(|value| value.copies_open_key).flat_map(|value| &value.parts);
    !kept.any(|each| each.forces_as_written && !each.open_keys.is_empty())
}

/// Assigns each difference to the outermost value that must be edited as a whole.
pub fn edited_values<'d, 'r>(
    differences: &'d PairDifferences<'r>,
    mismatches: &Mismatches<'r>,
) -> Option<IndexMap<Path, EditedValue<'d, 'r>>> {
    let mut values = IndexMap::new();
    for WholeValue { path, context, parts, rows } in differences.whole_values(&mismatches.enclosing)? {
        let parts: Vec<_> = parts.into_iter().map(|index| &differences.all[index]).collect();
        // Skip a value that needs no rule to be equal, such as content and its hash under `hashed`.
        if parts.iter().all(|part| part.assessed.class == Classification::Same(SettledBy::BuiltIn)) {
            continue;
        }

        let has_sensitive_row = rows.iter().any(|row| row.is_sensitive());
        let has_inner_edit = rows.iter().any(|row| is_inner_edit(row));
        let value = EditedValue { context, parts, has_sensitive_row, has_inner_edit, copies_open_key: false };
        let copies_open_key = value.has_open_key() && !value.reverts_without_keys(differences, &path);
        values.insert(path, EditedValue { copies_open_key, ..value });
    }
    Some(values)
}

/// Whether a row inside a value may be the user's edit, such as another letter case.
fn is_inner_edit(row: &DiffRow) -> bool {
    let may_change = row.class.has_effect() && !row.really_changes.is_spurious();
    row.within.is_some() && may_change && !row.is_scalar_mismatch()
}

/// Whether undoing a row can copy a key from Old.
fn may_restore_key(row: &DiffRow) -> bool {
    let is_container =
        row.old.as_ref().is_some_and(|old| matches!(old.r#type, ValueType::List | ValueType::Map));
    row.moves.is_none() && (row.kind == ChangeKind::Delete || is_container)
}

impl EditedValue<'_, '_> {
    pub fn forces(&self) -> bool {
        self.parts.iter().any(|part| part.forces_as_written)
    }

    pub fn is_only_retyped(&self) -> bool {
        self.parts.iter().all(|part| part.assessed.cause == Cause::Type)
    }

    pub fn conversions(
        &self,
        differences: &PairDifferences,
        mismatches: &Mismatches,
        path: &Path,
    ) -> Option<Conversions> {
        if !mismatches.are_below(path) || !self.is_editable(differences) || self.holds_digest() {
            return None;
        }
        mismatches.convert(differences, &self.context, &self.parts, self.is_masked(differences))
    }

    /// A row can be hidden although the value around it is not, as when one side is the hash of the other.
    fn is_masked(&self, differences: &PairDifferences) -> bool {
        self.has_sensitive_row || is_masked(differences, &self.context)
    }

    /// Undoes only what forces replacement if that is enough, and otherwise the whole value.
    pub fn restoration(&self, differences: &PairDifferences, path: &Path, when: FixWhen) -> RestoringEdit {
        let whole = self.edit(differences, path, when);
        self.narrowed(differences, &whole).unwrap_or(RestoringEdit { edit: whole, left: Action::NoOp })
    }

    /// Limits a revert of the `whole` value to its forcing rows and its mismatches.
    fn narrowed(&self, differences: &PairDifferences, whole: &DocumentEdit) -> Option<RestoringEdit> {
        let tried = differences.tried.get(&whole.path)?;
        let is_undone = |row: &DiffRow, alone: Action| {
            alone == Action::Replace || (alone == Action::Update && row.is_scalar_mismatch())
        };
        if whole.shown.when != FixWhen::IfUnintended || tried.rows().all(|(row, alone)| is_undone(row, alone))
        {
            return None;
        }

        let json = tried.without(&is_undone);
        let left = differences.action_with(&self.context, json.clone());
        if left == Action::Replace {
            return None;
        }

        let undone = tried.rows().filter(|(row, alone)| is_undone(row, *alone));
        let shown = PairEdit {
            value: quotable(&json, self.is_masked(differences)),
            undoes: undone.map(|(row, _)| row.id).collect(),
            ..whole.shown.clone()
        };
        Some(RestoringEdit { edit: DocumentEdit { path: whole.path.clone(), json: Some(json), shown }, left })
    }

    /// Whether it is enough to undo rows that copy no key from Old, such as the order of a list.
    fn reverts_without_keys(&self, differences: &PairDifferences, path: &Path) -> bool {
        let Some(tried) = differences.tried.get(path) else { return false };
        if tried.rows().any(|(row, alone)| alone == Action::Replace && may_restore_key(row)) {
            return false;
        }
        self.narrowed(differences, &self.edit(differences, path, FixWhen::IfUnintended)).is_some()
    }

    pub fn is_reshaped(&self) -> bool {
        let SiteContext { documents, old, new, .. } = self.context;
        old.map(|old| documents.old.kind(old)) != new.map(|new| documents.new.kind(new))
    }

    /// Whether Old says what New should have here.
    fn is_editable(&self, differences: &PairDifferences) -> bool {
        let SiteContext { documents, old, .. } = self.context;

        // Do not copy from a live resource into a CloudFormation template. That changes the template, which
        // can itself replace the resource.
        !differences.is_live_against_template
            && !self.parts.iter().any(|part| part.is_unmatched || part.is_already_live)
            && !old.is_some_and(|old| holds_stored_digest(documents.old, old, &self.context.path()))
    }

    /// Whether Old has a digest in place of some content.
    fn holds_digest(&self) -> bool {
        has_old_digest(&self.context)
            || self.parts.iter().filter_map(|part| part.context.as_ref()).any(has_old_digest)
    }

    /// A revert of only the forcing rows leaves a digest in another row alone.
    fn would_copy_digest(&self, differences: &PairDifferences) -> bool {
        if !self.holds_digest() {
            return false;
        }

        let forcing = self.parts.iter().filter(|part| part.forces_as_written);
        let forces_by_digest = forcing.filter_map(|part| part.context.as_ref()).any(has_old_digest);
        forces_by_digest || !self.reverts_without_keys(differences, &self.context.path())
    }

    /// When to restore the old value; `None` if the fix leaves it.
    pub fn usage(&self, differences: &PairDifferences, may_undo: bool) -> Option<FixWhen> {
        if self.copies_open_key || self.would_replace_reference() || !self.is_editable(differences) {
            return None;
        }
        if differences.reviewed.documents.excerpt.is_some() && self.may_be_cut() {
            return None;
        }

        // A stream of manifests is usually rendered from a chart, so edit it only if the object would be
        // rejected or this value forces replacement.
        let is_in_stream = differences.reviewed.documents.stream == Some(StreamPart::Object);
        if is_in_stream && differences.mistyped.is_empty() && !self.forces() {
            return None;
        }

        // In a line diff, another spelling may be the user's edit, so do not recommend the old one here.
        // `reading` gives that advice with its condition.
        let is_line_diff = differences.excerpt().is_some_and(Excerpt::is_line_diff);
        let is_spurious =
            self.parts.iter().all(|part| is_noise(differences, part)) || self.is_blank_computed();
        let would_erase_edit = self.is_reshaped() && self.has_inner_edit;
        if is_spurious && !is_line_diff && !would_erase_edit && !self.has_open_key() && !self.holds_digest() {
            return Some(FixWhen::Recommended);
        }
        (may_undo && self.forces() && self.can_revert(differences)).then_some(FixWhen::IfUnintended)
    }

    /// Whether restoring the old value would put a literal in the place of a reference.
    fn would_replace_reference(&self) -> bool {
        let gains_one = |part: &&PairDifference| {
            let Some(context) = &part.context else { return false };

            // If Old equals only a member such as `region`, the object may be another resource.
            let is_unidentified_object = part.assessed.cause == Cause::Reference
                && context.sides()[1].is_some_and(Cursor::is_map)
                && identifier(context).is_none();
            is_unidentified_object || gains_reference(context)
        };
        let restores_value =
            |part: &&PairDifference| part.context.is_some_and(|context| context.old.is_some());

        self.parts.iter().any(gains_one) && self.parts.iter().any(restores_value)
    }

    /// If New has an object where Old has its ID, the key of that ID.
    fn id_key(&self) -> Option<String> {
        let old = self.context.sides()[0]?;
        let (key, id) = identifier(&self.context)?;

        // An ID that has another type or spelling would still differ, so it is no such key.
        (id.kind() == old.kind() && id.written()? == old.written()?).then_some(key)
    }

    /// An excerpt may show only a part of a list, an object or a multi-line string, and not the value of an alias.
    fn may_be_cut(&self) -> bool {
        let old = self.context.old.map(|old| Cursor::at(self.context.documents.old, old));
        old.is_some_and(|old| {
            old.is_container() || old.json().contains("\\n") || old.str().is_some_and(|text| is_alias(&text))
        })
    }

    fn has_open_key(&self) -> bool {
        self.parts.iter().any(|part| !part.open_keys.is_empty())
    }

    /// Whether only its open keys can really change.
    pub fn is_open(&self, differences: &PairDifferences) -> bool {
        self.has_open_key() && self.parts.iter().all(|part| part.is_open || is_noise(differences, part))
    }

    pub fn can_revert(&self, differences: &PairDifferences) -> bool {
        if self.copies_open_key || self.would_replace_reference() || self.would_copy_digest(differences) {
            return false;
        }
        if self.context.old.is_some_and(|old| is_masked_by_service(self.context.documents.old, old)) {
            return false;
        }

        // Passing the ID selects the same object as before, so it is safe even in a security setting.
        if self.id_key().is_some() {
            return true;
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
            && self.context.has_fallback_scope()
            && self.context.resolved().scope(Scope::Computed).is_some()
    }

    /// The edit that restores the old value at `path`, or removes the key if there is none to restore.
    fn edit(&self, differences: &PairDifferences, path: &Path, when: FixWhen) -> DocumentEdit {
        let SiteContext { documents, old, new, .. } = self.context;
        let old = if self.is_blank_computed() { None } else { old };
        let json = old.map(|old| documents.old.raw(old));
        let is_masked = self.is_masked(differences);
        let id_key = if is_masked { None } else { self.id_key() };

        let is_conversion = json
            .zip(new.map(|new| documents.new.raw(new)))
            .is_some_and(|(old, new)| old == quoted(new) || new == quoted(old));
        let kind = match json {
            None => PairEditKind::Remove,
            // If only the quotes differ, convert even a secret: that copies nothing from Old.
            Some(_) if is_conversion => PairEditKind::Convert,
            Some(_) if is_masked => PairEditKind::RestoreSecret,
            Some(_) if id_key.is_some() => PairEditKind::PassId,
            Some(_) => PairEditKind::Restore,
        };

        let shown = PairEdit {
            path: path.to_string(),
            kind,
            when,
            forces_replace: self.forces(),
            r#type: old.map(|old| pulumi_value::type_of(documents.old, old)),
            value: json.and_then(|json| quotable(json, is_masked)),
            member: id_key.filter(|key| key != "id"),
            inner: None,
            undoes: None,
        };
        DocumentEdit { path: path.clone(), json: json.map(str::to_owned), shown }
    }
}

/// The member by which Old may refer to an object in New. A `ref` rule decides which one it is.
fn identifier<'c>(context: &'c SiteContext) -> Option<(String, Cursor<'c>)> {
    let [Some(old), Some(new)] = context.sides() else { return None };
    match context.resolved().equalities().iter().find_map(Term::reference_key) {
        Some(key) => Some((key.to_owned(), new.get(key)?)),
        None => identifying_member(new, old),
    }
}
