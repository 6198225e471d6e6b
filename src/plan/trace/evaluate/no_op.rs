//! A fast path that skips parsing for resources whose old and new values are byte-identical.

use crate::model::{ChangeValues, Plan, ResourceChange, SideSpans};
use crate::providers::facts::TypeFacts;
use crate::schema::{Action, Counts, Outcome, Resource};
use json_diff::json::{self, Limits};
use json_diff::pulumi_value;

/// The result if both sides are the same plain object and the plan has no other metadata; otherwise `None`.
pub fn unchanged(
    plan: &Plan,
    change: &ResourceChange,
    facts: Option<&TypeFacts>,
    limits: Limits,
) -> Option<Resource> {
    let ChangeValues::Pair(
        ref sides @ SideSpans {
            old: Some(old),
            new: Some(new),
            unknown: None,
            is_state: false,
            live: None,
            ..
        },
    ) = change.values
    else {
        return None;
    };
    let text = |span| plan.source.slice(span).as_bytes();
    if has_metadata(change) || !json::are_same(text(old), text(new)) {
        return None;
    }
    let unchanged = pulumi_value::plain_members(&plan.source, new, limits)?;
    if facts.is_some_and(|facts| may_have_secrets(plan, sides, facts, limits)) {
        return None;
    }
    Some(Resource { counts: Counts { unchanged, ..Counts::default() }, ..Resource::from(Outcome::default()) })
}

/// Whether identical sides may set an attribute that provider facts mark as sensitive. The full review records its
/// value, so that copies in other resources are masked.
fn may_have_secrets(plan: &Plan, sides: &SideSpans, facts: &TypeFacts, limits: Limits) -> bool {
    if !facts.root.has_secrets {
        return false;
    }
    // With a state or elided values, the compared documents differ from the text of the sides. Scanning that
    // text is then not enough, so assume that there are secrets.
    let SideSpans { new: Some(new), state: None, state_diff: None, elided: None, .. } = *sides else {
        return true;
    };
    facts.may_set_secret(plan.source.slice(new))
        && pulumi_value::read_part(&plan.source, new, limits)
            .map_or(true, |document| !facts.sensitive_paths(&[&document]).is_empty())
}

/// Whether the plan has metadata that must be checked against the values.
fn has_metadata(change: &ResourceChange) -> bool {
    change.stated.as_ref().is_some_and(|stated| stated.action != Action::NoOp)
        || change.changed_paths.as_ref().is_some_and(|paths| !paths.is_empty())
        || !change.replace_paths.is_empty()
        || !change.other_reasons.is_empty()
        || !change.secrets.is_empty()
        || change.changes_secrecy
        || change.has_elided_values()
}
