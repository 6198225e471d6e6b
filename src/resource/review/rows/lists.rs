//! Finds the lists whose elements the engine paired differently than a reader would.

use super::labels::{ancestry, values_at};
use crate::resource::review::{AssessedDifference, ReviewedResource};
use crate::schema::Cause;
use json_diff::diff::{PairedElement, PathId, PathPart, pair_as_printed, pair_by_content};
use json_diff::json::NodeKind;
use json_diff::path::{Path, Step};
use json_diff::sort::Gather;
use resource_diff::compare::Differences;
use resource_diff::mismatch::{is_lossless_mismatch, may_hold_mismatch};
use resource_diff::rules::{EqualityWord, Rule, Scope, Term, Word, has_equality};
use std::collections::{BTreeMap, BTreeSet};

/// The lists to compare again, each with its elements paired by content.
pub type MispairedLists = BTreeMap<PathId, Vec<PairedElement>>;

impl ReviewedResource {
    /// Finds the outermost lists whose elements pair differently by content than in `compared`. `is_paired` says
    /// that the compared value is itself a list, and already paired by content.
    pub(super) fn mispaired_lists(
        &self,
        compared: &Differences,
        differences: &[AssessedDifference],
        is_paired: bool,
    ) -> MispairedLists {
        // For each list, the elements that contain differences. `None` stands for a difference of the list as a whole.
        let mut used: BTreeMap<PathId, Vec<Option<PathId>>> = BTreeMap::new();
        for site in differences.iter().filter_map(|difference| difference.site) {
            let ancestors = ancestry(compared, site.path);
            for (depth, &id) in ancestors.iter().enumerate() {
                let is_list = values_at(compared, id)
                    .is_some_and(|values| values.iter().all(|each| each.kind() == NodeKind::List));
                if is_list && !(is_paired && compared.paths.is_whole(id)) {
                    used.entry(id).or_default().push(ancestors.get(depth + 1).copied());
                }
            }
        }

        let mut lists = MispairedLists::new();
        for (list, children) in used {
            let is_inside_another = ancestry(compared, list).iter().any(|outer| lists.contains_key(outer));
            // If a rule has normalized the list, its differences lie below a separate path for the normalized
            // form. Skip the list then: this loop checks that path too.
            let is_normalized =
                |child: PathId| matches!(compared.paths.part(child), PathPart::Inside { opaque: false });
            let is_delegated = children.iter().all(|child| child.is_some_and(is_normalized));
            if !is_inside_another
                && !is_delegated
                && let Some(elements) = self.pairing(compared, list)
                && !agrees(compared, &children, &elements)
            {
                lists.insert(list, elements);
            }
        }
        lists
    }

    /// Returns `None` if a rule, an option or a mask depends on the engine's pairing. A set is paired again
    /// only to show a type mismatch.
    fn pairing(&self, compared: &Differences, list: PathId) -> Option<Vec<PairedElement>> {
        let Differences { paths, pairs, .. } = compared;
        let (path, values) = (paths.path(pairs, list), paths.values(list));
        let (documents, old, new) = (pairs.documents(paths.pair_of(list)), values.old?, values.new?);

        let rules = compared.equalities_of(list);
        let is_set = has_equality(rules, EqualityWord::Set);
        let may_be_retyped_set = is_set && may_hold_mismatch(compared.json_at(list)?);
        let is_fixed = (rules.iter().any(pairs_elements) && !may_be_retyped_set)
            || compared.is_named_inside(list)
            || self.has_positional_scope(&path)
            || self.explained.masking.redacts_structure(compared.rules(), documents.new, new, &path);
        if is_fixed {
            return None;
        }

        let elements = pair_as_printed(documents, old, new)
            .unwrap_or_else(|| pair_by_content(documents, old, new, self.is_excerpt(&path)));
        (!is_set || holds_mismatch(compared, list, &elements)).then_some(elements)
    }

