//! Decides which gains of a policy may weaken security: a lost Deny, a lifted limit, a broad value, or access for everyone.
//!
//! Each rule narrows the gaining statement to its suspicious part, and searches again. So a `*` that grants nothing new does not warn.

use super::pattern::{Pattern, is_broad_action};
use super::read::{Dimension, Policy, Statement, Test};
use super::search::{RequestSearch, tests_of};
use crate::model::Truth;
use crate::plan::trace::analysis::ranges::is_open_range;

/// A statement that may let a new request pass.
pub struct Gain<'p> {
    pub statement: &'p Statement,
    pub is_lost_denial: bool,
    /// The statements that decide a request as before, if they match it.
    pub blockers: Vec<&'p Statement>,
    pub found: Truth,
}

#[derive(Debug, PartialEq, Eq)]
pub struct Warning {
    /// The position of the Allow in the new policy. `None` for a lost Deny.
    pub statement: Option<usize>,
    /// The broad or covering values, as written. May be empty.
    pub grants: Vec<String>,
}

pub(super) fn of(search: &RequestSearch, gain: &Gain, old: &Policy, new: &Policy) -> Vec<Warning> {
    if gain.found == Truth::No {
        return Vec::new();
    }

    let judge = Judge { search, statement: gain.statement, blockers: tests_of(&gain.blockers), old, new };
    if gain.is_lost_denial {
        let warns = gain.found == Truth::Yes && !judge.is_moved() && !judge.leaves_with_allow();
        return Vec::from_iter(warns.then_some(Warning { statement: None, grants: Vec::new() }));
    }

    let opened = [judge.broad_values(), Vec::from_iter(judge.everyone()), judge.lifted_limits()].concat();
    let warning = |test: Test| Warning { statement: Some(gain.statement.index), grants: grants_in(test) };
    opened.into_iter().map(warning).collect()
}

fn grants_in(test: Test) -> Vec<String> {
    let written = test.patterns.into_iter().map(|pattern| pattern.written);
    written.filter(|text| !test.is_negated && !test.is_flag && !text.is_empty()).collect()
}

/// Judges one statement with a gain. The rules for an Allow return the parts of it that warn.
struct Judge<'j> {
    search: &'j RequestSearch<'j>,
    statement: &'j Statement,
    blockers: Vec<&'j [Test]>,
    old: &'j Policy,
    new: &'j Policy,
}

