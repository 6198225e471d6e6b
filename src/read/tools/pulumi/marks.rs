//! Recognizes the row of a file or an archive whose content changes.

use crate::schema::{Cause, Classification, DiffRow, RowMark, ShownValue};
use serde_json::{Map, Value};

/// Marks an asset that keeps its path and gets another hash.
pub fn mark_row(_: &str, row: &DiffRow) -> Option<RowMark> {
    if row.cause != Cause::Asset || row.class != Classification::Different {
        return None;
    }

    let (mut old, mut new) = (members(row.old.as_ref()?)?, members(row.new.as_ref()?)?);
    let has_new_hash = old.remove("hash")? != new.remove("hash")?;
    let has_path = new.get("path").is_some_and(Value::is_string);
    (has_new_hash && has_path && old == new).then_some(RowMark::Content)
}

fn members(value: &ShownValue) -> Option<Map<String, Value>> {
    serde_json::from_str(value.text.as_deref()?).ok()
}
