//! Decides whether each resource of a plan has an effective change, in one pass from the roots of its cascades to their leaves.
//!
//! A resource inherits the verdicts of all its parents, so one that follows a spurious change and a real one still changes.

use super::analyzed::{CascadeVerdict, CausalAttribute};
use crate::model::{ChangeValues, ProviderChange, ReferenceDetail, Section, SideSpans};
use crate::plan::trace::ReviewedPlan;
use crate::plan::trace::id::{ChangeId, with_ids};
use crate::schema::{Action, ReallyChanges};
use json_diff::path::Path;
use json_diff::sort::Order;

/// The most roots named for one resource. Its verdict covers all of them.
const MAX_ROOTS: usize = 20;

impl ReviewedPlan {
    /// Whether a resource has an effective change.
    pub fn really_changes(&self, index: ChangeId) -> ReallyChanges {
        if !self.has(index) {
            return ReallyChanges::Unknown;
        }
        if let Some(verdict) = self.verdict_by_moves(index)
            && self.happens(index) != Action::Read
        {
            return verdict;
        }
        match self.own_verdict(index) {
            _ if self.happens(index) == Action::Read => ReallyChanges::No,
            (verdict, parents) if parents.is_empty() => verdict,
            _ => self.cascade_verdicts()[index].really_changes,
        }
    }

    /// Every root behind a cause, starting with the root of its nearest source.
    pub(in crate::plan::trace) fn roots_behind(
        &self,
        index: ChangeId,
        attribute: &CausalAttribute,
    ) -> Vec<ChangeId> {
        let mut roots: Vec<ChangeId> =
            attribute.sources.first().map(|source| self.roots[*source]).into_iter().collect();
        if !attribute.is_unknown() {
            return roots;
        }

        for source in &attribute.sources {
            for root in &self.cascade_verdicts()[*source].roots {
                if *root != index && !roots.contains(root) && roots.len() < MAX_ROOTS {
                    roots.push(*root);
                }
            }
        }
        roots
    }

    /// Whether a second cascade, which is not spurious, also reaches the resource.
    pub fn has_real_root(&self, index: ChangeId) -> bool {
        self.roots[index] != index && {
            let roots = &self.cascade_verdicts()[index].roots;
            let mut others = roots.iter().filter(|root| ![index, self.roots[index]].contains(root));
            roots.len() == MAX_ROOTS || others.any(|root| !self.own_verdict(*root).0.is_spurious())
        }
    }

    /// Visits the resources in topological order (Kahn's algorithm), in linear time.
    fn cascade_verdicts(&self) -> &[CascadeVerdict] {
        self.analyses.cascade_verdicts.get_or_init(|| {
            let own_verdicts: Vec<_> =
                ChangeId::all(self.resources.len()).map(|index| self.own_verdict(index)).collect();
            let mut children = vec![Vec::new(); own_verdicts.len()];
            for (index, (_, parents)) in with_ids(&own_verdicts) {
                for parent in parents {
                    children[*parent].push(index);
                }
            }

            // The initial verdict. Resources in or behind a dependency cycle never become ready, so they keep
            // it.
            let undecided = |(index, (verdict, _)): (ChangeId, &(ReallyChanges, _))| CascadeVerdict {
                really_changes: ReallyChanges::Unknown.max(*verdict),
                roots: vec![self.roots[index]],
            };
            let mut verdicts: Vec<CascadeVerdict> = with_ids(&own_verdicts).map(undecided).collect();

            let mut waiting: Vec<usize> = own_verdicts.iter().map(|(_, parents)| parents.len()).collect();
            let mut ready: Vec<ChangeId> = self.ids().filter(|index| waiting[*index] == 0).collect();
            while let Some(index) = ready.pop() {
                verdicts[index] = self.inherit(index, &own_verdicts[index], &verdicts);
                for child in &children[index] {
                    waiting[*child] -= 1;
                    if waiting[*child] == 0 {
                        ready.push(*child);
                    }
                }
            }
            verdicts
        })
    }

