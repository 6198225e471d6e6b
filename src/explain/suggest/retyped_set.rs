//! Explains a list whose elements changed both order and type: `["1", "2", "3"]` against `[3, 1, 2]`, or `["a", "b"]` against
//! `[{"id": "b"}, {"id": "a"}]`.
//!
//! Trying one keyword at a time misses this, because it takes two rules: `set` for the list and an element type.

use super::accepted::rule_pattern;
use super::reference::REF_CONDITION;
use crate::diff::compare::ListAlignment;
use crate::diff::decide::SiteContext;
use crate::diff::equivalence::is_lossless_number;
use crate::explain::explanation::{RuleSuggestion, SuggestedRule};
use crate::rules::{EqualityWord, STEPS, Term, Word};
use crate::schema::{Cause, Grade};
use crate::syntax::cursor::Cursor;
use json_diff::json::{self, NodeKind};
use json_diff::path::{Path, Step};
use json_diff::sort::Order;

pub const SET_CONDITION: &str = "the order of this list does not matter";

/// Matches the elements and suggests the rules, if both lists have the same numbers or IDs in another order and type.
pub fn retyped_set(context: &SiteContext) -> Option<(ListAlignment, RuleSuggestion)> {
    let lists =
        [Cursor::at(context.documents.old, context.old?), Cursor::at(context.documents.new, context.new?)];
    let RetypedLists { old, new, word } = as_numbers(lists).or_else(|| as_references(lists))?;
    let pairs = || old.iter().zip(&new);

    let differences = context.differences;
    let path = context.site.path;
    let pattern = rule_pattern(context);
    let has_element_rules = differences.rules().patterns().lead_inside(differences.rule_state(path).level());
    if has_element_rules
        || differences.is_named_inside(path)
        || pattern.0.len() >= STEPS
        || differences.paths.is_whole(path)
    {
        return None;
    }

    let rule = |pattern, word, same_if| SuggestedRule {
        pattern,
        words: vec![Term::new(Word::Equality(word), "")],
        same_if,
    };
    let is_reference = word == EqualityWord::Ref;
    let element_pattern = Path([&pattern.0[..], &[Step::AnyElement]].concat());
    let element_rule = rule(element_pattern, word, is_reference.then(|| REF_CONDITION.to_owned()));
    let element_grade = if is_reference { Grade::Likely } else { Grade::Certain };
    let (grade, rules) = match context.resolved().equalities() {
        [] => (
            Grade::Likely,
            vec![rule(pattern, EqualityWord::Set, Some(SET_CONDITION.to_owned())), element_rule],
        ),
        [only] if only.word == Word::Equality(EqualityWord::Set) => (element_grade, vec![element_rule]),
        _ => return None,
    };

    let mut alignment = ListAlignment {
        new_of_old: vec![None; old.len()],
        old_of_new: vec![None; new.len()],
        keys: Vec::new(),
    };
    for (old, new) in pairs() {
        alignment.new_of_old[old.index as usize] = Some(new.index);
        alignment.old_of_new[new.index as usize] = Some(old.index);
    }
    Some((alignment, RuleSuggestion { grade, rules, cause: Cause::Type, settles_all: true }))
}

#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct ListElement<'d> {
    /// The same in both types.
    identity: &'d str,
    index: u32,
    is_string: bool,
}

/// Two lists, sorted so that equal elements pair up.
struct RetypedLists<'d> {
    old: Vec<ListElement<'d>>,
    new: Vec<ListElement<'d>>,
    /// The keyword that gives the elements one type.
    word: EqualityWord,
}

fn as_numbers(lists: [Cursor<'_>; 2]) -> Option<RetypedLists<'_>> {
    let [old, new] = reordered_elements(lists, digits_of)?;
    let has_fraction = old.iter().any(|element| element.identity.contains('.'));
    let word = if has_fraction { EqualityWord::Number } else { EqualityWord::Integer };
    Some(RetypedLists { old, new, word })
}

fn as_references(lists: [Cursor<'_>; 2]) -> Option<RetypedLists<'_>> {
    let [old, new] = reordered_elements(lists, id_of)?;
    // Two objects with one ID can differ in their other members.
    let has_bare_ids = old.iter().zip(&new).all(|(old, new)| old.is_string || new.is_string);
    has_bare_ids.then_some(RetypedLists { old, new, word: EqualityWord::Ref })
}

/// The digits of a number or a numeric string.
fn digits_of(element: Cursor<'_>) -> Option<&str> {
    let digits = element.json().trim_matches('"');
    let is_number = json::is_number(digits) && is_lossless_number(digits.as_bytes(), digits.as_bytes());
    is_number.then_some(digits)
}

/// A string, or the string `id` of an object.
fn id_of(element: Cursor<'_>) -> Option<&str> {
    let id = if element.is_map() { element.get("id")? } else { element };
    (id.kind() == NodeKind::String && !element.is_opaque()).then(|| id.json())
}

type Identify = fn(Cursor<'_>) -> Option<&str>;

/// Both lists in the order of their identities, if those are the same, and the lists differ in order and type.
fn reordered_elements([old, new]: [Cursor<'_>; 2], identify: Identify) -> Option<[Vec<ListElement<'_>>; 2]> {
    let (old, new) = (sorted_elements(old, identify)?, sorted_elements(new, identify)?);

    let pairs = || old.iter().zip(&new);
    let are_same = old.len() == new.len() && pairs().all(|(old, new)| old.identity == new.identity);
    let is_retyped = pairs().any(|(old, new)| old.is_string != new.is_string);
    let is_reordered = pairs().any(|(old, new)| old.index != new.index);
    (are_same && is_retyped && is_reordered).then_some([old, new])
}

fn sorted_elements(list: Cursor<'_>, identify: Identify) -> Option<Vec<ListElement<'_>>> {
    if list.kind() != NodeKind::List {
        return None;
    }

    let mut elements = Vec::new();
    for (index, element) in (0..).zip(list.elements()) {
        let is_string = element.kind() == NodeKind::String;
        elements.push(ListElement { identity: identify(element)?, index, is_string });
    }
    elements.order();
    Some(elements)
}
