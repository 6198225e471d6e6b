//! Recognizes a value that was read as a number or a Boolean, because it lacks its quotes.
//!
//! ```text
//! written                  old              new
//! engine_version = 15.10   "15.10"          "15.1"
//! tag: 6801028             "web:4f2a91c"    "web:6.801028e+06"
//! ```
//!
//! A typed attribute converts such a value, so the plan has two strings and no mismatch. The opposite
//! direction is an ordinary edit, as from version 16.1 to 16.10.
//!
//! Invariant: the note describes the values, so it is derived only from text that the row shows whole.

use crate::schema::{Classification, DiffRow, ReallyChanges, ShownValue, ValueType};
use crate::secrets::REDACTED;
use json_diff::json::is_number;
use json_diff::pulumi_value::same_number;
use resource_diff::mismatch::is_lossless_number;

/// A shorter number is more likely edited, as in `web-01` and `web-1`.
const MIN_LENGTH: usize = 3;

/// How a template shows a scalar whose value depends on the YAML parser.
const UNQUOTED_CALL: &str = "${Unquoted('";

/// Adds the note, if missing quotes would explain a row.
pub fn note_lost_quotes(row: &mut DiffRow) {
    let is_explained = row.really_changes.is_spurious()
        || (row.really_changes == ReallyChanges::Yes && row.evidence.is_some());
    if row.class != Classification::Different || is_explained {
        return;
    }
    let Some(effect) = effect_on(row) else { return };

    let condition = match row.really_changes {
        ReallyChanges::Unknown if row.old.is_some() => " Equivalent only if its reader accepts both forms.",
        _ => "",
    };
    row.note = Some(format!(
        "Quotes may be missing: {effect}. If so, quote it where it is first written, and pass it on as a string.{condition}"
    ));
}

/// Describes the conversion of a row's value, if missing quotes would explain it.
fn effect_on(DiffRow { old, new, .. }: &DiffRow) -> Option<&'static str> {
    let new = unredacted_json(new.as_ref()?)?;
    let old_json = old.as_ref().map_or(Some(""), unredacted_json)?;
    if new.contains(UNQUOTED_CALL) && !old_json.contains(UNQUOTED_CALL) {
        return Some("YAML may read the new value as a number or a Boolean");
    }
    if old.as_ref()?.r#type != ValueType::String {
        return None;
    }

    let old = old_json.trim_matches('"');
    if old == new && new.contains('.') && new.ends_with('0') {
        return Some("read as a number, the value loses its final zero");
    }
    effect_between(old, new.trim_matches('"'))
}

/// A row inside a string is built from redacted text, so it can have a placeholder without being masked.
fn unredacted_json(value: &ShownValue) -> Option<&str> {
    value.text.as_deref().filter(|json| !json.contains(REDACTED))
}

fn effect_between(old: &str, new: &str) -> Option<&'static str> {
    let (old, new) = changed_word(old, new)?;
    if has_exponent(old) {
        None
    } else if is_read_as_number(old, new) {
        Some("read as a number, the old value becomes the new one")
    } else if is_read_as_boolean(old, new) {
        Some("YAML reads the old value as a Boolean")
    } else if has_exponent(new) {
        Some("a long number is printed with an exponent")
    } else if is_next_version(old, new) {
        Some("read as a number, the next version loses its final zero")
    } else {
        None
    }
}

/// Strips the words that both texts start and end with. For two images, that leaves their tags.
fn changed_word<'t>(old: &'t str, new: &'t str) -> Option<(&'t str, &'t str)> {
    let is_equal = |(one, other): &(u8, u8)| one == other;

    let equal_start = old.bytes().zip(new.bytes()).take_while(is_equal).count();
    let start = old.get(..equal_start)?.trim_end_matches(is_in_word).len();
    let (old, new) = (&old[start..], &new[start..]);

    let equal_end = old.bytes().rev().zip(new.bytes().rev()).take_while(is_equal).count();
    let end = after_word(old.get(old.len() - equal_end..)?);
    Some((old.strip_suffix(end)?, new.strip_suffix(end)?))
}

fn is_in_word(character: char) -> bool {
    character.is_ascii_alphanumeric() || matches!(character, '.' | '+')
}

