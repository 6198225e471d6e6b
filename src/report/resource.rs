//! One evaluated resource, from a two-way or three-way comparison.

use super::explained_decision::ExplainedDecision;
use crate::decide::{Documents, ResourceDecision, StatedChanges, ThreeSides, ThreeWay};
use crate::facts::TypeFacts;
use crate::knowledge::ResourceKnowledge;
use crate::report::findings::{plan_only, three_way};
use crate::report::suggestions::three_way::{
    ThreeWaySuggestion, add_suggestions, outcome_up_to, suggestions,
};
use crate::schema::{
    Action, ChangedBy, FieldAction, Finding, FindingDetail, Grade, Group, Outcome, PropertyDiff, Resource,
    SuggestedOutcomes, UnlistedKeys, UnlistedKind, Verdict,
};
use json_diff::diff::DocumentRefs;
use json_diff::path::{Path, PathSyntax};
use std::cell::OnceCell;
use std::rc::Rc;

/// A resource with its decision and explanation.
pub struct ReviewedResource {
    pub documents: Documents,
    pub explained: ExplainedDecision,
    pub three_way: Option<ThreeWay>,
    /// Set if the plan lists only three-way changes.
    pub changes: Option<StatedChanges>,
    /// The provider facts that shape the advice for a plan's resource.
    pub type_facts: Option<Rc<TypeFacts>>,
    /// The ID of its first finding.
    pub first_finding: u32,
    pub cache: ReviewCache,
}

/// Results that causes, fixes and the report all read. Each is computed on first use.
#[derive(Default)]
pub struct ReviewCache {
    findings: OnceCell<Vec<Finding>>,
    knowledge: OnceCell<ResourceKnowledge>,
    three_way_suggestions: OnceCell<Vec<ThreeWaySuggestion>>,
}

impl ReviewedResource {
    /// The reported resource, without plan metadata.
    pub fn resource(&self) -> Resource {
        let resource = self.decision().resource(&self.documents);
        let Some(changes) = &self.changes else { return resource };
        let Outcome { action, at_least, certainty, replaces } =
            self.decision().at_least_minimum(changes.outcome());
        Resource {
            plain: self.decision().at_least_minimum(changes.plain_outcome()),
            counts: changes.counts(),
            verdict: Verdict {
                action,
                at_least,
                certainty,
                replaces,
                changes: action != Action::NoOp,
                changes_id: action == Action::Update
                    && changes.strongest_action() == Some(FieldAction::UpdateId),
                ..resource.verdict
            },
            ..resource
        }
    }

    /// The outcomes with suggestions accepted.
    pub fn suggested(&self) -> SuggestedOutcomes {
        if !self.has_three_sides() {
            return self.explained.suggested(&self.documents);
        }
        let up_to = |most| {
            self.decision().at_least_minimum(outcome_up_to(&self.sides(), self.three_way_suggestions(), most))
        };
        SuggestedOutcomes { certain: up_to(Grade::Certain), likely: up_to(Grade::Likely) }
    }

    pub fn finding_count(&self) -> u32 {
        match (&self.three_way, &self.changes) {
            (Some(three_way), _) => three_way.finding_count(),
            (_, Some(changes)) => changes.finding_count(),
            _ => self.explained.finding_count() + plan_only::count(self.decision()),
        }
    }

    pub fn findings(&self) -> &[Finding] {
        self.cache.findings.get_or_init(|| self.compute_findings())
    }

    /// Returns an owned list without filling the cache, which would double the memory for a large comparison.
    pub fn owned_findings(&self) -> Vec<Finding> {
        self.cache.findings.get().cloned().unwrap_or_else(|| self.compute_findings())
    }

    fn compute_findings(&self) -> Vec<Finding> {
        if self.has_three_sides() {
            let of_sides = |sides| three_way::findings(sides, &self.explained.display);
            let mut findings: Vec<Finding> = self.sides().into_iter().flat_map(of_sides).collect();
            add_suggestions(self.three_way_suggestions(), &mut findings);
            return numbered(findings, self.first_finding);
        }
        let mut findings = self.explained.findings(&self.documents, self.first_finding);
        let of_plan = plan_only::findings(&self.explained, &self.documents);
        findings.extend(numbered(of_plan, self.first_finding + self.explained.finding_count()));
        findings
    }

