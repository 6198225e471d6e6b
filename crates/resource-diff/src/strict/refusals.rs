//! Refuses a decision that probably rests on a mistake in valid rules.

use super::error::{DiffError, DiffInput};
use super::rule_set::EntryRules;
use crate::decide::{DecidedSites, SiteContext, SiteDecision};
use crate::kinds::{Action, Classification, OldIs, SettledBy};
use crate::mistakes::{forcing_paths, missing_reference_key, misspelled_costs, unused_rules};
use crate::rules::{ResolvedRules, Scope, Term};
use json_diff::diagnostic::{Code, Problem};
use json_diff::diff::{PairId, Side};

/// Finds a rule that hides a replacement, or that forces one because it does not fit its values.
pub fn rule_mistake(sites: &DecidedSites, rules: &EntryRules) -> Option<Problem> {
    hidden_replacement(sites, rules)
        .or_else(|| unreadable_reference(sites))
        .or_else(|| unordered_values(sites))
}

/// Refuses a replacement that is right for an edit but wrong for drift, if it could be either.
pub fn check_drift(sites: &DecidedSites) -> Result<(), DiffError> {
    let mut forcing = sites.contexts(SiteDecision::forces_replace);
    let Some((_, context)) = forcing.find(|(_, context)| may_be_drift(context)) else { return Ok(()) };

    let reason = "would force replacement, but its rules ignore drift, and a state cannot tell drift from an \
                  edit; pass the previous inputs, with oldIs: \"inputs\"";
    Err(error_at(&context, "drift-or-edit", reason))
}

/// A secret object is one difference, with the strongest cost of anything in it. Refuses if its content would
/// give another action, as when a password changes beside an unchanged, immutable user name.
pub fn check_secrets(sites: &DecidedSites) -> Result<(), DiffError> {
    let differences = &sites.differences;
    for (decision, site) in sites.site_decisions().filter(|(_, site)| !differences.is_plain(*site)) {
        let is_engine_key = decision.classification == Classification::Ignored(SettledBy::BuiltIn);
        let has_rules_inside =
            differences.rules().patterns().lead_inside(differences.rule_state(site.path).level());
        if is_engine_key || !has_rules_inside {
            continue;
        }

        let Some(inside) = differences.inside_secret(site) else { continue };
        let by_content = sites.decide_sites(&inside).iter().map(|inner| inner.effect.most).max();
        if by_content.unwrap_or(Action::NoOp) != decision.effect.most {
            let reason = "is a secret, so the rules for its parts cannot apply one by one; pass it unwrapped, or \
                          wrap only its strings";
            return Err(error_at(&sites.context(site), "rule-inside-secret", reason));
        }
    }
    Ok(())
}

/// Finds a misspelled rule for a key that is updated in place. A key that forces replacement anyway hides
/// none.
fn hidden_replacement(sites: &DecidedSites, rules: &EntryRules) -> Option<Problem> {
    let is_update = |decision: SiteDecision| decision.has_effect() && !decision.forces_replace();
    if !sites.decisions.iter().copied().any(is_update) {
        return None;
    }

    let unused = unused_rules(&sites.differences);
    if unused.is_empty() {
        return None;
    }
    misspelled_costs(sites, is_update, rules.spelling_index(), &unused, &|_| false).into_iter().next()
}

/// Finds a replacement that is forced in an object whose ID `ref` could not read.
fn unreadable_reference(sites: &DecidedSites) -> Option<Problem> {
    forcing_paths(sites).iter().find_map(|forcing| missing_reference_key(&sites.differences, forcing.path))
}

/// Finds a replacement that `increase-only` or `decrease-only` forces because it cannot order two values.
fn unordered_values(sites: &DecidedSites) -> Option<Problem> {
    let (_, context) = sites
        .contexts(SiteDecision::definitely_forces_replace)
        .find(|(_, context)| context.misses_a_number() && context.is_set_on_both_sides())?;
    let (_, rule) = context.resolved().cost.as_ref()?;

    let message = format!(
        "a value of `{}` is not a number, so any change would force replacement; add a keyword that reads it, \
         such as `quantity`, `duration` or `null-is-missing`",
        context.path()
    );
    Some(Problem::new(Code::NotANumber, message, rule.span))
}

/// Whether the rules allow this replacement only for an edit, although a state may also differ by drift.
fn may_be_drift(context: &SiteContext) -> bool {
    if context.old_is != OldIs::State {
        return false;
    }

    // A block that is added or removed is one difference, so the rule can be on a value inside it.
    let inner_effect = context.effect_inside(&|member| {
        let has_own_scope = matches!(member.scope, Some((_, true)));
        replaces_only_for_edits(member) || (has_own_scope && ignores_drift(member))
    });
    let own = context.resolved();
    replaces_only_for_edits(own) || ignores_drift(own) || inner_effect.most == Action::Replace
}

fn replaces_only_for_edits(resolved: &ResolvedRules) -> bool {
    let is_local_cost = |term: &Term| term.word.can_replace() && term.has("local");
    resolved.cost.as_ref().is_some_and(|(_, rule)| rule.words.iter().any(is_local_cost))
}

fn ignores_drift(resolved: &ResolvedRules) -> bool {
    resolved.scope(Scope::IgnoreRemote).is_some()
}

fn error_at(context: &SiteContext, code: &'static str, reason: &str) -> DiffError {
    let message = format!("`{}` {reason}", context.path());
    let old = context.differences.pairs.documents(PairId::MAIN).old;
    let span = old.span(context.differences.main_node(context.site, Side::Old));
    DiffError::new(code, message, DiffInput::Old).at(Some(span), old.source())
}
