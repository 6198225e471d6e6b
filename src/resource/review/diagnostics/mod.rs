//! Diagnostics for the inputs of a comparison.
//!
//! Provider responses are checked against the values but never change the verdict.

pub mod dynamic_provider;
pub mod old_state;
pub mod provider_answers;
pub mod provider_diff;
pub mod update_outputs;

use crate::model::dynamic_provider::{Language, language};
use crate::providers::pulumi_engine::{Property, WireForm, ignore_changes};
use crate::resource::verdict::{Documents, ResourceDecision, ThreeWay};
use crate::schema::diagnostics::{diagnostics, first_of};
use crate::schema::{Diagnostic, Input};
use json_diff::diagnostic::{Code, Problem};
use json_diff::diff::{DocumentRefs, Side};
use json_diff::json::{Document, NodeId, NodeKind};
use json_diff::pulumi_value::signature;
use json_diff::sort::Order;
use old_state::state_problems;
use resource_diff::decide::{SiteContext, SiteDecision};
use resource_diff::rules::{Flag, Rule};
use std::rc::Rc;

impl ResourceDecision {
    /// The diagnostics about the old document, followed by those about the new one and the options.
    pub fn diagnostics(
        &self,
        documents: &Documents,
        three_way: Option<&ThreeWay>,
        computed_and_set: &[Rc<Rule>],
    ) -> Vec<Diagnostic> {
        let DocumentRefs { old, new } = documents.pair();
        let mut old_problems = self.document_problems(old, Side::Old);
        old_problems.extend(state_problems(self, three_way));
        let mut new_problems = self.document_problems(new, Side::New);
        new_problems.extend(self.option_problems.iter().cloned());

        for (_, context) in self.sites.contexts(SiteDecision::is_real) {
            if !context.misses_a_number() {
                continue;
            }
            if context.new.is_some() {
                new_problems.push(self.not_a_number(&context, new, Side::New));
            } else {
                old_problems.push(self.not_a_number(&context, old, Side::Old));
            }
        }

        for (code, path) in &self.sites.differences.problems {
            let path = self.sites.differences.paths.path(&self.sites.differences.pairs, *path);
            new_problems.push(Problem::new(*code, format!("`{path}` {}", incomparable_reason(*code)), None));
        }

        let [_, changed_stables] = self.sites.flagged(documents.pair(), Flag::Stable);
        for name in changed_stables {
            let message = format!(
                "`{name}` is declared stable but changes; dependents were planned with a stale value"
            );
            new_problems.push(Problem::new(Code::StableChanged, message, None));
        }

        if let Some(language) = self.language() {
            new_problems.extend(dynamic_provider::value_problems(language, self));
        }
        new_problems.extend(self.partial_resets(documents));

        for rule in computed_and_set {
            let path = &rule.pattern;
            let message =
                format!("`{path}` is declared computed but is set in the configuration, so it is compared");
            new_problems.push(Problem::new(Code::ComputedIsSet, message, None));
        }

        let mut all = diagnostics(old_problems, Input::Old, old.source());
        all.extend(diagnostics(new_problems, Input::New, new.source()));
        all
    }

    fn not_a_number(&self, context: &SiteContext, document: &Document, side: Side) -> Problem {
        let message = if context.has_unordered_values() {
            context.unordered_message()
        } else {
            format!(
                "`{}` is increase-only or decrease-only, but one value is not a number, so any change forces \
                 replacement",
                context.path()
            )
        };
        let span = document.span(self.sites.differences.main_node(context.site, side));
        Problem::new(Code::NotANumber, message, span)
    }

    /// Reports `ignoreChanges` paths that would add or remove an element, or create a parent.
    fn partial_resets(&self, documents: &Documents) -> Vec<Problem> {
        let paths = &self.options.ignore_changes;
        if paths.is_empty() {
            return Vec::new();
        }

        let members = |document: &Document| match Property::read(document, document.root(), WireForm::State) {
            Ok(Property::Map(members)) => Some(members),
            _ => None,
        };
        let Some((old, new)) = members(&documents.old).zip(members(&documents.new)) else {
            return Vec::new();
        };

        let problem = |path: String| {
            let message = format!(
                "ignoreChanges cannot fully ignore `{path}`: list elements were added or removed, or its \
                 parent is missing on one side"
            );
            Problem::new(Code::ResetInPart, message, None)
        };
        ignore_changes(&old, &new, paths).1.into_iter().map(problem).collect()
    }

    /// Reports overrides in a two-way comparison.
    pub fn unused_overrides(&self) -> Vec<Problem> {
        let message = "ignoring `overrides`: it requires a three-way comparison with `remote`";
        let is_any = !self.options.overrides.is_empty();
        is_any.then(|| Problem::new(Code::OverrideUnused, message, None)).into_iter().collect()
    }

    /// The language of a dynamic provider.
    pub fn language(&self) -> Option<Language> {
        self.options.r#type.as_deref().and_then(language)
    }

    /// Problems within a single document.
    fn document_problems(&self, document: &Document, side: Side) -> Vec<Problem> {
        let mut problems = document.problems().to_vec();
        problems.extend(self.repeated_keys(document, side));
        problems.extend(malformed(document));
        problems
    }

    fn repeated_keys(&self, document: &Document, side: Side) -> Vec<Problem> {
        let of_side = self.sites.differences.repeated_keys.iter().filter(|key| key.side == side);
        let mut keys: Vec<_> = of_side.map(|key| key.node).collect();
        // A container that a rule matches is visited twice, so report each of its duplicate keys only once.
        keys.order();
        keys.dedup();
        let message = "duplicate key; the last value is used";
        let problem = |key: &NodeId| Problem::new(Code::DuplicateKey, message, document.span(*key));
        first_of(keys.iter().map(problem), "duplicate keys are not listed.")
    }
}

/// Problems within the remote document.
pub fn remote_diagnostics(three_way: &ThreeWay) -> Vec<Diagnostic> {
    let problems =
        three_way.drift.as_ref().map(|drift| drift.document_problems(&three_way.remote, Side::Old));
    diagnostics(problems.unwrap_or_default(), Input::Remote, three_way.remote.source())
}

/// Reports special values that do not match their signature. The engine would stop at the first.
fn malformed(document: &Document) -> Vec<Problem> {
    if document.marks_within(document.root()).is_empty() {
        return Vec::new();
    }
    let is_signed = |node: &NodeId| {
        document.kind(*node) == NodeKind::Map
            && !document.marks_within(*node).is_empty()
            && document.member(*node, signature::KEY).is_some()
    };
    let problem = |node| Property::read(document, node, WireForm::Wire).err();
    let mut problems: Vec<Problem> =
        document.descendants(document.root()).filter(is_signed).filter_map(problem).collect();
    // Each value around a malformed one fails with the same error, so keep only one copy.
    problems.dedup();
    first_of(problems.into_iter(), "similar problems are not listed.")
}

/// Why rules could not compare a value.
fn incomparable_reason(code: Code) -> &'static str {
    match code {
        Code::KeyNotUnique => "has two elements with the same key, so its elements are compared by position",
        Code::EmbeddedDuplicateKey => {
            "cannot be compared: its embedded document has duplicate keys, which parsers handle differently"
        }
        Code::EmbeddedTooLarge => {
            "cannot be compared: its embedded document exceeds the alias expansion limit"
        }
        Code::EmbeddedEntities => {
            "cannot be compared: its embedded XML declares entities, which are not expanded"
        }
        Code::TooManyToMatch => "has too many elements to match; the remaining ones are compared by position",
        _ => "cannot be compared",
    }
}