    /// The prior value at a path as JSON, or `null` if absent. Returns `None` if it may be sensitive.
    pub fn recorded(&self, path: &Path) -> Option<String> {
        let spelled = path.spelled(PathSyntax::Own);
        if self.has_three_sides() {
            let found = self.findings().iter().find(|finding| finding.path == spelled)?;
            // To keep drift, the configuration must adopt the remote value; it already sets the old one.
            let kept = if found.side == ChangedBy::Remote { &found.remote } else { &found.old };
            return kept.as_ref().map_or_else(|| Some("null".to_owned()), |kept| kept.text.clone());
        }
        let is_masked = self.decision().contexts(|_| true).any(|(_, context)| {
            path.contains(&context.path()) && self.explained.masking.unrevealed_reason(&context).is_some()
        });
        let document = &self.documents.old;
        let node = path.find(document);
        let is_secret = |node| self.explained.masking.hides(document, node, path);
        (!is_masked && !node.is_some_and(is_secret))
            .then(|| node.map_or_else(|| "null".to_owned(), |node| document.raw(node).to_owned()))
    }

    /// Returns the knowledge base entries for the resource.
    pub fn knowledge(&self) -> &ResourceKnowledge {
        let documents = DocumentRefs { old: &self.documents.old, new: &self.documents.new };
        // A fragment without a type still gets the entries that apply to every type.
        let resource_type = self.decision().options.r#type.as_deref().filter(|name| !name.is_empty());
        self.cache
            .knowledge
            .get_or_init(|| ResourceKnowledge::new(resource_type.unwrap_or("unknown_resource"), documents))
    }

    pub fn decision(&self) -> &Rc<ResourceDecision> {
        &self.explained.decision
    }

    /// All three-way comparisons.
    fn sides(&self) -> Vec<ThreeSides<'_>> {
        let own = self.three_way.iter();
        let own =
            own.map(|three_way| ThreeSides { documents: &self.documents, local: self.decision(), three_way });
        own.chain(self.changes.iter().flat_map(StatedChanges::sides)).collect()
    }

    fn three_way_suggestions(&self) -> &[ThreeWaySuggestion] {
        self.cache.three_way_suggestions.get_or_init(|| {
            suggestions(&self.sides(), &self.explained.display, &|outcome| {
                self.decision().at_least_minimum(outcome)
            })
        })
    }

    pub fn has_three_sides(&self) -> bool {
        self.three_way.is_some() || self.changes.is_some()
    }

    /// Groups of findings that share a cause in a list or object.
    pub fn groups(&self) -> Vec<Group> {
        if self.has_three_sides() {
            return Vec::new();
        }
        let mut groups = self.explained.groups(&self.documents);
        for id in groups.iter_mut().flat_map(|group| &mut group.findings) {
            *id += self.first_finding;
        }
        groups
    }

    /// Keys that are counted but not reported.
    pub fn keys(&self, which: UnlistedKind, from: u32) -> UnlistedKeys {
        if self.has_three_sides() {
            UnlistedKeys::default()
        } else {
            self.decision().keys(&self.documents, which, from)
        }
    }

    /// A finding's details, computed on demand.
    pub fn detail(&self, finding: u32) -> Option<FindingDetail> {
        let own = finding.checked_sub(self.first_finding)?;
        if self.has_three_sides() {
            return None;
        }
        self.explained.detail(&self.documents, own)
    }

    pub fn detailed_diff(&self) -> Vec<PropertyDiff> {
        self.decision().detailed_diff(&self.documents)
    }
}

/// Assigns consecutive IDs, starting at `first`.
fn numbered(mut findings: Vec<Finding>, first: u32) -> Vec<Finding> {
    for (id, finding) in (first..).zip(&mut findings) {
        finding.id = id;
    }
    findings
}
