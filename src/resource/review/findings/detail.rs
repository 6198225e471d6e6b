//! Computes a finding's expensive details on demand.

use super::{FindingReader, ValueRanges};
use crate::resource::explain::{self, Alignment, Assessment, SiteExplanation};
use crate::resource::explain::{ListAlignment, list_alignment};
use crate::resource::review::explained_decision::ExplainedDecision;
use crate::resource::verdict::Documents;
use crate::schema::{AlignedElements, CanonicalValues, Finding, FindingDetail, ReallyChanges};
use json_diff::diff::{DiffSite, Side};
use json_diff::kinds::ChangeKind;
use resource_diff::decide::SiteContext;
use resource_diff::rules::{Term, equalities};

impl ExplainedDecision {
    /// A finding's details, or `None` if the ID is unknown.
    pub fn detail(&self, documents: &Documents, id: u32) -> Option<FindingDetail> {
        let (index, (_, site)) = self
            .decision
            .sites
            .site_decisions()
            .enumerate()
            .filter(|(_, (decision, _))| decision.is_finding())
            .nth(id as usize)?;
        let SiteExplanation { suggestion, group, nested } = &self.explanation().sites[index];
        let context = self.decision.sites.context(site);
        let is_masked = self.masking.unrevealed_reason(&context).is_some();
        let suggested = suggestion.map(|index| &self.explanation().suggestions[index]);
        let group = group.map(|index| &self.explanation().groups[index]);

        let words = match suggested.and_then(|suggested| suggested.rules.first()) {
            Some(rule) if group.is_none() => &rule.words,
            _ => context.resolved().equalities(),
        };
        let canonical = (!is_masked && !words.is_empty())
            .then(|| self.decision.sites.differences.canonical(site, &equalities(words)));

        let alignment = match group.map(|group| &group.alignment) {
            Some(Alignment::Elements(alignment)) => Some(aligned(alignment)),
            Some(Alignment::Keys) => None,
            None => list_alignment(&self.decision.sites.differences, site.path)
                .map(|alignment| aligned(&alignment)),
        };

        let inner = match (group, nested) {
            (Some(group), _) => {
                let parent = self.reader(documents).assess_group(group);
                let container =
                    self.decision.sites.context(DiffSite { path: group.path, kind: ChangeKind::Update });
                self.nested_findings(documents, &container, &group.nested.words, parent.assessment)
            }
            (None, Some(nested)) if !self.masking.redacts_whole(&context) => {
                let parent = self.reader(documents).assess_site(index, None);
                self.nested_findings(documents, &context, &nested.words, parent.assessment)
            }
            _ => Vec::new(),
        };

        let applied = context.resolved().equalities();
        Some(FindingDetail {
            canonical: canonical.map(|[old, new]| CanonicalValues { old, new }),
            text: if is_masked { None } else { explain::text(&context) },
            inner,
            alignment,
            keywords: (!applied.is_empty())
                .then(|| applied.iter().map(|term| term.word.entry().name).collect()),
        })
    }

    /// The differences in a value opened by keywords.
    fn nested_findings(
        &self,
        documents: &Documents,
        context: &SiteContext,
        words: &[Term],
        parent: Assessment,
    ) -> Vec<Finding> {
        let Some(opened) = context.differences.retry(context.site, &equalities(words)).nested else {
            return Vec::new();
        };

        let explanation = self.explainer().explain_inside(&opened, words);
        let outer = self.reader(documents);
        let reader = FindingReader {
            differences: &opened,
            decisions: &self.decision.sites.decide_sites(&opened),
            explanation: &explanation,
            ranges: ValueRanges::Host([Side::Old, Side::New].map(|side| outer.range(context, side))),
            documents: None,
            inherited: (parent.really_changes == ReallyChanges::ProbablyNot).then_some(parent),
            ..outer
        };
        let mut findings = reader.findings(&reader.assess_differences(), 0, &|_| true);

        // Drop the finding that only says the value itself is equal.
        let outer_path = context.path().to_string();
        findings.retain(|finding| finding.path != outer_path || !finding.class.is_same());
        findings
    }
}

fn aligned(alignment: &ListAlignment) -> Vec<AlignedElements> {
    let matched_by = alignment.keys.first().cloned().unwrap_or_default();
    let of_old = (0..).zip(&alignment.new_of_old).map(|(old, new)| (Some(old), *new));
    let of_new =
        (0..).zip(&alignment.old_of_new).filter(|(_, old)| old.is_none()).map(|(new, _)| (None, Some(new)));
    let pair = |(old, new): (Option<u32>, Option<u32>)| {
        let is_pair = old.is_some() && new.is_some();
        AlignedElements { old, new, matched_by: if is_pair { matched_by.clone() } else { Vec::new() } }
    };
    of_old.chain(of_new).map(pair).collect()
}
