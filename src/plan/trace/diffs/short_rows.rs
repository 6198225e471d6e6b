//! Builds rows from the short form of a template's values. Findings, verdicts and checks use the full values.

use crate::plan::trace::ReviewedPlan;
use crate::plan::trace::id::ChangeId;
use crate::resource::RowFacts;
use crate::schema::DiffRow;
use json_diff::path::covers;

impl ReviewedPlan {
    /// Replaces the rows of each property that has a short form.
    pub(super) fn shorten_rows(&self, id: ChangeId, rows: &mut Vec<DiffRow>) {
        let Some(form) = &self.changes()[id].cloudformation.short_form else { return };
        let Some(reviewed) = self.review_short_form(id) else { return };
        let facts = RowFacts { is_computed: &|_| false, is_open: &|_| false, states: None };
        let mut short_rows = reviewed.rows(&reviewed.assess_differences(), facts);

        let is_visible =
            |row: &&mut DiffRow| row.old.iter().chain(&row.new).all(|value| value.masked.is_none());
        for row in short_rows.iter_mut().filter(is_visible) {
            for candidates in form.candidates.iter().filter(|each| covers(&row.path, &each.element)) {
                row.context.get_or_insert_default().push(candidates.clone());
            }
        }

        if form.properties.is_empty() {
            replace_rows(rows, &short_rows, "");
        }
        for property in &form.properties {
            replace_rows(rows, &short_rows, property);
        }
    }
}

/// Replaces the rows at and below a path. The short rows take over their findings.
fn replace_rows(rows: &mut Vec<DiffRow>, short_rows: &[DiffRow], path: &str) {
    let Some(start) = rows.iter().position(|row| covers(path, &row.path)) else { return };

    let mut replacements = Vec::new();
    for short in short_rows.iter().filter(|row| covers(path, &row.path)) {
        let value = short.within.as_ref().unwrap_or(&short.path);
        let mut findings = Vec::new();
        for full in rows.iter().filter(|full| covers(value, &full.path) || covers(&full.path, value)) {
            findings.extend_from_slice(&full.findings);
        }
        findings.dedup();
        replacements.push(DiffRow { findings, ..short.clone() });
    }
    if replacements.is_empty() {
        return;
    }

    let mut rest = rows.split_off(start);
    rest.retain(|row| !covers(path, &row.path));
    rows.append(&mut replacements);
    rows.append(&mut rest);
}
