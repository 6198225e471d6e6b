//! The engine obeys the provider's `Diff` response. If that replaces the resource, so does the conclusion,
//! whatever the rules say.

use super::difference::PairDifference;
use crate::schema::{Action, Resource};
use json_diff::path::{Path, PathSyntax, Step};
use json_diff::path_set::PatternSet;

/// The keys in `replaces`, if the response replaces the resource.
pub fn requested_keys(resource: &Resource) -> Option<PatternSet> {
    let happens = resource.happens.as_ref().filter(|happens| happens.action == Action::Replace)?;

    // A name such as `a.b` can be a path or a single key, so match both.
    let paths = happens.reasons.iter().filter_map(|name| Path::parse(name, PathSyntax::Own).ok());
    let keys = happens.reasons.iter().map(|name| Path(vec![Step::Key(name.clone())]));
    Some(paths.chain(keys).collect())
}

/// Lets the differences in the requested keys force replacement.
pub fn mark_requested(differences: &mut [PairDifference], resource: &Resource) {
    let Some(keys) = requested_keys(resource) else { return };

    for each in
        differences.iter_mut().filter(|each| !each.forces_as_written && keys.meet(&each.assessed.path))
    {
        each.is_requested = true;
        each.forces_as_written = true;

        // The provider says that this key forces replacement, so clear every assumption that would excuse it.
        each.is_settled_by_facts = false;
        each.is_already_live = false;
        each.is_engine_key = false;
        each.is_open = false;
        each.open_keys.clear();
    }
}