    /// Whether a rule or a sensitivity mark selects a particular element in the same property. It may not apply to that element's partner.
    pub(super) fn has_positional_scope(&self, path: &Path) -> bool {
        let is_positional = |pattern: &Path| {
            let is_other_property = pattern.name().zip(path.name()).is_some_and(|(one, other)| one != other);
            !is_other_property && pattern.0.iter().any(|step| matches!(step, Step::Index(_) | Step::Match(_)))
        };
        let mut rules = self.decision().sites.differences.rules().rules().iter();
        // Ignore the sensitivity marks of plan text (which has `gaps`), as it does not print the
        // marked values.
        let metadata = &self.decision().plan_metadata;
        let has_mark = metadata.gaps.is_none()
            && !metadata.secrets_follow_moves
            && self.explained.masking.marks().any(is_positional);
        has_mark || rules.any(|rule| is_positional(&rule.pattern) && depends_on_pairing(rule))
    }

    /// Whether plan text prints some blocks of a list without saying where they are.
    pub fn omits_indexes(&self, list: &Path) -> bool {
        self.documents.gaps.as_ref().is_some_and(|gaps| gaps.unindexed_lists.contains(list))
    }

    /// Whether a list may have elements that plan text does not print.
    pub(super) fn is_excerpt(&self, list: &Path) -> bool {
        let is_partial = self.documents.gaps.as_ref().is_some_and(|gaps| gaps.is_in_partial_list(list));
        self.omits_indexes(list) || (is_partial && !self.is_single(list))
    }

    fn is_single(&self, list: &Path) -> bool {
        self.type_facts.as_ref().is_some_and(|facts| facts.is_single(list))
    }

    pub fn is_set(&self, list: &Path) -> bool {
        self.knowledge().set_block(list).is_some()
            || self.type_facts.as_ref().is_some_and(|facts| facts.is_set(list))
    }
}

/// Whether a keyword decides which elements the engine compares. One for a document format, such as
/// `ecs-containers`, only tests the whole lists for equality, and otherwise leaves them paired by position.
fn pairs_elements(term: &Term) -> bool {
    term.is_of_containers() && !term.word.equality().is_some_and(EqualityWord::reads_json)
}

/// Whether a rule has matched the elements of a list at other indexes.
pub fn is_rematched_list(difference: &AssessedDifference) -> bool {
    difference.class.is_same() && matches!(difference.cause, Cause::Order | Cause::KeyedOrder)
}

/// Whether paired elements have a type mismatch, or an equivalent value that may contain one.
pub fn holds_mismatch(compared: &Differences, list: PathId, elements: &[PairedElement]) -> bool {
    if !compared.json_at(list).is_some_and(may_hold_mismatch) {
        return false;
    }

    let inner = compared.with_pairing(list, elements);
    inner.all.iter().any(|each| {
        let Some([old, new]) = inner.json_at(each.site.path) else { return false };
        is_lossless_mismatch(old, new) || (each.classification.is_same() && may_hold_mismatch([old, new]))
    })
}

/// Whether the engine compared only elements that are partners, and none of them moves.
fn agrees(compared: &Differences, children: &[Option<PathId>], elements: &[PairedElement]) -> bool {
    let partners: BTreeSet<_> = elements.iter().map(|each| (each.values.old, each.values.new)).gather();
    let is_partnered = |child: PathId| {
        let values = compared.paths.values(child);
        partners.contains(&(values.old, values.new))
    };
    elements.iter().all(|each| each.moved_from.is_none())
        && children.iter().all(|child| child.is_some_and(is_partnered))
}

/// A cost does not, and neither does the fact that Kubernetes drops a null or an empty list.
fn depends_on_pairing(rule: &Rule) -> bool {
    let drops_empty =
        |word| matches!(word, Word::Equality(EqualityWord::EmptyIsMissing) | Word::Scope(Scope::Optional));
    let is_for_dropped_value = rule.source.is_some() && rule.words.iter().all(|term| drops_empty(term.word));
    !is_for_dropped_value && rule.words.iter().any(|term| term.word.cost().is_none())
}
