//! Finds rules whose path has a typo, such as `regoin: immutable` beside a changed `region`.

use super::candidates::CandidateRules;
use super::changed_paths::changed_paths;
use super::search::SearchedSites;
use super::spelling_index::{SpellingIndex, are_similar};
use crate::decide::DecidedSites;
use crate::rules::{Rule, Rules};
use json_diff::diagnostic::{Code, Problem};
use json_diff::path::{Path, Step, unquoted_steps};
use std::rc::Rc;

/// Returns what a rule's pattern should be to match a path, if it has one kind of mistake in the step at a
/// depth. It is called only for the [`CandidateRules`] of that step.
pub type Correction<'c> = &'c dyn Fn(&Rule, &Path, usize) -> Option<Path>;

/// A rule, and the pattern that it was probably meant to have.
pub struct Misspelling<'r> {
    pub rule: &'r Rc<Rule>,
    pub meant: Path,
}

/// Warns of each of the `suspects` that would force replacement if its path were spelled correctly. One that
/// `may_match_elsewhere` has no typo.
pub fn misspelled_costs(
    sites: &DecidedSites,
    search: SearchedSites,
    index: &SpellingIndex,
    suspects: &[Rc<Rule>],
    may_match_elsewhere: &dyn Fn(&Rule) -> bool,
) -> Vec<Problem> {
    let correct = |rule: &Rule, path: &Path, depth: usize| {
        if may_match_elsewhere(rule) {
            return None;
        }
        without_typo(&rule.pattern, path, depth)
    };
    let found = misspelled_rules(sites, search, index, suspects, &correct);
    found.iter().map(cost_warning).collect()
}

/// Finds the `rules` that would match the path of a searched difference but for missing quotes, or for a mistake
/// that `correct_spelling` finds. `index` must have those rules, and may have more.
pub fn misspelled_rules<'r>(
    sites: &DecidedSites,
    search: SearchedSites,
    index: &SpellingIndex,
    rules: &'r [Rc<Rule>],
    correct_spelling: Correction,
) -> Vec<Misspelling<'r>> {
    let mut suspects = index.select(rules);
    let Some(longest) = suspects.iter().flatten().map(|rule| rule.pattern.0.len()).max() else {
        return Vec::new();
    };
    // Search twice as deep as the pattern is long, because the rule may lack a `[*]` after each key.
    let max_depth = 2 * longest;

    let mut candidates = CandidateRules::new(index);
    let mut found = Vec::new();
    for paths in changed_paths(sites, search, max_depth) {
        let mut check = |path: &Path, depth: usize, positions: &[usize], correct: Correction| {
            for &position in positions {
                if let Some(rule) = suspects[position]
                    && let Some(meant) = correct(rule, path, depth)
                    && !names_cost(sites.differences.rules(), path, depth)
                {
                    suspects[position] = None;
                    found.push(Misspelling { rule, meant });
                }
            }
        };

        // Look for missing quotes in a path before its parents. A rule is reported only once, and the
        // longer path may show more keys that need quotes.
        for path in paths.iter().rev() {
            // A key without its quotes takes at least two steps of a pattern.
            for (depth, step) in path.0.iter().enumerate().take(longest.saturating_sub(1)) {
                for part in parts_of(step) {
                    let positions = index.similar_to(&part);
                    check(path, depth, &positions, &|rule, path, depth| {
                        with_quotes(&rule.pattern, path, depth)
                    });
                }
            }
        }
        for path in &paths {
            for (depth, step) in path.0.iter().enumerate() {
                check(path, depth, candidates.at(depth, step), correct_spelling);
            }
        }
    }
    found
}

/// Whether the cost rule of a path names its key at `depth`. That key is then a property of its own, however
/// similar.
fn names_cost(rules: &Rules, path: &Path, depth: usize) -> bool {
    let cost = rules.at(path).resolved.cost;
    cost.is_some_and(|(_, rule)| rule.pattern.0.get(depth) == path.0.get(depth))
}

fn cost_warning(Misspelling { rule, meant }: &Misspelling) -> Problem {
    let Rule { pattern, span, .. } = rule.as_ref();
    let message = format!("`{pattern}` forces replacement but matches nothing; did you mean `{meant}`?");
    let note = format!("If `{meant}` is a different property, give it a cost such as `mutable`.");
    Problem::new(Code::RuleMisspelled, message, *span).with_note(note)
}

/// The pattern that would match `path`, if `pattern` has a typo in the key at `depth`.
pub fn without_typo(pattern: &Path, path: &Path, depth: usize) -> Option<Path> {
    if !has_typo_at(pattern, path, depth) {
        return None;
    }

    let mut meant = pattern.clone();
    meant.0[depth] = path.0[depth].clone();
    Some(meant)
}

/// The steps that a key would be read as without its quotes, if they are several.
fn parts_of(step: &Step) -> Vec<Step> {
    let Step::Key(key) = step else { return Vec::new() };
    unquoted_steps(key).unwrap_or_default()
}

/// The pattern that would match `path`, if `pattern` lacks the quotes of the key at `depth`, and perhaps of
/// others. For example, `a.b.c` becomes `a["b.c"]`.
fn with_quotes(pattern: &Path, path: &Path, depth: usize) -> Option<Path> {
    let mut meant = Vec::new();
    let mut rest = &pattern.0[..];
    for (at, step) in path.0.iter().enumerate() {
        let Some(first) = rest.first() else { break };
        let mut lengths = (2..=parts_of(step).len().min(rest.len())).rev();
        let quoted = lengths.find_map(|length| Some((as_one_key(&rest[..length], step)?, length)));

        let (own, length) = match quoted {
            Some(quoted) => quoted,
            None if at != depth && first.covers(step) => (first.clone(), 1),
            None => return None,
        };
        meant.push(own);
        rest = &rest[length..];
    }

    (meant.len() > depth).then(|| Path([&meant, rest].concat()))
}

/// Joins steps into one quoted key, if that matches `key`. The steps of `b.*` become `["b.*"]`.
fn as_one_key(steps: &[Step], key: &Step) -> Option<Step> {
    if parts_of(key) == steps {
        return Some(key.clone());
    }

    let mut names = Vec::new();
    for step in steps {
        match step {
            Step::Key(name) => names.push(name.as_str()),
            Step::Any => names.push("*"),
            _ => return None,
        }
    }
    let glob = Step::KeyLike(names.join(".").split('*').map(str::to_owned).collect());
    glob.covers(key).then_some(glob)
}

/// Whether `pattern` would match `path` but for a typo in one key. Numbered keys, such as `ipv4` and `ipv6`,
/// are not typos.
fn has_typo_at(pattern: &Path, path: &Path, depth: usize) -> bool {
    let (Some(written @ Step::Key(a)), changed @ Step::Key(b)) = (pattern.0.get(depth), &path.0[depth])
    else {
        return false;
    };
    let unnumbered = |key: &str| key.replace(|character: char| character.is_ascii_digit(), "");
    pattern.0.iter().zip(&path.0).enumerate().all(|(at, (own, step))| at == depth || own.covers(step))
        && unnumbered(a) != unnumbered(b)
        && are_similar(written, changed)
}