/// A dot before a letter ends a word too, as after the account in `012345678901.dkr.ecr`.
fn after_word(text: &str) -> &str {
    let ends_word = |(at, character): &(usize, char)| match character {
        '.' => text[at + 1..].starts_with(|next: char| next.is_ascii_alphabetic()),
        _ => !is_in_word(*character),
    };
    text.char_indices().find(ends_word).map_or("", |(at, _)| &text[at..])
}

/// Whether a word is a number as a program prints it.
fn is_plain_number(word: &str) -> bool {
    is_number(word) && is_lossless_number(word.as_bytes(), word.as_bytes())
}

/// `15.10`, `0644` in decimal or in octal, `+1202` and `51e5`.
fn is_read_as_number(old: &str, new: &str) -> bool {
    if !is_plain_number(new) || old == new || old.len() < MIN_LENGTH {
        return false;
    }

    let is_same = |text: &str| is_number(text) && same_number(text, new);
    let is_octal =
        old.starts_with('0') && u64::from_str_radix(old, 8).is_ok_and(|value| new.parse() == Ok(value));
    is_same(old) || is_same(old.trim_start_matches(['+', '0'])) || is_octal
}

fn is_read_as_boolean(old: &str, new: &str) -> bool {
    let words: &[&str] = match new {
        "true" => &["y", "yes", "on"],
        "false" => &["n", "no", "off"],
        _ => &[],
    };
    words.iter().any(|word| old.eq_ignore_ascii_case(word))
}

/// Helm and Pulumi's YAML print 6801028 as `6.801028e+06`. Nobody writes that, so a new value with it is damaged,
/// and an old one is being repaired.
fn has_exponent(word: &str) -> bool {
    is_number(word) && word.split_once("e+").is_some_and(|(_, exponent)| exponent.len() == 2)
}

/// An unquoted version works until it ends in zero: `1.29` is followed by `1.3`. Below 1, a ratio is more likely.
fn is_next_version(old: &str, new: &str) -> bool {
    let Some((major, minor)) = old.split_once('.') else { return false };
    let Ok(minor) = minor.parse::<u16>() else { return false };

    let next = format!("{major}.{}", u32::from(minor) + 1);
    major != "0" && is_read_as_number(&next, new)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_form_has_its_effect() {
        let table = [
            ("15.10", "15.1", "the old value becomes"),
            ("8.0", "8", "the old value becomes"),
            ("0644", "644", "the old value becomes"),
            ("0644", "420", "the old value becomes"),
            ("+1202", "1202", "the old value becomes"),
            ("51e5", "5100000", "the old value becomes"),
            ("arn:aws:iam::012345678901:root", "arn:aws:iam::12345678901:root", "the old value becomes"),
            ("012345678901.dkr.ecr.example/web", "12345678901.dkr.ecr.example/web", "the old value becomes"),
            ("größe 1.10 €", "größe 1.1 €", "the old value becomes"),
            ("Off", "false", "Boolean"),
            ("tls=yes", "tls=true", "Boolean"),
            ("web:4f2a91c", "web:6.801028e+06", "exponent"),
            ("1.29", "1.3", "next version"),
            ("python:3.9-slim", "python:3.1-slim", "next version"),
        ];
        for (old, new, expected) in table {
            assert!(
                effect_between(old, new).is_some_and(|effect| effect.contains(expected)),
                "{old} -> {new}"
            );
        }
    }

    #[test]
    fn an_ordinary_edit_has_none() {
        let table = [
            ("16.1", "16.10"),
            ("15.10", "15.11"),
            ("15.10", "15.10"),
            ("1.27", "1.3"),
            ("1.29", "1.30"),
            ("1.29", "1.03"),
            ("1.99", "1.10"),
            ("0.9", "0.1"),
            ("v1.29", "v1.3"),
            ("v1.10", "v1.1"),
            ("1.2.10", "1.2.1"),
            ("10.0.0.10", "10.0.0.1"),
            ("web-01", "web-1"),
            ("100", "1"),
            ("on", "false"),
            ("8.64e+07", "86400000"),
            ("1.10 and 2.10", "1.1 and 2.2"),
            ("é", "è"),
            ("", ""),
        ];
        for (old, new) in table {
            assert_eq!(effect_between(old, new), None, "{old} -> {new}");
        }
    }
}
