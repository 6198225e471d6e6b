//! Tells whether the user has given a difference its cost. Without a rule that can force replacement, only that settles it.
//!
//! ```text
//! rules                                         settled                 open
//! tier: mutable                                 tier                    region
//! tags.*: mutable                               adding `tags` whole
//! disks: keyed(name), disks[*].name: mutable    adding a disk           the size of a disk
//! ```
//!
//! The exact question is whether the user has thought about this change, which no input shows. So this asks whether one of
//! their cost rules reaches every value in it. Taking a single `mutable` to mean that all other keys update in place would be
//! simpler, but would pass a gate on a key that nobody has classified. The price is false alarms: the verdict stays UPDATE
//! OR REPLACE until each changed key has a rule. An empty container has no value to test, so any cost rule below it settles it.

use super::resource::ResourceDecision;
use crate::schema::{Classification, SettledBy};
use json_diff::json::NodeKind;
use json_diff::kinds::ChangeKind;
use json_diff::path::{Path, Step};
use resource_diff::decide::{SiteContext, SiteDecision};
use resource_diff::engine_keys::is_engine_key;
use resource_diff::rules::{RuleState, Rules, Word};
use resource_diff::syntax::cursor::Cursor;

impl ResourceDecision {
    /// Whether the user's rules give every change a cost, or say which keys force replacement.
    pub fn is_settled_by_rules(&self) -> bool {
        self.has_forcing_rules() || (self.has_cost_rules() && !self.has_unmarked_change(true))
    }

    /// Whether the tool sees a change to which the user has given no cost. It sees through normalizers if it `applies_rules`.
    pub fn has_unmarked_change(&self, applies_rules: bool) -> bool {
        let mut differences = self.sites.contexts(SiteDecision::is_difference);
        differences.any(|(site, context)| is_seen(site.classification, applies_rules) && !is_marked(&context))
    }
}

/// Whether a difference of this class is a change for the tool.
pub fn is_seen(class: Classification, applies_rules: bool) -> bool {
    let is_normalized = class.is_same() && class != Classification::Same(SettledBy::BuiltIn);
    class.has_effect() || (is_normalized && !applies_rules)
}

/// Pulumi's own keys need no rule, because no provider compares them.
pub fn is_marked(context: &SiteContext) -> bool {
    if context.has_users_cost() || context.has_key(&is_engine_key) {
        return true;
    }

    let (rules, path) = (context.differences.rules(), context.path());
    let pattern = path.with_any_element();
    if let Some(Step::Match(keys)) = path.0.last()
        && context.site.kind != ChangeKind::Update
    {
        return keys.iter().all(|(key, _)| is_marked_path(rules, &pattern.join(Step::Key(key.clone()))));
    }
    context.sides().into_iter().flatten().all(|value| has_only_marked_values(rules, &pattern, value))
}

/// For a value that differs only in a live object.
pub fn is_marked_path(rules: &Rules, path: &Path) -> bool {
    has_users_cost(&rules.at(path)) || has_users_cost(&rules.at(&path.with_any_element()))
}

fn has_only_marked_values(rules: &Rules, path: &Path, value: Cursor) -> bool {
    let state = rules.at(path);
    if has_users_cost(&state) {
        return true;
    }
    if !state.leads_on() || !matches!(value.kind(), NodeKind::Map | NodeKind::List) {
        return false;
    }

    let members = value.members().map(|(key, member)| (Step::Key(key), member));
    let mut parts = members.chain(value.elements().map(|element| (Step::AnyElement, element))).peekable();
    if parts.peek().is_none() {
        return rules.have_below(state.level(), |word| matches!(word, Word::Cost(_)));
    }
    parts.all(|(step, part)| has_only_marked_values(rules, &path.join(step), part))
}

fn has_users_cost(state: &RuleState) -> bool {
    state.resolved.cost.is_some() && !state.resolved.has_fallback_cost()
}
