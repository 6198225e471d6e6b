//! The rows of an object that only one of two streams has.

use super::labels::PathLabel;
use super::{RowFacts, row_of};
use crate::resource::review::{AssessedDifference, ReviewedResource};
use crate::schema::{Action, Cause, ChangeKind, Classification, DiffRow, ReallyChanges};
use json_diff::path::{Path, Step};
use resource_diff::syntax::cursor::Cursor;

impl ReviewedResource {
    /// The values of a created or deleted manifest.
    pub(super) fn whole_object_rows(&self, facts: RowFacts) -> Option<Vec<DiffRow>> {
        let (action, document) = self.documents.lifecycle()?;
        let rules = self.decision().sites.differences.rules();

        let mut rows = Vec::new();
        for path in listed_paths(Cursor::root(document)) {
            let value = self.explained.masking.value_at(rules, document, &path);
            let (kind, values) = match action {
                Action::Create => (ChangeKind::Add, [None, value]),
                _ => (ChangeKind::Delete, [value, None]),
            };

            let change = AssessedDifference::new(
                path,
                Classification::Different,
                Cause::Real,
                ReallyChanges::Yes.into(),
            );
            rows.push(row_of(
                self,
                &AssessedDifference { kind, ..change },
                &PathLabel::default(),
                values,
                facts,
            ));
        }
        Some(rows)
    }
}

/// Each member, except the kind and the name, which the title has. `metadata` is split, because a Secret's annotations are redacted.
fn listed_paths(manifest: Cursor) -> Vec<Path> {
    let mut paths = Vec::new();
    for (key, value) in manifest.members() {
        if key == "metadata" {
            let members = value.members().filter(|(member, _)| member != "name");
            paths.extend(members.map(|(member, _)| Path(vec![Step::Key(key.clone()), Step::Key(member)])));
        } else if key != "kind" {
            paths.push(Path(vec![Step::Key(key)]));
        }
    }
    paths
}
