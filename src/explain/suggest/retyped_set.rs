//! Explains a list whose elements changed both order and type: `["1", "2", "3"]` against `[3, 1, 2]`.
//!
//! Trying one keyword at a time misses this, because it takes two rules: `set` for the list and an element type.

use super::accepted::rule_pattern;
use crate::diff::compare::ListAlignment;
use crate::diff::decide::SiteContext;
use crate::diff::equivalence::is_lossless_number;
use crate::explain::explanation::{RuleSuggestion, SuggestedRule};
use crate::rules::{EqualityWord, STEPS, Term, Word};
use crate::schema::{Cause, Grade};
use json_diff::json::{self, Document, NodeId, NodeKind};
use json_diff::path::{Path, Step};
use json_diff::sort::Order;

pub const SET_CONDITION: &str = "the order of this list does not matter";

/// Matches the elements and suggests the rules, if both lists have the same numbers in another order and type.
pub fn retyped_set(context: &SiteContext) -> Option<(ListAlignment, RuleSuggestion)> {
    let old = sorted_numbers(context.documents.old, context.old?)?;
    let new = sorted_numbers(context.documents.new, context.new?)?;
    let pairs = || old.iter().zip(&new);
    let has_same_numbers = old.len() == new.len() && pairs().all(|(old, new)| old.digits == new.digits);
    let is_retyped = || pairs().any(|(old, new)| old.is_string != new.is_string);
    let is_reordered = || pairs().any(|(old, new)| old.index != new.index);
    if !has_same_numbers || !is_retyped() || !is_reordered() {
        return None;
    }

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
    let has_fraction = old.iter().any(|element| element.digits.contains('.'));
    let word = if has_fraction { EqualityWord::Number } else { EqualityWord::Integer };
    let element_rule = rule(Path([&pattern.0[..], &[Step::AnyElement]].concat()), word, None);
    let (grade, rules) = match context.resolved().equalities() {
        [] => (
            Grade::Likely,
            vec![rule(pattern, EqualityWord::Set, Some(SET_CONDITION.to_owned())), element_rule],
        ),
        [only] if only.word == Word::Equality(EqualityWord::Set) => (Grade::Certain, vec![element_rule]),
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
struct NumericElement<'d> {
    digits: &'d str,
    index: u32,
    is_string: bool,
}

/// Returns the elements of a list that holds only numbers and numeric strings.
fn sorted_numbers(document: &Document, list: NodeId) -> Option<Vec<NumericElement<'_>>> {
    if document.kind(list) != NodeKind::List {
        return None;
    }
    let element = |(index, node)| {
        let digits = document.raw(node).trim_matches('"');
        let is_number = json::is_number(digits) && is_lossless_number(digits.as_bytes(), digits.as_bytes());
        is_number.then(|| NumericElement {
            digits,
            index,
            is_string: document.kind(node) == NodeKind::String,
        })
    };
    let mut elements: Vec<NumericElement> =
        (0..).zip(document.elements(list)).map(element).collect::<Option<_>>()?;
    elements.order();
    Some(elements)
}
