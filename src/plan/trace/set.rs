//! The plans of one report. Each is reviewed on its own; they share secrets and one range of resource and finding IDs.

use super::evaluate::cache::CacheBudget;
use super::id::ChangeId;
use super::unrepaired_drift::DriftTime;
use super::values::fingerprint::fingerprint_of;
use super::{ReviewedPlan, summary};
use crate::model::{ResourceChange, Section, ToolProfile};
use crate::read::DEFAULT_STACK;
use crate::schema::{Diagnostic, Format, Options, Report, Resource, Stack};
use crate::secrets::SecretTexts;
use json_diff::sort::Order;
use std::rc::Rc;

/// A plan and the name of its input. The only input of a report has no name.
pub type NamedPlan = (Option<String>, ReviewedPlan);

/// The name of an input that could not be read, and the errors that say why.
pub type UnreadInput = (String, Vec<Diagnostic>);

pub struct PlanSet {
    members: Vec<SetMember>,
    unread: Vec<UnreadInput>,
    secrets: Rc<SecretTexts>,
    /// Secrets of a report that this one is compared with or derived from.
    foreign_secrets: SecretTexts,
}

struct SetMember {
    name: Option<String>,
    plan: ReviewedPlan,
    first_resource: u32,
    first_finding: u32,
}

impl PlanSet {
    /// Combines plans, so that each redacts the secrets of all, and resource and finding IDs are unique across them.
    pub fn new(plans: Vec<NamedPlan>, unread: Vec<UnreadInput>, foreign_secrets: SecretTexts) -> PlanSet {
        let mut secrets = foreign_secrets.clone();
        for (_, plan) in &plans {
            secrets.extend(plan.secret_texts());
        }
        if !secrets.is_empty() {
            let read = plans.iter().flat_map(|(name, plan)| {
                let stacks = plan.inputs.plan.stacks.iter();
                stacks.map(move |stack| qualified(name.as_ref(), plan, stack.name.clone()))
            });
            let inputs = plans.iter().filter_map(|(name, _)| name.clone());
            let stacks: Vec<_> =
                read.chain(inputs).chain(unread.iter().map(|(name, _)| name.clone())).collect();
            secrets.add_names(&stacks, &mut plans.iter().flat_map(|(_, plan)| plan.changes()));
        }
        let secrets = Rc::new(secrets);

        let mut members = Vec::new();
        let mut next_resource = 0;
        let mut next_finding = 0;
        for (name, mut plan) in plans {
            let first_resource = next_resource;
            let first_finding = next_finding;
            plan.inputs.secret_texts = Rc::clone(&secrets);
            for resource in &mut plan.resources {
                resource.first_finding = next_finding;
                next_finding += resource.finding_count;
                next_resource += 1;
            }
            members.push(SetMember { name, plan, first_resource, first_finding });
        }

        PlanSet { members, unread, secrets, foreign_secrets }
    }

    /// Reviews the same plans with other rules and options.
    pub fn decide(&self, rules: Option<&[u8]>, options: &Options) -> PlanSet {
        let budget = CacheBudget::default();
        let review = |plan: &ReviewedPlan| plan.decide(rules.map(<[u8]>::to_vec), options.clone(), &budget);

        // Keep hiding the secrets that only the earlier provider facts knew.
        let had_facts = self.members.iter().any(|member| member.plan.inputs.options.facts.is_some());
        let kept = if had_facts && options.facts.is_none() { &*self.secrets } else { &self.foreign_secrets };
        self.rebuild(&review, kept.clone())
    }

    /// Returns the same review with more secrets masked.
    pub fn with_secrets(&self, secrets: &SecretTexts) -> PlanSet {
        let mut all = self.foreign_secrets.clone();
        all.extend(secrets);
        let budget = CacheBudget::default();
        self.rebuild(&|plan| plan.decide(plan.rule_text.clone(), plan.inputs.options.clone(), &budget), all)
    }

    fn rebuild(
        &self,
        review: &dyn Fn(&ReviewedPlan) -> ReviewedPlan,
        foreign_secrets: SecretTexts,
    ) -> PlanSet {
        let plans = self.members.iter().map(|member| (member.name.clone(), review(&member.plan)));
        PlanSet::new(plans.collect(), self.unread.clone(), foreign_secrets)
    }

    pub fn secret_texts(&self) -> &Rc<SecretTexts> {
        &self.secrets
    }

    /// Whether any input hides values, as text does.
    pub fn hides_values(&self) -> bool {
        self.members.iter().any(|member| member.plan.changes().iter().any(ResourceChange::has_elided_values))
    }

    /// Returns the plan that has a resource, and the resource's ID within it.
    pub fn locate(&self, resource: u32) -> Option<(&ReviewedPlan, ChangeId)> {
        let end = self.members.partition_point(|member| member.first_resource <= resource);
        self.members[..end]
            .last()
            .map(|member| (&member.plan, ChangeId::from(resource - member.first_resource)))
    }

