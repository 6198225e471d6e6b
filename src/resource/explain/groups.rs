//! Groups the differences in a list or map that share one cause, such as reordering.
//!
//! The findings of a reordered list stay positional, because engines and rule paths use positions.

use super::alignment::{ListAlignment, list_alignment};
use super::differences_below::DifferencesBelow;
use super::explainer::Explainer;
use super::explanation::{
    Alignment, Explanation, GroupExplanation, NestedDiff, RuleSuggestion, SiteExplanation,
};
use super::suggest::arguments::names_as_written;
use super::suggest::retyped_set::{SET_CONDITION, referenced_set};
use super::suggest::trial::{FoundSuggestion, TriedWords};
use crate::schema::{Cause, Grade};
use json_diff::diff::{DiffSite, DocumentPair, DocumentRefs, PathId};
use json_diff::json;
use json_diff::kinds::ChangeKind;
use json_diff::pulumi_value::Equality;
use json_diff::sort::Order;
use resource_diff::compare::{Differences, compare};
use resource_diff::decide::SiteContext;
use resource_diff::normalize;
use resource_diff::rules::{EqualityWord, Term, Word};
use std::borrow::Cow;

impl Explainer<'_> {
    /// Groups differences. If groups nest, the outermost wins. `used` are the keywords that opened the compared
    /// value.
    pub fn group_sites(&mut self, differences: &Differences, used: &[Term], explanation: &mut Explanation) {
        let below = DifferencesBelow::new(differences, |index| self.is_real(differences, index));
        let mut is_grouped = vec![false; differences.paths.count()];

        for path in differences.paths.since(0) {
            let members = below.members(path);
            if members.is_empty() {
                continue;
            }
            is_grouped[path.index()] = is_grouped[differences.paths.parent(path).index()];

            let is_shifted = differences.shifts.binary_search(&path).is_ok();
            // A shifted list's elements are already matched, so a group would only add the suggestion to
            // ignore the removed ones. Do not group such a list if it also gains elements.
            let is_ungroupable = if is_shifted { below.has_addition(path) } else { members.len() < 2 };
            if is_ungroupable || is_grouped[path.index()] || !differences.are_containers(path) {
                continue;
            }

            let group = self.group_at(differences, path, &below, used, &mut explanation.suggestions);
            if let Some(group) = group {
                is_grouped[path.index()] = matches!(group.alignment, Alignment::Elements(_));
                let number = Some(explanation.groups.len());
                for index in &group.members {
                    explanation.sites[*index] =
                        SiteExplanation { suggestion: group.suggestion, group: number, nested: None };
                }
                explanation.groups.push(group);
            }
        }
    }

    /// Finds one cause for the differences in the container at `path`.
    fn group_at(
        &mut self,
        differences: &Differences,
        path: PathId,
        below: &DifferencesBelow,
        used: &[Term],
        suggestions: &mut Vec<RuleSuggestion>,
    ) -> Option<GroupExplanation> {
        let members = below.members(path);
        let context = self.context_at(differences, path);
        let in_force = differences.equalities_of(path);
        let is_paired = differences.paths.is_whole(path) && used.iter().any(Term::is_of_containers);
        if is_paired {
            return None;
        }

        let retyped = self.converted_set(&context, in_force).or_else(|| referenced_set(&context));
        if let Some((alignment, suggestion)) = retyped {
            return Some(GroupExplanation {
                path,
                alignment: Alignment::Elements(alignment),
                cause: suggestion.cause,
                suggestion: Some(self.suggest(suggestions, suggestion)),
                nested: NestedDiff::default(),
                members: members.to_vec(),
            });
        }

        if in_force.iter().any(Term::is_of_containers) {
            None
        } else if let Some(alignment) = list_alignment(differences, path) {
            self.list_group(differences, path, alignment, members, suggestions)
        } else if below.is_exchanged(path) {
            self.key_group(differences, path, members, suggestions)
        } else {
            None
        }
    }

    /// Tries `keyed` or `set` on a list. Returns `None` unless that reduces its `count` differences.
    fn try_list_word(
        &mut self,
        context: &SiteContext,
        alignment: &ListAlignment,
        count: usize,
    ) -> Option<FoundSuggestion> {
        let site = self.trial_site(context);
        let is_reordered = !alignment.moved().is_empty();
        let term = match (self.suggested_container_word(&site), alignment.keys.first()) {
            (Some(term), _) => term,
            (None, Some(names)) => Term::new(Word::Equality(EqualityWord::Keyed), &names_as_written(names)),
            (None, None) if is_reordered => Term::new(Word::Equality(EqualityWord::Set), ""),
            (None, None) => return None,
        };

        let same_if = if term.word == Word::Equality(EqualityWord::Set) { SET_CONDITION } else { KEYED_IF };
        let words = TriedWords { terms: &[term], grade: Grade::Likely, same_if: Some(same_if) };
        let found = self.try_words(&site, words)?;

        let remaining = found.nested.as_ref().map_or(0, |nested| nested.remaining);
        let helps = found.suggestion.as_ref()?.settles_all || remaining < count;
        helps.then_some(found)
    }

    /// Groups a list whose elements do not match by position.
    fn list_group(
        &mut self,
        differences: &Differences,
        path: PathId,
        alignment: ListAlignment,
        members: &[usize],
        suggestions: &mut Vec<RuleSuggestion>,
    ) -> Option<GroupExplanation> {
        let context = self.context_at(differences, path);
        let found = self.try_list_word(&context, &alignment, members.len());
        let settles_all = found.iter().flat_map(|found| &found.suggestion).any(|rule| rule.settles_all);
        if !settles_all && differences.shifts.binary_search(&path).is_ok() {
            return None;
        }

        let (suggestion, nested) = match found {
            Some(found) => (found.suggestion, found.nested),
            // Form no group if matching the elements by key resolves no more than matching by position.
            None if !alignment.keys.is_empty() => return None,
            None => (None, None),
        };

        let mut nested = nested.unwrap_or_default();
        let cause = match &suggestion {
            Some(_) if alignment.added() + alignment.removed() > 0 => Cause::RealInNoise,
            Some(suggestion) => suggestion.cause,
            None => Cause::Real,
        };
        if suggestion.is_some() {
            nested.spurious = members.len().saturating_sub(nested.remaining).max(1);
        } else {
            nested.remaining = alignment.added() + alignment.removed();
        }

        let suggestion = suggestion.map(|suggestion| self.suggest(suggestions, suggestion));
        let alignment = Alignment::Elements(alignment);
        Some(GroupExplanation { path, alignment, cause, suggestion, nested, members: members.to_vec() })
    }

    /// Groups keys that differ only in case.
    fn key_group(
        &mut self,
        differences: &Differences,
        path: PathId,
        below: &[usize],
        suggestions: &mut Vec<RuleSuggestion>,
    ) -> Option<GroupExplanation> {
        let members = recased_members(differences, path, below);
        if members.is_empty() {
            return None;
        }

        let context = self.context_at(differences, path);
        let site = self.trial_site(&context);
        let terms = [Term::new(Word::Equality(EqualityWord::KeysCaseInsensitive), "")];
        let words = TriedWords { terms: &terms, grade: Grade::Likely, same_if: Some(KEYS_IF) };
        let mut suggestion = self.try_words(&site, words)?.suggestion?;
        // Keep only the rule for the keys' case. Other differences in this map are explained separately.
        suggestion.rules.truncate(1);
        suggestion.settles_all = true;
        suggestion.cause = Cause::Case;
        suggestion.grade = Grade::Likely;

        let suggestion = Some(self.suggest(suggestions, suggestion));
        let nested = NestedDiff { spurious: members.len(), ..NestedDiff::default() };
        Some(GroupExplanation {
            path,
            alignment: Alignment::Keys,
            cause: Cause::Case,
            suggestion,
            nested,
            members,
        })
    }
}

