//! Serializes the results that a report reads for every resource, for `js/bridge/rows.ts`. They cross as JSON text, because a call
//! into JavaScript for each field would dominate their cost.

use crate::api::Comparison;
use crate::model::Section;
use crate::schema::{Report, Resource};
use serde::Serialize;
use std::mem::take;
use std::ops::Range;

/// How far back [`intern`] searches. Similar resources are usually adjacent.
const RECENT_VALUES: usize = 16;

#[derive(Serialize)]
#[serde(untagged)]
enum PairResource<'r> {
    Changed(String),
    /// Its type and number of attributes.
    Unchanged(&'r str, u32),
}

/// The eager result for two documents. It has no resource if either is unreadable.
pub fn pair_row(comparison: &Comparison) -> impl Serialize {
    let Report { schema, identical, resources, .. } = comparison.overview();
    let resource = resources.first().map(|resource| {
        if comparison.is_unchanged(0) {
            PairResource::Unchanged(&resource.r#type, resource.counts.unchanged)
        } else {
            PairResource::Changed(json(resource))
        }
    });
    (schema, identical, resource)
}

/// The eager result for a plan. Resources that differ only in their ID, address and number of unchanged attributes share a
/// template.
pub fn plan_row(comparison: &Comparison) -> impl Serialize {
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
        rows.push((id, address, unchanged, intern(&mut templates, template)));
    });
    let templates: Vec<_> =
        templates.iter().map(|(resource, is_unchanged)| (json(resource), *is_unchanged)).collect();
    let sections = json(&[resources, drift, outputs, declarations]);
    let Report { schema, format, summary, stacks, .. } = comparison.overview();
    (schema, format, summary, stacks, templates, sections)
}

/// The part of a resource's analysis that a report reads for every change.
pub fn analysis_row(comparison: &Comparison, id: u32) -> String {
    json(&(comparison.really_changes(id), comparison.grouping(id), comparison.fields_together(id)))
}

/// The causes as JSON, and the advice for each.
pub fn causes_row(comparison: &Comparison) -> impl Serialize {
    let (causes, advice) = comparison.causes();
    (json(&causes), advice)
}

fn json(value: &impl Serialize) -> String {
    serde_json::to_string(value).expect("rows serialize")
}

/// The interned impacts of some resources, and each resource's index among them.
pub fn impact_rows(comparison: &Comparison, ids: Range<u32>) -> impl Serialize {
    let mut impacts = Vec::new();
    let indexes: Vec<u32> = ids.map(|id| intern(&mut impacts, comparison.impact(id))).collect();
    (impacts, indexes)
}

/// Returns the index of an equal recent value, or else appends the value.
fn intern<T: PartialEq>(values: &mut Vec<T>, value: T) -> u32 {
    let mut recent = (0..values.len()).rev().take(RECENT_VALUES);
    recent.find(|index| values[*index] == value).unwrap_or_else(|| {
        values.push(value);
        values.len() - 1
    }) as u32
}
