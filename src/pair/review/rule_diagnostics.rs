//! Finds the user's rules that are unused or look mistaken.
//!
//! In two streams, each object is checked by itself, and another object can show that a rule is correct:
//!
//! ```text
//! rule                            objects                                  the `SQLInstance`, whose `region` changes
//! "*": spec.regoin                SQLInstance, ConfigMap                   gets a warning
//! "*": spec.regions               SQLInstance, Bucket with `spec.regions`  gets none
//! "SQLInstance": spec.regions     the same                                 gets one, because the rule is not for a Bucket
//! ```

use super::ReviewedPair;
use super::object_rules::is_used_in_stream;
use super::overridden_rules::overridden_notes;
use super::unused_rules::unused_notes;
use crate::read::objects::StreamPart;
use crate::resource::ReviewedResource;
use crate::schema::Diagnostic;
use json_diff::diagnostic::{Problem, Span};
use json_diff::json::NodeKind;
use resource_diff::compare::reach;
use resource_diff::decide::SiteDecision;
use resource_diff::mistakes::{RuleUsage, SearchedSites, rule_mistakes};
use resource_diff::rules::{Cost, Rule};
use std::rc::Rc;

/// The forcing rules that match in some object to which they apply. That object may be unchanged, added or removed.
pub fn matched_forcing_rules(objects: &[ReviewedPair]) -> Rc<[Rc<Rule>]> {
    let mut matched: Vec<Rc<Rule>> = Vec::new();
    for object in objects {
        let rules = &object.rules.rules;
        for side in [&object.inputs.old, &object.inputs.new] {
            reach(rules, side, side.root(), rules.patterns().root(), &mut |_, _, level| {
                for rule in rules.used_at(level).map(|index| &rules.rules()[index]) {
                    if rule.is_users_cost_from(Cost::LOWEST_FORCING) && !is_among(rule, &matched) {
                        matched.push(Rc::clone(rule));
                    }
                }
            });
        }
    }
    matched.into()
}

/// Each kind has its own copy of a rule.
fn is_among(rule: &Rule, all: &[Rc<Rule>]) -> bool {
    all.iter().any(|each| each.span == rule.span && each.pattern == rule.pattern)
}

impl ReviewedPair {
    /// The same comparison, as one of the objects that gave these [`matched_forcing_rules`].
    #[must_use]
    pub fn with_matched_rules(self, matched: &Rc<[Rc<Rule>]>) -> ReviewedPair {
        ReviewedPair { matched_in_input: Rc::clone(matched), ..self }
    }

    /// `unused` are the rules that match nothing here.
    pub(super) fn rule_diagnostics(&self, unused: Vec<Rc<Rule>>) -> Vec<Diagnostic> {
        let mistakes = self.mistakes(&unused);
        let rules = self.resource.decision().sites.differences.rules();
        self.rules.diagnostics(rules, self.notes_on_unused(unused), mistakes)
    }

    fn mistakes(&self, unused: &[Rc<Rule>]) -> Vec<Problem> {
        // The rules are for the objects, and not for the list of them.
        if self.inputs.stream == Some(StreamPart::Paired) {
            return Vec::new();
        }

        let decision = self.resource.decision();
        let search = if decision.options.rules_applied {
            SearchedSites::Among(SiteDecision::has_effect)
        } else {
            SearchedSites::AsWritten
        };
        let matches_elsewhere =
            |rule: &Rule| self.is_moved_copy(rule) || is_among(rule, &self.matched_in_input);

        let mut mistakes = rule_mistakes(&decision.sites, search, unused, &matches_elsewhere);
        if self.facts.is_some() {
            mistakes.extend(overridden_notes(&decision.sites));
        }
        mistakes
    }

    fn notes_on_unused(&self, mut unused: Vec<Rc<Rule>>) -> Vec<Problem> {
        // Only the whole streams show that no object uses a rule.
        if self.inputs.stream == Some(StreamPart::Object) {
            return Vec::new();
        }

        let documents = &self.resource.documents;
        let is_paired = self.inputs.stream == Some(StreamPart::Paired);
        // A deletion compares no keys, so it does not show which rules match Old.
        let is_deletion = documents.new.kind(documents.new.root()) == NodeKind::Null;
        unused.retain(|rule| {
            !is_deletion && !self.is_moved_copy(rule) && (is_paired || !self.rules.is_borrowed(rule))
        });

        let rules = self.resource.decision().sites.differences.rules();
        let mut notes = unused_notes(&unused, rules, [&documents.old, &documents.new]);
        if documents.excerpt.is_none() && documents.object_name.is_none() {
            notes.splice(0..0, self.rules.unused_types.clone());
        }
        notes
    }

    /// Whether alignment has copied a rule to a moved path. Such a copy has no span.
    fn is_moved_copy(&self, rule: &Rule) -> bool {
        self.aligned.is_changed() && rule.span == Span::default()
    }

    /// A rule is unused only if it matches in neither the local changes nor the drift.
    pub(super) fn rule_usage(&self) -> RuleUsage {
        let ReviewedResource { documents, three_way, .. } = &*self.resource;
        let mut usage = RuleUsage::new(&self.resource.decision().sites.differences, &documents.new);

        if let Some(drift) = three_way.as_ref().and_then(|three_way| three_way.drift.as_ref()) {
            let drift_usage = RuleUsage::new(&drift.sites.differences, &documents.new);
            usage.unused.retain(|rule| drift_usage.unused.iter().any(|other| Rc::ptr_eq(other, rule)));
        }

        usage.unused.retain(|rule| !is_used_in_stream(rule, &self.rules.rules, &self.inputs));

        if self.inputs.excerpt.is_some() {
            // The lines that an excerpt omits may match any rule, so report none as unused.
            usage.unused.clear();
        } else if self.aligned.is_changed() {
            // If alignment moved a rule's path, the rule applies through a copy, so do not report
            // it as unused.
            usage.unused.retain(|rule| self.aligned.moved(&rule.pattern).is_empty());
        }
        usage
    }
}
