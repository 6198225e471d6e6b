//! The diff and the name of a plan's resource.

use crate::model::markers::remove_markers;
use crate::model::{ResourceChange, Section};
use crate::plan::trace::analysis::weak_evidence::is_uncompared;
use crate::plan::trace::id::ChangeId;
use crate::plan::trace::values::computed::{is_computed, is_computed_block};
use crate::plan::trace::values::own_name::name_path;
use crate::plan::trace::{CausalAttribute, ReviewedPlan};
use crate::read::excerpt::only_reorders;
use crate::resource::{
    AssessedDifference, ReviewedResource, RowFacts, clear_member_order, limits, note_lost_quotes,
    visible_part,
};
use crate::schema::{
    Action, AddressMove, Cause, ChangeKind, Classification, DiffRow, Event, ReallyChanges, RowMark,
    ShownValue, ValueType,
};
use crate::secrets::NameKind;
use indexmap::{IndexMap, IndexSet};
use json_diff::json::{Limits, quoted};
use json_diff::path::{Path, PathSyntax, Step, covers};
use json_diff::path_set::PatternSet;
use json_diff::pulumi_value;
use resource_diff::syntax::cursor::Cursor;
use std::cell::LazyCell;

impl ReviewedPlan {
    pub fn rows(&self, id: ChangeId) -> Vec<DiffRow> {
        let Some(reviewed) = self.resource(id) else { return Vec::new() };
        let change = &self.changes()[id];
        // A resource that is created or destroyed lists its values instead.
        if change.section.has_resources() && matches!(self.happens(id), Action::Create | Action::Delete) {
            return Vec::new();
        }

        let read = |span| {
            pulumi_value::read_part(&self.inputs.plan.source, span, limits(self.inputs.options.limits)).ok()
        };
        let states = change.states.and_then(|[old, new]| Some([read(old)?, read(new)?]));
        let facts = RowFacts {
            is_open: &|_| false,
            is_computed: &|difference| {
                is_computed(change, &reviewed, difference) && !self.is_forcing_id(id, &difference.path)
            },
            states: states.as_ref().map(<[_; 2]>::each_ref),
        };
        let differences = &self.analysis(id).differences;
        let mut rows = reviewed.rows(differences, facts);
        rows.retain(|row| !reviewed.decision().hides_row(row));
        if change.section == Section::Declaration {
            rows.extend(whole_map_row(&reviewed));
        }
        self.shorten_rows(id, &mut rows);
        self.note_lost_quotes(id, &mut rows);
        rows.iter_mut().for_each(clear_member_order);
        label_reordered_hunks(change, &reviewed, &mut rows);
        mark_rows(change, &mut rows);
        if change.section == Section::Planned {
            mark_uncompared(change, &reviewed, differences, &mut rows);
        }
        self.own_drift(id, &reviewed.documents).mark(&mut rows);
        clear_reformatted_values(change, differences, &mut rows);
        match self.happens(id) {
            Action::Replace => mark_computed_blocks(change, &reviewed, &mut rows),
            Action::Delete => rows.iter_mut().for_each(|row| drop_absent_output(&mut row.new)),
            Action::Create => rows.iter_mut().for_each(|row| drop_absent_output(&mut row.old)),
            _ => {}
        }
        rows.extend(valueless_rows(change, &reviewed, differences));
        rows.extend(reviewed.decision().drift.repaired.iter().map(|path| drift_row(&reviewed, path)));
        if matches!(self.happens(id), Action::Update | Action::Replace) {
            rows.extend(provider_row(change, &reviewed));
        }
        rows
    }

    /// A value that drifted gets no note, because the service changed it, as by an upgrade from 16.1 to 16.10.
    fn note_lost_quotes(&self, id: ChangeId, rows: &mut [DiffRow]) {
        if self.changes()[id].section == Section::Drift {
            return;
        }

        let drifted = LazyCell::new(|| self.drifted_paths(id));
        for row in rows {
            note_lost_quotes(row);
            let value = row.within.as_ref().unwrap_or(&row.path);
            row.note.take_if(|_| drifted.iter().any(|path| covers(path, value) || covers(value, path)));
        }
    }

