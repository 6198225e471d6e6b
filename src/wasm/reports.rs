//! A report on its way out. Most resources are unchanged: of these a short row crosses, and `js/unchanged.ts` has the rest.

use crate::comparison::Comparison;
use crate::schema::{
    Certainty, Counts, Format, Happens, Outcome, Report, Resource, Summary, UpdateBody, Verdict,
};
use json_diff::listed::Listed;
use serde::Serialize;

/// What is answered at once of two documents: the version of the schema, whether they are identical, and the resource.
#[derive(Serialize)]
pub struct PairReport<'r>((u32, bool, PairRow<'r>));

#[derive(Serialize)]
#[serde(untagged, rename_all_fields = "camelCase")]
enum PairRow<'r> {
    Refused,
    /// The type, and how many values are unchanged.
    Unchanged(&'r str, u32),
    /// What a resource has that stands in no plan.
    Whole {
        r#type: &'r str,
        happens: &'r Option<Happens>,
        plain: &'r Outcome,
        verdict: &'r Verdict,
        counts: &'r Counts,
        update_body: &'r Option<UpdateBody>,
    },
}

impl<'r> From<&'r Comparison> for PairReport<'r> {
    fn from(comparison: &'r Comparison) -> PairReport<'r> {
        let row =
            |Resource { id, r#type, happens, plain, verdict, counts, update_body, .. }: &'r Resource| {
                if comparison.is_unchanged(*id) {
                    PairRow::Unchanged(r#type, counts.unchanged)
                } else {
                    PairRow::Whole { r#type, happens, plain, verdict, counts, update_body }
                }
            };
        let Report { schema, identical, resources, .. } = comparison.report();
        PairReport((*schema, *identical, resources.first().map_or(PairRow::Refused, row)))
    }
}

/// What is answered at once of a plan.
#[derive(Serialize)]
pub struct PlanReport<'r> {
    schema: u32,
    format: Format,
    summary: &'r Summary,
    resources: Vec<PlanRow<'r>>,
    drift: Vec<PlanRow<'r>>,
    outputs: Vec<PlanRow<'r>>,
}

#[derive(Serialize)]
#[serde(untagged)]
enum PlanRow<'r> {
    /// Id, address, type, how many values are unchanged, and how certain the plan is of that, if it says anything.
    Unchanged(u32, &'r str, &'r str, u32, Option<Certainty>),
    Whole(&'r Resource),
}

impl<'r> From<&'r Comparison> for PlanReport<'r> {
    fn from(comparison: &'r Comparison) -> PlanReport<'r> {
        let row = |resource @ Resource { id, address, r#type, counts, happens, .. }: &'r Resource| {
            if comparison.is_unchanged(*id) {
                let certainty = happens.as_ref().map(|happens| happens.certainty);
                PlanRow::Unchanged(*id, address, r#type, counts.unchanged, certainty)
            } else {
                PlanRow::Whole(resource)
            }
        };
        let rows = |resources: &'r [Resource]| resources.iter().map(row).list();
        let Report { schema, format, summary, resources, drift, outputs, identical: _ } = comparison.report();
        let (resources, drift, outputs) = (rows(resources), rows(drift), rows(outputs));
        PlanReport { schema: *schema, format: *format, summary, resources, drift, outputs }
    }
}
