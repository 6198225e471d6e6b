//! In an IAM policy, a string is a list of one, and the order of a list means nothing.

use crate::resource::equivalence::{MEMBER_ORDER, takes_policy_list};
use crate::schema::{Cause, DiffRow, Evidence, ReallyChanges, ShownValue, ValueType};
use json_diff::json::{self, Document, Limits};
use json_diff::path::{Path, PathSyntax, Step};

/// The old and the new value of a row as lists, if one is a list and the other a string, in a member of a policy statement.
pub fn as_policy_lists(path: &Path, row: &DiffRow) -> Option<[Document; 2]> {
    let (old, new) = (row.old.as_ref()?, row.new.as_ref()?);
    let types = [old.r#type, new.r#type];
    let is_mixed = types.contains(&ValueType::String) && types.contains(&ValueType::List);
    if !is_mixed || !takes_policy_list(path) {
        return None;
    }
    Some([as_list(old)?, as_list(new)?])
}

/// Marks a row as equivalent if it only reorders the members of a statement's list.
pub fn clear_member_order(row: &mut DiffRow) {
    let is_open_order = row.cause == Cause::Order && row.really_changes == ReallyChanges::Unknown;
    if is_open_order && Path::parse(&row.path, PathSyntax::Own).is_ok_and(|path| is_member_list(&path)) {
        row.really_changes = ReallyChanges::ProbablyNot;
        row.evidence = Some(Evidence { reason: MEMBER_ORDER.to_owned() });
    }
}

/// Other documents have statements too, such as the rules of a firewall.
fn is_member_list(path: &Path) -> bool {
    let is_policy =
        |step: &Step| matches!(step, Step::Key(key) if key.to_ascii_lowercase().contains("policy"));
    takes_policy_list(path) && path.0.iter().any(is_policy)
}

pub fn is_in_statement(path: &Path) -> bool {
    path.0.iter().any(|step| matches!(step, Step::Key(key) if key == "Statement"))
}

/// Parses the displayed text, so that the result shows no more than the row does.
fn as_list(value: &ShownValue) -> Option<Document> {
    let json = value.text.as_ref().filter(|_| value.masked.is_none())?;
    let list = if value.r#type == ValueType::List { json.clone() } else { format!("[{json}]") };
    json::read(list.into_bytes(), Limits::default()).ok()
}
