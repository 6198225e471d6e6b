//! Compares two IAM policies by the requests that they allow, however their statements are arranged.
//!
//! ```text
//! old: Allow s3:GetObject on a/* if team = web     new: Allow s3:GetObject on a/*
//! result: Wider, with a warning, because a request without that team is now allowed
//! ```
//!
//! 1. [`read`] turns each statement into tests, one for each dimension of a request: action, principal, resource and each
//!    condition key.
//! 2. A *gain* is a request that gets an Allow and is not denied, or that is no longer denied, since another policy may allow it.
//!    [`search`] looks for one in each Allow that arrives and in each Deny that leaves.
//! 3. With a gain, the policy is `Wider`. With provably none, the search runs in reverse, and tells `Stricter` from `Same`.
//! 4. [`warnings`] decides which gains may weaken security. One more named action or resource is `Wider`, but has no warning.
//!
//! `Same` and `Stricter` need a proof. A doubt, such as an unknown value or the step limit, gives `NotComparable` instead.

mod documents;
mod pattern;
mod read;
mod search;
#[cfg(test)]
mod tests;
mod warnings;

use crate::model::Truth;
pub use documents::{PolicyPair, is_policy, policy_pairs};
use json_diff::sort::Order;
pub use pattern::is_broad_action;
use read::{Policy, Statement, Symbols};
use resource_diff::syntax::cursor::Cursor;
use search::RequestSearch;
use warnings::Gain;
pub use warnings::Warning;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Access {
    Same,
    Stricter,
    Wider,
    NotComparable,
}

pub struct PolicyComparison {
    pub access: Access,
    /// The gains that may weaken security.
    pub warnings: Vec<Warning>,
    /// For the old and the new policy, a JSON list of the parts that could not be read as tests.
    pub unread: [String; 2],
}

/// An absent policy is compared as an empty one, but is never the same or stricter.
pub fn compare_policies(old: Option<Cursor>, new: Option<Cursor>) -> PolicyComparison {
    let mut symbols = Symbols::default();
    let [before, after] = [old, new].map(|document| Policy::read(document, &mut symbols));
    let search = RequestSearch::new([&before, &after]);

    let forward = gains(&search, &before, &after);
    let warnings = forward.iter().flat_map(|gain| warnings::of(&search, gain, &before, &after)).collect();

    let is_readable = old.is_some() && new.is_some() && before.unread_symbols == after.unread_symbols;
    let has_short_arn = before.has_short_arn || after.has_short_arn;
    let access = match strongest(&forward) {
        Truth::Yes => Access::Wider,
        Truth::No if is_readable && !has_short_arn => match strongest(&gains(&search, &after, &before)) {
            Truth::No => Access::Same,
            _ => Access::Stricter,
        },
        _ => Access::NotComparable,
    };

    let unread = [&before, &after].map(|policy| format!("[{}]", policy.unread.join(",")));
    PolicyComparison { access, warnings, unread }
}

fn strongest(gains: &[Gain]) -> Truth {
    gains.iter().map(|gain| gain.found).max().unwrap_or(Truth::No)
}

/// Searches each Allow that arrives and each Deny that leaves.
fn gains<'p>(search: &RequestSearch, old: &'p Policy, new: &'p Policy) -> Vec<Gain<'p>> {
    let sure_denials = || new.denials.iter().filter(|denial| !denial.hides_effect);
    let mut gains = Vec::new();

    for statement in only_in(&new.allows, &old.allows) {
        let blockers: Vec<&Statement> = old.allows.iter().chain(sure_denials()).collect();
        let found = search.find(&[&statement.tests], &search::tests_of(&blockers));
        gains.push(Gain { statement, is_lost_denial: false, blockers, found });
    }

    for statement in only_in(&old.denials, &new.denials) {
        // If the text hides a statement's effect and it was a Deny, its edited version is a Deny too. So
        // count that version among the blockers.
        let is_edited_self = |other: &&Statement| other.hides_effect && other.partial == statement.partial;
        let blockers: Vec<&Statement> =
            sure_denials().chain(new.denials.iter().filter(is_edited_self)).collect();
        let limit = if statement.hides_effect { Truth::Maybe } else { Truth::Yes };
        let found = search.find(&[&statement.tests], &search::tests_of(&blockers)).min(limit);
        gains.push(Gain { statement, is_lost_denial: true, blockers, found });
    }
    gains
}

fn only_in<'p>(own: &'p [Statement], others: &[Statement]) -> Vec<&'p Statement> {
    let mut known: Vec<_> = others.iter().map(|other| &other.tests).collect();
    known.order();
    own.iter().filter(|statement| known.binary_search(&&statement.tests).is_err()).collect()
}
