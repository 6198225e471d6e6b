//! Recognizes names that a program computes anew, such as `db-1702301455` or `logs-3f9c210`.

use std::ops::Range;

/// Unix times from 2014 to 2038, in seconds.
const UNIX_TIMES: Range<u64> = 1_400_000_000..2_150_000_000;
/// Pulumi's suffixes have seven hexadecimal digits.
const MIN_SUFFIX_LENGTH: usize = 7;

/// Whether two names differ only in a time of day with its date. A date alone is often a version that someone chose.
pub fn differ_in_timestamp(old: &str, new: &str) -> bool {
    let [old, new] =
        [old, new].map(|name| name.split(|letter: char| !letter.is_ascii_alphanumeric()).collect::<Vec<_>>());
    let mut changed = old.iter().zip(&new).filter(|(old, new)| old != new).peekable();
    old.len() == new.len()
        && changed.peek().is_some()
        && changed.all(|(old, new)| is_timestamp(old) && is_timestamp(new))
}

/// Whether two names differ only in a last word of random hexadecimal digits, and perhaps in letter case.
pub fn differ_in_suffix(old: &str, new: &str) -> bool {
    let (Some(old), Some(new)) = (old.rsplit_once(['-', '_']), new.rsplit_once(['-', '_'])) else {
        return false;
    };
    let digits = [old.1, new.1].concat();
    old.0.eq_ignore_ascii_case(new.0)
        && old.1 != new.1
        && old.1.len() == new.1.len()
        && old.1.len() >= MIN_SUFFIX_LENGTH
        && digits.bytes().all(|byte| byte.is_ascii_hexdigit())
        && digits.bytes().any(|byte| byte.is_ascii_alphabetic())
}

/// Accepts a Unix time in seconds or milliseconds, and `YYYYMMDDhhmmss`. Twelve digits could be an account ID.
fn is_timestamp(word: &str) -> bool {
    let number = |range: Range<usize>| {
        word.get(range).and_then(|digits| digits.parse::<u64>().ok()).unwrap_or(u64::MAX)
    };
    word.bytes().all(|byte| byte.is_ascii_digit())
        && match word.len() {
            10 | 13 => UNIX_TIMES.contains(&number(0..10)),
            14 => {
                word.starts_with("20")
                    && (1..=12).contains(&number(4..6))
                    && number(6..8) <= 31
                    && number(8..10) < 24
            }
            _ => false,
        }
}
