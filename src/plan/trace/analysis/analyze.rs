//! Analyzes one resource of a plan: its assessed differences, and the causes of its action among them.
//!
//! ```text
//! aws_subnet.a is replaced, and so is aws_vpc.main, to which its vpc_id refers
//!
//! differences  id        "subnet-1" -> unknown   a consequence of the replacement
//!              vpc_id    "vpc-1" -> unknown      forces replacement
//!              tags.env  "dev" -> "prod"         real, but would only update the subnet
//! attributes   vpc_id, with the source aws_vpc.main and the diagnosis Unknown
//! ```
//!
//! `analysis` runs `analyze` on first use and caches the `ResourceAnalysis`. The steps are:
//!
//! 1. `assess_differences` judges whether each difference is real, from this resource alone.
//! 2. `causal_differences` selects those that are responsible for the action. `with_evidence` turns each into a
//!    `CausalAttribute`, with evidence from drift and prior inputs.
//! 3. `find_sources` links each attribute to the changing resources that supply its new value.
//! 4. For an update or replacement that has not happened yet, `diagnose` says why each attribute differs, and looks for another
//!    resource that manages it.
//! 5. That evidence may revise an assessment (`CausalAttribute::revised`, `shared_doubt`). The grouping keys and the security
//!    review are computed from the revised differences.
//!
//! Invariant: this is the last step that can revise an assessment, and a revision goes into both `attributes` and `differences`.
//! Findings, reasons and advice are derived from those two, and would otherwise contradict each other.

use super::analyzed::{CausalAttribute, Diagnosis, InputChange, OtherOwner, ResourceAnalysis};
use super::causal::causal_differences;
use super::diagnosis::Diagnoser;
use super::drift::Drift;
use super::grouping::grouping_keys;
use super::latest_values::reads_latest;
use super::other_values::may_be_rewritten;
use super::reassess::{is_generated, mark_moved_values, shared_doubt};
use super::weak_evidence::{drop_weak_causes, is_replaced_by_option, without_unproven};
use crate::model::{ATTRIBUTES, ChangeValues, Dependency, ResourceChange, Section, SideSpans};
use crate::plan::trace::ReviewedPlan;
use crate::plan::trace::graph::fixpoint::PlanInputs;
use crate::plan::trace::id::ChangeId;
use crate::plan::trace::values::computed::is_computed;
use crate::plan::trace::values::known::{Values, identities_in};
use crate::resource::{AssessedDifference, Assessment, FindingFilter, KnownValue, ReviewedResource, limits};
use crate::schema::{Action, Cause, ChangeKind, Classification, Finding, Group, GroupingKeys, ReallyChanges};
use json_diff::json::Document;
use json_diff::path::{Path, Step};
use json_diff::pulumi_value;
use json_diff::sort::{Gather, Order};
use resource_diff::engine_keys::PROVIDER_CODE;
use resource_diff::mismatch::is_lossless_mismatch;
use resource_diff::normalize::is_empty;
use std::collections::BTreeMap;
use std::ops::Deref;

/// Bounds the differences of one resource that are diagnosed, and the properties for which another owner is searched.
const MAX_DIAGNOSED: usize = 200;
const MAX_OWNER_SEARCHES: usize = 10;

impl ReviewedPlan {
    /// Analyzes a resource on first use. The analysis is empty if its values are unreadable.
    pub fn analysis(&self, index: ChangeId) -> &ResourceAnalysis {
        let analyze = || self.resource(index).map(|reviewed| self.analyze(index, &reviewed));
        self.analyses.resources[index].get_or_init(|| Box::new(analyze().unwrap_or_default()))
    }

    pub fn causal_attributes(&self, id: ChangeId) -> &[CausalAttribute] {
        &self.analysis(id).attributes
    }

    pub fn findings(&self, id: ChangeId, is_wanted: FindingFilter) -> Vec<Finding> {
        let findings =
            |reviewed: &ReviewedResource| reviewed.findings_where(&self.analysis(id).differences, is_wanted);
        self.resource(id).as_deref().map_or_default(findings)
    }

    pub fn groups(&self, id: ChangeId) -> Vec<Group> {
        let groups = |reviewed: &ReviewedResource| reviewed.groups(&self.analysis(id).differences);
        self.resource(id).as_deref().map_or_default(groups)
    }

