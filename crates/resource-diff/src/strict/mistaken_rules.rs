//! Refuses a replacement that rests on a mistaken rule.
//!
//! ```text
//! rules     env: [string, immutable]    `string` cannot apply to an object
//! repaired  env.*: string               added
//!
//! env.PORT  "80" to 80      replace, but no-op once repaired: refused
//! env.PORT  "80" to "81"    replace either way: returned
//! ```
//!
//! A repair is a guess, so its decision is never returned. It only shows whether the mistake matters.

use super::comparison::decide_again;
use super::confirmed_edits::cancel_replacements;
use super::deviations::LiveObject;
use super::rule_set::EntryRules;
use crate::decide::{DecidedSites, SiteDecision};
use crate::mistakes::{Repair, repaired, repairs};
use json_diff::diagnostic::Problem;
use std::rc::Rc;

/// The properties of a replacement that a tool acts on.
#[derive(Clone, Copy)]
struct DecidedReplacement {
    is_certain: bool,
    deletes_first: bool,
}

/// Finds a rule whose repair would remove the replacement, make it uncertain or change its order.
pub fn mistake_behind_replacement(
    sites: &DecidedSites,
    rules: &EntryRules,
    responses: Option<&LiveObject>,
) -> Option<Problem> {
    let as_written = replacement(sites)?;
    let repairs = repairs(sites, rules.spelling_index());
    let matters = |repairs: &[Repair]| {
        let repaired = Rc::new(repaired(&rules.rules, repairs));
        let mut decided = decide_again(sites, repaired, sites.differences.old_role());
        if let Some(responses) = responses {
            cancel_replacements(&mut decided, &responses.now);
        }
        !replacement(&decided).is_some_and(|other| confirms(other, as_written))
    };
    if repairs.is_empty() || !matters(&repairs) {
        return None;
    }

    // Some repairs may make no difference. Name the one that does, after those before it did not.
    let last = repairs.len() - 1;
    let decisive = (0..last).find(|&index| matters(&repairs[..=index])).unwrap_or(last);
    Some(repairs[decisive].problem.clone())
}

fn replacement(sites: &DecidedSites) -> Option<DecidedReplacement> {
    let has = |test: fn(SiteDecision) -> bool| sites.decisions.iter().copied().any(test);
    if !has(SiteDecision::forces_replace) {
        return None;
    }

    Some(DecidedReplacement {
        is_certain: has(SiteDecision::definitely_forces_replace),
        deletes_first: sites.deletes_first(&|_| true),
    })
}

fn confirms(repaired: DecidedReplacement, as_written: DecidedReplacement) -> bool {
    let is_as_certain = repaired.is_certain || !as_written.is_certain;
    is_as_certain && repaired.deletes_first == as_written.deletes_first
}
