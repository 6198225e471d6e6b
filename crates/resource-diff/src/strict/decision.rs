//! Decides the action for one resource.

use super::comparison::decide;
use super::error::DiffError;
use super::mistaken_rules::mistake_behind_replacement;
use super::refusals::{check_drift, check_secrets, rule_mistake};
use super::result::{Diff, DiffAction};
use super::rule_set::RuleSet;
use super::type_mismatches::type_mismatches;
use crate::decide::{DecidedSites, SiteDecision, sorted_names};
use crate::kinds::{Action, OldIs, Outcome};
use crate::rules::{Flag, Scope, Word};
use json_diff::diff::PairId;
use json_diff::json::Document;
use json_diff::path::Step;
use std::rc::Rc;

/// Describes the two documents.
#[derive(Clone, Copy, Debug)]
pub struct DiffOptions<'a> {
    /// Selects the rules. Required if they name a type.
    pub resource_type: Option<&'a str>,
    /// For a state, the top-level keys that only the old document has are ignored. For inputs, they count as
    /// removed.
    pub old_is: OldIs,
}

/// Decides what an existing resource needs, from its old and new properties as JSON objects. Unknown values
/// and secrets have Pulumi's encoding.
///
/// # Errors
/// - A document is not a JSON object, or exceeds a limit.
/// - The rules name types, but not this one.
/// - A rule that forces replacement misses a changed key by a typo.
/// - A replacement rests on a rule that is misspelled, does not fit its values, or must tell drift from an
///   edit.
/// - A secret object gives another action than its content would.
pub fn diff(
    old: impl Into<Vec<u8>>,
    new: impl Into<Vec<u8>>,
    rules: &RuleSet,
    options: DiffOptions,
) -> Result<Diff, DiffError> {
    let compiled = rules.of_type(options.resource_type)?;
    let sites = decide([old.into(), new.into()], Rc::clone(&compiled.rules), options.old_is)?;
    if let Some(mistake) = rule_mistake(&sites, &compiled) {
        return Err(rules.error(&mistake));
    }
    check_drift(&sites)?;
    check_secrets(&sites)?;
    if let Some(mistake) = mistake_behind_replacement(&sites, &compiled, options.old_is) {
        return Err(rules.error(&mistake));
    }

    let Outcome { action, at_least, replaces, .. } = sites.combined_outcome().outcome();
    Ok(Diff {
        action: diff_action(action),
        at_least: diff_action(at_least),
        changes: action != Action::NoOp,
        changed_keys: sites.properties(SiteDecision::has_effect),
        replaces,
        delete_before_replace: sites.replaces_unique(&|_| true),
        stables: stables(&sites),
        type_mismatches: type_mismatches(&sites),
    })
}

/// Includes the stable outputs that neither document has. A caller that compares inputs would otherwise treat
/// the ID as unknown.
fn stables(sites: &DecidedSites) -> Vec<String> {
    let documents = sites.differences.pairs.documents(PairId::MAIN);
    let rules = sites.differences.rules();
    let [mut stables, _] = sites.flagged(documents, Flag::Stable);

    for rule in rules.rules().iter().filter(|rule| rule.has(Word::Flag(Flag::Stable))) {
        let [Step::Key(key)] = rule.pattern.0.as_slice() else { continue };
        let resolved = rules.at(&rule.pattern).resolved;
        let is_stable_output = resolved.has_flag(Flag::Stable) && resolved.scope(Scope::Computed).is_some();
        let lacks_key = |document: &Document| document.member(document.root(), key).is_none();
        if is_stable_output && lacks_key(documents.old) && lacks_key(documents.new) {
            stables.push(key.clone());
        }
    }
    sorted_names(stables)
}

fn diff_action(action: Action) -> DiffAction {
    match action {
        Action::NoOp => DiffAction::NoOp,
        Action::Update => DiffAction::Update,
        Action::Replace => DiffAction::Replace,
        _ => unreachable!("a difference costs an update or a replacement"),
    }
}
