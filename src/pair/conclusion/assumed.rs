//! Finds the keys that count as mutable only because the user has called other keys mutable.
//!
//! With the rule `days: mutable` alone, `{"fifo": "true", "days": 4}` and `{"fifo": true, "days": 7}` give an
//! update, which rests on `fifo` too. Rules with a key that forces replacement are taken to list all of them.

use super::difference::PairDifference;
use super::differences::PairDifferences;
use crate::read::excerpt::Excerpt;
use crate::schema::{Conclusion, KeyReason, KeyReasonKind, PredictedVerdict};
use resource_diff::rules::Cost;

pub fn assumed_mutable(differences: &PairDifferences, conclusion: &Conclusion) -> Vec<KeyReason> {
    if !has_only_mutable_rules(differences) || !predicts_update(conclusion) {
        return Vec::new();
    }

    let assumed = differences.all.iter().filter(|each| is_unclassified(each, differences));
    assumed.map(|each| KeyReason::at(&each.assessed.path, KeyReasonKind::AssumedMutable)).collect()
}

/// Whether the user's rules decide the verdict, although none of them can force replacement.
fn has_only_mutable_rules(differences: &PairDifferences) -> bool {
    let has_response =
        differences.resource.happens.is_some() || differences.excerpt().is_some_and(Excerpt::is_accepted);
    if has_response || !differences.knows_costs {
        return false;
    }

    match differences.pair {
        Some(pair) => !pair.has_rules_from(Cost::LOWEST_FORCING),
        None => !differences.reviewed.decision().has_rules_from(Cost::LOWEST_FORCING),
    }
}

fn predicts_update(Conclusion { expected, normalized, open, .. }: &Conclusion) -> bool {
    let without_open_keys = open.iter().flat_map(|open| [&open.expected, &open.normalized]);
    let mut all = [expected, normalized].into_iter().chain(without_open_keys);
    all.any(|each| matches!(each.verdict, PredictedVerdict::Update | PredictedVerdict::LikelyUpdate))
}

fn is_unclassified(difference: &PairDifference, differences: &PairDifferences) -> bool {
    let is_compared = difference.assessed.class.has_effect() && !difference.is_engine_key;
    let has_own_question = difference.is_open || difference.is_undecided || difference.is_unmatched;
    let has_fact = difference.forces_as_written || (differences.facts.is_some() && !difference.is_unlisted);
    let lacks_rule = difference.context.is_some_and(|context| !context.has_users_cost());

    is_compared && lacks_rule && !has_fact && !has_own_question
}
