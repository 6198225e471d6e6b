//! Determines whether scope rules exclude a difference.

use super::old_role::OldRole;
use crate::normalize::{self, NormalValue};
use crate::rules::{ResolvedRules, Rule, RuleState, Rules, Scope, Term, Word, equalities};
use json_diff::diff::{DiffSite, DocumentPairs, NodePair, PathTree, Side};
use json_diff::glob::matches_glob;
use json_diff::json::{Document, Member, NodeId, NodeKind};
use json_diff::kinds::ChangeKind;
use json_diff::path::{Literal, Step};
use json_diff::path_set::ReachedStep;
use json_diff::pulumi_value::{Scalar, content_hash, opened};

/// How a site is kept out of the comparison.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Exclusion {
    /// Counted but not shown: computed, and not set in the configuration.
    Counted,
    /// Shown as an ignored finding.
    Shown,
}

/// Whether scope keywords exclude a site.
#[inline]
pub fn exclusion(
    pairs: &DocumentPairs,
    paths: &PathTree,
    site: DiffSite,
    rules: &Rules,
    state: &RuleState,
    role: OldRole,
) -> Option<Exclusion> {
    let (rule, is_direct) = state.resolved.scope.as_ref()?;
    // A list that both sides set is compared whole, so an inherited `computed`, `write-only` or
    // `backend-default` excludes nothing inside its elements.
    let applies = || *is_direct || !is_in_list(pairs, paths, site, rule);

    let has_old = |test: &dyn Fn(&Document, NodeId) -> bool| {
        let document = pairs.documents(paths.pair_of(site.path)).old;
        paths.values(site.path).old.is_some_and(|node| test(document, node))
    };

    let mut exclusion = None;
    for term in rule.words.iter().filter(|term| role.honors(term)) {
        let Word::Scope(scope) = term.word else { continue };
        let is_only_old = site.kind == ChangeKind::Delete;
        let extra_key = || if is_only_old && !is_direct { paths.last_key(pairs, site.path) } else { None };

        match scope {
            Scope::Computed if is_only_old && applies() => return Some(Exclusion::Counted),
            Scope::Optional if stays_unset(pairs, paths, site, rules, state) => {
                return Some(Exclusion::Counted);
            }
            Scope::WriteOnly if site.kind == ChangeKind::Add && applies() => {
                exclusion = Some(Exclusion::Shown);
            }
            Scope::BackendDefault
                if is_only_old
                    && applies()
                    && has_old(&|document, node| is_default(&state.resolved, term, document, node)) =>
            {
                exclusion = Some(Exclusion::Shown);
            }
            Scope::Ignore | Scope::IgnoreLocal => exclusion = Some(Exclusion::Shown),
            Scope::AllowExtra if extra_key().is_some() => exclusion = Some(Exclusion::Shown),
            Scope::IgnoreKeys if extra_key().is_some_and(|key| matches_any(term, &key)) => {
                exclusion = Some(Exclusion::Shown);
            }
            Scope::IgnoreKeys
                if is_only_old
                    && paths.ends_with_key(site.path)
                    && has_old(&|document, node| holds_only_ignored_keys(term, document, node)) =>
            {
                exclusion = Some(Exclusion::Shown);
            }
            Scope::Asset if !is_direct && has_hash_beside(pairs, paths, site) => {
                exclusion = Some(Exclusion::Shown);
            }
            _ => {}
        }
    }
    exclusion
}

/// Whether a site is an element, or part of one, of a list at or below a rule's path.
fn is_in_list(pairs: &DocumentPairs, paths: &PathTree, site: DiffSite, rule: &Rule) -> bool {
    let is_key = |step: &Step| matches!(step, Step::Key(_));
    let mut steps = paths.path(pairs, site.path).0.into_iter().peekable();
    for wanted in &rule.pattern.0 {
        // Under `one-or-many`, the path of a single value lacks the index that the pattern has.
        let wants_element = matches!(wanted, Step::AnyElement | Step::Index(_) | Step::Match(_));
        steps.next_if(|step| !(wants_element && is_key(step)));
    }
    steps.any(|step| !is_key(&step))
}

/// Whether the new side omits a key or sets it to null, and omitting it keeps the old value.
fn stays_unset(
    pairs: &DocumentPairs,
    paths: &PathTree,
    site: DiffSite,
    rules: &Rules,
    state: &RuleState,
) -> bool {
    let documents = pairs.documents(paths.pair_of(site.path));
    let NodePair { old, new } = paths.values(site.path);
    paths.ends_with_key(site.path)
        && new.is_none_or(|new| documents.new.kind(new) == NodeKind::Null)
        && old.is_none_or(|old| is_kept_if_omitted(rules, state, documents.old, old))
}

fn is_kept_if_omitted(rules: &Rules, state: &RuleState, document: &Document, node: NodeId) -> bool {
    state.resolved.scope(Scope::Computed).is_some() || is_unset(rules, state, document, node)
}

