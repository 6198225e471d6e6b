//! Finds the plans that a log has more than once.
//!
//! ```text
//! plan, then apply      one plan: the apply prints it again before it starts
//! plan, then plan       two identical plans, which may belong to two stacks
//! apply, then apply     the same
//! ```
//!
//! Each stack needs its own approvals, so two plans count once only if nothing in the log suggests a second stack.

use super::text_plan::TextPlan;
use indexmap::IndexMap;
use json_diff::diagnostic::Code;

/// The evidence in a log that two runs belong to one stack.
pub struct RunIdentity {
    /// The identifiers of its stack, such as its name and the IDs of the refreshed objects.
    pub stack: Vec<String>,
    /// The steps that its preview printed, if the plan's changes also have those of the update.
    pub previewed: Option<String>,
    /// The last sign that the log has moved on, such as a change of directory. Runs in two places may have two stacks.
    pub place: String,
    /// Whether the run goes on to apply its plan, or asks whether it should.
    pub is_apply: bool,
}

/// Drops each plan that a later apply repeats, and marks the identical plans that remain. `runs` has one entry for each stack.
pub fn resolve(plan: &mut TextPlan, runs: &[RunIdentity]) {
    if runs.len() < 2 {
        return;
    }

    let digests = plan.digests();
    let mut groups: IndexMap<_, Vec<usize>> = IndexMap::new();
    let mut is_dropped = vec![false; runs.len()];
    for (index, run) in runs.iter().enumerate() {
        let digest = run.previewed.as_ref().unwrap_or(&digests[index]);
        let alike = groups.entry((&run.stack, digest, plan.stacks[index].complete)).or_default();
        let is_repeated = |earlier: &mut usize| {
            run.is_apply && !runs[*earlier].is_apply && runs[*earlier].place == run.place
        };
        if let Some(earlier) = alike.pop_if(is_repeated) {
            is_dropped[earlier] = true;
            let name = plan.stacks[earlier].name.clone();
            plan.stacks[index].name = name;
        }
        alike.push(index);
    }

    let twins = groups.into_iter().filter(|((_, digest, _), alike)| alike.len() > 1 && !digest.is_empty());
    let twins: Vec<usize> = twins.flat_map(|(_, alike)| alike).collect();
    for index in &twins {
        plan.stacks[*index].has_twin = true;
    }
    if !twins.is_empty() {
        let message =
            "the input contains identical plans; each counts, because they may belong to different stacks";
        plan.report(Code::PlanSeveral, message, None);
    }

    if is_dropped.contains(&true) {
        plan.drop_stacks(&is_dropped);
        plan.report(Code::PlanSeveral, "the apply repeats an earlier plan, which counts once", None);
    }
}
