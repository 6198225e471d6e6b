//! Decides the action for one resource.

use super::error::{DiffError, DiffInput};
use super::refusals::{check_drift, check_secrets, rule_mistake};
use super::result::{Diff, DiffAction};
use super::rule_set::RuleSet;
use super::type_mismatches::type_mismatches;
use crate::compare::Differences;
use crate::decide::{ChangeEffect, DecidedSites, SiteDecision, sorted_names};
use crate::engine_keys::is_engine_key;
use crate::kinds::{Action, Classification, OldIs, Outcome, SettledBy};
use crate::rules::{Flag, Rules, Scope, Word};
use json_diff::diff::{DocumentPairs, DocumentRefs, ListMode, PairId, find};
use json_diff::json::{Document, Limits, ParseFailure};
use json_diff::kinds::{Dialect, ValueType};
use json_diff::path::Step;
use json_diff::pulumi_value;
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
/// - A replacement rests on a rule that does not fit its values, or that must tell drift from an edit.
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

pub fn decide(texts: [Vec<u8>; 2], rules: Rc<Rules>, old_is: OldIs) -> Result<DecidedSites, DiffError> {
    let [old, new] = pulumi_value::read_both_live(texts, Limits::default());
    let old = properties(old, DiffInput::Old)?;
    let new = properties(new, DiffInput::New)?;

    let (found, paths) = find(DocumentRefs { old: &old, new: &new }, Dialect::Json, ListMode::Positions);
    let pairs = DocumentPairs::new(old, new, Dialect::Json);
    let mut sites = DecidedSites::new(Differences::new(pairs, paths, rules, Rc::default()), old_is, None);
    sites.decide(&found.sites);
    ignore_engine_keys(&mut sites);
    Ok(sites)
}

fn properties(read: Result<Document, ParseFailure>, input: DiffInput) -> Result<Rc<Document>, DiffError> {
    let document = read.map_err(|failure| DiffError::unreadable(&failure, input))?;
    if pulumi_value::type_of(&document, document.root()) == ValueType::Map {
        return Ok(Rc::new(document));
    }

    let message = format!("{} must be an object with the properties of an existing resource", input.name());
    let span = document.span(document.root());
    Err(DiffError::new("not-an-object", message, input).at(Some(span), document.source()))
}

/// Ignores Pulumi's own top-level keys, unless a rule names them. Otherwise, `"*": "immutable"` would replace
/// every resource when its provider's code changes.
fn ignore_engine_keys(DecidedSites { differences, decisions, .. }: &mut DecidedSites) {
    let is_ignored = |key: &str| is_engine_key(key) && !names_property(differences.rules(), key);
    for (decision, difference) in decisions.iter_mut().zip(&differences.all) {
        let property = differences.paths.outermost(difference.site.path);
        if differences.paths.any_key(&differences.pairs, property, &is_ignored) {
            decision.classification = Classification::Ignored(SettledBy::BuiltIn);
            decision.effect = ChangeEffect::NONE;
        }
    }
}

fn names_property(rules: &Rules, key: &str) -> bool {
    rules.rules().iter().any(|rule| matches!(rule.pattern.0.first(), Some(Step::Key(name)) if name == key))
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