    /// Combines a resource's own verdict with those of its parents, and collects the roots of their cascades.
    fn inherit(
        &self,
        index: ChangeId,
        (own_verdict, parents): &(ReallyChanges, Vec<ChangeId>),
        verdicts: &[CascadeVerdict],
    ) -> CascadeVerdict {
        // If a move helps a parent, inherit `Unknown` at best. Only the simulation of moves can tell whether
        // it also helps this resource.
        let inherited = parents.iter().map(|parent| match self.verdict_by_moves(*parent) {
            Some(_) => verdicts[*parent].really_changes.max(ReallyChanges::Unknown),
            None => verdicts[*parent].really_changes,
        });
        let mut really_changes = inherited.fold(*own_verdict, Ord::max);

        // `dependsOn` and links inferred from text do not prove where an unknown value comes from. With such
        // links, the verdict is `Unknown` at best, even if no parent really changes.
        let change = &self.changes()[index];
        let is_inferred = change.tool.diffs_on_apply && change.has_elided_values();
        if !parents.is_empty() && (is_inferred || change.tool.references == ReferenceDetail::Resource) {
            really_changes = really_changes.max(ReallyChanges::Unknown);
        }

        let has_own_cause = !parents.is_empty()
            && self
                .causal_attributes(index)
                .iter()
                .any(|attribute| attribute.sources.is_empty() && !attribute.is_unknown());
        let mut roots: Vec<ChangeId> =
            parents.iter().flat_map(|parent| &verdicts[*parent].roots).copied().collect();
        if has_own_cause {
            roots.push(index);
        }
        roots.push(self.roots[index]);

        roots.order_by_key(|root| (&self.changes()[*root].address, *root));
        roots.dedup();
        roots.truncate(MAX_ROOTS);
        CascadeVerdict { really_changes, roots }
    }

    /// The verdict on a resource's own causes, and the parents whose verdicts it inherits.
    pub(super) fn own_verdict(&self, index: ChangeId) -> (ReallyChanges, Vec<ChangeId>) {
        let change = &self.changes()[index];
        if let Some(provider) = self.parents[index]
            && change.follows_provider()
        {
            return (ReallyChanges::Unknown, vec![provider]);
        }
        if let Some(verdict) = self.verdict_by_event(index) {
            return (verdict, Vec::new());
        }

        let attributes = self.causal_attributes(index);
        let is_inherited =
            |attribute: &&CausalAttribute| attribute.is_unknown() && !attribute.sources.is_empty();
        let mut parents: Vec<ChangeId> = attributes
            .iter()
            .filter(is_inherited)
            .flat_map(|attribute| &attribute.sources)
            .copied()
            .collect();

        let is_read = self.happens(index) == Action::Read;
        if let Some(parent) = self.parents[index]
            && self.roots[index] != index
        {
            parents.extend(self.unknown_sources(index));
            if attributes.is_empty() || is_read {
                parents.push(parent);
                return (ReallyChanges::No, parents);
            }
        }

        let attribute_verdicts = attributes.iter().map(|attribute| {
            if is_inherited(&attribute) { ReallyChanges::No } else { attribute.difference.really_changes() }
        });
        let verdict = match attribute_verdicts.max() {
            _ if is_read => ReallyChanges::Unknown,
            Some(ReallyChanges::Yes) => ReallyChanges::Yes,
            _ if change.has_unseen_changes() || self.analysis(index).has_weak_cause => ReallyChanges::Unknown,
            // The text mixes outputs with inputs, and an unknown value that was dropped as an output may be
            // an input that really changes.
            _ if change.printed.listed_outputs.is_some() => ReallyChanges::Unknown,
            // The text does not mark what forces the replacement, so the real cause may be hidden. Weaken
            // `No` to `ProbablyNot`.
            Some(ReallyChanges::No) if change.has_unmarked_cause() => ReallyChanges::ProbablyNot,
            None if change.has_elided_values() => ReallyChanges::Unknown,
            verdict => verdict.unwrap_or(ReallyChanges::Yes),
        };
        (verdict, parents)
    }

    /// The verdict on a change that the recommended moves remove or reduce. In a template, the reader compares the two halves of a
    /// rename, and their dependents inherit that verdict.
    fn verdict_by_moves(&self, index: ChangeId) -> Option<ReallyChanges> {
        let verdict = self.moves().verdict(index)?;
        if self.changes()[index].tool.pins_addresses { None } else { Some(verdict) }
    }

