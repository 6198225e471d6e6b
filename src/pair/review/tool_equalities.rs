//! Keeps a user's normalizer from displacing what the real tool does.
//!
//! Terraform converts `storage_encrypted = "true"` to `true`, so the provider facts have `boolean` for that key. A user's
//! normalizer for the same key overrides theirs. The values would then be equal only under the user's rule, or not at all, and
//! the verdict as written would be a replacement. Terraform reads no rules, so wherever the facts alone make two values equal,
//! their normalizer applies.

use crate::resource::{Documents, ResourceDecision};
use crate::schema::{Classification, Options, SettledBy};
use json_diff::json::Document;
use resource_diff::rules::{Rule, Rules};
use std::rc::Rc;

/// Returns the normalizers of the facts that the user's would displace, each for the exact path at which it is needed.
pub fn displaced_equalities(
    users_rules: &Rules,
    of_facts: &[Rc<Rule>],
    [old, new]: [Rc<Document>; 2],
    options: &Options,
) -> Vec<Rc<Rule>> {
    if !users_rules.have_equality() {
        return Vec::new();
    }

    let without_equalities = |rule: &Rc<Rule>| rule.keeping(&|term| term.word.equality().is_none());
    let as_written: Vec<Rc<Rule>> = users_rules.rules().iter().map(without_equalities).collect();
    let as_written = Rules::default().overridden_by(as_written).with_fallbacks(of_facts);
    let decision =
        ResourceDecision::new(&Documents::new(old, new), Rc::new(as_written), options.clone(), Rc::default());

    let settled =
        decision.sites.contexts(|site| site.classification == Classification::Same(SettledBy::Rule));
    let displaced = settled.filter_map(|(_, context)| {
        let (path, rule) = (context.path(), context.resolved().equality.as_ref()?);
        users_rules.at(&path).resolved.equality?;
        let exact = Rule::new(path, rule.equalities.clone(), rule.span);
        Some(Rc::new(Rule { source: rule.source.clone(), ..exact }))
    });
    displaced.collect()
}