/// The removed or the added members of a map, as parallel lists.
#[derive(Default)]
struct OneSidedMembers {
    indexes: Vec<usize>,
    folded_keys: Vec<Cow<'static, [u8]>>,
}

/// The sorted indexes of the removed and added members of a map that differ only in the case of their keys.
fn recased_members(differences: &Differences, map: PathId, below: &[usize]) -> Vec<usize> {
    let mut removed = OneSidedMembers::default();
    let mut added = OneSidedMembers::default();
    for index in below {
        let DiffSite { path, kind } = differences.all[*index].site;
        let side = match kind {
            ChangeKind::Delete => &mut removed,
            ChangeKind::Add => &mut added,
            ChangeKind::Update | ChangeKind::Move => continue,
        };
        if let Some(key) = differences.paths.last_key(&differences.pairs, path)
            && differences.paths.parent(path) == map
        {
            side.indexes.push(*index);
            side.folded_keys.push(Cow::Owned(normalize::folded_key(key.as_bytes())));
        }
    }

    let mut members = Vec::new();
    json::equal_groups(&removed.folded_keys, &added.folded_keys, &mut |old_group, new_group| {
        for old in old_group.iter().map(|old| removed.indexes[*old as usize]) {
            for new in new_group.iter().map(|new| added.indexes[*new as usize]) {
                if have_same_value(differences, [old, new]) {
                    members.extend([old, new]);
                }
            }
        }
    });

    members.order();
    members.dedup();
    members
}

/// Whether the removed value equals the added one.
fn have_same_value(differences: &Differences, [old, new]: [usize; 2]) -> bool {
    let [old, new] = [old, new].map(|index| differences.all[index].site.path);
    let DocumentPair { old: old_document, new: new_document, dialect, .. } = differences.pair_at(old);
    let documents = DocumentRefs { old: old_document, new: new_document };
    let (Some(old), Some(new)) = (differences.paths.values(old).old, differences.paths.values(new).new)
    else {
        return false;
    };
    compare(documents, old, new, *dialect, &|old, new| old == new) == Equality::Same
}

const KEYED_IF: &str = "the order of these items does not matter";

const KEYS_IF: &str = "these keys are case-insensitive";
