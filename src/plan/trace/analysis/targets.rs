//! Decides whether it is safe to apply a resource's dependencies first. A targeted apply includes all that they depend on in turn.

use super::analyzed::CausalAttribute;
use crate::model::Section;
use crate::plan::trace::ReviewedPlan;
use crate::plan::trace::id::{ChangeId, with_ids};
use crate::schema::Action;

impl ReviewedPlan {
    /// Whether a resource depends on a destructive change, or may do so through references that the input omits.
    pub fn waits_for_destruction(&self, index: ChangeId) -> bool {
        self.analyses.waits_for_destruction.get_or_init(|| self.find_waiting())[index]
    }

    /// Computes `waits_for_destruction` for every change, by following the dependents of each destroyed resource.
    fn find_waiting(&self) -> Vec<bool> {
        let changes = self.changes();
        let is_destroyed = |index: &ChangeId| {
            changes[*index].section == Section::Planned
                && matches!(self.happens(*index), Action::Replace | Action::Delete)
        };
        let mut pending: Vec<ChangeId> = ChangeId::all(changes.len()).filter(is_destroyed).collect();
        // Destructions that have a known cause. Two are enough: the loop below only needs one that is not the
        // resource itself.
        let certain: Vec<ChangeId> =
            pending.iter().copied().filter(|index| !self.has_only_unknown_causes(*index)).take(2).collect();

        let mut is_waiting = vec![false; changes.len()];
        for (index, change) in with_ids(changes) {
            let omits_references = change.has_elided_values()
                || (change.tool.plans_state && change.written.is_none())
                || !change.open_references.is_empty();
            if omits_references && certain.iter().any(|other| *other != index) {
                is_waiting[index] = true;
                pending.push(index);
            }
        }

        while let Some(index) = pending.pop() {
            for user in self.inputs.graph.users(index) {
                if !is_waiting[user] {
                    is_waiting[user] = true;
                    pending.push(user);
                }
            }
        }
        is_waiting
    }

    fn has_only_unknown_causes(&self, index: ChangeId) -> bool {
        let causes = self.causal_attributes(index);
        !causes.is_empty() && causes.iter().all(CausalAttribute::is_unknown)
    }
}
