//! Finds the updates that do nothing but repeat the substitution of a cause, as a `Name` tag does, or its type mismatch.

use super::candidates::Candidates;
use super::claim::CauseNumber;
use super::edits::OwnEdit;
use super::links::Links;
use super::retyped::{RecordedScalars, sole_source, whole_of};
use super::stack::{StackChanges, StackPosition};
use super::substitution::replaced_words;
use crate::schema::{Action, PlanCause, PlanCauseKind};
use std::collections::BTreeMap;

type CausesByWords = BTreeMap<[String; 2], Vec<CauseNumber>>;

/// For each updated resource, the cause whose substitution or type mismatch it repeats, if any.
/// Skips those marked in `is_forcing`, which are replaced or cause a replacement.
pub fn find(
    stack: &StackChanges,
    causes: &[PlanCause],
    links: &[Links],
    is_forcing: &[bool],
) -> Box<[Vec<CauseNumber>]> {
    let mut by_words = CausesByWords::new();
    let mut by_retyped_source = BTreeMap::new();
    for (number, cause) in causes.iter().enumerate() {
        if !cause.types.is_empty() {
            by_retyped_source.insert(&cause.sources[0], CauseNumber(number));
        }
        if matches!(cause.kind, PlanCauseKind::Value | PlanCauseKind::Substitution | PlanCauseKind::Key)
            && let Some(words) = replaced_words(cause)
        {
            by_words.entry(words).or_default().push(CauseNumber(number));
        }
    }

    let mut followed = stack.table::<Vec<CauseNumber>>();
    if by_words.is_empty() && by_retyped_source.is_empty() {
        return followed;
    }

    let mut recorded = RecordedScalars::default();
    for at in stack.with_action(Action::Update) {
        let change = stack.change(at);
        let is_plain = !change.has_unseen_changes() && change.previous_address.is_none();
        if !is_plain || is_forcing[at] || !links[at].has_own || links[at].is_shifted {
            continue;
        }
        let Some(edits) = known_edits(stack, at) else { continue };

        let retyped = sole_source(stack, &edits, &mut recorded).and_then(|source| {
            by_retyped_source.get(&source).or_else(|| by_retyped_source.get(&whole_of(&source))).copied()
        });
        followed[at].extend(retyped.or_else(|| repeated_cause(stack, &edits, causes, &by_words)));
    }
    followed
}

/// The edits of a resource that do not follow another. `None` if the values of one cannot be read.
fn known_edits(stack: &StackChanges, at: StackPosition) -> Option<Vec<OwnEdit>> {
    let documents = stack.plan.documents(stack.order[at])?;
    let own = stack.causal_attributes(at).iter().filter(|each| !each.is_unknown() && each.sources.is_empty());
    own.map(|attribute| OwnEdit::new(at, &documents, attribute)).collect()
}

/// The one cause whose substitution explains all of a resource's own edits.
fn repeated_cause(
    stack: &StackChanges,
    edits: &[OwnEdit],
    causes: &[PlanCause],
    by_words: &CausesByWords,
) -> Option<CauseNumber> {
    let mut followed = None;
    for edit in edits {
        let [number] = by_words.get(&edit.shown_words()?)?[..] else { return None };
        let is_related = Candidates::new(stack.plan, stack.change(edit.resource), edit)
            .is_none_or(|candidates| candidates.may_come_from(&causes[number.0].sources));
        if edit.is_security_setting || !is_related || followed.is_some_and(|first| first != number) {
            return None;
        }
        followed = Some(number);
    }
    followed
}
