//! Detects mistakes in rules, independently of any input.

use super::ANY_TYPE;
use super::parse::{Rule, RuleTable};
use super::resolve::Rules;
use super::term::{Term, has_equality};
use super::word::{Cost, EqualityWord, Flag, Scope, Word};
use json_diff::diagnostic::{Code, Problem};
use json_diff::kinds::Severity;
use json_diff::path::Step;

/// A single lint check.
type Check = fn(&Rules, &Rule) -> Option<(Code, String)>;

const CHECKS: &[Check] = &[
    is_for_elements,
    never_matches,
    conflicts_with_parent,
    is_stable_input,
    deletes_first_in_vain,
    has_semver_before_prefix,
    is_hashed_and_compared,
    is_ignored_in_vain,
];

/// The warnings that mean that a rule does not do what it says. Stored files with such rules still open, so
/// they are not errors.
pub const REFUSED_WARNINGS: [Code; 4] =
    [Code::IgnoredCost, Code::WordForElements, Code::PathNotation, Code::WordOrder];

/// Whether nothing may act on a rule set with this problem: no tool, no generator and no gate.
pub fn is_refused(code: Code) -> bool {
    code.severity() == Severity::Error || REFUSED_WARNINGS.contains(&code)
}

/// Lints the rules of one type.
pub fn check(rules: &Rules) -> Vec<Problem> {
    let mut problems = Vec::new();
    for rule in rules.own() {
        for (code, message) in CHECKS.iter().filter_map(|check| check(rules, rule)) {
            problems.push(Problem::new(code, message, rule.span));
        }
    }
    problems
}

/// Lints the rules of every type.
pub fn check_set(set: &RuleTable) -> Vec<Problem> {
    let mut problems = Vec::new();
    for of_type in &set.types {
        let of_any = set.named(ANY_TYPE).filter(|any| any.name != of_type.name);
        let (rules, conflicts) = Rules::new([of_type].into_iter().chain(of_any));
        problems.extend(conflicts);
        problems.extend(check(&rules));
        problems.extend(of_type.rules.iter().filter_map(|rule| missing_reason(rule)));
    }
    problems
}

/// Warns about `ignore-local` without a reason. This concerns the rule file only, so comparisons do not repeat it.
fn missing_reason(rule: &Rule) -> Option<Problem> {
    let lacks_reason = |term: &Term| {
        term.word == Word::Scope(Scope::IgnoreLocal)
            && term.reason().is_none_or(|reason| reason.trim().is_empty())
    };
    rule.words.iter().any(lacks_reason).then(|| {
        let message = format!(
            "`{}` ignores configuration changes without a reason; write `ignore-local(\"reason\")`",
            rule.pattern
        );
        Problem::new(Code::RuleReason, message, rule.span)
    })
}

fn never_matches(_: &Rules, rule: &Rule) -> Option<(Code, String)> {
    let why = rule.pattern.0.iter().find_map(|step| match step {
        Step::Index(..0) => Some("list indexes cannot be negative"),
        Step::Match(members) if contradicts(members) => Some("a key cannot have two different values"),
        _ => None,
    })?;
    Some((Code::RuleNeverMatches, format!("`{}` can never match: {why}", rule.pattern)))
}

/// Reports a pattern that conflicts with the rule on its parent, such as `ports[0]` if `ports` is a `set`.
fn conflicts_with_parent(rules: &Rules, rule: &Rule) -> Option<(Code, String)> {
    if never_matches(rules, rule).is_some() {
        return None;
    }

    let patterns = rules.patterns();
    let mut level = patterns.root();
    for step in &rule.pattern.0 {
        let above = rules.equalities_at(&level);
        let has = |word| has_equality(above, word);
        let is_unordered = has(EqualityWord::Set) || has(EqualityWord::Keyed);
        let why = match step {
            Step::Key(_) if is_unordered => "it describes a list, so select elements with `[*]`",
            Step::Index(_) if is_unordered => "it makes the list unordered, so indexes do not apply",
            Step::Index(_) | Step::AnyElement | Step::Match(_) if has(EqualityWord::KeysCaseInsensitive) => {
                "it describes a map, so select keys with `.key` or `.*`"
            }
            _ => {
                level = patterns.next_step(&level, step);
                continue;
            }
        };

        let message = format!("`{}` cannot match because of the rule on its parent: {why}", rule.pattern);
        return Some((Code::RuleOtherKind, message));
    }
    None
}

