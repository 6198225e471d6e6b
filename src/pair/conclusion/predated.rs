//! Finds the keys that a provider may have added after it wrote the state in Old.
//!
//! The rule `default` settles such a key, but only if the existing resources have that value. So it is no
//! suggested rule, which could be accepted in bulk and would change the normalized outcome.

use super::difference::PairDifference;
use super::differences::PairDifferences;
use super::one_sided::old_holds_inputs;
use crate::model::ATTRIBUTES;
use crate::providers::quirks::fold_name;
use crate::schema::{Classification, KeyReason, KeyReasonKind, OldIs};
use crate::secrets::Masking;
use json_diff::json::NodeKind;
use json_diff::path::Step;
use resource_diff::rules::{EqualityWord, STEPS, has_equality};
use resource_diff::syntax::cursor::Cursor;

/// If Old lacks more keys, it is more likely a response that omits them.
const MAX_KEYS: usize = 3;

/// A longer value is no setting with a default.
const MAX_VALUE_LENGTH: usize = 60;

/// These folded names end like an access policy, but select a mode.
const MODES: [&str; 4] = ["cleanuppolicy", "compactionpolicy", "evictionpolicy", "restartpolicy"];

pub fn predated_keys(differences: &PairDifferences) -> Vec<KeyReason> {
    // Rules do not change what a known tool does.
    let reviewed = differences.reviewed;
    if differences.facts.is_some()
        || reviewed.has_three_sides()
        || differences.pair.is_some_and(old_holds_inputs)
    {
        return Vec::new();
    }

    let is_old_state = reviewed.decision().options.old_is == Some(OldIs::State);
    let keys = differences.all.iter().filter(|each| {
        (each.forces_as_written || (is_old_state && !differences.knows_costs))
            && is_first_setting(each, &reviewed.explained.masking)
            && !each.assessed.path.keys().any(may_concern_security)
    });

    let reasons: Vec<_> =
        keys.map(|each| KeyReason::at(&each.assessed.path, KeyReasonKind::PredatedKey)).collect();
    if reasons.len() > MAX_KEYS { Vec::new() } else { reasons }
}

/// Whether a key outside any list gets its first value, which is a visible scalar, and no rule accounts for that.
fn is_first_setting(difference: &PairDifference, masking: &Masking) -> bool {
    let (Some(context), [old, Some(new)]) = (&difference.context, difference.values()) else { return false };
    let (path, rules) = (&difference.assessed.path, context.resolved());

    let is_first = old.is_none_or(|old| old.kind() == NodeKind::Null);
    let can_take_rule = path.0.len() <= STEPS
        && path.0.iter().all(|step| matches!(step, Step::Key(_)))
        && !path.has_hidden_parent()
        && !context.differences.is_in_text(context.site.path);
    let is_unexplained = difference.assessed.class == Classification::Different
        && !difference.is_engine_key
        && !difference.has_suggested_rule()
        && !has_equality(rules.equalities(), EqualityWord::Default);

    is_first
        && can_take_rule
        && is_unexplained
        && is_short_scalar(new)
        && masking.reason(context).is_none()
        && !masking.is_of_secret(context)
}

fn is_short_scalar(value: Cursor) -> bool {
    value.written().is_some_and(|text| text.len() <= MAX_VALUE_LENGTH && !text.contains(['{', '[']))
}

fn may_concern_security(key: &str) -> bool {
    ATTRIBUTES.may_concern_security(key) && !MODES.contains(&fold_name(key).as_str())
}
