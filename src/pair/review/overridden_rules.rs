//! Says where provider facts outrank a `mutable` rule, because it does not name the path that they mark.

use json_diff::diagnostic::{Code, Problem, Span};
use json_diff::path::Path;
use json_diff::sort::Order;
use resource_diff::decide::{DecidedSites, SiteDecision};
use resource_diff::name_list::listed;
use resource_diff::rules::{Cost, Rule, Rules};

/// One note for each such rule, with the paths that would override the facts.
pub fn overridden_notes(sites: &DecidedSites) -> Vec<Problem> {
    let rules = sites.differences.rules();
    let mut overridden: Vec<(&Rule, Vec<String>)> = Vec::new();
    for (_, context) in sites.contexts(SiteDecision::forces_replace) {
        let path = context.path();
        let Some(rule) = users_mutable_rule(rules, &path) else { continue };
        let is_forced_by_user = context.differences.is_in_replace_on_changes(context.site)
            || context.is_forced_by_users_inner_rule();
        if is_forced_by_user {
            continue;
        }

        let pattern = path.with_any_element().to_string();
        match overridden.iter_mut().find(|(known, _)| *known == rule) {
            Some((_, patterns)) => patterns.push(pattern),
            None => overridden.push((rule, vec![pattern])),
        }
    }
    overridden.into_iter().map(|(rule, patterns)| note(rule, patterns)).collect()
}

/// The user's most specific rule with a cost at a path, if that cost is `mutable`.
fn users_mutable_rule<'r>(rules: &'r Rules, path: &Path) -> Option<&'r Rule> {
    let rule = rules.covering(path).into_iter().find(|rule| rule.is_users_cost_from(Cost::Mutable))?;
    (!rule.is_users_cost_from(Cost::LOWEST_FORCING)).then_some(&**rule)
}

fn note(rule: &Rule, mut patterns: Vec<String>) -> Problem {
    patterns.order();
    patterns.dedup();
    let message = format!(
        "the rule for `{}` is too broad to override provider facts; if they are wrong, mark {} `mutable`",
        rule.pattern,
        listed(patterns.iter().map(String::as_str), ", ")
    );
    // A copy of a rule, as for one object of a stream, has no position.
    Problem::new(Code::MutableOverridden, message, Some(rule.span).filter(|span| *span != Span::default()))
}
