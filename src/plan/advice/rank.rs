//! Orders advice, drops what other advice makes needless or unsafe, and marks what reports print. Nothing else does any of this.

use super::ordinary::is_needless;
use super::situation::{Advice, Situation};
use super::subject::Subject;
use crate::plan::trace::{ChangeId, ReviewedPlan};
use crate::schema::{FixKind, FixWhen, PlanCause};

/// Equal priorities keep the order of the rule table, with a resource's own advice before its roots'.
pub fn rank(subject: &Subject, found: Vec<Advice>) -> Vec<Advice> {
    let mut kept: Vec<Advice> = Vec::new();
    for advice in found.into_iter().filter(|advice| is_supported(subject, advice.kind)) {
        if !kept.iter().any(|earlier| suppresses(earlier, &advice) || supersedes(earlier, &advice)) {
            kept.retain(|earlier| !supersedes(&advice, earlier));
            let position = kept.partition_point(|earlier| earlier.priority <= advice.priority);
            kept.insert(position, advice);
        }
    }
    mark_primary(subject.plan, &mut kept);
    kept
}

/// A tool without state commands and lifecycle options supports few kinds. Nothing says to apply a plan that destroys something.
fn is_supported(subject: &Subject, kind: FixKind) -> bool {
    use FixKind::{Accept, Forget, Keep, Migrate, Move, Pin, Protect, Restore, Review};
    match kind {
        Accept => !subject.plan.is_destructive(),
        _ if !subject.is_template() => true,
        Keep | Review => subject.change.other_reasons.is_empty(),
        _ => matches!(kind, Pin | Move | Forget | Restore | Migrate | Protect),
    }
}

/// Whether advice from an earlier rule excludes a later one's. Of each kind, a resource gets only the first,
/// or one for the attributes that lose data and one for the others.
fn suppresses(earlier: &Advice, later: &Advice) -> bool {
    // Advice to delete first also excludes a migration. Both arise only for a rotated
    // secret, which needs none.
    let is_rotation = (earlier.kind, later.kind) == (FixKind::DeleteFirst, FixKind::Migrate);
    let has_same_subject = earlier.change == later.change && earlier.is_beside_loss == later.is_beside_loss;
    has_same_subject && (earlier.kind == later.kind || is_rotation)
}

/// Whether a certain fix makes another rule's guess needless.
fn supersedes(fix: &Advice, guess: &Advice) -> bool {
    fix.is_recommended()
        && guess.change == fix.change
        && matches!(
            guess.situation,
            Situation::ReplaceSwitch { .. } | Situation::DefaultProviderUpgrade { .. }
        )
}

/// A recommended fix stands alone. Otherwise, the best way to undo the change goes with the ways to make it.
/// If an update loses data, the best advice on its other attributes follows, but never leads.
fn mark_primary(plan: &ReviewedPlan, ranked: &mut [Advice]) {
    let can_lead = |advice: &Advice| advice.kind != FixKind::Protect && !is_needless(plan, advice);
    let first =
        |when| ranked.iter().position(|each| each.when == when && !each.is_beside_loss && can_lead(each));
    let recommended = first(FixWhen::Recommended);
    let lead = recommended.or_else(|| first(FixWhen::IfUnintended));
    let lead_change = lead.map(|lead| ranked[lead].change);
    let beside_loss = ranked
        .iter()
        .position(|each| each.is_beside_loss && Some(each.change) == lead_change && can_lead(each));

    for (position, advice) in ranked.iter_mut().enumerate() {
        // No undo covers a masked value, so the way to see it goes with the lead.
        let is_further_step =
            advice.when == FixWhen::IfIntended || matches!(advice.situation, Situation::SecretHidden { .. });
        let is_way_to_proceed = recommended.is_none() && is_further_step;
        advice.primary = [lead, beside_loss].contains(&Some(position)) || is_way_to_proceed;
        // Always point out a possible rename or a change that will recur, which the user cannot know about.
        advice.notable |= advice.recurring || advice.kind == FixKind::Move;
    }
}

/// Fixing one of several causes does not remove a change, so none of those fixes is recommended.
pub fn demote_partial_fixes(advice: &mut [Advice]) {
    for each in advice.iter_mut().filter(|each| each.is_recommended()) {
        each.when = FixWhen::IfUnintended;
    }
}

/// How much of a resource's advice the advice for a cause replaces.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Superseded {
    Nothing,
    /// The ways to undo or hide the resource's part of the edit.
    Undoing,
    /// A recommended fix stands alone.
    Everything,
}

impl Superseded {
    fn by(advice: &[Advice]) -> Superseded {
        match advice.first() {
            None => Superseded::Nothing,
            Some(lead) if lead.is_recommended() => Superseded::Everything,
            Some(_) => Superseded::Undoing,
        }
    }
}

/// The advice for an edit names the place that the user can change, so it takes the place of the advice for each resource. A resource
/// with several causes keeps whatever one of them leaves. Both lists are indexed by change, and have `None` if there is no such cause.
pub struct Supersession {
    /// By the causes that change the resource directly.
    as_root: Vec<Option<Superseded>>,
    /// By those, and the causes that affect it.
    overall: Vec<Option<Superseded>>,
}

impl Supersession {
    pub fn new(changes: usize, causes: &[(PlanCause, Vec<Advice>)]) -> Supersession {
        let (mut as_root, mut overall) = (vec![None; changes], vec![None; changes]);
        for (cause, advice) in causes {
            let extent = Superseded::by(advice);
            let narrow =
                |slot: &mut Option<Superseded>| *slot = Some(slot.map_or(extent, |other| other.min(extent)));
            for id in &cause.forces {
                narrow(&mut as_root[ChangeId::from(*id)]);
            }
            for id in cause.forces.iter().chain(&cause.affects) {
                narrow(&mut overall[ChangeId::from(*id)]);
            }
        }
        Supersession { as_root, overall }
    }

    /// Turns the superseded advice for a resource into further options. Inherited advice follows the causes of its root.
    pub fn apply(&self, index: ChangeId, ranked: &mut [Advice]) {
        use FixKind::{Ignore, Keep, ReadEarly, Review};
        let is_avoided = self.overall[index] == Some(Superseded::Everything);
        for advice in ranked {
            let extent = self.as_root[advice.change].or(self.overall[advice.change]);
            let is_undoing = matches!(advice.kind, Keep | Review | Ignore | ReadEarly)
                || matches!(advice.situation, Situation::Removed { .. } | Situation::InstanceRemoved { .. });
            if is_avoided || (is_undoing && extent >= Some(Superseded::Undoing)) {
                advice.primary = false;
            }
        }
    }
}
