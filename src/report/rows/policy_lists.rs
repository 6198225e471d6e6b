//! In an IAM policy, a string is a list of one.

use crate::schema::{DiffRow, ShownValue, ValueType};
use json_diff::json::{self, Document, Limits};
use json_diff::path::{Path, Step};

/// The old and the new value of a row as lists, if one is a list and the other a string, in a member of a policy statement.
pub fn as_policy_lists(path: &Path, row: &DiffRow) -> Option<[Document; 2]> {
    let (old, new) = (row.old.as_ref()?, row.new.as_ref()?);
    let types = [old.r#type, new.r#type];
    let is_mixed = types.contains(&ValueType::String) && types.contains(&ValueType::List);
    if !is_mixed || !takes_list(path) {
        return None;
    }
    Some([as_list(old)?, as_list(new)?])
}

pub fn is_in_statement(path: &Path) -> bool {
    path.0.iter().any(|step| matches!(step, Step::Key(key) if key == "Statement"))
}

fn takes_list(path: &Path) -> bool {
    let keys =
        path.0.iter().filter_map(|step| if let Step::Key(key) = step { Some(key.as_str()) } else { None });
    let inside: Vec<&str> = keys.skip_while(|key| *key != "Statement").skip(1).collect();
    matches!(
        inside[..],
        ["Action" | "NotAction" | "Resource" | "NotResource"]
            | ["Principal" | "NotPrincipal", _]
            | ["Condition", _, _]
    )
}

/// Parses the displayed text, so that the result shows no more than the row does.
fn as_list(value: &ShownValue) -> Option<Document> {
    let json = value.text.as_ref().filter(|_| value.masked.is_none())?;
    let list = if value.r#type == ValueType::List { json.clone() } else { format!("[{json}]") };
    json::read(list.into_bytes(), Limits::default()).ok()
}
