//! The results that a report reads for every resource. They are tuples, and partly JSON text, because a call into
//! JavaScript for each field would dominate their cost.

use super::{Format, GroupingKeys, Impact, ReallyChanges, Stack, Stake, Summary};
use serde::Serialize;
#[cfg(test)]
use ts_rs::TS;

/// The schema version, whether the documents are identical, and their resource. There is none if either is unreadable.
#[derive(Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct PairReportRow<'r>(pub u32, pub bool, pub Option<PairResource<'r>>);

/// The resource as JSON or, if it is unchanged, only its type and its number of attributes.
#[derive(Serialize)]
#[cfg_attr(test, derive(TS))]
#[serde(untagged)]
pub enum PairResource<'r> {
    Changed(String),
    Unchanged(&'r str, u32),
}

/// The schema version, the format, the totals, the stacks, the templates, and `SectionRows` as JSON. A template is a
/// resource as JSON, and whether that is unchanged.
#[derive(Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct PlanRow<'r>(
    pub u32,
    pub Format,
    pub &'r Summary,
    pub &'r [Stack],
    pub Vec<(String, bool)>,
    pub String,
);

/// The planned resources, the drift, the outputs and the declarations.
#[derive(Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct SectionRows(pub [Vec<InstanceRow>; 4]);

/// A resource's ID, address and number of unchanged attributes, and the index of the template with its other fields.
#[derive(Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct InstanceRow(pub u32, pub String, pub u32, pub u32);

/// The part of a resource's analysis that a report reads for every change. `Fields` has the values of `FIELDS_TOGETHER`.
#[derive(Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct AnalysisRow<Fields>(pub ReallyChanges, pub Option<GroupingKeys>, pub Fields);

/// The distinct impacts of some resources, and each resource's index among them. Null means no impact.
#[derive(Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct ImpactRows(pub Vec<Option<(Impact, Option<Stake>)>>, pub Vec<u32>);