impl Judge<'_> {
    /// The statement's tests, with `parts` in place of those for one dimension.
    fn with(&self, dimension: &Dimension, parts: &[Test]) -> Vec<Test> {
        let others = self.statement.tests.iter().filter(|test| test.dimension != *dimension);
        others.chain(parts).cloned().collect()
    }

    fn find(&self, wanted: &[Test], more_blockers: &[Vec<Test>]) -> Truth {
        let blockers: Vec<&[Test]> =
            self.blockers.iter().copied().chain(more_blockers.iter().map(Vec::as_slice)).collect();
        self.search.find(&[wanted], &blockers)
    }

    /// Whether a Deny only names other resources, as after a rename.
    fn is_moved(&self) -> bool {
        let Some(own) = self.statement.test(&Dimension::Resource).filter(|test| !test.is_negated) else {
            return false;
        };
        let is_elsewhere = |pattern: &Pattern| {
            !self.old.patterns.contains(pattern)
                && !own.patterns.iter().any(|each| self.search.contains(each, pattern))
        };
        let has_new_resource = |denial: &&Statement| {
            let resources = denial.test(&Dimension::Resource).filter(|test| !test.is_negated);
            resources.is_some_and(|test| test.patterns.iter().any(is_elsewhere))
        };

        let anywhere = |denial: &Statement| keeping(denial, |dimension| *dimension != Dimension::Resource);
        let moved: Vec<Vec<Test>> = self.new.denials.iter().filter(has_new_resource).map(anywhere).collect();
        !moved.is_empty() && self.find(&self.statement.tests, &moved) != Truth::Yes
    }

    /// Whether a Deny only limited an Allow that is gone too, as when a role leaves both.
    fn leaves_with_allow(&self) -> bool {
        let old_allows: Vec<Vec<Test>> = self.old.allows.iter().map(|allow| allow.tests.clone()).collect();
        let is_still_allowed = |allow: &Statement| {
            self.search.find(&[&self.statement.tests, &allow.tests], &self.blockers) != Truth::No
        };

        self.find(&self.statement.tests, &old_allows) == Truth::No
            && !self.new.allows.iter().any(is_still_allowed)
    }

    /// The broad actions and the exceptions that neither this principal nor an edited statement had. A possible gain suffices.
    fn broad_values(&self) -> Vec<Test> {
        let mut parts = Vec::new();
        for test in &self.statement.tests {
            match test.dimension {
                Dimension::Action | Dimension::Resource if test.is_negated => parts.push(test.clone()),
                Dimension::Action => {
                    let broad = test.patterns.iter().filter(|action| is_broad_action(&action.written));
                    parts.extend(broad.map(|action| test.narrowed(|each| each == action)));
                }
                _ => {}
            }
        }

        parts.retain(|part| {
            let wanted = self.with(&part.dimension, std::slice::from_ref(part));
            self.search.is_exhausted() || self.find(&wanted, &self.held_values(&part.dimension)) != Truth::No
        });
        parts
    }

    /// The old Allows, reduced to their values for one dimension. An unchanged one counts only for its own principals.
    fn held_values(&self, dimension: &Dimension) -> Vec<Vec<Test>> {
        let reduced = |allow: &Statement| {
            let is_unchanged = self.new.allows.iter().any(|other| other.tests == allow.tests);
            keeping(allow, |each| match each {
                Dimension::Context(_) => true,
                Dimension::Principal => is_unchanged,
                other => other == dimension,
            })
        };
        self.old.allows.iter().map(reduced).collect()
    }

    /// `NotPrincipal`, or `*` for the first time, without a condition, or without a key that limited it.
    fn everyone(&self) -> Option<Test> {
        let part = public_part(self.statement)?;
        let was_limited_alike = |allow: &Statement| {
            public_part(allow).is_some() && allow.keys().all(|key| self.statement.has_key(key))
        };
        let is_limited = !part.is_negated && self.statement.keys().next().is_some();
        if is_limited && self.old.allows.iter().any(was_limited_alike) {
            return None;
        }

        let wanted = self.with(&Dimension::Principal, std::slice::from_ref(&part));
        if self.find(&wanted, &[]) != Truth::Yes {
            return None;
        }

        // If the policy already had this `*`, warn without naming it, because a report says that it is added.
        Some(if self.adds_wildcard_principal() { part } else { part.narrowed(|_| false) })
    }

    /// Whether `*` takes the place of other principals, or more Allows have it than before. A former Deny
    /// already had it.
    fn adds_wildcard_principal(&self) -> bool {
        if self.old.allows.iter().any(|allow| self.opens_to_everyone(allow)) {
            return true;
        }

        let has_wildcard = |allow: &&Statement| public_part(allow).is_some_and(|part| !part.is_negated);
        let [before, after] =
            [self.old, self.new].map(|policy| policy.allows.iter().filter(has_wildcard).count());
        let was_denial = self.old.denials.iter().any(|denial| denial.tests == self.statement.tests);

        after > before && !was_denial
    }

    /// Whether an `old` Allow for named principals is gone, and differs from this statement only in those.
    fn opens_to_everyone(&self, old: &Statement) -> bool {
        let [before, after] =
            [old, self.statement].map(|statement| keeping(statement, |each| *each != Dimension::Principal));
        let is_gone = self.new.allows.iter().all(|allow| allow.tests != old.tests);

        public_part(old).is_none() && is_gone && before == after
    }

    /// Finds the requests that only one test of an old Allow kept out, where that test is gone or covered by a pattern.
    fn lifted_limits(&self) -> Vec<Test> {
        let mut lifted = Vec::new();
        // Hidden parts could tell any two statements apart, so a partly printed one is compared only with its old self.
        for before in self.old.allows.iter().filter(|allow| allow.partial == self.statement.partial) {
            if self.search.is_exhausted() {
                break;
            }
            lifted.extend(
                before
                    .tests
                    .iter()
                    .filter(|test| is_limit(test))
                    .filter_map(|limit| self.lifts(before, limit)),
            );
        }
        lifted
    }

    fn lifts(&self, before: &Statement, limit: &Test) -> Option<Test> {
        let own = self.statement.tests.iter().filter(|test| test.dimension == limit.dimension);
        let opening: Vec<Test> = own.map(|test| self.opening(test, limit)).collect();
        let is_closed = |test: &Test| test.patterns.is_empty() && !test.is_negated && !test.accepts_absent;
        let is_gone = limit.key.as_deref().is_some_and(|key| !self.statement.has_key(key));
        if opening.iter().any(is_closed) || (is_gone && self.has_other_limit(before)) {
            return None;
        }

        let opened = self.with(&limit.dimension, &opening);
        let rest: Vec<Test> = before.tests.iter().filter(|test| *test != limit).cloned().collect();
        // The search without blockers is cheap, and rules out most statements.
        let is_found = |blockers: &[&[Test]]| self.search.find(&[&opened, &rest], blockers) == Truth::Yes;
        if !is_found(&[]) || !is_found(&self.blockers) {
            return None;
        }
        Some(opening.into_iter().next().unwrap_or_else(|| limit.narrowed(|_| false)))
    }

    /// The part of a test that opens `limit`, rather than naming one more value.
    fn opening(&self, test: &Test, limit: &Test) -> Test {
        if test.is_negated {
            return test.clone();
        }

        let covers = |pattern: &Pattern, old: &Pattern| pattern != old && self.search.contains(pattern, old);
        test.narrowed(|pattern| {
            let is_flipped = test.is_flag && limit.is_flag && !limit.patterns.contains(pattern);
            let is_open = matches!(test.dimension, Dimension::Address(_)) && is_open_range(&pattern.written);
            pattern.is_anything()
                || is_flipped
                || is_open
                || (limit.key.is_some() && limit.patterns.iter().any(|old| covers(pattern, old)))
        })
    }

    /// Whether a new condition key or narrower resources may take the place of a condition of `before`.
    fn has_other_limit(&self, before: &Statement) -> bool {
        let limits_caller = |key: &str| key != "aws:securetransport" && !key.ends_with(":aud");
        if self.statement.keys().any(|key| limits_caller(key) && !before.has_key(key)) {
            return true;
        }

        match [before, self.statement].map(|statement| statement.test(&Dimension::Resource)) {
            [Some(old), Some(new)] if !old.is_negated && !new.is_negated => {
                old.patterns.iter().all(|resource| self.search.admits(new, Some(resource)) == Truth::No)
            }
            _ => false,
        }
    }
}

/// A condition, the resources or an exception. One more action or principal lifts no limit.
fn is_limit(test: &Test) -> bool {
    match test.dimension {
        Dimension::Action => test.is_negated,
        Dimension::Principal | Dimension::Context(_) => false,
        _ => true,
    }
}

fn public_part(statement: &Statement) -> Option<Test> {
    let principal = statement.test(&Dimension::Principal)?;
    let part = principal.narrowed(|pattern| principal.is_negated || pattern.is_everyone());
    (part.is_negated || !part.patterns.is_empty()).then_some(part)
}

fn keeping(statement: &Statement, keeps: impl Fn(&Dimension) -> bool) -> Vec<Test> {
    statement.tests.iter().filter(|test| keeps(&test.dimension)).cloned().collect()
}
