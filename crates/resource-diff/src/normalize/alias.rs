//! Maps the synonyms of `alias` to the first one.
//!
//! ```text
//! rules   case-insensitive, alias("UTF8", "UTF-8")
//! value   "Utf-8" -> "utf-8" -> "utf8"
//! ```
//!
//! The value has passed through the normalizers before `alias`, so its arguments must too.

use super::normal_value::{NormalPair, NormalValue};
use crate::rules::{EqualityWord, Term, Word};
use json_diff::diagnostic::Code;
use json_diff::pulumi_value::Scalar;
use std::collections::VecDeque;

/// Applies the keyword at an index of some terms.
type ApplyWord<'d> = fn(&[Term], usize, NormalValue<'d>) -> Result<NormalValue<'d>, Code>;

/// Applies the last of `terms`, which is `alias`.
pub fn aliased<'d>(terms: &[Term], value: NormalValue<'d>, apply_word: ApplyWord<'d>) -> NormalValue<'d> {
    first_synonym(&normalized_arguments(terms, apply_word), value)
}

/// The arguments of the last term. Those of all `alias` terms advance together, because normalizing each on
/// demand would take exponential time.
fn normalized_arguments<'d>(terms: &[Term], apply_word: ApplyWord<'d>) -> Vec<NormalValue<'d>> {
    let is_alias = |term: &Term| term.word == Word::Equality(EqualityWord::Alias);
    let arguments = |term: &Term| term.arguments.iter().map(Scalar::of).map(NormalValue::Scalar).collect();
    let mut waiting: VecDeque<Vec<NormalValue>> =
        terms.iter().filter(|term| is_alias(term)).map(arguments).collect();

    let mut synonyms = None;
    for (index, term) in terms.iter().enumerate() {
        synonyms = if is_alias(term) { waiting.pop_front() } else { None };
        for argument in waiting.iter_mut().flatten() {
            *argument = match &synonyms {
                Some(synonyms) => first_synonym(synonyms, argument.clone()),
                None => apply_word(terms, index, argument.clone()).unwrap_or_else(|_| argument.clone()),
            };
        }
    }
    synonyms.unwrap_or_default()
}

fn first_synonym<'d>(synonyms: &[NormalValue<'d>], value: NormalValue<'d>) -> NormalValue<'d> {
    let is_value =
        |synonym: &NormalValue<'d>| NormalPair::Values(synonym.clone(), value.clone()).is_one_value();
    if synonyms.iter().any(is_value) { synonyms[0].clone() } else { value }
}
