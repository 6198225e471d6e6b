//! Builds the results that a report reads for every resource. `schema::boundary` has their types.

use crate::api::Comparison;
use crate::model::Section;
use crate::schema::boundary::{
    AnalysisRow, ImpactRows, InstanceRow, PairReportRow, PairResource, PlanRow, SectionRows,
};
use crate::schema::{Report, Resource};
use serde::Serialize;
use std::mem::take;
use std::ops::Range;

/// How far back [`intern`] searches. Similar resources are usually adjacent.
const RECENT_VALUES: usize = 16;

/// The eager result for two documents.
pub fn pair_row(comparison: &Comparison) -> PairReportRow<'_> {
    let Report { schema, identical, resources, .. } = comparison.overview();
    let resource = resources.first().map(|resource| {
        if comparison.is_unchanged(0) {
            PairResource::Unchanged(&resource.r#type, resource.counts.unchanged)
        } else {
            PairResource::Changed(json(resource))
        }
    });
    PairReportRow(*schema, *identical, resource)
}

/// The eager result for a plan. Resources that differ only in their ID, address and number of unchanged attributes share a
/// template.
pub fn plan_row(comparison: &Comparison) -> PlanRow<'_> {
    let mut templates: Vec<(Resource, bool)> = Vec::new();
    let [mut resources, mut drift, mut outputs, mut declarations] = [const { Vec::new() }; 4];
    comparison.visit_resources(&mut |section, mut resource| {
        let (id, address) = (take(&mut resource.id), take(&mut resource.address));
        let unchanged = take(&mut resource.counts.unchanged);
        let template = (resource, comparison.is_unchanged(id));
        let rows = match section {
            Section::Planned => &mut resources,
            Section::Drift => &mut drift,
            Section::Output => &mut outputs,
            Section::Declaration => &mut declarations,
        };
        rows.push(InstanceRow(id, address, unchanged, intern(&mut templates, template)));
    });
    let templates: Vec<_> =
        templates.iter().map(|(resource, is_unchanged)| (json(resource), *is_unchanged)).collect();
    let sections = json(&SectionRows([resources, drift, outputs, declarations]));
    let Report { schema, format, summary, stacks, .. } = comparison.overview();
    PlanRow(*schema, *format, summary, stacks, templates, sections)
}

/// An [`AnalysisRow`] as JSON.
pub fn analysis_row(comparison: &Comparison, id: u32) -> String {
    json(&AnalysisRow(comparison.really_changes(id), comparison.grouping(id), comparison.fields_together(id)))
}

/// The causes as JSON, and the advice for each.
pub fn causes_row(comparison: &Comparison) -> impl Serialize {
    let (causes, advice) = comparison.causes();
    (json(&causes), advice)
}

fn json(value: &impl Serialize) -> String {
    serde_json::to_string(value).expect("rows serialize")
}

pub fn impact_rows(comparison: &Comparison, ids: Range<u32>) -> ImpactRows {
    let mut impacts = Vec::new();
    let indexes: Vec<u32> = ids.map(|id| intern(&mut impacts, comparison.impact(id))).collect();
    ImpactRows(impacts, indexes)
}

/// Returns the index of an equal recent value, or else appends the value.
fn intern<T: PartialEq>(values: &mut Vec<T>, value: T) -> u32 {
    let mut recent = (0..values.len()).rev().take(RECENT_VALUES);
    recent.find(|index| values[*index] == value).unwrap_or_else(|| {
        values.push(value);
        values.len() - 1
    }) as u32
}
