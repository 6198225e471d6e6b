//! Rules out pairs of set elements without comparing them.
//!
//! ```text
//! rules  ingress: [computed, set]
//! old    {"port": 80, "groups": ["b", "a"], "id": "r-1"}     rough form: port 80, groups a b, id r-1
//! new    {"port": "80", "groups": ["a", "c"]}                rough form: port 80, groups a c
//! ```
//!
//! `computed` needs both sides, so canonical forms cannot pair these elements, and each old one would be compared with
//! each new one. But no such keyword excuses the two values of `groups`, so this pair cannot match.
//!
//! A rough form errs only toward a match: it ignores types and order, and omits any member that a keyword could excuse.

use super::canonical::counting_members;
use crate::engine_keys::is_record;
use crate::normalize::{self, NormalValue};
use crate::rules::{EqualityWord, RuleState, Rules, Scope, Word, has_equality};
use json_diff::json::{Document, Float, NodeId, NodeKind, hash_bytes};
use json_diff::kinds::Dialect;
use json_diff::path_set::ReachedStep;
use json_diff::pulumi_value::Scalar;

/// The key and a hash of the value, for each member that only an equal one can match.
pub struct RoughForm(Vec<(String, u32)>);

impl RoughForm {
    /// `set` has the rules of the list, in which `element` is at `index`.
    pub fn new(
        rules: &Rules,
        set: &RuleState,
        dialect: Dialect,
        document: &Document,
        (index, element): (i64, NodeId),
    ) -> RoughForm {
        let is_plain = document.kind(element) == NodeKind::Map && document.marks_within(element).is_empty();
        let state = shared_state(rules, set, index).filter(|state| state.resolved.equalities().is_empty());
        let Some(state) = state.filter(|_| is_plain) else { return RoughForm(Vec::new()) };

        let members = counting_members(document, element, dialect).into_iter().filter_map(|member| {
            let key = document.text(member.key);
            let state = rules.below(&state, &ReachedStep::Key(&key));
            if is_record(&key) || may_be_excused(rules, &state) {
                return None;
            }
            Some((key, value_hash(rules, &state, document, member.value)?))
        });
        RoughForm(members.collect())
    }

    /// Whether a member that both have differs.
    pub fn contradicts(&self, other: &RoughForm) -> bool {
        let differs =
            |(key, value): &(String, u32)| other.0.iter().any(|each| each.1 != *value && each.0 == *key);
        self.0.iter().any(differs)
    }
}

/// The rules for a list element; `None` if an index or a selector may give it others than its partner.
fn shared_state(rules: &Rules, list: &RuleState, index: i64) -> Option<RuleState> {
    let shared = rules.below(list, &ReachedStep::Element(None, &|_, _| false));
    let widest = rules.below(list, &ReachedStep::Element(Some(index), &|_, _| true));
    (shared.level() == widest.level()).then_some(shared)
}

/// Whether a keyword could make two values match that are both set, and have different hashes.
fn may_be_excused(rules: &Rules, state: &RuleState) -> bool {
    let scope = state.resolved.scope.as_ref();
    scope.is_some_and(|(rule, _)| rule.words.iter().any(|term| excuses_edits(term.word)))
        || rules.have_below(state.level(), excuses_edits)
}

/// Whether a keyword can equate two non-empty values whose canonical forms differ.
fn excuses_edits(word: Word) -> bool {
    use EqualityWord::{Default, EmptyIsMissing, NullIsMissing, OneOrMany, Set};
    use Scope::{AllowExtra, BackendDefault, Computed, IgnoreKeys, Optional, Secret};

    match word {
        Word::Equality(Default | EmptyIsMissing | NullIsMissing | OneOrMany | Set)
        | Word::Scope(AllowExtra | BackendDefault | Computed | IgnoreKeys | Optional | Secret) => false,
        Word::Equality(equality) => !equality.is_canonical() || !equality.is_of_scalars(),
        word => matches!(word, Word::Scope(_)),
    }
}

/// Hashes a scalar, or a list of scalars in any order. `None` for any other value, and for an empty one.
fn value_hash(rules: &Rules, state: &RuleState, document: &Document, node: NodeId) -> Option<u32> {
    if document.kind(node) != NodeKind::List {
        return scalar_hash(state, document, node);
    }
    if document.len(node) == 0 {
        return None;
    }

    (0..).zip(document.elements(node)).try_fold(0, |sum: u32, (index, element)| {
        // An element's own scope can excuse that only one list has it.
        let state = shared_state(rules, state, index)?;
        if matches!(state.resolved.scope, Some((_, true))) {
            return None;
        }
        Some(sum.wrapping_add(scalar_hash(&state, document, element)?))
    })
}

/// A service may convert a type, and Pulumi rounds to a double, so `"3"`, `3` and `3.0` have one hash.
fn scalar_hash(state: &RuleState, document: &Document, node: NodeId) -> Option<u32> {
    let terms = state.resolved.equalities();
    if normalize::is_empty(document, node) || has_equality(terms, EqualityWord::OneOrMany) {
        return None;
    }

    let value = NormalValue::Scalar(Scalar::at(document, node)?);
    let NormalValue::Scalar(scalar) = normalize::canonical(terms, value).ok()? else { return None };
    if let Some(number) = scalar.numeric() {
        return Some(hash_bytes(number.rounded(Float::DOUBLE)?.normal().as_bytes()));
    }
    match scalar {
        Scalar::Boolean(value) => Some(hash_bytes(value.to_string().as_bytes())),
        Scalar::Text(content) if !content.is_empty() => Some(hash_bytes(&content)),
        _ => None,
    }
}
