//! Normalizers for type mismatches between numbers, booleans and strings.

use crate::normalize::normal_value::NormalValue;
use json_diff::json::{Decimal, Float};
use json_diff::pulumi_value::Scalar;
use std::borrow::Cow;

/// Digits with no leading zero.
pub fn is_natural(text: &str) -> bool {
    let are_digits = !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
    are_digits && (text == "0" || !text.starts_with('0'))
}

/// Converts a string that is a JSON integer to a number. Never truncates or accepts extra characters.
pub fn integer(value: Scalar) -> Scalar {
    numeric(value, Decimal::is_integer)
}

/// Converts a string that is a JSON number to a number.
pub fn number(value: Scalar) -> Scalar {
    numeric(value, |_| true)
}

fn numeric(value: Scalar, is_wanted: fn(&Decimal) -> bool) -> Scalar {
    match value.as_text() {
        Some(text) if Decimal::parse(text).is_some_and(|decimal| is_wanted(&decimal)) => {
            Scalar::Number(Cow::Owned(text.to_owned()))
        }
        _ => value,
    }
}

/// Converts `"true"` and `"false"` to booleans, and optionally 1 and 0 (quoted or not).
pub fn boolean(value: Scalar, with_digits: bool) -> Scalar {
    let digit = match &value {
        _ if !with_digits => None,
        Scalar::Number(written) => Some(written.as_ref()),
        other => other.as_text(),
    };
    match (value.as_text(), digit) {
        (Some("true"), _) | (_, Some("1")) => Scalar::Boolean(true),
        (Some("false"), _) | (_, Some("0")) => Scalar::Boolean(false),
        _ => value,
    }
}

/// Converts a number or boolean to a string. A number whose plain decimal would be too long is unchanged.
pub fn string(value: Scalar) -> Scalar {
    let text = match &value {
        Scalar::Boolean(true) => Some("true".to_owned()),
        Scalar::Boolean(false) => Some("false".to_owned()),
        Scalar::Number(written) => Decimal::parse(written).and_then(|decimal| decimal.plain()),
        Scalar::Null | Scalar::Text(_) => None,
    };
    text.map_or(value, |text| Scalar::Text(Cow::Owned(text.into_bytes())))
}

/// Rounds a number to the nearest double. Out-of-range numbers are unchanged.
pub fn float64(value: Scalar) -> Scalar {
    let Scalar::Number(written) = &value else { return value };
    match Decimal::parse(written).and_then(|decimal| decimal.rounded(Float::DOUBLE)) {
        Some(double) => Scalar::Number(Cow::Owned(double.normal())),
        None => value,
    }
}

/// Whether two numbers or numeric strings round to the same 32-bit float.
pub fn is_same_float32(old: &NormalValue, new: &NormalValue) -> bool {
    let float = |value: &NormalValue| match value {
        NormalValue::Scalar(scalar) => scalar.numeric()?.rounded(Float::SINGLE),
        _ => None,
    };
    float(old).is_some_and(|old| Some(old) == float(new))
}
