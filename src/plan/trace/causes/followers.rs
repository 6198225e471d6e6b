//! Finds the updates that do nothing but repeat the substitution of a cause, as a `Name` tag does.

use super::candidates::Candidates;
use super::claim::CauseNumber;
use super::edits::OwnEdit;
use super::links::Links;
use super::stack::{StackChanges, StackPosition};
use super::substitution::replaced_words;
use crate::schema::{Action, PlanCause, PlanCauseKind};
use std::collections::BTreeMap;

type CausesByWords = BTreeMap<[String; 2], Vec<CauseNumber>>;

/// For each updated resource, the cause whose substitution it repeats, if any.
/// Skips those marked in `is_forcing`, which are replaced or cause a replacement.
pub fn find(
    stack: &StackChanges,
    causes: &[PlanCause],
    links: &[Links],
    is_forcing: &[bool],
) -> Box<[Vec<CauseNumber>]> {
    let mut by_words = CausesByWords::new();
    for (number, cause) in causes.iter().enumerate() {
        if matches!(cause.kind, PlanCauseKind::Value | PlanCauseKind::Substitution | PlanCauseKind::Key)
            && let Some(words) = replaced_words(cause)
        {
            by_words.entry(words).or_default().push(CauseNumber(number));
        }
    }

    let mut followed = stack.table::<Vec<CauseNumber>>();
    if by_words.is_empty() {
        return followed;
    }

    for at in stack.with_action(Action::Update) {
        let change = stack.change(at);
        let is_plain = !change.has_unseen_changes() && change.previous_address.is_none();
        if is_plain && !is_forcing[at] && links[at].has_own && !links[at].is_shifted {
            followed[at].extend(repeated_cause(stack, at, causes, &by_words));
        }
    }
    followed
}

/// The one cause whose substitution explains all of a resource's own edits.
fn repeated_cause(
    stack: &StackChanges,
    at: StackPosition,
    causes: &[PlanCause],
    by_words: &CausesByWords,
) -> Option<CauseNumber> {
    let documents = stack.plan.documents(stack.order[at])?;
    let mut followed = None;
    for attribute in stack.causal_attributes(at) {
        if attribute.is_unknown() || !attribute.sources.is_empty() {
            continue;
        }
        let edit = OwnEdit::new(at, &documents, attribute)?;
        let [number] = by_words.get(&edit.shown_words()?)?[..] else { return None };
        let is_related = Candidates::new(stack.plan, stack.change(at), &edit)
            .is_none_or(|candidates| candidates.may_come_from(&causes[number.0].sources));
        if edit.is_security_setting || !is_related || followed.is_some_and(|first| first != number) {
            return None;
        }
        followed = Some(number);
    }
    followed
}
