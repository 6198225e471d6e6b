//! Finds valid rules that probably do not do what their author meant. Unlike a lint, this needs the
//! documents.

mod misspellings;
mod references;
mod spelling_index;
mod usage;

pub(crate) use misspellings::misspelled_rules;
pub(crate) use references::missing_reference_key;
pub(crate) use spelling_index::SpellingIndex;
pub use usage::RuleUsage;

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
    let index = SpellingIndex::new(unused);
    let mut problems = misspelled_rules(sites, SiteDecision::has_effect, &index, unused, may_match_elsewhere);
    problems.extend(references::missing_reference_keys(&sites.differences));
    problems
}