/// Whether one key must have two values.
fn contradicts(members: &[(String, json_diff::path::Literal)]) -> bool {
    members.iter().any(|(key, value)| members.iter().any(|(other, is)| key == other && value != is))
}

fn is_for_elements(_: &Rules, rule: &Rule) -> Option<(Code, String)> {
    let of_list = rule.equalities.iter().find(|term| term.is_of_lists())?;
    let of_scalar = rule.equalities.iter().find(|term| term.is_of_scalars())?;
    let message = format!(
        "`{of_list}` describes a list, but `{of_scalar}` does not apply to list elements; move it to `{}[*]`",
        rule.pattern
    );
    Some((Code::WordForElements, message))
}

fn is_stable_input(rules: &Rules, rule: &Rule) -> Option<(Code, String)> {
    let is_output = || rules.at(&rule.pattern).resolved.scope(Scope::Computed).is_some();
    let message = || {
        format!("`{}` is `stable`, which applies only to computed properties; add `computed`", rule.pattern)
    };
    (rule.has(Word::Flag(Flag::Stable)) && !is_output()).then(|| (Code::StableIsInput, message()))
}

fn is_ignored_in_vain(rules: &Rules, rule: &Rule) -> Option<(Code, String)> {
    let is_ignored = || rules.at(&rule.pattern).resolved.scope(Scope::Ignore).is_some();
    // If this rule itself has `ignore`, warn only about a cost other than `mutable`. If another rule ignores
    // the path, warn about any cost or equality keyword.
    let is_own = rule.has(Word::Scope(Scope::Ignore));
    let counts = |term: &&Term| match term.word.cost() {
        Some(cost) => !is_own || cost != Cost::Mutable,
        None => !is_own && term.word.equality().is_some(),
    };
    let word = rule.words.iter().find(counts)?;
    let message = || {
        let remedy = if is_own { "remove `ignore`" } else { "add `optional` to its keywords" };
        format!(
            "`{}` is both `{word}` and ignored, so its changes have no effect; to compare it, {remedy}",
            rule.pattern
        )
    };
    is_ignored().then(|| (Code::IgnoredCost, message()))
}

fn deletes_first_in_vain(rules: &Rules, rule: &Rule) -> Option<(Code, String)> {
    let may_replace = || {
        let state = rules.at(&rule.pattern);
        Word::Cost(state.resolved.cost()).can_replace() || rules.have_below(state.level(), Word::can_replace)
    };
    let message = || {
        format!(
            "`{}` is `delete-first` but never forces replacement; add a keyword such as `immutable`",
            rule.pattern
        )
    };
    (rule.has(Word::Flag(Flag::DeleteFirst)) && !may_replace()).then(|| (Code::UniqueInVain, message()))
}

/// `semver` fills `8.0` up to `8.0.0`, which is no longer a prefix of `8.0.35`.
fn has_semver_before_prefix(_: &Rules, rule: &Rule) -> Option<(Code, String)> {
    let semver = rule.equalities.iter().position(|term| term.word == Word::Equality(EqualityWord::Semver))?;
    let message =
        || format!("`version-prefix` has no effect after `semver`; write it first for `{}`", rule.pattern);
    has_equality(&rule.equalities[semver..], EqualityWord::VersionPrefix)
        .then(|| (Code::WordOrder, message()))
}

fn is_hashed_and_compared(rules: &Rules, rule: &Rule) -> Option<(Code, String)> {
    let is_left_to_service = || rules.at(&rule.pattern).resolved.scope(Scope::IgnoreRemote).is_some();
    let message = || {
        format!(
            "`{}` is `hashed`, so the remote value never matches the stored hash; add `ignore-remote`",
            rule.pattern
        )
    };
    (rule.has(Word::Scope(Scope::Hashed)) && !is_left_to_service())
        .then(|| (Code::HashedIsCompared, message()))
}