    /// The keys of an updated or replaced resource.
    pub fn grouping(&self, index: ChangeId) -> Option<GroupingKeys> {
        if !self.has(index) || !self.is_modified(index) {
            return None;
        }

        self.analysis(index).grouping.clone()
    }

    /// Assesses a resource's differences, finds the causes of its action, and revises their assessments with the plan's evidence.
    fn analyze(&self, index: ChangeId, reviewed: &ReviewedResource) -> ResourceAnalysis {
        let change = &self.changes()[index];
        let mut differences = reviewed.assess_differences();
        let causal = causal_differences(change, self.happens(index), reviewed, &differences);
        let mut attributes = self.with_evidence(index, reviewed, causal);
        let has_weak_cause = drop_weak_causes(change, &reviewed.documents, &mut attributes)
            || is_replaced_by_option(change, &reviewed.documents, &differences);
        self.find_sources(index, reviewed, &mut attributes);
        if change.section == Section::Planned && !self.has_happened(change) && self.is_modified(index) {
            self.diagnose(index, reviewed, &mut attributes);
        }

        let doubt = shared_doubt(change, &reviewed.documents, &attributes);
        // Every cause gets an entry, which is `None` if its assessment is unchanged.
        let mut revisions = BTreeMap::new();
        for attribute in &mut attributes {
            let is_real = attribute.difference.really_changes() == ReallyChanges::Yes;
            let doubt = if is_real {
                let doubt = doubt.or_else(|| reviewed.hidden_network_doubt(&attribute.difference));
                doubt.map(|doubt| Assessment::new(ReallyChanges::Unknown, doubt))
            } else {
                None
            };
            let revised = attribute.revised(change, &reviewed.documents).or(doubt);
            if let Some(revised) = &revised {
                attribute.difference.assessment = revised.clone();
            }
            revisions.insert((&attribute.difference.path, attribute.difference.kind as u8), revised);
        }

        for difference in &mut differences {
            let revised = revisions.get(&(&difference.path, difference.kind as u8)).cloned().flatten();
            if let Some(revised) = revised {
                difference.assessment = revised;
            }
        }

        let is_cause = |each: &AssessedDifference| revisions.contains_key(&(&each.path, each.kind as u8));
        let is_shown = |each: &AssessedDifference| {
            is_cause(each) || !is_computed(change, reviewed, each) || self.is_forcing_id(index, &each.path)
        };
        // Grouping keys do not cover a change without values, or a change of provider. Give such a resource
        // no keys, so that it is grouped by its rows instead.
        let grouping =
            if change.printed.valueless_changes.is_empty() && change.pulumi.provider_change.is_none() {
                grouping_keys(change, reviewed, &differences, is_shown)
            } else {
                None
            };

        let own_drift = self.own_drift(index, &reviewed.documents);
        let mut proven = without_unproven(change, &reviewed.documents, &differences, &attributes);
        proven.retain(|each| !own_drift.attributes.iter().any(|path| path.contains(&each.path)));
        let security = self.review_security(index, self.happens(index), reviewed, &proven);
        ResourceAnalysis { differences, attributes, grouping, security, has_weak_cause }
    }

    /// Turns differences into causes with evidence from drift and prior inputs. `find_sources` and `diagnose` fill in the rest.
    fn with_evidence(
        &self,
        index: ChangeId,
        reviewed: &ReviewedResource,
        differences: Vec<AssessedDifference>,
    ) -> Vec<CausalAttribute> {
        let change = &self.changes()[index];
        let documents = &reviewed.documents;
        let drift = Drift::of(self, change);
        let [recorded, asked] = [&documents.old, &documents.new].map(|side| Values::lazy(side));
        let prior_inputs = self.prior_inputs(index);

        let mut attributes = Vec::with_capacity(differences.len());
        for difference in differences {
            let value = |document| raw_at(document, &difference.path);
            let is_same_input = prior_inputs
                .as_ref()
                .and_then(value)
                .is_some_and(|prior| value(&documents.new) == Some(prior));
            let is_unreturned = is_same_input
                && difference.kind == ChangeKind::Add
                && !is_lost_element(reviewed, &difference);
            // An unchanged input that differs from the state counts as drift, with two exceptions for dynamic
            // resources: the state keeps the provider's old code until the next update, and a null input only
            // declares an output.
            let differs_from_state = is_same_input
                && !is_unreturned
                && difference.really_changes() == ReallyChanges::Yes
                && difference.property() != PROVIDER_CODE
                && !(change.is_dynamic() && value(&documents.new) == Some("null"));
            let has_listed_drift =
                drift.as_ref().is_some_and(|drift| drift.is_reverted(&difference, &documents.new, &asked));

            attributes.push(CausalAttribute {
                reverts_drift: differs_from_state || has_listed_drift,
                has_listed_drift,
                may_be_rewritten: false,
                other_name: other_name(reviewed, &difference, &recorded, &asked),
                changes_each_run: changes_each_run(change, &difference),
                reads_latest: reads_latest(change, documents, &difference),
                may_be_unedited: false,
                is_masked: difference.site.is_none_or(|site| {
                    reviewed.explained.masking.reason(&reviewed.decision().sites.context(site)).is_some()
                }),
                input: prior_inputs.as_ref().map_or(InputChange::Edited, |prior| {
                    input_change(prior, &documents.new, &difference.path)
                }),
                is_unreturned,
                difference,
                sources: Vec::new(),
                diagnosis: Diagnosis::Changed,
                fact: None,
                is_security_setting: false,
                other_owner: None,
            });
        }
        attributes
    }

