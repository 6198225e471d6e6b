//! The explanation data from which messages and suggestions are built.

use super::alignment::ListAlignment;
use super::layout::Layout;
use super::suggest::conversion::names_version;
use crate::schema::{Cause, Grade};
use json_diff::diff::PathId;
use json_diff::path::Path;
use resource_diff::decide::ChangeEffect;
use resource_diff::rules::{EqualityWord, Term, Word};

/// Explains the differences of one comparison.
#[derive(Default)]
pub struct Explanation {
    /// Ordered by the differences that they resolve.
    pub suggestions: Vec<RuleSuggestion>,
    /// One for each difference.
    pub sites: Vec<SiteExplanation>,
    pub groups: Vec<GroupExplanation>,
}

#[derive(Clone, Debug, Default)]
pub struct SiteExplanation {
    /// An index into `Explanation::suggestions`.
    pub suggestion: Option<usize>,
    /// The index of its group.
    pub group: Option<usize>,
    /// Differences in its embedded document.
    pub nested: Option<NestedDiff>,
}

/// Rules that resolve a difference, or all spurious differences in a list or document.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RuleSuggestion {
    /// Confidence that no real change is missed.
    pub grade: Grade,
    /// The rule for the difference itself, followed by rules for nested values.
    pub rules: Vec<SuggestedRule>,
    /// The cause implied by the keywords.
    pub cause: Cause,
    /// Whether no difference remains.
    pub settles_all: bool,
}

impl RuleSuggestion {
    /// Whether it gives an edited value one type without loss, and leaves the edit.
    pub fn only_converts(&self) -> bool {
        self.grade == Grade::Certain && !self.settles_all && self.rules.len() == 1
    }

    /// Whether a report offers it. One that would equate versions only explains how the values differ.
    pub fn is_offered(&self) -> bool {
        !self.rules.iter().any(SuggestedRule::equates_versions)
    }

    pub fn patterns(&self) -> impl Iterator<Item = &Path> {
        self.rules.iter().map(|rule| &rule.pattern)
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SuggestedRule {
    pub pattern: Path,
    /// The active and the suggested keywords.
    pub words: Vec<Term>,
    /// The fact that the user must confirm.
    pub same_if: Option<String>,
}

impl SuggestedRule {
    /// Whether it adds a conditional `number` to a version, which would hide an edit from `"15.10"` to `15.1`.
    fn equates_versions(&self) -> bool {
        let adds_number =
            self.words.last().is_some_and(|term| term.word == Word::Equality(EqualityWord::Number));
        adds_number && self.same_if.is_some() && self.pattern.keys().last().is_some_and(names_version)
    }
}

/// Differences in a list or object with one cause.
#[derive(Debug)]
pub struct GroupExplanation {
    pub path: PathId,
    pub alignment: Alignment,
    pub cause: Cause,
    /// An index into `Explanation::suggestions`.
    pub suggestion: Option<usize>,
    /// The unresolved remainder.
    pub nested: NestedDiff,
    /// The indexes of its differences.
    pub members: Vec<usize>,
}

/// How the children of two containers are matched.
#[derive(Debug)]
pub enum Alignment {
    Elements(ListAlignment),
    /// Keys that differ in letter case only.
    Keys,
}

/// Nested differences after accepting keywords.
#[derive(Clone, Debug, Default)]
pub struct NestedDiff {
    /// The number of resolved differences.
    pub spurious: usize,
    /// The number unresolved.
    pub remaining: usize,
    pub examples: Vec<RemainingDifference>,
    /// The count and examples of differences that only a suggestion would resolve. Shown because they may be real.
    pub assumed: usize,
    pub assumed_examples: Vec<RemainingDifference>,
    /// Formatting differences in the embedded document.
    pub layout: Layout,
    /// Keywords that opened the value.
    pub words: Vec<Term>,
    /// The remainder's effect.
    pub effect: ChangeEffect,
}

/// A remaining difference, formatted for a message.
#[derive(Clone, Debug)]
pub struct RemainingDifference {
    pub path: Path,
    /// The old and new values; `None` if absent.
    pub values: [Option<String>; 2],
}

/// How many differences a message lists.
const LISTED: usize = 3;

impl NestedDiff {
    /// There are none inside a value with a sensitive part.
    pub fn has_examples(&self) -> bool {
        !self.examples.is_empty() || !self.assumed_examples.is_empty()
    }

    /// Merges another part's counts.
    pub fn add(&mut self, other: &NestedDiff) {
        self.effect = self.effect.and(other.effect);
        self.spurious += other.spurious;
        self.remaining += other.remaining;
        self.add_assumed(other);
        self.examples.extend(other.examples.iter().take(LISTED.saturating_sub(self.examples.len())).cloned());
    }

    pub fn add_assumed(&mut self, other: &NestedDiff) {
        self.assumed += other.assumed;
        let room = LISTED.saturating_sub(self.assumed_examples.len());
        self.assumed_examples.extend(other.assumed_examples.iter().take(room).cloned());
    }

    pub fn push_assumed(&mut self, describe: impl FnOnce() -> RemainingDifference) {
        self.assumed += 1;
        if self.assumed_examples.len() < LISTED {
            self.assumed_examples.push(describe());
        }
    }

    /// Counts a remaining difference; lists the first few.
    pub fn push(&mut self, effect: ChangeEffect, left: impl FnOnce() -> RemainingDifference) {
        self.effect = self.effect.and(effect);
        self.remaining += 1;
        if self.examples.len() < LISTED {
            self.examples.push(left());
        }
    }
}
