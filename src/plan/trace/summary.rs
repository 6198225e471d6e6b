//! Computes a report's resource totals.

use crate::schema::{Resource, Summary};

/// The summary of these resources.
pub fn summary(resources: &[&Resource]) -> Summary {
    let happens = |resource: &&Resource| {
        resource.happens.as_ref().map_or(resource.verdict.action, |stated| stated.action)
    };
    Summary {
        resources: resources.len() as u32,
        happens: resources.iter().map(happens).collect(),
        verdicts: resources.iter().map(|resource| resource.verdict.action).collect(),
    }
}
