//! Finds the changes that any deployment may make, because a template reads a value that the cloud updates.

use super::analyzed::CausalAttribute;
use crate::model::ResourceChange;
use crate::plan::trace::ReviewedPlan;
use crate::plan::trace::id::ChangeId;
use crate::resource::{AssessedDifference, Documents};
use crate::schema::{Action, Because, Certainty, ChangedBy, Classification};
use std::collections::BTreeSet;

/// Whether a value is unknown because the cloud updates the parameter that it reads.
pub fn reads_latest(change: &ResourceChange, documents: &Documents, difference: &AssessedDifference) -> bool {
    let Some(marker) = change.tool.public_parameter else { return false };
    let old = difference.path.find(&documents.old).map_or("", |node| documents.old.raw(node));
    difference.class == Classification::Unknown && old.contains(marker) && !old.contains("${")
}

impl ReviewedPlan {
    pub fn follows_latest_value(&self, index: ChangeId) -> bool {
        let may_follow = self.change(index).is_some_and(|change| change.tool.public_parameter.is_some());
        may_follow
            && self.analyses.latest_value_followers.get_or_init(|| self.find_followers()).contains(&index)
    }

    /// The edits elsewhere that update a resource which only the latest value may replace, such as a new security group of an
    /// instance. They force nothing, so they are no causal attributes.
    pub(super) fn edits_beside_latest_value(&self, index: ChangeId) -> Vec<Because> {
        if !self.follows_latest_value(index) || self.happens(index) != Action::Replace {
            return Vec::new();
        }
        let Some(reviewed) = self.resource(index) else { return Vec::new() };

        let outcomes = self.inputs.outcomes(&self.resources);
        let mut edits = Vec::new();
        for difference in &self.analysis(index).differences {
            let is_candidate = difference.class == Classification::Unknown && !difference.forces_replace;
            if !is_candidate || reads_latest(&self.changes()[index], &reviewed.documents, difference) {
                continue;
            }

            // A value without a source in this stack, such as an import, is unknown because of an edit too.
            let property = difference.property();
            let sources = self.inputs.graph.all_sources(index, &|name| name == property, &outcomes);
            let edited = sources.iter().find(|source| !self.follows_latest_value(**source));
            if edited.is_some() || sources.is_empty() {
                edits.push(Because {
                    path: Some(difference.path.to_string()),
                    event: None,
                    of: edited.map(|source| self.changes()[self.roots[*source]].address.clone()),
                    by: ChangedBy::Local,
                    probable: false,
                    from_state: false,
                });
            }
        }
        edits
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
