//! Finds the least permissive rule for each difference, and groups differences that share a cause.

use super::cause::switches_block;
use super::explanation::{Explanation, RuleSuggestion, SiteExplanation};
use super::suggest::accepted::AcceptedWords;
use crate::resource::verdict::{PlanMetadata, ResourceDecision};
use crate::schema::{Classification, Grade, OldIs};
use crate::secrets::Masking;
use json_diff::diff::{DiffSite, PathId};
use json_diff::kinds::ChangeKind;
use json_diff::path::Path;
use resource_diff::compare::Differences;
use resource_diff::decide::SiteContext;
use resource_diff::rules::Term;
use std::collections::BTreeSet;

/// The nesting limit for lists and embedded documents.
const DEPTH: u32 = 6;

pub struct Explainer<'m> {
    pub masking: &'m Masking,
    old_is: OldIs,
    pub resource_type: &'m str,
    pub plan_metadata: &'m PlanMetadata,
    pub accepted: AcceptedWords,
    /// Wildcard patterns whose rules would hide a real change in one list element. Each element gets its own rule.
    pub narrowed: BTreeSet<Path>,
    /// The remaining nesting depth.
    pub depth: u32,
}

impl<'m> Explainer<'m> {
    pub fn new(masking: &'m Masking, decision: &'m ResourceDecision) -> Explainer<'m> {
        let ResourceDecision { options, plan_metadata, .. } = decision;
        Explainer {
            masking,
            old_is: options.old_is.unwrap_or_default(),
            resource_type: options.r#type.as_deref().unwrap_or_default(),
            plan_metadata,
            accepted: AcceptedWords::default(),
            narrowed: BTreeSet::default(),
            depth: DEPTH,
        }
    }

    /// Explains every unresolved difference.
    pub fn explain(&mut self, differences: &Differences) -> Explanation {
        if self.plan_metadata.is_fixed() {
            let sites = vec![SiteExplanation::default(); differences.all.len()];
            return Explanation { sites, ..Explanation::default() };
        }
        self.explain_inside(differences, &[])
    }

    /// Explains a value opened by the `used` keywords.
    pub fn explain_inside(&mut self, differences: &Differences, used: &[Term]) -> Explanation {
        let kept = self.accepted.count();
        loop {
            let explanation = self.explain_once(differences, used);
            if !self.narrow_patterns(differences, &explanation) {
                return explanation;
            }
            self.accepted.rewind(kept);
        }
    }

    /// Narrows the patterns whose suggestion for one list element would hide a real change in another. Returns whether
    /// any were added.
    fn narrow_patterns(&mut self, differences: &Differences, explanation: &Explanation) -> bool {
        let mut has_new = false;
        let is_open = |site: &SiteExplanation| {
            let suggestion = site.suggestion.map(|index| &explanation.suggestions[index]);
            site.group.is_none()
                && suggestion.is_none_or(|each| each.grade == Grade::Ask || !each.is_offered())
        };
        for (index, _) in explanation.sites.iter().enumerate().filter(|(_, site)| is_open(site)) {
            if self.accepted.count() > 0 && self.is_real(differences, index) {
                let context = self.context(differences, index);
                if let Some(pattern) = self.hiding_pattern(&context) {
                    has_new |= self.narrowed.insert(pattern);
                }
            }
        }
        has_new
    }

    /// One pass with the current narrowed patterns.
    fn explain_once(&mut self, differences: &Differences, used: &[Term]) -> Explanation {
        let mut explanation = Explanation {
            sites: vec![SiteExplanation::default(); differences.all.len()],
            ..Explanation::default()
        };
        self.group_sites(differences, used, &mut explanation);
        for index in 0..differences.all.len() {
            if explanation.sites[index].group.is_some() {
                continue;
            }
            let context = self.context(differences, index);
            let found = match context.classify(differences.all[index].classification) {
                // Suggest no rule for an element that shifts others: it would force a comparison by position.
                _ if context.shifts_others() => continue,
                Classification::Different if switches_block(&context) => continue,
                Classification::Different => self.suggest_for_different(&context),
                Classification::Unknown => self.suggest_for_unknown(&context),
                _ => continue,
            };
            let suggestion = found.suggestion.map(|found| self.suggest(&mut explanation.suggestions, found));
            explanation.sites[index] = SiteExplanation { suggestion, group: None, nested: found.nested };
        }
        explanation
    }

    /// Whether the differences are the resource's own, and not those of a value that a suggestion opens.
    pub fn is_outermost(&self) -> bool {
        self.depth == DEPTH
    }

    pub fn context<'s>(&self, differences: &'s Differences, index: usize) -> SiteContext<'s> {
        SiteContext::new(differences, self.old_is, differences.all[index].site)
    }

    /// A path's values as one difference.
    pub fn context_at<'s>(&self, differences: &'s Differences, path: PathId) -> SiteContext<'s> {
        SiteContext::new(differences, self.old_is, DiffSite { path, kind: ChangeKind::Update })
    }

    pub fn is_real(&self, differences: &Differences, index: usize) -> bool {
        let classified = self.context(differences, index).classify(differences.all[index].classification);
        classified == Classification::Different
    }

    /// Adds a suggestion, unless it repeats its pattern's last one, and returns its index.
    pub fn suggest(&mut self, suggestions: &mut Vec<RuleSuggestion>, suggestion: RuleSuggestion) -> usize {
        let number = self.accepted.number(&suggestion.rules[0].pattern);
        let last = self.accepted.last(number);
        let is_again = |index: &usize| suggestions.get(*index) == Some(&suggestion);
        if let Some(index) = last.filter(is_again) {
            return index;
        }
        suggestions.push(suggestion);
        *last = Some(suggestions.len() - 1);
        suggestions.len() - 1
    }
}
