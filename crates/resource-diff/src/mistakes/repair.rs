//! The result of guessing what a mistaken rule was meant to be.

use crate::rules::{Rule, Rules, Term};
use json_diff::diagnostic::Problem;
use json_diff::path::Path;

/// A mistake, and the rules that would do the mistaken one's job.
pub struct Repair {
    pub problem: Problem,
    /// Each gets `words`.
    pub patterns: Vec<Path>,
    pub words: Vec<Term>,
    /// Whether it outranks an existing rule with the same pattern.
    pub overrides: bool,
}

/// Adds repairs to a copy of the rules.
pub fn repaired(rules: &Rules, repairs: &[Repair]) -> Rules {
    let (mut overrides, mut fallbacks) = (Vec::new(), Vec::new());
    for repair in repairs {
        let added = if repair.overrides { &mut overrides } else { &mut fallbacks };
        added.extend(repair.patterns.iter().map(|pattern| (pattern.clone(), repair.words.clone())));
    }
    rules.behind(overrides).before(fallbacks)
}

/// Such a rule meets values of every kind on purpose, so a misfit says little about its author's intent.
pub fn ends_in_wildcard(rule: &Rule) -> bool {
    rule.pattern.0.last().is_some_and(|step| !step.is_named())
}
