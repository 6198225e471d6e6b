//! The plans of one report. Each is reviewed on its own; they share secrets and one range of resource and finding IDs.

use super::{ReviewedPlan, summary};
use crate::explain::SecretTexts;
use crate::input::builder::DEFAULT_STACK;
use crate::model::ToolProfile;
use crate::schema::{Diagnostic, Format, Options, Report, Stack};
use std::rc::Rc;

/// A plan and the name of its input. The only input of a report has no name.
pub type NamedPlan = (Option<String>, ReviewedPlan);

/// The name of an input that could not be read, and the errors that say why.
pub type UnreadInput = (String, Vec<Diagnostic>);

pub struct PlanSet {
    members: Vec<SetMember>,
    unread: Vec<UnreadInput>,
    secrets: Rc<SecretTexts>,
    /// Secrets of a report that this one is compared with.
    foreign_secrets: SecretTexts,
}

struct SetMember {
    name: Option<String>,
    plan: ReviewedPlan,
    first_resource: u32,
    first_finding: u32,
}

impl PlanSet {
    pub fn new(plans: Vec<NamedPlan>, unread: Vec<UnreadInput>, foreign_secrets: SecretTexts) -> PlanSet {
        let mut secrets = foreign_secrets.clone();
        for (_, plan) in &plans {
            secrets.extend(plan.secret_texts());
        }
        let secrets = Rc::new(secrets);
        let (mut members, mut next_resource, mut next_finding) = (Vec::new(), 0, 0);
        for (name, mut plan) in plans {
            let (first_resource, first_finding) = (next_resource, next_finding);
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
        let review = |plan: &ReviewedPlan| plan.decide(rules.map(<[u8]>::to_vec), options.clone());
        self.rebuild(&review, self.foreign_secrets.clone())
    }

    /// Returns the same review with more secrets masked.
    pub fn with_secrets(&self, secrets: &SecretTexts) -> PlanSet {
        let mut all = self.foreign_secrets.clone();
        all.extend(secrets);
        self.rebuild(&|plan| plan.decide(plan.rule_text.clone(), plan.inputs.options.clone()), all)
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

    /// Returns the plan that has a resource, and the resource's ID within it.
    pub fn locate(&self, resource: u32) -> Option<(&ReviewedPlan, u32)> {
        let end = self.members.partition_point(|member| member.first_resource <= resource);
        self.members[..end].last().map(|member| (&member.plan, resource - member.first_resource))
    }

    /// Returns the ID of the resource that has a finding.
    pub fn resource_of(&self, finding: u32) -> Option<u32> {
        let end = self.members.partition_point(|member| member.first_finding <= finding);
        self.members[..end].last().map(|member| member.first_resource + member.plan.resource_of(finding))
    }

    pub fn report(&self) -> Report {
        let mut reports = self.members.iter().map(SetMember::report);
        let Some(mut all) = reports.next() else {
            return Report { format: Format::Refused, ..Report::default() };
        };
        for report in reports {
            all.format = all.format.combined_with(report.format);
            all.stacks.extend(report.stacks);
            all.resources.extend(report.resources);
            all.drift.extend(report.drift);
            all.outputs.extend(report.outputs);
        }
        all.stacks.extend(self.unread.iter().map(|(name, _)| Stack {
            name: name.clone(),
            tool: ToolProfile::DEFAULT.info,
            version: None,
            complete: false,
            omits_unchanged: false,
        }));
        Report { summary: summary(&all.resources), ..all }
    }

    pub fn diagnostics(&self) -> Vec<Diagnostic> {
        let plans: Vec<_> = self.members.iter().map(|member| &member.plan).collect();
        let mut all = ReviewedPlan::rule_diagnostics(&plans);
        let unread = self.unread.iter().map(|(name, errors)| (Some(name), errors.clone()));
        let read = self.members.iter().map(|member| (member.name.as_ref(), member.plan.diagnostics()));
        for (name, diagnostics) in unread.chain(read) {
            all.extend(diagnostics.into_iter().map(|each| Diagnostic { source: name.cloned(), ..each }));
        }
        all
    }
}

impl SetMember {
    /// Names a single stack after the input, and several as `input/stack`.
    fn report(&self) -> Report {
        let mut report = self.plan.report();
        let Some(name) = &self.name else { return report };
        let is_single = report.stacks.len() == 1;
        let qualify = |stack: &str| {
            if is_single || stack == DEFAULT_STACK { name.clone() } else { format!("{name}/{stack}") }
        };
        for stack in &mut report.stacks {
            stack.name = qualify(&stack.name);
        }
        for resource in report.resources.iter_mut().chain(&mut report.drift).chain(&mut report.outputs) {
            resource.id += self.first_resource;
            resource.stack = qualify(&resource.stack);
        }
        report
    }
}
