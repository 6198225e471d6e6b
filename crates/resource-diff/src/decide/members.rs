//! Finds the cost that the rules for nested paths add to a value that changes as a whole.
//!
//! ```text
//! rules  disk.kind: immutable, disk.id: [computed, immutable], disk.size: increase-only
//!
//! {"disk": {"kind": "ssd"}}  is removed   replace
//! {"disk": {"id": "d-1"}}    is removed   nothing: omitting a computed key is no change
//! {"disk": {"size": 10}}     is added     nothing: setting a number increases it
//! {"disk": {"size": 10}}     is unknown   replace: every value in the block may change
//! ```
//!
//! Only the values in the documents count, so an unknown block is not assumed to gain an immutable key. Before
//! Pulumi deletes a resource to replace it, it makes each dependent's whole input unknown, and deletes those
//! that answer with a replacement.

use super::change_effect::ChangeEffect;
use super::keyed_elements::KeyedElement;
use super::normalized_cost::{Amount, equals_missing, goes_allowed_way};
use crate::compare::{
    Differences, OldRole, is_excused_member, is_ignored_key, is_unset, single_state, unwrapped,
};
use crate::engine_keys::is_record;
use crate::kinds::Action;
use crate::normalize::{self, NormalValue};
use crate::rules::{Cost, EqualityWord, MutableReach, ResolvedRules, RuleState, Rules, Term, has_equality};
use json_diff::diff::{DiffSite, Side};
use json_diff::json::{Document, Member, NodeId, NodeKind};
use json_diff::kinds::{ChangeKind, Dialect};
use json_diff::path_set::{ReachedStep, has_member};
use json_diff::pulumi_value::{self, Scalar};
use std::rc::Rc;

#[derive(Clone, Copy)]
pub struct MemberCosts<'a> {
    rules: &'a Rules,
    is_counted: &'a dyn Fn(&ResolvedRules) -> bool,
    /// What happens to each member. It is an update if neither side is empty, as with two secrets.
    kind: ChangeKind,
    /// Whether such an update has a value that may set any member, such as an unknown. A member then counts as
    /// changed even if the other side has it at its default.
    has_opaque: bool,
    /// The keyed element that comes or goes with these members.
    element: Option<KeyedElement<'a>>,
    dialect: Dialect,
    role: OldRole,
}