    /// The verdict if it does not depend on the differences.
    fn verdict_by_event(&self, index: ChangeId) -> Option<ReallyChanges> {
        let (change, action) = (&self.changes()[index], self.happens(index));
        if change.pulumi.is_already_deleted || !self.drift_causes(index).is_empty() {
            return Some(ReallyChanges::Yes);
        }

        let removed =
            self.matching().origin[index].map_or(change, |counterpart| &self.changes()[counterpart.change]);
        if removed.rename.as_ref().is_some_and(|rename| rename.has_changes) {
            return Some(ReallyChanges::Yes);
        }
        if self.by_counterpart(index, action).is_some() {
            let unsure = if change.printed.is_redacted { ReallyChanges::Unknown } else { ReallyChanges::Yes };
            return Some(self.moves().verdict(index).unwrap_or(unsure));
        }

        match action {
            Action::Create | Action::Delete => return Some(ReallyChanges::Yes),
            Action::Replace | Action::Update => {}
            Action::Read => return None,
            _ => return Some(ReallyChanges::No),
        }

        let follows_upgrade = change.follows_provider()
            && matches!(change.pulumi.provider_change.as_deref(), Some(ProviderChange::Upgrade(_)));
        if follows_upgrade || self.awaited_update(index).is_some() || self.has_no_input_change(index) {
            return Some(ReallyChanges::Unknown);
        }
        if let Some(trigger) = self.spurious_trigger(index) {
            return Some(trigger.really_changes);
        }
        (!change.other_reasons.is_empty()).then_some(ReallyChanges::Yes)
    }

    /// The paths that cause an action, including those without values.
    pub fn cause_paths(&self, index: ChangeId) -> impl Iterator<Item = &Path> + Clone {
        let valueless = self.changes()[index].valueless_causes().map(|(path, _)| path);
        self.causal_attributes(index).iter().map(CausalAttribute::path).chain(valueless)
    }

    /// The resources that supply the unknown values behind an action.
    fn unknown_sources(&self, index: ChangeId) -> Vec<ChangeId> {
        let change = &self.changes()[index];
        let is_cause = |property: &str| {
            change.unknown.contains(property)
                && (self.happens(index) != Action::Replace
                    || change.replace_paths.iter().any(|path| path.first_name() == property))
        };
        self.inputs.graph.all_sources(index, &is_cause, &self.inputs.outcomes(&self.resources))
    }

    /// Returns the updated resource whose unknown outputs are the only reason for a replacement that the apply can still cancel.
    pub fn awaited_update(&self, index: ChangeId) -> Option<ChangeId> {
        let change = &self.changes()[index];
        if !change.tool.diffs_on_apply
            || self.happens(index) != Action::Replace
            || !change.other_reasons.is_empty()
            || change.pulumi.is_deleted_with_source
        {
            return None;
        }

        let attributes = self.causal_attributes(index).iter();
        let mut sources = attributes
            .map(|attribute| if attribute.is_unknown() { attribute.sources.first().copied() } else { None });
        let source = sources.next()??;
        (self.happens(source) == Action::Update && sources.all(|other| other == Some(source)))
            .then_some(source)
    }

    /// Whether the provider reports a change although all inputs are visible and equal.
    pub(in crate::plan::trace) fn has_no_input_change(&self, index: ChangeId) -> bool {
        let change = &self.changes()[index];
        let shows_all_inputs = change.printed.shows_equal_inputs
            || matches!(
                change.values,
                ChangeValues::Pair(SideSpans { old: Some(_), new: Some(_), elided: None, .. })
            );
        // A replacement that names no changed path may have been requested on the command line, so do not
        // attribute it to the provider.
        let may_be_requested = || {
            self.happens(index) != Action::Update
                && change.changed_paths.is_none()
                && !change.is_provider()
                && !change.printed.shows_equal_inputs
        };

        change.tool.diffs_on_apply
            && change.section == Section::Planned
            && matches!(change.stated_action(), Some(Action::Update | Action::Replace))
            && shows_all_inputs
            && change.other_reasons.is_empty()
            && self.resources[index].is_readable
            && self.roots[index] == index
            && self.causal_attributes(index).is_empty()
            && !may_be_requested()
    }
}
