//! Says why a rule matches nothing.

use json_diff::diagnostic::{Code, Problem};
use json_diff::json::Document;
use resource_diff::compare::{reach, reach_into_strings};
use resource_diff::rules::{Rule, Rules, Scope, Word};
use std::rc::Rc;

/// One note for each unused rule.
pub fn unused_notes(unused: &[Rc<Rule>], rules: &Rules, documents: [&Rc<Document>; 2]) -> Vec<Problem> {
    if unused.is_empty() {
        return Vec::new();
    }

    let in_strings = rules_only_in_strings(rules, documents);
    let note = |rule: &Rc<Rule>| {
        let reason = if in_strings.iter().any(|other| Rc::ptr_eq(other, rule)) {
            "is inside a string, which is compared whole unless it has the rule `json` or `yaml`"
        } else {
            "matches nothing in either document"
        };
        Problem::new(Code::RuleUnused, format!("`{}` {reason}", rule.pattern), rule.span)
    };
    unused.iter().filter(|rule| !is_meant_secret(rule, rules)).map(note).collect()
}

/// Whether a rule does nothing but hide values, and is one that `with_meant_secrets` added or extended.
fn is_meant_secret(rule: &Rc<Rule>, rules: &Rules) -> bool {
    let is_relative = |other: &Rc<Rule>| other.span == rule.span && !Rc::ptr_eq(other, rule);
    rule.span.end > 0
        && rule.words.iter().all(|term| term.word == Word::Scope(Scope::Secret))
        && rules.rules().iter().any(is_relative)
}

/// The rules that match only inside a string that no rule opens.
fn rules_only_in_strings(rules: &Rules, documents: [&Rc<Document>; 2]) -> Vec<Rc<Rule>> {
    let patterns = rules.patterns();
    let mut is_inside = vec![false; rules.rules().len()];
    let mut mark = |level: &[u32], value| rules.used_at(level).for_each(|index| is_inside[index] = value);

    for side in documents {
        reach_into_strings(rules, side, side.root(), patterns.root(), &mut |_, _, level| mark(level, true));
    }
    for side in documents {
        reach(rules, side, side.root(), patterns.root(), &mut |_, _, level| mark(level, false));
    }

    let inside = rules.rules().iter().zip(is_inside).filter(|(_, is_inside)| *is_inside);
    inside.map(|(rule, _)| Rc::clone(rule)).collect()
}
