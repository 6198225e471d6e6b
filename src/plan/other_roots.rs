//! Cascades with several roots. A resource that follows a spurious change still changes if it also follows a real one.

use super::ReviewedPlan;
use crate::schema::{Action, ReallyChanges};

impl ReviewedPlan {
    /// The strongest verdict among the roots that reach a resource besides its own root.
    pub(super) fn other_roots_verdict(&self, index: usize) -> ReallyChanges {
        self.other_roots.get_or_init(|| self.propagate_other_roots())[index]
    }

    fn propagate_other_roots(&self) -> Vec<ReallyChanges> {
        let count = self.changes().len();
        let mut followers = vec![Vec::new(); count];
        let mut pending = Vec::new();
        for index in (0..count).filter(|index| self.roots[*index] != *index) {
            for source in self.unknown_sources(index) {
                followers[source].push(index);
                let root = self.roots[source];
                if root != self.roots[index] {
                    pending.push((index, self.root_verdict(root)));
                }
            }
        }
        let mut verdicts = vec![ReallyChanges::No; count];
        while let Some((index, verdict)) = pending.pop() {
            if verdict as u8 > verdicts[index] as u8 {
                verdicts[index] = verdict;
                pending.extend(followers[index].iter().map(|follower| (*follower, verdict)));
            }
        }
        verdicts
    }

    /// The resources that supply the unknown values behind an action.
    fn unknown_sources(&self, index: usize) -> Vec<usize> {
        let change = &self.changes()[index];
        let is_cause = |property: &str| {
            change.unknown.contains(property)
                && (self.happens(index) != Action::Replace
                    || change.replace_paths.iter().any(|path| path.first_name() == property))
        };
        self.inputs.graph.all_sources(index, &is_cause, &self.inputs.outcomes(&self.resources))
    }
}
