//! Finds the changes that any deployment may make, because a template reads a value that the cloud updates.

use super::analyzed::CausalAttribute;
use crate::plan::trace::ReviewedPlan;
use crate::plan::trace::id::ChangeId;
use crate::schema::Certainty;
use std::collections::BTreeSet;

impl ReviewedPlan {
    pub fn follows_latest_value(&self, index: ChangeId) -> bool {
        let may_follow = self.change(index).is_some_and(|change| change.tool.public_parameter.is_some());
        may_follow
            && self.analyses.latest_value_followers.get_or_init(|| self.find_followers()).contains(&index)
    }

    /// Starts with the resources that read such a value, and adds their dependents until no more qualify.
    fn find_followers(&self) -> BTreeSet<ChangeId> {
        let is_possible = |index: &ChangeId| {
            self.changes()[*index].certainty == Some(Certainty::Possible) && self.is_modified(*index)
        };
        let mut candidates: Vec<ChangeId> = self.ids().filter(is_possible).collect();

        let mut followers = BTreeSet::new();
        while let Some(position) = candidates.iter().position(|index| self.follows_only(*index, &followers)) {
            followers.insert(candidates.swap_remove(position));
        }
        followers
    }

    /// Whether every cause of a resource's action is such a value, or an unknown value from one of the `followers`.
    fn follows_only(&self, index: ChangeId, followers: &BTreeSet<ChangeId>) -> bool {
        let follows = |attribute: &CausalAttribute| {
            let has_source = attribute.is_unknown() && !attribute.sources.is_empty();
            attribute.reads_latest
                || (has_source && attribute.sources.iter().all(|source| followers.contains(source)))
        };

        let attributes = self.causal_attributes(index);
        !attributes.is_empty() && attributes.iter().all(follows)
    }
}