/// Whether the keyword `optional` takes a value for unset.
pub fn is_unset(rules: &Rules, state: &RuleState, document: &Document, node: NodeId) -> bool {
    let Some(optional) = state.resolved.scope(Scope::Optional) else { return false };
    let is_kept = |Member { key, value }| {
        is_kept_if_omitted(rules, &rules.below(state, &ReachedStep::Key(&document.str(key))), document, value)
    };
    match document.kind(node) {
        NodeKind::Null => true,
        NodeKind::List => document.len(node) == 0,
        NodeKind::Map if optional.has("{}") => document.members(node).all(is_kept),
        _ => !optional.has("{}") && is_argument(own_words(&state.resolved), optional, document, node),
    }
}

/// Whether a member's own scope makes it no change that its block is added or removed. An inherited scope
/// excuses no member, since it did not excuse the block.
pub fn is_excused_member(
    resolved: &ResolvedRules,
    role: OldRole,
    kind: ChangeKind,
    document: &Document,
    node: NodeId,
) -> bool {
    let Some((rule, true)) = &resolved.scope else { return false };
    rule.words.iter().filter(|term| role.honors(term)).any(|term| match (term.word, kind) {
        (Word::Scope(Scope::Ignore | Scope::IgnoreLocal), ChangeKind::Add | ChangeKind::Delete)
        | (Word::Scope(Scope::WriteOnly), ChangeKind::Add)
        | (Word::Scope(Scope::Computed), ChangeKind::Delete) => true,
        (Word::Scope(Scope::BackendDefault), ChangeKind::Delete) => {
            is_default(resolved, term, document, node)
        }
        (Word::Scope(Scope::IgnoreKeys), ChangeKind::Delete) => holds_only_ignored_keys(term, document, node),
        _ => false,
    })
}

/// Whether `ignore-keys` says that a member of a removed block is the service's.
pub fn is_ignored_key(resolved: &ResolvedRules, role: OldRole, key: &str) -> bool {
    let is_inherited = matches!(resolved.scope, Some((_, false)));
    is_inherited
        && resolved
            .scope(Scope::IgnoreKeys)
            .is_some_and(|term| role.honors(term) && is_service_key(term, key))
}

/// Like `allow-extra`, a bare `*` also matches the user's keys, so it does not show who set one.
fn is_service_key(ignore_keys: &Term, key: &str) -> bool {
    matches_any(ignore_keys, key) && !matches_any(ignore_keys, "")
}

/// Whether a value is a map that exists only for the service's keys.
fn holds_only_ignored_keys(ignore_keys: &Term, document: &Document, node: NodeId) -> bool {
    let holds_only_those = |document: &Document, map| {
        document.kind(map) == NodeKind::Map
            && document.len(map) > 0
            && document.members(map).all(|member| is_service_key(ignore_keys, &document.str(member.key)))
    };
    opened(document, node, holds_only_those) == Some(true)
}

/// Whether `backend-default` accepts a value. Without arguments, it accepts any.
fn is_default(resolved: &ResolvedRules, term: &Term, document: &Document, node: NodeId) -> bool {
    is_backend_default(own_words(resolved), term, document, node)
}

/// The same, if `words` are the keywords of the term's rule. Pass none if the value only inherits that rule.
pub fn is_backend_default(words: &[Term], term: &Term, document: &Document, node: NodeId) -> bool {
    term.arguments.is_empty() || is_argument(words, term, document, node)
}

/// The keywords of the rule that gives a path its scope, unless the path inherits it.
fn own_words(resolved: &ResolvedRules) -> &[Term] {
    match &resolved.scope {
        Some((rule, true)) => &rule.words,
        _ => &[],
    }
}

/// Whether a value equals an argument of a scope keyword, as written or after the normalizers before that keyword.
fn is_argument(words: &[Term], term: &Term, document: &Document, node: NodeId) -> bool {
    let earlier = equalities(words.split(|word| word == term).next().unwrap_or_default());

    let is_one = |document: &Document, node| {
        let Some(value) = Scalar::at(document, node) else { return false };
        term.arguments.iter().map(Scalar::of).any(|argument| are_equal(&earlier, value.clone(), argument))
    };
    opened(document, node, is_one) == Some(true)
}

fn are_equal<'d>(terms: &[Term], value: Scalar<'d>, argument: Scalar<'d>) -> bool {
    value == argument
        || normalize::apply(terms, NormalValue::Scalar(value), NormalValue::Scalar(argument))
            .is_ok_and(|pair| pair.is_one_value())
}

/// Whether a key matches a glob argument, in which `*` matches any characters.
fn matches_any(term: &Term, key: &str) -> bool {
    term.arguments.iter().any(|argument| matches!(argument, Literal::Text(glob) if matches_glob(glob, key)))
}

/// Whether a site is a member of objects that both have a content hash, and is not the hash.
fn has_hash_beside(pairs: &DocumentPairs, paths: &PathTree, site: DiffSite) -> bool {
    const HASH: &str = "hash";
    let parent = paths.parent(site.path);
    let documents = pairs.documents(paths.pair_of(parent));
    let values = paths.values(parent);
    let has_hash = |side: Side, node: Option<_>| {
        node.is_some_and(|node| content_hash(documents.side(side), node).is_some())
    };
    paths.last_key(pairs, site.path).is_some_and(|key| key != HASH)
        && has_hash(Side::Old, values.old)
        && has_hash(Side::New, values.new)
}
