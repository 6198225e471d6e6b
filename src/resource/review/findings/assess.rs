//! Assesses the differences of a two-way comparison, without building values or messages.

use super::FindingReader;
use crate::resource::explain::{
    self, Assessment, Assessor, Consequence, GroupExplanation, Observation, RuleSuggestion, SiteExplanation,
};
use crate::resource::review::differences::AssessedDifference;
use crate::resource::review::explained_decision::ExplainedDecision;
use crate::resource::verdict::NewIs;
use crate::schema::{Action, Cause, ChangeKind, Classification, Grade, OldIs, ReallyChanges};
use json_diff::json::Document;
use json_diff::path::{Path, Step};
use resource_diff::decide::{SiteContext, SiteDecision};
use resource_diff::rules::Scope;

impl FindingReader<'_> {
    /// The groups, followed by each difference outside a group.
    pub(super) fn assess_differences(&self) -> Vec<AssessedDifference> {
        let groups = self.explanation.groups.iter().map(|group| self.assess_group(group));
        let ungrouped = self.finding_indexes().filter(|index| self.explanation.sites[*index].group.is_none());
        groups.chain(ungrouped.map(|index| self.assess_site(index, None))).collect()
    }

    pub(super) fn assess_group(&self, group: &GroupExplanation) -> AssessedDifference {
        let (context, cause) = (&self.group_context(group), group.cause);
        let path = context.path();
        let suggestion = group.suggestion.map(|index| &self.explanation.suggestions[index]);
        let is_masked = &|| self.explained.masking.is_of_secret(context);
        let observation =
            Observation { context, class: Classification::Different, cause, suggestion, is_masked };
        let assessment = self.assess(&observation, &path);
        AssessedDifference {
            forces_replace: group.members.iter().any(|index| self.decisions[*index].forces_replace()),
            suggested: resolving_grade(suggestion, group.nested.remaining),
            site: Some(context.site),
            ..AssessedDifference::new(
                path,
                self.decisions[group.members[0]].classification,
                cause,
                assessment,
            )
        }
    }

    /// Determines the cause of the difference at `index`, and whether it is a real change. A member of a group
    /// shares its cause and assessment.
    pub(super) fn assess_site(&self, index: usize, group: Option<&AssessedDifference>) -> AssessedDifference {
        let context = &self.site_context(index);
        let decision = self.decisions[index];
        let path = context.path();
        let class = decision.classification;
        let SiteExplanation { suggestion, nested, .. } = &self.explanation.sites[index];
        let suggestion = suggestion.map(|index| &self.explanation.suggestions[index]);

        let cause = match group {
            Some(group) => group.cause,
            None if class != Classification::Different => explain::cause(context, class, suggestion),
            None if self.is_never_returned(context) => Cause::Contract,
            None if explain::is_unevaluated(context, &self.explained.decision.plan_metadata) => {
                Cause::Unknown
            }
            None if explain::replaces_mask(context, &self.explained.decision.plan_metadata) => Cause::Masked,
            None => explain::cause(context, class, suggestion),
        };

        let is_masked =
            &|| !self.explained.masking.is_revealed(context) && self.explained.masking.is_of_secret(context);
        let assessment = match group {
            Some(group) => group.assessment.clone(),
            None => self.assess(&Observation { context, class, cause, suggestion, is_masked }, &path),
        };

        let is_incidental = decision.forces_replace() && self.is_incidental(&path, class, cause);
        let consequence = self.explained.consequence(context, decision).or_else(|| {
            (is_incidental && class == Classification::Unknown).then_some(Consequence::OfReplacement)
        });
        let remaining = nested.as_ref().map_or(0, |nested| nested.remaining);
        let leaves_update = nested.as_ref().is_some_and(|nested| nested.effect.most == Action::Update);

        AssessedDifference {
            is_update_if_converted: leaves_update && suggestion.is_some_and(RuleSuggestion::only_converts),
            kind: context.site.kind,
            forces_replace: decision.forces_replace() && !is_incidental,
            consequence,
            suggested: if decision.is_consequence { None } else { resolving_grade(suggestion, remaining) },
            site: Some(context.site),
            ..AssessedDifference::new(path, class, cause, assessment)
        }
    }

    fn assess(&self, observation: &Observation, path: &Path) -> Assessment {
        let decision = &self.explained.decision;
        let assessment = match &self.inherited {
            Some(inherited) if observation.class == Classification::Different => inherited.clone(),
            _ => self.assessor.get_or_init(|| Assessor::new(decision)).assess(observation),
        };

        if assessment.really_changes.is_spurious() && decision.plan_metadata.redacted.meet(path) {
            return Assessment::new(
                ReallyChanges::Unknown,
                "Equal placeholders may stand for different values.",
            );
        }
        assessment
    }

    /// Whether a value is computed or empty, in a surviving element of a set that forces replacement by gaining or losing another.
    fn is_incidental(&self, path: &Path, class: Classification, cause: Cause) -> bool {
        let resource = &self.explained.decision;
        let plan_metadata = &resource.plan_metadata;
        let is_noise = match class {
            Classification::Unknown => plan_metadata.consequences.cover(path),
            _ => matches!(cause, Cause::Empty | Cause::NullMissing),
        };
        let resized = || {
            let elements = resource.sites.contexts(SiteDecision::is_real).filter_map(|(_, context)| {
                let Path(mut steps) = context.path();
                let is_whole = matches!(context.site.kind, ChangeKind::Add | ChangeKind::Delete);
                (is_whole && matches!(steps.pop(), Some(Step::Index(_)))).then_some(Path(steps))
            });
            elements.filter(|list| plan_metadata.replace_paths.cover(list)).collect()
        };
        is_noise
            && plan_metadata.new_is == NewIs::Planned
            && matches!(path.0.last(), Some(Step::Key(_)))
            && self.resized_replace_paths.get_or_init(resized).cover(path)
    }

    /// Whether a configured value is missing from both state and the update outputs.
    fn is_never_returned(&self, context: &SiteContext) -> bool {
        let lacks = |update_outputs: &Document| {
            update_outputs.member(update_outputs.root(), &context.property()).is_none()
        };
        context.old_is == OldIs::State
            && context.is_set_only()
            && self.documents.and_then(|documents| documents.update_outputs.as_deref()).is_some_and(lacks)
    }
}

impl ExplainedDecision {
    /// Why a value is unknown, if that is only a consequence: it is computed and something else forces replacement, or
    /// the plan says so.
    fn consequence(&self, context: &SiteContext, decision: SiteDecision) -> Option<Consequence> {
        if decision.is_consequence {
            return Some(if self.decision.is_replaced() && !self.decision.plan_metadata.is_in_place() {
                Consequence::OfReplacement
            } else {
                Consequence::OfChange
            });
        }
        let is_computed = context.resolved().scope(Scope::Computed).is_some();
        let is_unknown = decision.classification == Classification::Unknown;
        let follows_replacement =
            is_computed && is_unknown && !decision.forces_replace() && self.decision.is_replaced();
        follows_replacement.then_some(Consequence::OfReplacement)
    }
}

/// The grade of a suggestion, unless it leaves some of the `remaining` differences.
fn resolving_grade(suggestion: Option<&RuleSuggestion>, remaining: usize) -> Option<Grade> {
    suggestion
        .filter(|suggestion| suggestion.settles_all || remaining == 0)
        .map(|suggestion| suggestion.grade)
}
