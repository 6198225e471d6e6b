//! ECS fills in defaults that a task definition omits. Beside another difference, they force nothing.

use super::values::is_edit;
use crate::model::Truth;
use crate::providers::facts::has_awsvpc_mode;
use crate::resource::verdict::Documents;
use crate::schema::{Cause, DiffRow, Evidence, ReallyChanges};
use json_diff::path::{Path, PathSyntax};
use resource_diff::normalize::is_container_default;

const HIDDEN_NETWORK_MODE: &str =
    "Equivalent only if the network mode is `awsvpc`, which the input does not show.";

/// Tells which rows of a task definition's containers only add or remove a default.
pub struct ContainerDefaults {
    is_awsvpc: Truth,
}

impl ContainerDefaults {
    /// `None` unless `document` is the attribute with the containers.
    pub fn of(resource: &Documents, document: &Path) -> Option<ContainerDefaults> {
        if !matches!(document.to_string().as_str(), "container_definitions" | "containerDefinitions") {
            return None;
        }

        let [old, new] = resource.sides().map(has_awsvpc_mode);
        Some(ContainerDefaults { is_awsvpc: old.min(new) })
    }

    /// Marks the defaults as likely equivalent, unless no other row may explain the change.
    pub fn clear(&self, rows: &mut [DiffRow]) {
        if rows.iter().all(|row| !row.class.has_effect() || self.is_default(row) == Truth::Yes) {
            return;
        }

        for row in rows.iter_mut().filter(|row| self.is_default(row) == Truth::Yes) {
            row.cause = Cause::Default;
            row.really_changes = ReallyChanges::ProbablyNot;
            row.evidence = Some(Evidence { reason: "ECS fills in this default.".to_owned() });
        }
    }

    /// Leaves the forcing mark to the other rows, if one of them has it.
    pub fn unmark(&self, rows: &mut [DiffRow]) {
        if !rows.iter().any(|row| row.forces_replace && self.may_be_cause(row)) {
            return;
        }

        for row in rows.iter_mut().filter(|row| !self.may_be_cause(row)) {
            row.forces_replace = false;
        }
    }

    /// Marks the rows that a hidden network mode could excuse as undecided. Nothing shows that they force anything.
    pub fn doubt(&self, rows: &mut [DiffRow]) {
        for row in rows.iter_mut().filter(|row| self.is_default(row) == Truth::Maybe) {
            row.cause = Cause::Default;
            row.really_changes = ReallyChanges::Unknown;
            row.evidence = Some(Evidence { reason: HIDDEN_NETWORK_MODE.to_owned() });
            row.forces_replace = false;
        }
    }

    /// The condition under which all rows are equivalent, if only a hidden network mode leaves that open.
    pub fn hidden_condition(&self, rows: &[DiffRow]) -> Option<&'static str> {
        let has_doubt = rows.iter().any(|row| self.is_default(row) == Truth::Maybe);
        (has_doubt && !self.has_edit(rows)).then_some(HIDDEN_NETWORK_MODE)
    }

    fn may_be_cause(&self, row: &DiffRow) -> bool {
        row.class.has_effect() && self.is_default(row) != Truth::Yes && !is_empty_container_list(row)
    }

    fn has_edit(&self, rows: &[DiffRow]) -> bool {
        rows.iter().any(|row| is_edit(row) && self.is_default(row) == Truth::No)
    }

    fn is_default(&self, row: &DiffRow) -> Truth {
        let ((Some(value), None) | (None, Some(value))) = (&row.old, &row.new) else { return Truth::No };
        let (Ok(path), Some(json)) = (Path::parse(&row.path, PathSyntax::Own), &value.text) else {
            return Truth::No;
        };

        // Skip the first key, which is the attribute that holds the container definitions.
        let inside: Vec<&str> = path.keys().skip(1).collect();
        if is_container_default(&inside, json) {
            return Truth::Yes;
        }

        // The normalizer compares `hostPort` with the container's port, which a row lacks. In `awsvpc` mode,
        // ECS accepts no other port, so count it as a default in that mode.
        if inside == ["portMappings", "hostPort"] { self.is_awsvpc } else { Truth::No }
    }
}

/// Whether a row adds or removes an empty list of the container itself, such as `mountPoints`. ECS fills those in too.
fn is_empty_container_list(row: &DiffRow) -> bool {
    let ((Some(value), None) | (None, Some(value))) = (&row.old, &row.new) else { return false };
    value.text.as_deref() == Some("[]")
        && Path::parse(&row.path, PathSyntax::Own).is_ok_and(|path| path.keys().count() == 2)
}
