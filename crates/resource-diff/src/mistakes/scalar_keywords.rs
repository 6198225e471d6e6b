//! Repairs a keyword for scalars that meets two lists or objects: `env: string` becomes `env.*: string`.

use super::forcing_paths::ForcingPath;
use super::repair::Repair;
use crate::compare::Differences;
use crate::name_list::listed;
use crate::normalize::NormalValue;
use crate::rules::{EqualityWord, Rule, STEPS, Term};
use json_diff::diagnostic::{Code, Problem};
use json_diff::diff::{DiffSite, PathId, Side};
use json_diff::kinds::ChangeKind;
use json_diff::path::{Path, Step};
use std::rc::Rc;

/// Returns at most one repair for each rule.
pub fn scalar_keyword_repairs(differences: &Differences, forcing: &[ForcingPath]) -> Vec<Repair> {
    let mut misfits: Vec<(&Rc<Rule>, ForcingPath)> = Vec::new();
    for &here in forcing {
        let Some(rule) = &differences.rule_state(here.path).resolved.equality else { continue };
        if !rule.equalities.iter().any(|term| is_for_members(rule, term))
            || rule.equalities.iter().any(expects_container)
            || !has_two_containers(differences, here.path)
        {
            continue;
        }

        // A pattern can match many paths. Keep the one that needs the deepest repair.
        match misfits.iter_mut().find(|(other, _)| Rc::ptr_eq(other, rule)) {
            Some((_, kept)) if kept.deepest < here.deepest => *kept = here,
            Some(_) => {}
            None => misfits.push((rule, here)),
        }
    }

    misfits.into_iter().map(|(rule, here)| repair(differences, rule, here)).collect()
}

/// Whether a keyword was probably meant for the members of a list or object. A wildcard meets those on
/// purpose, so there only a type conversion counts: a nested change of case may well be a real edit.
fn is_for_members(rule: &Rule, term: &Term) -> bool {
    let Some(word) = term.word.equality() else { return false };
    if rule.pattern.0.last().is_some_and(Step::is_named) {
        return word.is_of_scalars();
    }
    matches!(word, EqualityWord::String | EqualityWord::Integer | EqualityWord::Boolean)
}

/// Whether a keyword converts between a scalar and a container, as `json` and `ref` do. The keywords beside
/// it are then meant for that scalar.
fn expects_container(term: &Term) -> bool {
    let only_matches_members =
        matches!(term.word.equality(), Some(EqualityWord::KeysCaseInsensitive | EqualityWord::DefaultBlock));
    term.opens() && !only_matches_members
}

fn has_two_containers(differences: &Differences, path: PathId) -> bool {
    let site = DiffSite { path, kind: ChangeKind::Update };
    let is_container =
        |side| matches!(differences.normal_value(site, side), Some((NormalValue::Container(..), _)));
    is_container(Side::Old) && is_container(Side::New)
}

/// Applies the keywords at each level down to the deepest forcing difference.
fn repair(differences: &Differences, rule: &Rule, here: ForcingPath) -> Repair {
    // A secret is one difference, whose depth is the rule's own. Its members are one level deeper.
    let first_depth = rule.pattern.0.len() + 1;
    let last_depth = here.deepest.min(STEPS).max(first_depth);
    let patterns = (first_depth..=last_depth).map(|depth| members_of(&rule.pattern, depth)).collect();
    let words: Vec<Term> =
        rule.equalities.iter().filter(|term| is_for_members(rule, term)).cloned().collect();

    let path = differences.paths.path(&differences.pairs, here.path).with_any_element();
    let names: Vec<String> = words.iter().map(Term::to_string).collect();
    let message = format!(
        "{} cannot apply inside `{path}`, so an equivalent value there would force replacement; add a \
         rule for the members, `{}`",
        listed(names.iter().map(String::as_str), ", "),
        members_of(&rule.pattern, last_depth)
    );
    let problem = Problem::new(Code::WordForElements, message, rule.span);
    Repair { problem, patterns, words, overrides: false }
}

/// Extends a pattern with wildcards.
fn members_of(pattern: &Path, depth: usize) -> Path {
    let mut members = pattern.clone();
    members.0.resize(depth, Step::Any);
    members
}
