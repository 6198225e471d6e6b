//! Repairs a `keyed` rule whose keys are absent or repeated, by adding `set`. Such elements are paired by
//! position, although the rule says that their order does not matter.

use super::forcing_paths::ForcingPath;
use super::repair::{Repair, ends_in_wildcard};
use crate::compare::{Differences, element_state, key_names, key_of};
use crate::normalize::{self, NormalValue};
use crate::rules::{EqualityWord, Rule, Term, Word};
use json_diff::diagnostic::{Code, Problem};
use json_diff::diff::{DiffSite, PathId, PathPart, Side};
use json_diff::json::{self, Document, NodeId, NodeKind};
use json_diff::kinds::{ChangeKind, ValueType};
use json_diff::pulumi_value::type_of;
use std::borrow::Cow;
use std::rc::Rc;

/// Returns at most one repair for each rule.
pub fn list_key_repairs(differences: &Differences, forcing: &[ForcingPath]) -> Vec<Repair> {
    let mut suspects: Vec<&Rc<Rule>> = Vec::new();
    for &ForcingPath { path, .. } in forcing {
        let Some(rule) = &differences.rule_state(path).resolved.equality else { continue };
        let Some(names) = key_names(&rule.equalities) else { continue };
        if ends_in_wildcard(rule) || suspects.iter().any(|other| Rc::ptr_eq(other, rule)) {
            continue;
        }

        let has_bad_keys = |side| has_absent_or_repeated_key(differences, path, side, &names);
        if has_bad_keys(Side::Old) || has_bad_keys(Side::New) {
            suspects.push(rule);
        }
    }

    // If an element that has its key forces replacement, the edit is real. `set` could pair that element with
    // another one, and so hide the edit.
    suspects.retain(|rule| !forcing.iter().any(|here| is_matched_by_key(differences, here.path, rule)));
    suspects.into_iter().map(|rule| repair(rule)).collect()
}

fn has_absent_or_repeated_key(differences: &Differences, path: PathId, side: Side, names: &[String]) -> bool {
    let Some((document, list)) = list_at(differences, path, side) else { return false };
    if document.elements(list).any(|element| lacks_key(&document, element, names)) {
        return true;
    }

    let rules = differences.rules();
    let key = |element| {
        let state = element_state(rules, differences.rule_state(path), None, &document, element);
        key_of(rules, &document, element, names, &state).map(Cow::Owned)
    };
    let keys: Vec<Cow<[u8]>> = document.elements(list).filter_map(key).collect();
    json::has_repeated(&keys)
}

/// The list at a path, which may be inside a secret or a string that its rule parses.
fn list_at(differences: &Differences, path: PathId, side: Side) -> Option<(Rc<Document>, NodeId)> {
    let (value, _) = differences.normal_value(DiffSite { path, kind: ChangeKind::Update }, side)?;
    match normalize::as_written(differences.equalities_of(path), value) {
        Ok(NormalValue::Container(document, node)) if document.kind(node) == NodeKind::List => {
            Some((document, node))
        }
        _ => None,
    }
}

/// An unknown or secret element may have its key, so it does not lack one.
fn lacks_key(document: &Document, element: NodeId, names: &[String]) -> bool {
    match type_of(document, element) {
        ValueType::Map => names.iter().all(|name| document.member(element, name).is_none()),
        ValueType::Unknown | ValueType::Secret => false,
        _ => true,
    }
}

/// Whether a path is an element that has its key on each side, in a list that `rule` could match by key.
fn is_matched_by_key(differences: &Differences, path: PathId, rule: &Rc<Rule>) -> bool {
    let paths = &differences.paths;
    if !matches!(paths.part(path), PathPart::Keyed { .. }) {
        return false;
    }

    // The rule is on the list as written, which is the parent of the normalized list.
    let normalized_list = paths.parent(path);
    let list_rule = &differences.rule_state(paths.parent(normalized_list)).resolved.equality;
    if !list_rule.as_ref().is_some_and(|other| Rc::ptr_eq(other, rule)) {
        return false;
    }

    let names = key_names(&rule.equalities).unwrap_or_default();
    let is_keyless = |side| {
        let document = differences.pair_at(path).side(side);
        paths.values(path).side(side).is_some_and(|element| lacks_key(document, element, &names))
    };
    !is_keyless(Side::Old) && !is_keyless(Side::New)
}

fn repair(rule: &Rule) -> Repair {
    let mut words = rule.equalities.clone();
    words.push(Term::new(Word::Equality(EqualityWord::Set), ""));

    let message = format!(
        "an element of `{}` lacks the key of `keyed` or repeats it, so the list's order would decide \
         the replacement; name keys that tell the elements apart, or use `set`",
        rule.pattern
    );
    let problem = Problem::new(Code::KeyNotUnique, message, rule.span);
    Repair { problem, patterns: vec![rule.pattern.clone()], words, overrides: true }
}
