//! Accessors for the values under comparison.

use json_diff::pulumi_value::Scalar;
use resource_diff::normalize::{self, NormalValue};
use resource_diff::rules::{EqualityWord, Term, Word};
use resource_diff::syntax::embedded::holds_json;

pub fn is_absent(value: &NormalValue) -> bool {
    matches!(value, NormalValue::Missing | NormalValue::Scalar(Scalar::Null))
}

pub fn text_of<'v>(value: &'v NormalValue) -> Option<&'v str> {
    if let NormalValue::Scalar(scalar) = value { scalar.as_text() } else { None }
}

pub fn parsed_json<'v>(value: &NormalValue<'v>) -> Option<NormalValue<'v>> {
    if text_of(value).is_some_and(|text| !holds_json(text)) {
        return None;
    }
    normalize::as_written(&[Term::new(Word::Equality(EqualityWord::Json), "")], value.clone()).ok()
}