impl MemberCosts<'_> {
    pub fn of_site(
        differences: &Differences,
        site: DiffSite,
        is_counted: &dyn Fn(&ResolvedRules) -> bool,
    ) -> ChangeEffect {
        let is_blank = |side| {
            differences.normal_value(site, side).is_some_and(|(value, _)| normalize::is_empty_value(&value))
        };
        let kind = match [Side::Old, Side::New].map(is_blank) {
            [true, _] => ChangeKind::Add,
            [_, true] => ChangeKind::Delete,
            _ => ChangeKind::Update,
        };

        let (pair, values) = (differences.pair_at(site.path), differences.paths.values(site.path));
        let sides = [(&pair.old, values.old), (&pair.new, values.new)];
        let sides = sides.into_iter().filter_map(|(document, node)| Some((document, node?)));
        let has_opaque = kind == ChangeKind::Update
            && sides.clone().any(|(document, node)| pulumi_value::has_opaque(document, node));

        // If the user calls an added or removed block itself mutable, that outranks the fallbacks for its members.
        let state = differences.rule_state(site.path);
        let is_waived = |member: &ResolvedRules| {
            let path = || differences.paths.path(&differences.pairs, site.path);
            kind != ChangeKind::Update
                && member.has_fallback_cost()
                && state.resolved.mutable_reach(&path()) == Some(MutableReach::Named)
        };
        let is_counted = &|member: &ResolvedRules| is_counted(member) && !is_waived(member);

        let (rules, role) = (differences.rules(), differences.old_role().for_members());
        let costs =
            MemberCosts { rules, is_counted, kind, has_opaque, element: None, dialect: pair.dialect, role };
        sides.fold(ChangeEffect::NONE, |effect, (document, node)| {
            effect.and(costs.inside(document, node, state))
        })
    }

    /// The cost of the members of a value, also in a secret or a parsed string.
    fn inside(self, document: &Rc<Document>, node: NodeId, state: &RuleState) -> ChangeEffect {
        if !self.rules.patterns().lead_inside(state.level()) {
            return ChangeEffect::NONE;
        }
        let Some((document, node, is_secret)) = unwrapped(document, node) else { return ChangeEffect::NONE };

        // An edited secret string stays closed. Otherwise, a new password would count as a new user name too.
        let is_closed = is_secret && self.kind == ChangeKind::Update;
        if !is_closed && let Some((parsed, root)) = parsed(state.resolved.equalities(), &document, node) {
            return MemberCosts { dialect: Dialect::Json, ..self }.of_content(&parsed, root, state);
        }
        self.of_content(&document, node, state)
    }

    fn of_content(self, document: &Rc<Document>, node: NodeId, state: &RuleState) -> ChangeEffect {
        let is_single = has_equality(state.resolved.equalities(), EqualityWord::OneOrMany)
            && document.kind(node) != NodeKind::List
            && !normalize::is_empty(document, node);
        if is_single && let Some(element) = single_state(self.rules, state, &[(Rc::clone(document), node)]) {
            return self.of_element(document, node, &element, state);
        }

        let mut effect = ChangeEffect::NONE;
        if document.kind(node) == NodeKind::List {
            for (index, element) in (0..).zip(document.elements(node)) {
                let has = |key: &str, wanted: &_| has_member(document, element, key, wanted);
                let below = self.rules.below(state, &ReachedStep::Element(Some(index), &has));
                effect = effect.and(self.of_element(document, element, &below, state));
            }
        } else if document.kind(node) == NodeKind::Map {
            let comes_or_goes = self.kind != ChangeKind::Update;
            let element = KeyedElement::entered(self.rules, state, self.element).filter(|_| comes_or_goes);
            for member in document.members(node) {
                effect = effect.and(MemberCosts { element, ..self }.of_member(document, member, state));
            }
        }
        effect
    }

    fn of_element(
        self,
        document: &Rc<Document>,
        node: NodeId,
        state: &RuleState,
        list: &RuleState,
    ) -> ChangeEffect {
        if is_excused_member(&state.resolved, self.role, self.kind, document, node) {
            return ChangeEffect::NONE;
        }
        self.inside(document, node, state).and(self.own_cost(document, node, state, list))
    }

    fn of_member(
        self,
        document: &Rc<Document>,
        Member { key, value }: Member,
        block: &RuleState,
    ) -> ChangeEffect {
        let key = document.str(key);
        let state = self.rules.below(block, &ReachedStep::Key(&key));
        if !state.leads_on()
            || is_excused_member(&state.resolved, self.role, self.kind, document, value)
            || self.is_absent(document, &key, value, &state)
        {
            return ChangeEffect::NONE;
        }

        if !is_unset(self.rules, &state, document, value) {
            return self.inside(document, value, &state).and(self.own_cost(document, value, &state, block));
        }
        // An object that `optional` takes for unset may still set a computed member.
        if self.kind == ChangeKind::Delete {
            ChangeEffect::NONE
        } else {
            self.inside(document, value, &state)
        }
    }

    /// Whether an object with this member equals one without it.
    fn is_absent(self, document: &Document, key: &str, value: NodeId, state: &RuleState) -> bool {
        let is_dropped =
            self.dialect == Dialect::Pulumi && (document.kind(value) == NodeKind::Null || is_record(key));
        let is_absent = match self.kind {
            ChangeKind::Add => is_dropped,
            ChangeKind::Delete => is_dropped || is_ignored_key(&state.resolved, self.role, key),
            _ => false,
        };
        is_absent || (!self.has_opaque && equals_missing(state.resolved.equalities(), document, value))
    }

    /// The cost that a rule gives this very value. An inherited one is counted where it is written.
    fn own_cost(
        self,
        document: &Document,
        node: NodeId,
        state: &RuleState,
        parent: &RuleState,
    ) -> ChangeEffect {
        let resolved = &state.resolved;
        if resolved.inherits_cost(&parent.resolved) || !(self.is_counted)(resolved) {
            return ChangeEffect::NONE;
        }
        if !self.replaces(resolved.cost(), resolved.equalities(), document, node) {
            return ChangeEffect { changes_id: resolved.cost() == Cost::ChangesId, ..ChangeEffect::NONE };
        }

        // The replacement is certain only if the value is readable and known.
        let is_certain = pulumi_value::opened(document, node, pulumi_value::is_unknown) == Some(false);
        let least = if is_certain { Action::Replace } else { Action::NoOp };
        let effect = ChangeEffect { least, most: Action::Replace, ..ChangeEffect::NONE }.with_flags(resolved);
        match (self.element, &resolved.cost) {
            (Some(element), Some((_, rule))) => element.member_effect(self.rules, rule, effect),
            _ => effect,
        }
    }

    /// Whether a member forces replacement under its own cost.
    fn replaces(self, cost: Cost, terms: &[Term], document: &Document, node: NodeId) -> bool {
        if !cost.has_direction() {
            return cost == Cost::Immutable;
        }

        let [missing, present] = [None, Some(node)].map(|node| Amount::of(terms, document, node));
        match self.kind {
            ChangeKind::Add if missing.is_ordered() => !goes_allowed_way(cost, &[missing, present]),
            ChangeKind::Delete if missing.is_ordered() => !goes_allowed_way(cost, &[present, missing]),
            ChangeKind::Add => cost == Cost::DecreaseOnly,
            ChangeKind::Delete => cost == Cost::IncreaseOnly,
            _ => true,
        }
    }
}

/// The list or object in a string, if the keywords parse it.
fn parsed(terms: &[Term], document: &Document, node: NodeId) -> Option<(Rc<Document>, NodeId)> {
    if terms.is_empty() || document.kind(node) != NodeKind::String {
        return None;
    }
    match normalize::as_written(terms, NormalValue::Scalar(Scalar::at(document, node)?)) {
        Ok(NormalValue::Container(document, root)) => Some((document, root)),
        _ => None,
    }
}
