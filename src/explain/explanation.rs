//! The explanation data from which messages and suggestions are built.

use super::layout::Layout;
use crate::compare::ListAlignment;
use crate::decide::ChangeEffect;
use crate::rules::Term;
use crate::schema::{Cause, Grade};
use json_diff::diff::PathId;
use json_diff::path::Path;

/// What explains the differences of one comparison.
#[derive(Default)]
pub struct Explanation {
    /// In the order of the differences that they settle.
    pub suggestions: Vec<RuleSuggestion>,
    /// One for each difference.
    pub sites: Vec<SiteExplanation>,
    pub groups: Vec<GroupExplanation>,
}

/// What explains one difference.
#[derive(Clone, Debug, Default)]
pub struct SiteExplanation {
    /// The number of the suggestion that settles it.
    pub suggestion: Option<usize>,
    /// The number of its group.
    pub group: Option<usize>,
    /// What differs in the document that it holds.
    pub nested: Option<NestedDiff>,
}

/// Rules that settle a difference or, of a list or document, all that does not really differ in it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RuleSuggestion {
    /// How sure it is that nothing real is hidden.
    pub grade: Grade,
    /// The rule for the difference itself comes first, then those for what is inside it.
    pub rules: Vec<SuggestedRule>,
    /// The cause that the words stand for.
    pub cause: Cause,
    /// Whether nothing differs any more with it.
    pub settles_all: bool,
}

impl RuleSuggestion {
    pub fn patterns(&self) -> impl Iterator<Item = &Path> {
        self.rules.iter().map(|rule| &rule.pattern)
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SuggestedRule {
    pub pattern: Path,
    /// The words in force there, and those that are suggested.
    pub words: Vec<Term>,
    /// The fact that the user must confirm.
    pub same_if: Option<String>,
}

/// A list or map in which many differences are one.
#[derive(Debug)]
pub struct GroupExplanation {
    pub path: PathId,
    pub alignment: Alignment,
    pub cause: Cause,
    /// The number of the suggestion that settles it.
    pub suggestion: Option<usize>,
    /// What still differs with that.
    pub nested: NestedDiff,
    /// The numbers of its differences.
    pub members: Vec<usize>,
}

/// How the parts of two containers belong together.
#[derive(Debug)]
pub enum Alignment {
    Elements(ListAlignment),
    /// Keys that differ in letter case only.
    Keys,
}

/// What differs inside a value, once words are accepted.
#[derive(Clone, Debug, Default)]
pub struct NestedDiff {
    /// How many differences the words settle.
    pub spurious: usize,
    /// How many are left.
    pub remaining: usize,
    pub examples: Vec<RemainingDifference>,
    /// How many differences only a suggested rule would settle, and the first of them. They may be real changes, so messages show them.
    pub assumed: usize,
    pub assumed_examples: Vec<RemainingDifference>,
    /// How the two texts of the document are written differently.
    pub layout: Layout,
    /// The words that opened the value.
    pub words: Vec<Term>,
    /// The cost of what is left.
    pub effect: ChangeEffect,
}

/// A difference that is left, as a message names it.
#[derive(Clone, Debug)]
pub struct RemainingDifference {
    pub path: Path,
    /// The old and the new one; nothing where a side has none.
    pub values: [Option<String>; 2],
}

/// How many differences a message lists.
const LISTED: usize = 3;

impl NestedDiff {
    /// Adds what differs in another part.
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

    /// Counts one that is left; only the first are described.
    pub fn push(&mut self, effect: ChangeEffect, left: impl FnOnce() -> RemainingDifference) {
        self.effect = self.effect.and(effect);
        self.remaining += 1;
        if self.examples.len() < LISTED {
            self.examples.push(left());
        }
    }
}
