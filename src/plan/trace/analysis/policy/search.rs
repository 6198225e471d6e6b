//! Answers one question: is there a request that some statements match, and that others do not?
//!
//! ```text
//! wanted:   Action s3:Get*        Resource a/*
//! blocker:  Action s3:GetObject   Resource *
//! ```
//!
//! The search picks a value for one dimension after another, and tries only the wanted patterns, the blockers' exceptions and `*`.
//! Each pattern is an example of its own values: `s3:Get*` stands for such an action that no narrower pattern lists. The blocker
//! refuses that example, and so drops out. No blocker is left after the last dimension, and the answer is `Yes`. With
//! `Action s3:*` in the blocker, it would match every choice, and the answer would be `No`.
//!
//! `No` is a proof if there is one wanted statement. Where opaque values decide, or after [`MAX_STEPS`], the answer is `Maybe`.

use super::pattern::{Pattern, Token, may_overlap};
use super::read::{Dimension, Policy, Statement, Test};
use crate::model::Truth;
use json_diff::sort::Gather;
use std::cell::Cell;
use std::collections::{BTreeMap, BTreeSet};

/// The limit for all searches of one comparison.
const MAX_STEPS: usize = 2_000_000;

/// Bounds the recursion. Real statements have a few condition keys.
const MAX_DIMENSIONS: usize = 100;

pub fn tests_of<'p>(statements: &[&'p Statement]) -> Vec<&'p [Test]> {
    statements.iter().map(|statement| &statement.tests[..]).collect()
}

pub struct RequestSearch<'p> {
    policies: [&'p Policy; 2],
    steps: Cell<usize>,
}

/// A value for one dimension. `None` is a request without the condition key.
type Example = Option<Pattern>;

/// The blockers that may match the values chosen so far, by index.
type RemainingBlockers = Vec<(usize, Truth)>;

impl<'p> RequestSearch<'p> {
    pub fn new(policies: [&'p Policy; 2]) -> RequestSearch<'p> {
        RequestSearch { policies, steps: Cell::new(0) }
    }

    /// Whether a request passes all tests of all `wanted` statements, and matches none of the `blockers`.
    pub fn find(&self, wanted: &[&[Test]], blockers: &[&[Test]]) -> Truth {
        let wanted = wanted.iter().copied().flatten().collect();
        let mut descent = Descent { search: self, wanted, blockers, known: BTreeMap::new() };

        let found = descent.descend(None, (0..blockers.len()).map(|index| (index, Truth::Yes)).collect(), 0);
        if self.is_exhausted() { Truth::Maybe } else { found }
    }

    pub fn is_exhausted(&self) -> bool {
        self.steps.get() > MAX_STEPS
    }

    fn spend(&self, steps: usize) {
        self.steps.set(self.steps.get().saturating_add(steps));
    }

    pub fn contains(&self, outer: &Pattern, inner: &Pattern) -> bool {
        if self.is_exhausted() {
            return false;
        }
        let (contains, steps) = outer.contains(inner);
        self.spend(1 + steps);
        contains
    }

    fn lists(&self, test: &Test, example: &Pattern) -> bool {
        test.patterns.binary_search(example).is_ok()
            || test.patterns.iter().any(|each| self.contains(each, example))
    }

    fn may_list(&self, test: &Test, example: &Pattern) -> bool {
        test.patterns.iter().any(|each| self.may_match(each, example))
    }

    /// Whether a pattern that does not contain the example may match it, once opaque values are known.
    fn may_match(&self, pattern: &Pattern, example: &Pattern) -> bool {
        if pattern.may_include_principal(example) {
            return true;
        }
        if !pattern.has_opaque() && !example.has_opaque() && !pattern.tokens.contains(&Token::AnyChar) {
            return false;
        }

        // If one policy lists both patterns, such as `${A.Arn}` and `${B.Arn}`, assume that they differ.
        let has_both =
            |policy: &&Policy| policy.patterns.contains(pattern) && policy.patterns.contains(example);
        !self.policies.iter().any(has_both) && may_overlap(&pattern.tokens, &example.as_value())
    }

    /// Whether a test of a wanted statement accepts the example.
    pub fn admits(&self, test: &Test, example: Option<&Pattern>) -> Truth {
        let Some(example) = example else { return test.accepts_absent.into() };

        match (self.lists(test, example), test.is_negated) {
            (false, true) if self.may_list(test, example) => Truth::Maybe,
            (is_listed, is_negated) => (is_listed != is_negated).into(),
        }
    }

    /// `Yes` if a blocker's test accepts all that the example stands for, and `No` if it surely refuses the example itself.
    fn blocks(&self, test: &Test, example: Option<&Pattern>) -> Truth {
        let Some(example) = example else { return test.accepts_absent.into() };
        if self.lists(test, example) {
            return (!test.is_negated).into();
        }
        if !test.is_negated {
            return if self.may_list(test, example) { Truth::Maybe } else { Truth::No };
        }

        // In a negated test such as `NotAction`, each pattern is an exception. One that may partly overlap
        // the example makes the answer `Maybe`. Ignore one that lies wholly inside it, as `s3:GetObject` does
        // in `s3:*`, because the search tries that as a separate example.
        let cuts = |exception: &Pattern| {
            let may_meet = may_overlap(&exception.tokens, &example.tokens)
                || exception.may_include_principal(example)
                || example.may_include_principal(exception);
            may_meet && !self.contains(example, exception)
        };
        if test.patterns.iter().any(cuts) { Truth::Maybe } else { Truth::Yes }
    }
}

/// One call of [`RequestSearch::find`].
struct Descent<'d> {
    search: &'d RequestSearch<'d>,
    wanted: Vec<&'d Test>,
    blockers: &'d [&'d [Test]],
    known: BTreeMap<(&'d Dimension, RemainingBlockers), Truth>,
}

impl<'d> Descent<'d> {
    /// Chooses values for the dimensions after `previous`.
    fn descend(&mut self, previous: Option<&Dimension>, remaining: RemainingBlockers, depth: usize) -> Truth {
        self.search.spend(1 + remaining.len());
        if self.search.is_exhausted() || depth > MAX_DIMENSIONS {
            return Truth::Maybe;
        }

        let tests = self.wanted.iter().copied().chain(self.tests_of(&remaining));
        let Some(dimension) = tests.map(|test| &test.dimension).filter(|each| Some(*each) > previous).min()
        else {
            return !remaining.iter().map(|(_, matches)| *matches).max().unwrap_or(Truth::No);
        };

        let state = (dimension, remaining);
        if let Some(found) = self.known.get(&state) {
            return *found;
        }
        let found = self.best_choice(dimension, &state.1, depth);
        self.known.insert(state, found);
        found
    }

