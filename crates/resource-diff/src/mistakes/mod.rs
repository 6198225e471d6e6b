//! Finds valid rules that probably do not do what their author meant. Unlike a lint, this needs the
//! documents.

mod candidates;
mod forcing_paths;
mod list_keys;
mod misspellings;
mod path_repairs;
mod references;
mod repair;
mod scalar_keywords;
mod spelling_index;
mod usage;

pub(crate) use forcing_paths::forcing_paths;
pub(crate) use misspellings::misspelled_costs;
pub(crate) use references::missing_reference_key;
pub(crate) use repair::{Repair, repaired};
pub(crate) use spelling_index::SpellingIndex;
pub use usage::RuleUsage;
pub(crate) use usage::unused_rules;

use crate::decide::{DecidedSites, SiteDecision};
use crate::rules::Rule;
use json_diff::diagnostic::Problem;
use std::rc::Rc;

/// Returns at most one warning for each rule. `unused` are the rules that match nothing here. One that
/// `may_match_elsewhere` has no typo, however much it resembles a key.
pub fn rule_mistakes(
    sites: &DecidedSites,
    unused: &[Rc<Rule>],
    may_match_elsewhere: &dyn Fn(&Rule) -> bool,
) -> Vec<Problem> {
    let index = SpellingIndex::new(&misspellings::forcing_rules(unused));
    let mut problems = misspelled_costs(sites, SiteDecision::has_effect, &index, unused, may_match_elsewhere);
    problems.extend(references::missing_reference_keys(&sites.differences));
    problems
}

/// Guesses what the suspect rules of a replacement were meant to be. `index` must have all rules.
pub(crate) fn repairs(sites: &DecidedSites, index: &SpellingIndex) -> Vec<Repair> {
    let forcing = forcing_paths(sites);
    let mut repairs = scalar_keywords::scalar_keyword_repairs(&sites.differences, &forcing);
    repairs.extend(list_keys::list_key_repairs(&sites.differences, &forcing));
    repairs.extend(path_repairs::path_repairs(sites, index));
    repairs
}