    /// Returns the ID of the resource that has a finding.
    pub fn resource_of(&self, finding: u32) -> Option<u32> {
        let end = self.members.partition_point(|member| member.first_finding <= finding);
        self.members[..end].last().map(|member| member.first_resource + member.plan.resource_of(finding))
    }

    /// The report without its lists of resources.
    pub fn overview(&self) -> Report {
        let mut formats = self.members.iter().map(|member| member.plan.inputs.plan.format);
        let Some(mut format) = formats.next() else {
            return Report { format: Format::Refused, ..Report::default() };
        };
        for other in formats {
            format = format.combined_with(other);
        }

        let read = self.members.iter().flat_map(|member| {
            let stacks = member.plan.stacks().into_iter();
            stacks.map(|stack| Stack { name: member.qualified(stack.name), ..stack })
        });
        let unread = self.unread.iter().map(|(name, _)| Stack {
            complete: false,
            ..Stack::new(name.clone(), ToolProfile::DEFAULT.info)
        });

        let sections = self.members.iter().flat_map(|member| member.plan.sections());
        let planned: Vec<&Resource> = sections
            .filter_map(|(section, resource)| (section == Section::Planned).then_some(resource))
            .collect();
        Report {
            format,
            summary: summary(&planned),
            stacks: read.chain(unread).collect(),
            ..Report::default()
        }
    }

    /// Each resource as it is reported, with its section.
    pub fn resources(&self) -> impl Iterator<Item = (Section, Resource)> {
        self.members.iter().flat_map(|member| {
            member.plan.sections().map(|(section, resource)| {
                let resource = resource.clone();
                let (id, stack) = (member.first_resource + resource.id, member.qualified(resource.stack));
                (section, Resource { id, stack, ..resource })
            })
        })
    }

    /// For each stack, the objects that its log refreshes: the address, the fingerprint, and whether the log masks the ID.
    pub fn refreshed_objects(&self) -> Vec<Vec<(String, String, bool)>> {
        let mut by_stack = Vec::new();
        for plan in self.members.iter().map(|member| &member.plan.inputs.plan) {
            let first = by_stack.len();
            by_stack.resize(first + plan.stacks.len(), Vec::new());
            for object in &plan.refreshed {
                let is_masked = object.id.contains("***");
                by_stack[first + object.stack].push((
                    object.address.clone(),
                    fingerprint_of(&object.id),
                    is_masked,
                ));
            }
        }
        by_stack
    }

    /// Each plan with the ID of its first resource.
    pub fn plans(&self) -> impl Iterator<Item = (&ReviewedPlan, u32)> {
        self.members.iter().map(|member| (&member.plan, member.first_resource))
    }

    /// Frees what is cached for a resource.
    pub fn release(&mut self, resource: u32) {
        let end = self.members.partition_point(|member| member.first_resource <= resource);
        if let Some(member) = self.members[..end].last_mut() {
            let id = ChangeId::from(resource - member.first_resource);
            member.plan.analyses.release(id);
            member.plan.inputs.cache.get_mut().release(id);
        }
    }

    pub fn diagnostics(&self) -> Vec<Diagnostic> {
        let plans: Vec<_> = self.members.iter().map(|member| &member.plan).collect();
        let mut all = ReviewedPlan::rule_diagnostics(&plans);
        let unread = self.unread.iter().map(|(name, errors)| (Some(name), errors.clone()));
        let read = self.members.iter().map(|member| (member.name.as_ref(), member.plan.diagnostics()));
        for (name, diagnostics) in unread.chain(read) {
            all.extend(diagnostics.into_iter().map(|each| Diagnostic { source: name.cloned(), ..each }));
        }

        let mut drift_notes = Vec::new();
        for SetMember { name, plan, .. } in &self.members {
            let named =
                |(time, note): (DriftTime, Diagnostic)| (time, Diagnostic { source: name.clone(), ..note });
            drift_notes.extend(plan.drift_notes().into_iter().map(named));
        }
        drift_notes.order_by_key(|(time, _)| *time);
        all.extend(drift_notes.into_iter().map(|(_, note)| note));
        all
    }
}

impl SetMember {
    fn qualified(&self, stack: String) -> String {
        qualified(self.name.as_ref(), &self.plan, stack)
    }
}

/// Names a single stack after the input, and several as `input/stack`.
fn qualified(input: Option<&String>, plan: &ReviewedPlan, stack: String) -> String {
    match input {
        None => stack,
        Some(name) if plan.inputs.plan.stacks.len() == 1 || stack == DEFAULT_STACK => name.clone(),
        Some(name) => format!("{name}/{stack}"),
    }
}
