//! Serializes resources as positional rows for `js/rows.ts`. Setting named fields would dominate the cost of
//! a small call.

use crate::comparison::Comparison;
use crate::model::Section;
use crate::schema::{Counts, Outcome, Report, Resource, UpdateBody, Verdict};
use serde::Serialize;
use std::mem::take;
use std::ops::Range;

/// How far back [`intern`] searches. Similar resources are usually adjacent.
const RECENT_VALUES: usize = 16;

/// The eager result for two documents. It has no resource if either is unreadable.
pub fn pair_row(comparison: &Comparison) -> impl Serialize {
    let Report { schema, identical, resources, .. } = comparison.overview();
    (schema, identical, resources.first().map(|resource| resource_row(resource, comparison.is_unchanged(0))))
}

/// The eager result for a plan. Resources that differ only in their ID, address and number of unchanged attributes share a
/// template. The rest crosses as one JSON text, because a call into JavaScript for each value would be slower.
pub fn plan_row(comparison: &Comparison) -> impl Serialize {
    let mut templates: Vec<ResourceTemplate> = Vec::new();
    let [mut resources, mut drift, mut outputs] = [const { Vec::new() }; 3];
    comparison.visit_resources(&mut |section, mut resource| {
        let (id, address) = (take(&mut resource.id), take(&mut resource.address));
        let unchanged = take(&mut resource.counts.unchanged);
        let template = ResourceTemplate { resource, is_unchanged: comparison.is_unchanged(id) };
        let rows = match section {
            Section::Planned => &mut resources,
            Section::Drift => &mut drift,
            Section::Output => &mut outputs,
        };
        rows.push((id, address, unchanged, intern(&mut templates, template)));
    });
    let sections = serde_json::to_string(&[resources, drift, outputs]).expect("rows serialize");
    let Report { schema, format, summary, stacks, .. } = comparison.overview();
    (schema, format, summary, stacks, templates, sections)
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

#[derive(PartialEq)]
struct ResourceTemplate {
    resource: Resource,
    is_unchanged: bool,
}

impl Serialize for ResourceTemplate {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let ResourceTemplate { resource, is_unchanged } = self;
        (&resource.stack, resource_row(resource, *is_unchanged)).serialize(serializer)
    }
}

/// Most resources are unchanged, so their rows omit the details.
fn resource_row(resource: &Resource, is_unchanged: bool) -> impl Serialize {
    let Resource {
        id: _,
        stack: _,
        address: _,
        construct_path,
        r#type,
        previous_address,
        deposed,
        deferred,
        happens,
        plain,
        verdict,
        counts,
        caused_by,
        update_body,
    } = resource;
    let happens =
        happens.as_ref().map(|happens| (happens.action, happens.order, happens.certainty, &happens.reasons));
    let change = (!is_unchanged).then(|| {
        (
            outcome_row(plain),
            verdict_row(verdict),
            counts_row(counts),
            update_body.as_ref().map(|UpdateBody { set, unset, withheld }| (set, unset, withheld)),
            caused_by,
            previous_address,
            deposed,
            deferred,
            construct_path,
        )
    });
    (Some(r#type).filter(|name| !name.is_empty()), happens, counts.unchanged, change)
}

fn outcome_row(Outcome { action, at_least, certainty, replaces }: &Outcome) -> impl Serialize {
    (action, at_least, certainty, replaces)
}

fn verdict_row(verdict: &Verdict) -> impl Serialize {
    let Verdict {
        action,
        at_least,
        certainty,
        replaces,
        changes,
        delete_before_replace,
        stables,
        reasons,
        changes_id,
    } = verdict;
    (action, at_least, certainty, replaces, changes, delete_before_replace, stables, reasons, changes_id)
}

fn counts_row(counts: &Counts) -> impl Serialize {
    let Counts { real, spurious, unknown, masked, ignored, unmanaged, unchanged, spelling } = *counts;
    [real, spurious, unknown, masked, ignored, unmanaged, unchanged, spelling]
}