    /// Links each cause to the resources that supply its new value.
    fn find_sources(&self, index: ChangeId, reviewed: &ReviewedResource, attributes: &mut [CausalAttribute]) {
        let graph = &self.inputs.graph;
        let outcomes = self.inputs.outcomes(&self.resources);
        // Local values and plan text hide references, so also use the sources that the simulation of moves
        // found from the old IDs that this resource holds.
        let moved_sources = self.moves().effect(index).map_or(&[][..], |effect| &effect.sources);
        if graph.used(index).next().is_none() && moved_sources.is_empty() {
            return;
        }

        let mut by_property: BTreeMap<String, Vec<&mut CausalAttribute>> = BTreeMap::new();
        for attribute in attributes {
            by_property.entry(attribute.difference.property()).or_default().push(attribute);
        }

        for (property, attributes) in by_property {
            let moved = moved_sources.iter().find(|(name, _)| *name == property).map(|(_, source)| *source);
            let nearest = moved.or_else(|| graph.source_of(index, &property, &outcomes));
            let Some(nearest) = nearest.filter(|source| self.roots[*source] != index) else { continue };
            let mut sources = graph.all_sources(index, &|name| name == property, &outcomes);
            sources.retain(|source| *source != nearest && self.roots[*source] != index);
            if moved.is_some() {
                // A reference names a resource with all its instances. Of those, keep only the ones whose old
                // IDs the property held.
                let is_held = |source: &ChangeId| moved_sources.contains(&(property.clone(), *source));
                sources.retain(|source| is_held(source) || !graph.instances_of(nearest).contains(source));
            }
            sources.insert(0, nearest);

            let has_unknown = attributes.iter().any(|attribute| attribute.is_unknown());
            let supplied =
                if has_unknown { self.documents(nearest).map(|sides| Values::of(&sides.new)) } else { None };
            for attribute in attributes {
                // One property can hold both an unknown value and an unrelated edit. In that case, link the
                // edit to the sources only if its new value contains a value of the nearest one.
                let value = raw_at(&reviewed.documents.new, attribute.path());
                let is_unrelated = attribute.difference.class == Classification::Different
                    && supplied.as_ref().zip(value).is_some_and(|(supplied, value)| {
                        !supplied.iter().any(|(_, known)| known.texts.iter().any(|text| value.contains(text)))
                    });
                let is_literal = self.changes()[index].tool.refers_by_address
                    && attribute.difference.class == Classification::Different
                    && !sources.iter().any(|source| {
                        let old = raw_at(&reviewed.documents.old, attribute.path());
                        value.iter().chain(&old).any(|json| json.contains(&self.changes()[*source].address))
                    });
                if !is_unrelated && !is_literal {
                    attribute.sources.clone_from(&sources);
                }
            }
        }
    }

