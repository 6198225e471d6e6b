//! Finds unused rules, and computed properties that the configuration sets.

use crate::compare::{Differences, reach};
use crate::kinds::Family;
use crate::rules::{Rule, Scope, Word};
use json_diff::diff::PairId;
use json_diff::json::{Document, NodeKind};
use json_diff::pulumi_value;
use std::rc::Rc;

/// How the rules matched the documents.
#[derive(Default)]
pub struct RuleUsage {
    /// Rules whose pattern matches nothing in either document.
    pub unused: Vec<Rc<Rule>>,
    /// Rules that declare a configured property computed.
    pub computed_and_set: Vec<Rc<Rule>>,
}

impl RuleUsage {
    /// Matches patterns in the new document, and in the old one where it differs.
    pub fn new(differences: &Differences, new: &Rc<Document>) -> RuleUsage {
        let rules = differences.rules();
        if rules.is_empty() {
            return RuleUsage::default();
        }

        let mut is_used = vec![false; rules.rules().len()];
        let mut is_set = is_used.clone();
        let patterns = rules.patterns();
        let mut visit = |document: &Rc<Document>, node, level: &[u32]| {
            let mut has_scope = false;
            for index in rules.used_at(level) {
                is_used[index] = true;
                let rule = &rules.rules()[index];
                // Only the first matching rule with a scope keyword applies, so ignore `computed`
                // in later ones.
                let is_in_force = !has_scope && rule.has(Word::Scope(Scope::Computed));
                has_scope |= rule.of(Family::Scope).next().is_some();
                let is_value =
                    document.kind(node) != NodeKind::Null && !pulumi_value::is_unknown(document, node);
                is_set[index] |= is_in_force && is_value;
            }
        };

        visit(new, new.root(), &patterns.root());
        reach(rules, new, new.root(), patterns.root(), &mut visit);
        differences.reach_old(&mut |level| rules.used_at(level).for_each(|index| is_used[index] = true));

        let user_rules_where = |is_wanted: Vec<bool>| {
            let wanted = rules
                .rules()
                .iter()
                .zip(is_wanted)
                .filter(|(rule, is_wanted)| *is_wanted && rule.source.is_none());
            wanted.map(|(rule, _)| Rc::clone(rule)).collect()
        };
        let is_unused = is_used.iter().map(|is_used| !is_used).collect();
        RuleUsage { unused: user_rules_where(is_unused), computed_and_set: user_rules_where(is_set) }
    }
}

/// The rules whose pattern matches nothing in either of the compared documents.
pub fn unused_rules(differences: &Differences) -> Vec<Rc<Rule>> {
    RuleUsage::new(differences, &differences.pairs.pair(PairId::MAIN).new).unused
}
