//! Decides whether a planned action is certain.

use crate::model::{ATTRIBUTES, Plan, ResourceChange};
use crate::resource::ResourceDecision;
use crate::schema::{Action, Certainty, Classification, Counts};
use json_diff::path::Path;
use json_diff::path_set::PatternSet;
use resource_diff::decide::SiteDecision;

/// The certainty of the stated `action`. `decision` is `None` if the values were not compared.
pub fn certainty(
    plan: &Plan,
    change: &ResourceChange,
    action: Action,
    counts: &Counts,
    decision: Option<&ResourceDecision>,
) -> Certainty {
    // A failed step may have taken effect in part.
    if change.has_failed {
        return Certainty::Possible;
    }
    if plan.has_happened(change) {
        return Certainty::Past;
    }
    if let Some(certainty) = change.certainty {
        return certainty;
    }
    if counts.unknown == 0 {
        return Certainty::Definite;
    }

    // Decide whether unknown values may still cancel the action. Pulumi diffs again once they are known, so
    // it may skip an update or a replacement. Terraform replaces without waiting for them, but skips an
    // update that turns out to be a no-op.
    let may_be_skipped = if change.tool.diffs_on_apply {
        matches!(action, Action::Update | Action::Replace)
            && !decision.is_some_and(|decision| has_known_reason(change, decision))
    } else {
        let known = counts.real + counts.spurious + counts.masked;
        action == Action::Update && known == 0 && !change.has_unseen_changes()
    };
    if may_be_skipped { Certainty::Possible } else { Certainty::Definite }
}

/// Whether the action stands however the unknown values turn out.
fn has_known_reason(change: &ResourceChange, decision: &ResourceDecision) -> bool {
    if !change.other_reasons.is_empty() || change.valueless_causes().next().is_some() {
        return true;
    }

    let forcing = innermost(&decision.plan_metadata.replace_paths);
    let mut awaits_value = false;
    for (site, context) in decision.sites.contexts(SiteDecision::is_finding) {
        let path = context.path();
        let is_unknown = site.classification == Classification::Unknown;
        if !is_unknown && (forcing.is_empty() || forcing.meet(&path)) {
            return true;
        }
        awaits_value |= is_unknown && !is_identity(&path);
    }

    // Text also prints outputs. If its only unknown values are IDs, they are results of the action, so the
    // action stands.
    change.has_elided_values() && !awaits_value
}

/// A property is listed as forcing whenever a value inside it is.
fn innermost(paths: &PatternSet) -> PatternSet {
    paths.list().iter().filter(|path| !paths.lead_inside(path)).cloned().collect()
}

fn is_identity(path: &Path) -> bool {
    path.0.len() == 1 && ATTRIBUTES.identities.contains(&path.first_name())
}
