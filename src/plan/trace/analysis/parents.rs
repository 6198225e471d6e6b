//! Finds the changing resources that directly cause another one's action.

use super::analyzed::CausalAttribute;
use crate::plan::trace::ReviewedPlan;
use crate::plan::trace::id::{ChangeId, with_ids};
use crate::schema::{Action, Link, LinkKind};
use indexmap::IndexSet;
use json_diff::path::Path;
use std::collections::BTreeSet;

/// The most parents listed for one resource.
const MAX_PARENTS: usize = 20;

impl ReviewedPlan {
    /// The links to the changing resources that directly cause an action, nearest first.
    pub fn parent_links(&self, index: ChangeId) -> Vec<Link> {
        let Some(change) = self.change(index) else { return Vec::new() };

        let may_have_parents = self.inputs.graph.used(index).next().is_some() || self.is_modified(index);
        let attributes = if may_have_parents { self.causal_attributes(index) } else { &[] };
        let sources = attributes.iter().flat_map(|attribute| {
            // An unknown value may depend on all its sources. For a known value, take only the nearest.
            let count = if attribute.is_unknown() { usize::MAX } else { 1 };
            let sources =
                attribute.sources.iter().take(count).copied().chain(self.held_owners(index, attribute));
            sources.map(|source| (source, attribute.difference.property()))
        });
        let sources: IndexSet<(ChangeId, String)> = sources.collect();

        let is_triggered = change.other_reasons.contains(&"trigger");
        let trigger = if is_triggered { self.changing(index, LinkKind::Trigger) } else { None };
        let nearest = self.parents[index].or(trigger);
        // If an attribute already links to an instance of the same resource, drop `nearest`: the attribute's
        // link is more exact about the instance.
        let name_of = |index: &ChangeId| &self.changes()[*index].name;
        let nearest =
            nearest.filter(|parent| sources.iter().all(|(source, _)| name_of(source) != name_of(parent)));

        let sources = sources.into_iter().map(|(source, property)| (source, Some(property)));
        let all = nearest.map(|parent| (parent, None)).into_iter().chain(sources);
        all.take(MAX_PARENTS).map(|(parent, property)| self.parent_link(index, parent, property)).collect()
    }

    /// Whether a resource is in the cascade of another. Without references, an ID that becomes unknown shows it.
    pub fn is_dependent(&self, index: ChangeId) -> bool {
        let holds_changing_id = |attribute| !self.held_owners(index, attribute).is_empty();
        self.roots[index] != index || self.causal_attributes(index).iter().any(holds_changing_id)
    }

    /// The link from a parent. Its kind is that of the dependency through `property`, or else of the first one.
    fn parent_link(&self, index: ChangeId, parent: ChangeId, property: Option<String>) -> Link {
        let edges = self.inputs.graph.used(index).filter(|(used, _)| *used == parent);
        let dependencies = edges.map(|(_, dependency)| &self.changes()[index].dependencies[dependency]);
        let dependency = dependencies.min_by_key(|dependency| dependency.property != property);
        let kind = dependency.map_or(LinkKind::Reference, |dependency| dependency.kind);
        Link { from: self.changes()[parent].address.clone(), property, kind }
    }

    /// Whether a path is the ID of an updated resource, and forces a replacement by becoming unknown. A reader does not expect that.
    pub(in crate::plan::trace) fn is_forcing_id(&self, index: ChangeId, path: &Path) -> bool {
        let is_id = path.0.len() == 1 && path.name() == Some("id");
        if !is_id || self.changes()[index].stated_action() != Some(Action::Update) {
            return false;
        }

        let owners = self.analyses.forcing_id_owners.get_or_init(|| {
            let mut owners = BTreeSet::new();
            for (id, change) in
                with_ids(self.changes()).filter(|(_, change)| !change.replace_paths.is_empty())
            {
                let forces =
                    |property: &str| change.replace_paths.iter().any(|path| path.name() == Some(property));
                owners.extend(
                    self.held_ids(id).iter().filter(|held| forces(&held.property)).map(|held| held.owner),
                );
            }
            owners
        });
        owners.contains(&index)
    }

    /// The changing objects behind an unknown value whose references the input does not show.
    pub(in crate::plan::trace) fn held_owners(
        &self,
        index: ChangeId,
        attribute: &CausalAttribute,
    ) -> Vec<ChangeId> {
        if !attribute.is_unknown() || !attribute.sources.is_empty() || attribute.changes_each_run {
            return Vec::new();
        }
        let property = attribute.difference.property();
        self.held_ids(index).iter().filter(|held| held.property == property).map(|held| held.owner).collect()
    }
}
