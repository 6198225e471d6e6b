//! Completes the comparison of a swap, so that it shows all that the deletion and the creation would show alone.

use crate::schema::{AttributeOrigin, AttributeValue, DiffRow, ValueType};
use json_diff::path::{Path, PathSyntax};
use json_diff::path_set::PatternSet;
use json_diff::sort::Gather;
use std::collections::BTreeMap;

/// `rows` are the differences between the `old` and the `new` values.
pub fn complete_swap(
    mut rows: Vec<DiffRow>,
    old: &[AttributeValue],
    new: Vec<AttributeValue>,
) -> Vec<DiffRow> {
    let printed: BTreeMap<&str, &AttributeValue> = old
        .iter()
        .filter(|each| each.origin == AttributeOrigin::Set)
        .map(|each| (&*each.path, each))
        .gather();

    // Do not hide a row as computed if the old object had a value set there, even if the new one is unknown.
    // The exception is an `id` that only repeats another value, such as the name.
    let repeats_name = |each: &AttributeValue| {
        each.path == "id"
            && printed.values().any(|other| other.path != "id" && other.value.text == each.value.text)
    };
    let kept = printed.values().filter(|each| !repeats_name(each));
    let printed_paths: PatternSet = kept.filter_map(|each| parsed(&each.path)).collect();
    for row in &mut rows {
        row.computed &= !parsed(&row.path).is_some_and(|path| printed_paths.meet(&path));
    }

    for after in new.iter().filter(|each| each.value.r#type == ValueType::List) {
        if let Some(before) = printed.get(&*after.path) {
            show_whole_list(&mut rows, before, after);
        }
    }

    let changed: PatternSet =
        rows.iter().filter_map(|row| parsed(row.within.as_ref().unwrap_or(&row.path))).collect();
    let is_unchanged = |each: &AttributeValue| {
        let is_printed = each.origin == AttributeOrigin::Set || printed.contains_key(&*each.path);
        is_printed && !is_changed(each, &changed, &rows)
    };
    let unchanged: Vec<DiffRow> = new.into_iter().filter(is_unchanged).map(DiffRow::unchanged).collect();
    rows.extend(unchanged);
    rows
}

/// In a list of blocks that is compared again, only the rows tell which members differ.
fn is_changed(value: &AttributeValue, changed: &PatternSet, rows: &[DiffRow]) -> bool {
    let Some(path) = parsed(&value.path).filter(|path| changed.meet(path)) else { return false };
    let meets =
        |row: &DiffRow| parsed(&row.path).is_some_and(|other| other.contains(&path) || path.contains(&other));
    rows.iter().any(|row| row.new.is_some() && meets(row))
        || rows.iter().any(|row| row.within.as_ref() == Some(&value.path))
}

/// Replaces the rows of some elements with one that also has the others.
fn show_whole_list(rows: &mut Vec<DiffRow>, old: &AttributeValue, new: &AttributeValue) {
    let is_inside =
        |row: &DiffRow| row.path.strip_prefix(&old.path).is_some_and(|rest| rest.starts_with('['));
    let is_visible = old.value.text.is_some() && new.value.text.is_some();
    let Some(first) = rows.iter().position(is_inside).filter(|_| is_visible) else { return };

    let whole = DiffRow::changed(old, new);
    rows.retain(|row| !is_inside(row));
    rows.insert(first, whole);
}

fn parsed(path: &str) -> Option<Path> {
    Path::parse(path, PathSyntax::Own).ok()
}
