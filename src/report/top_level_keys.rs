//! Lists the top-level keys of two documents for the live page. They include unchanged values, so no report has them.

use super::redact::redact_fields;
use super::{Redact, ReviewedPair, ReviewedResource};
use crate::diff::decide::SiteDecision;
use crate::explain::{SecretTexts, may_have_state_secrets};
use indexmap::IndexSet;
use json_diff::diff::PathId;
use json_diff::json::NodeKind;
use json_diff::path::{Path, Step};
use json_diff::path_set::ReachedStep;
use json_diff::pulumi_value;
use serde::Serialize;

/// The most keys of each document.
const MAX_KEYS: usize = 500;
const MAX_VALUE_BYTES: usize = 120;

#[derive(Debug, Default, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct PairKeys {
    /// The type that the documents themselves state.
    stated_type: Option<String>,
    keys: Vec<TopLevelKey>,
}

#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
struct TopLevelKey {
    path: String,
    is_in_old: bool,
    is_in_new: bool,
    is_unchanged: bool,
    /// An unchanged scalar as JSON, unless it is masked or long.
    value: Option<String>,
    /// The cost keyword of the user's rule that applies.
    cost: Option<String>,
}

redact_fields! {
    PairKeys: stated_type keys;
    TopLevelKey: path is_in_old is_in_new is_unchanged value cost;
}

impl ReviewedPair {
    /// The keys after unwrapping, in document order.
    pub fn top_level_keys(&self) -> PairKeys {
        let reviewed = self.resource();
        let [old, new] = [&reviewed.documents.old, &reviewed.documents.new].map(|side| {
            if side.kind(side.root()) != NodeKind::Map || pulumi_value::is_special(side, side.root()) {
                return IndexSet::new();
            }
            side.members(side.root()).take(MAX_KEYS).map(|member| side.text(member.key)).collect()
        });
        let differing = reviewed.decision().contexts(SiteDecision::is_difference);
        let changed: IndexSet<String> = differing.map(|(_, context)| context.property()).collect();

        let describe = |name: &String| {
            let path = Path(vec![Step::Key(name.clone())]);
            let (is_in_old, is_in_new) = (old.contains(name), new.contains(name));
            // A difference without a property covers the whole document.
            let is_unchanged = is_in_old && is_in_new && !changed.contains(name) && !changed.contains("");
            let value = if is_unchanged { unmasked_value(&reviewed, &path) } else { None };
            TopLevelKey {
                path: path.to_string(),
                is_in_old,
                is_in_new,
                is_unchanged,
                value,
                cost: users_cost(&reviewed, name),
            }
        };
        let stated_type = self.aligned().stated.as_ref().map(|stated| stated.name.clone());
        PairKeys { stated_type, keys: new.union(&old).map(describe).collect() }
    }
}

fn unmasked_value(reviewed: &ReviewedResource, path: &Path) -> Option<String> {
    let (old, new) = (&reviewed.documents.old, &reviewed.documents.new);
    let node = path.find(new)?;
    let is_container = matches!(new.kind(node), NodeKind::List | NodeKind::Map);
    // Identical documents are not searched for sensitivity marks.
    let may_be_marked = reviewed.documents.identical && may_have_state_secrets(new);
    if is_container || may_be_marked || new.raw(node).len() > MAX_VALUE_BYTES {
        return None;
    }

    let rules = reviewed.decision().differences.rules();
    let is_masked =
        [old, new].iter().any(|side| reviewed.explained.masking.reason_at(rules, side, path).is_some());
    if is_masked || reviewed.credentials().are_in(new, node) {
        return None;
    }
    Some(new.raw(node).to_owned())
}

fn users_cost(reviewed: &ReviewedResource, key: &str) -> Option<String> {
    let differences = &reviewed.decision().differences;
    let state = differences.rules().below(differences.rule_state(PathId::ROOT), &ReachedStep::Key(key));
    let (_, rule) = state.resolved.cost.as_ref().filter(|(_, rule)| rule.source.is_none())?;
    rule.words.iter().find(|term| term.word.cost().is_some()).map(ToString::to_string)
}
