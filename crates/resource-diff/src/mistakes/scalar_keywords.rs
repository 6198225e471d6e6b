//! Repairs a keyword for scalars that meets two lists or objects: `env: string` becomes `env.*: string`.

use super::forcing_paths::ForcingPath;
use super::repair::{Repair, ends_in_wildcard};
use crate::compare::Differences;
use crate::name_list::listed;
use crate::normalize::NormalValue;
use crate::rules::{EqualityWord, Rule, STEPS, Term};
use json_diff::diagnostic::{Code, Problem};
use json_diff::diff::{DiffSite, PathId, Side};
use json_diff::kinds::ChangeKind;
use json_diff::path::{Path, Step};
use std::rc::Rc;

/// A rule whose keywords stop short of some forcing differences.
struct Misfit<'r> {
    rule: &'r Rc<Rule>,
    /// The first list or object that it meets.
    container: PathId,
    /// The depths of those differences.
    depths: Vec<usize>,
}

/// Returns at most one repair for each rule.
pub fn scalar_keyword_repairs(differences: &Differences, forcing: &[ForcingPath]) -> Vec<Repair> {
    let mut misfits: Vec<Misfit> = Vec::new();
    for ForcingPath { path, depths } in forcing {
        let Some(rule) = &differences.rule_state(*path).resolved.equality else { continue };
        if !rule.equalities.iter().any(|term| is_for_members(rule, term))
            || rule.equalities.iter().any(expects_container)
            || !has_two_containers(differences, *path)
        {
            continue;
        }

        match misfits.iter_mut().find(|misfit| Rc::ptr_eq(misfit.rule, rule)) {
            Some(misfit) => misfit.depths.extend(depths),
            None => misfits.push(Misfit { rule, container: *path, depths: depths.clone() }),
        }
    }

    misfits.iter().map(|misfit| repair(differences, misfit)).collect()
}

/// Whether a keyword was probably meant for the members of a list or object. Under a wildcard, only a type
/// conversion counts: a nested change of case may well be a real edit.
fn is_for_members(rule: &Rule, term: &Term) -> bool {
    let Some(word) = term.word.equality() else { return false };
    if !ends_in_wildcard(rule) {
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

/// Applies the keywords at each depth that has a forcing difference.
fn repair(differences: &Differences, Misfit { rule, container, depths }: &Misfit) -> Repair {
    // A secret is one difference, whose depth is the rule's own. Its members are one level deeper.
    let shallowest = rule.pattern.0.len() + 1;
    let is_needed = |wanted: &usize| depths.iter().any(|depth| shallowest.max(*depth) == *wanted);
    let patterns: Vec<Path> =
        (shallowest..=STEPS).filter(is_needed).map(|depth| members_of(&rule.pattern, depth)).collect();
    let words: Vec<Term> =
        rule.equalities.iter().filter(|term| is_for_members(rule, term)).cloned().collect();

    let message = format!(
        "{} cannot apply inside `{}`, so an equivalent value there would force replacement; add a rule for \
         the members, {}",
        quoted(&words),
        differences.paths.path(&differences.pairs, *container).with_any_element(),
        quoted(&patterns)
    );
    let problem = Problem::new(Code::WordForElements, message, rule.span);
    Repair { problem, patterns, words, overrides: false }
}

fn quoted(items: &[impl ToString]) -> String {
    let texts: Vec<String> = items.iter().map(ToString::to_string).collect();
    listed(texts.iter().map(String::as_str), " and ")
}

/// Extends a pattern with wildcards.
fn members_of(pattern: &Path, depth: usize) -> Path {
    let mut members = pattern.clone();
    members.0.resize(depth, Step::Any);
    members
}
