//! ECS fills in defaults that a task definition omits. Beside a real edit, they force nothing.

use crate::diff::decide::Documents;
use crate::normalize::is_container_default;
use crate::providers::facts::uses_awsvpc;
use crate::schema::{Cause, DiffRow, Evidence, ReallyChanges};
use crate::syntax::cursor::Cursor;
use json_diff::path::{Path, PathSyntax};

/// Marks the rows inside `document` that only add or remove a default, unless no other row shows an edit.
pub fn clear_container_defaults(resource: &Documents, document: &Path, rows: &mut [DiffRow]) {
    if !matches!(document.to_string().as_str(), "container_definitions" | "containerDefinitions") {
        return;
    }

    let is_awsvpc = [&resource.old, &resource.new].iter().all(|task| uses_awsvpc(Cursor::root(task)));
    let is_default = |row: &DiffRow| is_default_row(row, is_awsvpc) == Some(true);
    if !rows.iter().any(|row| super::is_edit(row) && !is_default(row)) {
        return;
    }

    for row in rows.iter_mut().filter(|row| is_default(row)) {
        row.cause = Cause::Default;
        row.really_changes = ReallyChanges::ProbablyNot;
        row.evidence = Some(Evidence { reason: "ECS fills in this default.".to_owned() });
    }
}

fn is_default_row(row: &DiffRow, is_awsvpc: bool) -> Option<bool> {
    let ((Some(value), None) | (None, Some(value))) = (&row.old, &row.new) else { return None };
    let path = Path::parse(&row.path, PathSyntax::Own).ok()?;

    // The first key is the attribute.
    let inside: Vec<&str> = path.keys().skip(1).collect();
    let json = value.text.as_deref()?;
    // The normalizer compares it with the container's port, which a row lacks. In this mode, ECS accepts no other.
    let is_container_port = is_awsvpc && inside == ["portMappings", "hostPort"];
    Some(is_container_port || is_container_default(&inside, json))
}
