//! Recognizes the value of an `Authorization` header by its scheme, under any name: `AUTH_HEADER=Bearer 9f3c1ab47de0`.

use super::commands::BLANKS;
use super::generated::{MIN_LENGTH, MIN_TOKEN, is_base64, looks_generated};
use crate::secrets::{lists::AUTHORIZATION_SCHEMES, names::is_reference};
use resource_diff::normalize::base64_decoded;
use std::ops::Range;

pub fn without_scheme(value: &str) -> &str {
    AUTHORIZATION_SCHEMES.iter().find_map(|scheme| value.strip_prefix(scheme)).unwrap_or(value)
}

/// Locates the credential after a word that ends at `end`, if that is a scheme in any letter case.
pub fn after_scheme(text: &str, word: &str, end: usize) -> Option<Range<usize>> {
    let scheme =
        AUTHORIZATION_SCHEMES.iter().find(|scheme| word.eq_ignore_ascii_case(scheme.trim_ascii_end()))?;
    let rest = text[end..].strip_prefix(BLANKS)?.trim_start_matches(BLANKS);
    let value = rest.split(|each: char| each.is_whitespace() || "\"'`\\,;<)]}".contains(each)).next()?;

    let start = text.len() - rest.len();
    let is_literal = is_base64(value.bytes().next()?) && !is_reference(value);
    (is_literal && fits_scheme(value, scheme)).then_some(start..start + value.len())
}

/// Each scheme is an ordinary word too, as in `Bearer authentication`, so the next word must look like its credential.
fn fits_scheme(value: &str, scheme: &str) -> bool {
    let is_login = |text: &str| text.contains(':') && !text.trim_end().contains(char::is_control);
    match scheme {
        "Bearer " if value.contains(|each: char| each.is_ascii_digit()) => value.len() >= MIN_LENGTH,
        "Bearer " => value.len() >= MIN_TOKEN,
        "Basic " => base64_decoded(value).is_some_and(|bytes| str::from_utf8(&bytes).is_ok_and(is_login)),
        _ => looks_generated(value),
    }
}