    fn tests_of(&self, remaining: &RemainingBlockers) -> Vec<&'d Test> {
        remaining.iter().flat_map(|(index, _)| self.blockers[*index]).collect()
    }

    fn best_choice(&mut self, dimension: &Dimension, remaining: &RemainingBlockers, depth: usize) -> Truth {
        let is_here = |test: &&Test| test.dimension == *dimension;
        let wanted: Vec<&Test> = self.wanted.iter().copied().filter(is_here).collect();
        let opposing: Vec<&Test> = self.tests_of(remaining).into_iter().filter(is_here).collect();

        let mut best = Truth::No;
        for example in examples(&wanted, &opposing) {
            let fits = wanted
                .iter()
                .map(|test| self.search.admits(test, example.as_ref()))
                .min()
                .unwrap_or(Truth::Yes);
            if fits <= best {
                continue;
            }

            let still_matching = remaining.iter().filter_map(|(index, before)| {
                let matches = self.matches(self.blockers[*index], dimension, example.as_ref()).min(*before);
                (matches != Truth::No).then_some((*index, matches))
            });
            let next = still_matching.collect();
            best = best.max(fits.min(self.descend(Some(dimension), next, depth + 1)));
            if best == Truth::Yes || self.search.is_exhausted() {
                break;
            }
        }
        best
    }

    /// Whether a blocker matches the example for one dimension.
    fn matches(&self, blocker: &[Test], dimension: &Dimension, example: Option<&Pattern>) -> Truth {
        let outcome = |test: &Test| {
            if self.wanted.contains(&test) {
                return Truth::Yes;
            }

            // If a wanted statement has another kind of test on the same condition key, that test may imply
            // this one, so answer at least `Maybe`.
            let replaces = |own: &&Test| {
                own.key.is_some()
                    && own.key == test.key
                    && blocker.iter().all(|each| each.dimension != own.dimension)
            };
            let least = if self.wanted.iter().any(replaces) { Truth::Maybe } else { Truth::No };
            self.search.blocks(test, example).max(least)
        };
        blocker.iter().filter(|test| test.dimension == *dimension).map(outcome).min().unwrap_or(Truth::Yes)
    }
}

/// The values that are worth trying for one dimension.
fn examples(wanted: &[&Test], opposing: &[&Test]) -> BTreeSet<Example> {
    let listed =
        wanted.iter().filter(|test| !test.is_negated).chain(opposing.iter().filter(|test| test.is_negated));
    let mut examples: BTreeSet<Example> = listed.flat_map(|test| &test.patterns).cloned().map(Some).gather();

    let all = || wanted.iter().chain(opposing);
    if all().any(|test| test.is_flag) {
        examples.remove(&Some(Pattern::anything()));
        examples.extend(["true", "false"].map(|value| Some(Pattern::literal(value))));
    } else {
        examples.insert(Some(Pattern::anything()));
    }
    if all().any(|test| test.key.is_some()) {
        examples.insert(None);
    }
    examples
}
