//! Decides a second time, for a tool that does not apply the user's normalizers.
//!
//! They then make no values equal, but still explain the other keywords. Those of provider facts apply as before.
//!
//! ```text
//! rules                            old     new     by the rules   as written
//! size: integer, immutable         "3"     3       no-op          replace
//! disk: quantity, increase-only    "9Gi"   "10Gi"  update         update, because `quantity` still orders the values
//! ```

use super::documents::Documents;
use super::plan_metadata::PlanMetadata;
use super::resource::{ResourceDecision, fact_source};
use super::three_way::ThreeWay;
use crate::schema::Verdict;
use json_diff::path::Path;
use resource_diff::compare::Differences;
use resource_diff::decide::SiteDecision;
use resource_diff::rules::{Rule, Rules};
use std::collections::BTreeMap;
use std::rc::Rc;

pub struct AsWritten {
    pub decision: ResourceDecision,
    pub verdict: Verdict,
}

impl AsWritten {
    /// `None` if it would repeat `by_rules`: the tool applies the rules, or no normalizer of the user meets a difference.
    pub fn new(
        documents: &Documents,
        by_rules: &ResourceDecision,
        three_way: Option<&ThreeWay>,
    ) -> Option<AsWritten> {
        let drift = three_way.and_then(|each| each.drift.as_deref());
        let mut decisions = drift.into_iter().chain([by_rules]);
        if by_rules.options.rules_applied
            || !decisions.any(|each| each.sites.differences.meet_users_normalizer())
        {
            return None;
        }

        let metadata = PlanMetadata { is_as_written: true, ..PlanMetadata::clone(&by_rules.plan_metadata) };
        let decision = ResourceDecision::new(
            documents,
            with_edited_strings_open(by_rules, drift),
            by_rules.options.clone(),
            Rc::new(metadata),
        );

        let verdict = decision.verdict_against(documents, three_way.map(|each| &each.remote));
        Some(AsWritten { decision, verdict })
    }
}

/// A string that is compared whole costs as much as any key inside it. A known tool can never apply the rule that opens it, so
/// every edit would then force replacement. If the content differs, that rule therefore counts like a provider fact.
fn with_edited_strings_open(by_rules: &ResourceDecision, drift: Option<&ResourceDecision>) -> Rc<Rules> {
    let rules = by_rules.sites.differences.rules();
    let Some(source) = fact_source(rules) else { return Rc::clone(rules) };

    let mut opening = BTreeMap::new();
    for decision in drift.into_iter().chain([by_rules]) {
        let differences @ Differences { paths, pairs, .. } = &decision.sites.differences;
        let edits = decision.sites.contexts(SiteDecision::has_effect);
        for (_, edit) in edits.filter(|(_, edit)| differences.is_in_text(edit.site.path)) {
            let string = pairs.pair(paths.pair_of(edit.site.path)).container;
            if let Some(rule) = &differences.rule_state(string).resolved.equality {
                opening.insert(paths.positional(pairs, string), rule);
            }
        }
    }

    let as_fact = |(path, rule): (Path, &Rc<Rule>)| {
        let exact = Rule::new(path, rule.equalities.clone(), rule.span);
        Rc::new(Rule { source: Some(Rc::clone(source)), ..exact })
    };
    Rc::new(rules.overridden_by(opening.into_iter().map(as_fact).collect()))
}
