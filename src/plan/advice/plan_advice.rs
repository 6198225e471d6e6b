//! Collects the advice for a plan's causes and resources.

use super::components::{AliasCoverage, RenamedComponents};
use super::rank::{Supersession, demote_partial_fixes, rank};
use super::rules;
use super::situation::{Advice, Situation};
use super::subject::Subject;
use super::unconfirmed::UnconfirmedMoves;
use crate::plan::trace::{ChangeId, ReviewedPlan, is_change};
use crate::schema::PlanCause;
use json_diff::sort::Gather;
use std::collections::{BTreeMap, BTreeSet};

/// The advice for one plan. It keeps the results that several resources share.
pub struct PlanAdvice {
    /// Each cause, with the advice for the edit as a whole. That is empty if the advice of its resources says as much.
    pub causes: Vec<(PlanCause, Vec<Advice>)>,
    supersession: Supersession,
    unconfirmed: UnconfirmedMoves,
    components: RenamedComponents,
    /// The advice for the roots of cascades, which all their dependents inherit.
    roots: BTreeMap<ChangeId, Vec<Advice>>,
}

impl PlanAdvice {
    pub fn new(plan: &ReviewedPlan) -> PlanAdvice {
        let mut causes = Vec::new();
        for cause in plan.causes() {
            let subject = Subject::new(plan, cause.forces[0].into());
            let advice =
                if plan.has_happened(subject.change) { None } else { rules::causes::advise(&subject, cause) };
            causes.push((cause.clone(), Vec::from_iter(advice)));
        }
        let supersession = Supersession::new(plan.changes().len(), &causes);
        PlanAdvice {
            causes,
            supersession,
            unconfirmed: UnconfirmedMoves::default(),
            components: RenamedComponents::default(),
            roots: BTreeMap::new(),
        }
    }

    /// Returns the advice for a resource, best first.
    pub fn for_resource(&mut self, plan: &ReviewedPlan, index: ChangeId) -> Vec<Advice> {
        if plan.change(index).is_none_or(|change| plan.has_happened(change)) {
            return Vec::new();
        }
        let subject = Subject::new(plan, index);
        let mut advice = if is_change(subject.action) { self.explanations(&subject) } else { Vec::new() };
        advice.extend(rules::follow_up(&subject, advice.first()));
        let mut advice = rank(&subject, advice);
        self.supersession.apply(index, &mut advice);
        for each in &mut advice {
            self.complete_rename(plan, each);
        }
        advice
    }

    /// Adds the parts of a rename that depend on the plan's other renames.
    fn complete_rename(&mut self, plan: &ReviewedPlan, advice: &mut Advice) {
        let Situation::Renamed { is_unconfirmed, component, has_other_components, outcome, .. } =
            &mut advice.situation
        else {
            return;
        };
        *is_unconfirmed = self.unconfirmed.contains(plan, advice.change);

        let Some((rename, coverage)) = self.components.around(plan, advice.change) else { return };
        advice.resource.address.clone_from(&rename.from);
        *component = Some(rename);
        *has_other_components = coverage == AliasCoverage::NeedsComponentAliases;

        // If the component's alias declares every move of the set, the outcome depends on other moves only if
        // it needs those of another set.
        if coverage == AliasCoverage::WholeSet {
            outcome.is_joint = plan.moves().set_of(advice.change).is_some_and(|set| set.is_joint);
        }
    }

    /// The advice for a resource's own reasons, followed by that of its roots.
    fn explanations(&mut self, subject: &Subject) -> Vec<Advice> {
        let Subject { plan, index, .. } = *subject;
        let is_settled = |index, advice: &[Advice]| match advice.first() {
            Some(lead) => lead.is_recommended(),
            None => !changes_security(plan, index),
        };
        let is_moved = |index| {
            plan.moves().set_of(index).is_some_and(|set| set.doubt.is_none())
                && !subject.change.tool.pins_addresses
        };

        // A resource that others use may be their root, so keep its advice for them.
        let has_users = plan.direct_users(index).next().is_some();
        let mut advice = if has_users { self.root_advice(plan, index).to_vec() } else { own_advice(subject) };

        // If a move explains this resource, inherit no advice from its roots. The simulation of the move has
        // already followed its cascades.
        if is_moved(index) {
            return advice;
        }

        let mut is_avoidable = is_settled(index, &advice) && !plan.has_real_root(index);
        for root in roots_to_fix(plan, index) {
            let inherited = self.root_advice(plan, root);
            is_avoidable &= is_settled(root, inherited) && !is_moved(root);
            advice.extend(inherited.iter().cloned());
        }

        if !is_avoidable && !plan.really_changes(index).is_spurious() {
            demote_partial_fixes(&mut advice);
        }
        advice
    }

    fn root_advice(&mut self, plan: &ReviewedPlan, root: ChangeId) -> &[Advice] {
        self.roots.entry(root).or_insert_with(|| own_advice(&Subject::new(plan, root)))
    }
}

fn own_advice(subject: &Subject) -> Vec<Advice> {
    rank(subject, rules::explain(subject))
}

/// The changing roots of a resource's cascades. A spurious trigger takes the place of the resource that it
/// replaces.
fn roots_to_fix(plan: &ReviewedPlan, index: ChangeId) -> BTreeSet<ChangeId> {
    let trigger_of = |id: ChangeId| plan.spurious_trigger(id).map(|trigger| trigger.root);
    let roots = plan.roots_of(index).into_iter().filter(|root| is_change(plan.happens(*root)));
    roots.map(|root| trigger_of(root).unwrap_or(root)).chain(trigger_of(index)).gather()
}

/// Whether a resource changes a security setting or a secret of its own. That may get no advice, yet no other fix removes it.
fn changes_security(plan: &ReviewedPlan, index: ChangeId) -> bool {
    plan.causal_attributes(index).iter().any(|attribute| {
        (attribute.is_security_setting || attribute.is_masked)
            && !attribute.is_unknown()
            && !attribute.is_spurious()
            && plan.is_own(index, attribute)
    })
}