    /// The paths whose drift the plan lists, or shows by an unchanged input.
    fn drifted_paths(&self, id: ChangeId) -> Vec<String> {
        let drift = self.drift_of(&self.changes()[id]).and_then(|drift| self.resource(drift));
        let listed = drift.iter().flat_map(|drift| drift.differences()).map(|each| &each.path);
        let reverted = self.causal_attributes(id).iter().filter(|each| each.reverts_drift);
        listed.chain(reverted.map(CausalAttribute::path)).map(Path::to_string).collect()
    }

    /// The object's name attribute, unless it is masked. An ID is never used, because it can be a secret.
    pub fn object_name(&self, id: ChangeId) -> Option<String> {
        let change = self.change(id).filter(|change| change.section.has_resources())?;
        let reviewed = self.resource(id)?;
        let is_created = self.happens(id) == Action::Create;
        let document = if is_created { &reviewed.documents.new } else { &reviewed.documents.old };

        let path = name_path(Cursor::root(document), &change.r#type)?;
        let node = path.find(document)?;
        let (masking, rules) = (&reviewed.explained.masking, reviewed.decision().sites.differences.rules());
        let is_masked = |side| masking.reason_at(rules, side, &path).is_some();
        if is_masked(&reviewed.documents.old) || is_masked(&reviewed.documents.new) {
            return None;
        }
        Some(document.text(node))
    }
}

/// Removes internal markers, and adds the marks of the tool.
pub(super) fn mark_rows(change: &ResourceChange, rows: &mut [DiffRow]) {
    for row in rows {
        row.old.iter_mut().chain(&mut row.new).for_each(|value| remove_markers(change, value));
        row.mark = if change.cloudformation.is_bookkeeping {
            Some(RowMark::Bookkeeping)
        } else {
            (change.tool.mark_row)(&change.r#type, row)
        };
    }
}

fn mark_uncompared(
    change: &ResourceChange,
    reviewed: &ReviewedResource,
    differences: &[AssessedDifference],
    rows: &mut [DiffRow],
) {
    let masks = differences.iter().filter(|each| is_uncompared(change, &reviewed.documents, each));
    let mut paths = IndexSet::new();
    for mask in masks {
        paths.insert(mask.path.to_string());
    }

    for row in rows.iter_mut().filter(|row| paths.contains(&row.path)) {
        row.mark = Some(RowMark::NotComparable);
    }
}

/// Marks the rows of the blocks that the provider adds to a new object.
pub(super) fn mark_computed_blocks(
    change: &ResourceChange,
    reviewed: &ReviewedResource,
    rows: &mut [DiffRow],
) {
    for row in rows {
        let is_block =
            row.new.as_ref().is_some_and(|new| matches!(new.r#type, ValueType::List | ValueType::Map));
        let was_unset = row.old.as_ref().is_none_or(|old| old.r#type == ValueType::Null);
        if is_block && was_unset && !row.forces_replace {
            let path = Path::parse(&row.path, PathSyntax::Own);
            row.computed |= path.is_ok_and(|path| is_computed_block(change, reviewed, &path));
        }
    }
}

/// The row of an added or removed map, which the comparison takes for a whole resource.
fn whole_map_row(reviewed: &ReviewedResource) -> Option<DiffRow> {
    let (action, document) = reviewed.documents.lifecycle()?;
    let rules = reviewed.decision().sites.differences.rules();
    let value = reviewed.explained.masking.value_at(rules, document, &Path::default());

    Some(match action {
        Action::Create => DiffRow { kind: ChangeKind::Add, new: value, ..real_row(String::new()) },
        _ => DiffRow { kind: ChangeKind::Delete, old: value, ..real_row(String::new()) },
    })
}

/// A plan writes null for the side on which an output does not exist.
fn drop_absent_output(side: &mut Option<ShownValue>) {
    side.take_if(|value| value.r#type == ValueType::Null);
}

/// Plan text prints a reformatted value only once, so that text cannot be the value of both sides.
fn clear_reformatted_values(
    change: &ResourceChange,
    differences: &[AssessedDifference],
    rows: &mut [DiffRow],
) {
    for difference in differences.iter().filter(|each| each.cause == Cause::Contract) {
        let mut valueless = change.printed.valueless_changes.iter();
        if !valueless.any(|(path, event)| *event == Event::Reformatted && difference.path.contains(path)) {
            continue;
        }

        let path = difference.path.to_string();
        for row in rows.iter_mut().filter(|row| row.path == path) {
            (row.old, row.new) = (None, None);
        }
    }
}

/// A row for each attribute that the input names as changed without its values, as a change set does by default.
fn valueless_rows(
    change: &ResourceChange,
    reviewed: &ReviewedResource,
    differences: &[AssessedDifference],
) -> Vec<DiffRow> {
    let listed = &change.printed.gaps.listed;
    if change.printed.valueless_changes.is_empty() && listed.cut_key.is_none() {
        return Vec::new();
    }

    let with_row: PatternSet = differences.iter().map(|difference| difference.path.clone()).collect();
    let paths: IndexSet<String> = change
        .printed
        .valueless_changes
        .iter()
        .filter(|(path, event)| *event == Event::ValueHidden && !with_row.meet(path))
        .map(|(path, _)| visible_part(path, &reviewed.decision().plan_metadata).to_string())
        .collect();

    let signs: IndexMap<String, ChangeKind> = listed
        .keys
        .iter()
        .map(|(key, kind)| (Path(vec![Step::Key(key.clone())]).to_string(), *kind))
        .collect();
    let signed_row = |path: String| DiffRow {
        kind: signs.get(&path).copied().unwrap_or(ChangeKind::Update),
        ..valueless_row(path)
    };
    let cut_row = listed
        .cut_key
        .as_ref()
        .map(|(start, kind)| DiffRow { kind: *kind, ..valueless_row(format!("{start}…")) });
    paths.into_iter().map(signed_row).chain(cut_row).collect()
}

fn valueless_row(path: String) -> DiffRow {
    DiffRow {
        label: path.clone(),
        path,
        id: None,
        embedded_in: None,
        origin: None,
        within: None,
        findings: Vec::new(),
        kind: ChangeKind::Update,
        old: None,
        new: None,
        class: Classification::Unknown,
        cause: Cause::WriteOnly,
        really_changes: ReallyChanges::Unknown,
        evidence: None,
        note: None,
        forces_replace: false,
        computed: false,
        context: None,
        moves: None,
        effect: None,
        mark: None,
    }
}

fn real_row(path: String) -> DiffRow {
    DiffRow {
        class: Classification::Different,
        cause: Cause::Real,
        really_changes: ReallyChanges::Yes,
        ..valueless_row(path)
    }
}

/// Shows only the input, because a response has no marks for its secrets.
fn drift_row(reviewed: &ReviewedResource, path: &Path) -> DiffRow {
    let rules = reviewed.decision().sites.differences.rules();
    let input = reviewed.explained.masking.value_at(rules, &reviewed.documents.new, path);
    DiffRow { new: input, mark: Some(RowMark::Drift), ..real_row(path.to_string()) }
}

/// Names the old and the new provider of a resource. The name of a default provider has its version.
fn provider_row(change: &ResourceChange, reviewed: &ReviewedResource) -> Option<DiffRow> {
    let AddressMove { from, to } = change.pulumi.provider_change.as_deref()?.names()?;
    let (masking, rules) = (&reviewed.explained.masking, reviewed.decision().sites.differences.rules());
    let path = Path(vec![Step::Key("provider".to_owned())]);
    let shown = |name: &str| {
        let document = pulumi_value::read(quoted(name).into(), Limits::default()).ok()?;
        Some(masking.shown_at(rules, (&document, document.root()), &path, NameKind::Plain))
    };

    Some(DiffRow { old: shown(from), new: shown(to), ..real_row(path.to_string()) })
}

/// Labels a list whose hunks only reorder its elements. They may not show which inner list that is, so the
/// row is never cleared, and the finding remains a real change.
fn label_reordered_hunks(change: &ResourceChange, reviewed: &ReviewedResource, rows: &mut [DiffRow]) {
    for path in &change.printed.hunk_paths {
        let sides = [&reviewed.documents.old, &reviewed.documents.new];
        let [Some(old), Some(new)] = sides.map(|side| Cursor::at(side, path.find(side)?).text()) else {
            continue;
        };
        if !only_reorders([&old, &new]) {
            continue;
        }

        let printed = path.to_string();
        let row = rows.iter_mut().find(|row| row.path == printed);
        if let Some(row) = row.filter(|row| row.class == Classification::Different && !row.is_sensitive()) {
            row.cause = Cause::Order;
            row.really_changes = ReallyChanges::Unknown;
        }
    }
}
