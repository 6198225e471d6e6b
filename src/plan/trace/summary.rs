//! Computes a report's resource totals.

use crate::schema::{Action, Resource, Summary};

/// The summary of these resources.
pub fn summary(resources: &[&Resource]) -> Summary {
    let stated = |resource: &Resource| resource.happens.as_ref().map(|happens| happens.action);
    let is_less = |resource: &&Resource, action| {
        stated(resource).unwrap_or(resource.plain.action) == action && resource.verdict.action < action
    };
    let less = |action| resources.iter().copied().filter(|resource| is_less(resource, action)).count() as u32;
    Summary {
        resources: resources.len() as u32,
        happens: resources.iter().copied().filter_map(stated).collect(),
        verdicts: resources.iter().map(|resource| resource.verdict.action).collect(),
        spurious_replaces: less(Action::Replace),
        spurious_updates: less(Action::Update),
    }
}