    /// Sets each cause's diagnosis, and looks for another resource that manages the same property.
    fn diagnose(&self, index: ChangeId, reviewed: &ReviewedResource, attributes: &mut [CausalAttribute]) {
        let change = &self.changes()[index];
        let has_other_pending = self.has_other_pending(index);
        let diagnoser = Diagnoser { change, reviewed, knowledge: reviewed.knowledge(), has_other_pending };
        let dynamic_inputs = if change.is_dynamic() { self.prior_inputs(index) } else { None };

        // The other owner of each property, so that the search runs once per property.
        let mut owners: Vec<(String, Option<OtherOwner>)> = Vec::new();
        for attribute in attributes.iter_mut().take(MAX_DIAGNOSED) {
            let is_regenerated = || !has_other_pending && is_generated_trigger(change, reviewed, attribute);
            (attribute.diagnosis, attribute.fact) = if attribute.is_unreturned {
                (Diagnosis::NotReadBack, None)
            } else if may_change_each_run(change, &attribute.difference) || is_regenerated() {
                (Diagnosis::EachRun, None)
            } else {
                diagnoser.diagnose(&attribute.difference, attribute.reverts_drift)
            };
            attribute.is_security_setting =
                diagnoser.is_security_setting(attribute.path(), attribute.diagnosis);
            if dynamic_inputs
                .as_ref()
                .is_some_and(|prior| may_be_set_by_hand(attribute.path(), prior, &reviewed.documents.old))
            {
                attribute.is_security_setting |= diagnoser.may_hold_security_setting(attribute.path());
            }

            // If the service may have rewritten the input, call it drift only where a refresh shows that.
            attribute.may_be_rewritten = may_be_rewritten(change, &reviewed.documents, attribute);
            if attribute.may_be_rewritten {
                attribute.reverts_drift = attribute.has_listed_drift;
            }

            attribute.may_be_unedited = diagnoser.may_be_unedited(&attribute.difference, attribute.diagnosis)
                && !self.drops_deleted_object(&reviewed.documents.old, attribute);

            let property = attribute.difference.property();
            if let Some((_, other_owner)) = owners.iter().find(|(name, _)| *name == property) {
                attribute.other_owner = *other_owner;
            } else if owners.len() < MAX_OWNER_SEARCHES && !attribute.is_spurious() {
                attribute.other_owner = self.other_owner(index, reviewed, &property, attribute.reverts_drift);
                owners.push((property, attribute.other_owner));
            }
        }

        let diagnosed = attributes.len().min(MAX_DIAGNOSED);
        mark_moved_values(change, &reviewed.documents, &mut attributes[..diagnosed]);

        // A value that the provider sets may only mirror an edit, so let an edit that forces replacement lead.
        if attributes
            .iter()
            .any(|each| each.difference.forces_replace && each.diagnosis == Diagnosis::Changed)
        {
            attributes.order_by_key(|each| each.diagnosis == Diagnosis::ProviderValue);
        }
    }

    /// Whether a removed value refers to an object that the plan deletes. The user set it then, not the service.
    fn drops_deleted_object(&self, old: &Document, attribute: &CausalAttribute) -> bool {
        if attribute.diagnosis != Diagnosis::Removed {
            return false;
        }
        let Some(removed) = attribute.path().find(old) else { return false };

        let identities = self.analyses.deleted_identities.get_or_init(|| {
            let deleted = self.ids().filter(|index| {
                self.changes()[*index].section == Section::Planned && self.happens(*index) == Action::Delete
            });
            deleted
                .filter_map(|index| self.documents(index))
                .flat_map(|sides| identities_in(&sides.old))
                .gather()
        });
        KnownValue::at(old, removed).texts.iter().any(|text| identities.contains(text))
    }

    /// Whether a stack is complete, and has no action on any other resource.
    pub fn is_only_change(&self, index: ChangeId) -> bool {
        let counts = self.analyses.action_counts.get_or_init(|| {
            let mut counts = vec![0; self.inputs.plan.stacks.len()];
            for id in self.ids().filter(|id| self.happens(*id) != Action::NoOp) {
                let change = &self.changes()[id];
                counts[change.stack] += usize::from(change.section == Section::Planned);
            }
            counts
        });
        let change = &self.changes()[index];
        counts[change.stack] == 1 && !self.is_partial(change)
    }

    fn has_other_pending(&self, index: ChangeId) -> bool {
        let is_pending = |index: &ChangeId| {
            self.changes()[*index].section == Section::Planned
                && matches!(self.happens(*index), Action::Create | Action::Replace | Action::Read)
        };
        let count = *self.analyses.pending_count.get_or_init(|| self.ids().filter(is_pending).count());
        count > usize::from(is_pending(&index))
    }

