//! Recognizes the advice that an ordinary update does not need: its rows are the whole answer.

use super::situation::{Advice, Situation};
use crate::plan::impact::assess;
use crate::plan::trace::{ChangeId, ReviewedPlan};
use crate::schema::{Action, DataLoss, FixKind, FixWhen, PlanCause};

/// Whether advice only takes back a changed or added value, whose update puts nothing at risk.
pub fn is_needless(plan: &ReviewedPlan, advice: &Advice) -> bool {
    let destroys_dependent =
        || plan.affects(advice.change).listed.iter().any(|dependent| is_destruction(dependent.action));
    // Beside a loss, the undo of another attribute is needless too, but the advice to review one is not.
    let undoes_other_edit = advice.is_beside_loss && advice.kind != FixKind::Review;

    only_undoes_edit(advice)
        && (undoes_other_edit || is_lossless_update(plan, advice.change))
        && !(plan.is_destructive() && destroys_dependent())
}

/// The same for the advice on an edit as a whole.
pub fn is_needless_for_cause(plan: &ReviewedPlan, cause: &PlanCause, advice: &Advice) -> bool {
    only_undoes_edit(advice)
        && cause.forces.iter().all(|id| is_lossless_update(plan, ChangeId::from(*id)))
        && !cause.affects.iter().any(|id| is_destruction(plan.happens(ChangeId::from(*id))))
}

/// Whether nothing but the values supports the advice, and an edit is their likeliest source.
fn only_undoes_edit(advice: &Advice) -> bool {
    if advice.when != FixWhen::IfUnintended || advice.recurring || advice.notable {
        return false;
    }

    match &advice.situation {
        Situation::Edited { .. }
        | Situation::HashedTrigger { .. }
        | Situation::Added { .. }
        | Situation::SecurityAdded { .. }
        | Situation::SourceChanged { .. }
        | Situation::Ignorable { .. } => true,
        Situation::SecretChanged { source, .. } => {
            !source.as_ref().is_some_and(|source| source.is_data_source)
        }
        Situation::LostReference { is_still_referenced, .. } => !is_still_referenced,
        _ => false,
    }
}

fn is_lossless_update(plan: &ReviewedPlan, id: ChangeId) -> bool {
    plan.happens(id) == Action::Update
        && assess(plan, id).is_none_or(|(impact, _)| impact.data_loss == DataLoss::No)
}

fn is_destruction(action: Action) -> bool {
    matches!(action, Action::Replace | Action::Delete)
}