    /// Returns the previous inputs, if the provider compared with the state instead.
    fn prior_inputs(&self, index: ChangeId) -> Option<Document> {
        let PlanInputs { plan, options, .. } = &self.inputs;
        let ChangeValues::Pair(SideSpans { old, is_state, state_paths, .. }) = &plan.changes[index].values
        else {
            return None;
        };
        if !is_state && state_paths.is_empty() {
            return None;
        }

        pulumi_value::read_part(&plan.source, (*old)?, limits(options.limits)).ok()
    }
}

fn raw_at<'d>(document: &'d Document, path: &Path) -> Option<&'d str> {
    path.find(document).map(|node| document.raw(node))
}

/// Whether the state has a value that is not the previous input.
fn may_be_set_by_hand(path: &Path, prior: &Document, state: &Document) -> bool {
    let Some(stored) = raw_at(state, path) else { return false };
    raw_at(prior, path).is_none_or(|input| input != stored && !is_lossless_mismatch(input, stored))
}

/// An index may refer to the state, so the whole list must look the same.
fn input_change(prior: &Document, new: &Document, path: &Path) -> InputChange {
    let keys = Path(path.0.iter().take_while(|step| matches!(step, Step::Key(_))).cloned().collect());
    if raw_at(prior, &keys) != raw_at(new, &keys) {
        InputChange::Edited
    } else if raw_at(new, path).is_some_and(|json| json.contains(pulumi_value::MASK)) {
        InputChange::Masked
    } else {
        InputChange::Unchanged
    }
}

/// Whether only a function can make a value unknown. A null argument leaves its value to the provider.
fn changes_each_run(change: &ResourceChange, difference: &AssessedDifference) -> bool {
    if !may_change_each_run(change, difference) {
        return false;
    }

    let trace = change.written.as_ref().and_then(|written| written.trace(&difference.path.0));
    !trace.is_some_and(|trace| trace.may_be_null)
}

/// Whether a configured value is unknown, although it depends on no resource.
fn may_change_each_run(change: &ResourceChange, difference: &AssessedDifference) -> bool {
    let name = difference.property();
    let feeds_property = |used: &Dependency| used.property.as_ref() == Some(&name);
    difference.class == Classification::Unknown
        && difference.cause != Cause::Contract
        && change.configured.as_ref().is_some_and(|set| set.contains(&name))
        && !change.open_references.contains(&name)
        && !change.dependencies.iter().any(feeds_property)
}

/// Without the configuration, a trigger's old value is the only evidence that a function computes it on each run.
fn is_generated_trigger(
    change: &ResourceChange,
    reviewed: &ReviewedResource,
    attribute: &CausalAttribute,
) -> bool {
    change.written.is_none()
        && attribute.is_unknown()
        && attribute.sources.is_empty()
        && attribute.difference.is_property_in(&ATTRIBUTES.triggers)
        && is_generated(&reviewed.documents.old, attribute.path())
}

/// If the state lacks only an element, the provider did return its list, so that is drift. The exception is a
/// list that a known trap leaves empty, as it does for IDs in an instance's `securityGroups`.
fn is_lost_element(reviewed: &ReviewedResource, difference: &AssessedDifference) -> bool {
    let [list @ .., Step::Index(_)] = difference.path.0.as_slice() else { return false };

    let old = &reviewed.documents.old;
    let is_left_empty = Path(list.to_vec()).find(old).is_some_and(|list| is_empty(old, list));
    !(is_left_empty && reviewed.knowledge().trap(&difference.path).is_some())
}

/// The property under which the cloud API returns a value that shows as added in every plan, if the knowledge base names one. For
/// example, a VPC instance's `security_groups` come back as `vpc_security_group_ids`.
fn other_name(
    reviewed: &ReviewedResource,
    difference: &AssessedDifference,
    recorded: &impl Deref<Target = Values>,
    asked: &impl Deref<Target = Values>,
) -> Option<String> {
    let other = reviewed.knowledge().trap(&difference.path)?.trap.as_ref()?.use_instead.as_ref()?;
    let name = difference.property();
    let value = asked.get(&name).filter(|value| !value.has_unknown && !value.texts.is_empty())?;

    let was_empty = recorded.get(&name).is_none_or(KnownValue::is_empty);
    let is_recorded_there = recorded.get(other).is_some_and(|old| old.texts == value.texts);
    (was_empty && is_recorded_there).then(|| other.clone())
}
