//! Finds the copies of some strings in a text. `texts` decides which strings are secret.
//!
//! Matches verbatim, JSON-escaped, percent-encoded, Base64 and trimmed copies. If a plan marks the password `correct horse`:
//!
//! ```text
//! login correct horse        ->  login (secret)
//! /q/correct%20horse/x       ->  /q/(secret)/x
//! echo Y29ycmVjdCBob3JzZQ==  ->  echo (secret)==
//! Correct Horse              ->  not a copy
//! ```
//!
//! Some encodings are applied to the secret, and the others are undone in the text that is searched:
//!
//! 1. `add` stores each secret as written, trimmed, with both kinds of line ending, and in Base64 at all three byte offsets.
//!    A `SecretSpelling` records its `SecretConfidence` and whether it is encoded.
//! 2. `parts` decodes the searched text: JSON escapes in up to `LEVELS` levels. Each level is also searched with its percent escapes
//!    decoded, without its line breaks, and with both. A `DecodedText` maps its offsets back to the original.
//! 3. At each offset that the `prefixes` filter allows, `beginning` finds the longest secret in the sorted `texts`.
//!
//! `confidence_in` says whether a text contains a copy, and `copies` locates them. A Base64 copy extends over all the Base64 symbols
//! around it. Short secrets cause false positives: one under `WHOLE` bytes is never added, and one under `PART` bytes matches
//! only a whole value, or a whole word if it is declared and has more than letters or more than digits.
//!
//! Invariants: every spelling is added through `insert`, or the filter would skip its copies. Ranges refer to the original text,
//! so that a placeholder replaces the copy with all its escapes.

use super::addresses::REDACTED;
use super::credentials::is_base64;
use super::decoded_text::{DecodedText, EscapeSyntax};
use resource_diff::normalize::base64_encoded;
use std::collections::BTreeMap;
use std::ops::{Bound, Range};

/// The minimum lengths in bytes to match a secret as a whole value and as a substring. Shorter strings cause false
/// positives.
pub const WHOLE: usize = 4;
const PART: usize = 8;

/// A line of a secret that is one word of this length is a secret by itself, as in a private key that is indented elsewhere.
const LINE: usize = 32;

/// The width of a hash in the prefilter, which then takes 8 kB.
const PREFIX_BITS: u32 = 16;

/// The nesting limit for embedded documents, counting the string itself.
const LEVELS: usize = 4;

/// Each way in which some secrets may be written.
#[derive(Clone, Debug, Default)]
pub struct Spellings {
    texts: BTreeMap<Vec<u8>, SecretSpelling>,
    /// One bit for each hash of the first `PART` bytes of a text. Most positions in a string are ruled out by it.
    prefixes: Vec<u64>,
    /// Whether a text is under `PART` bytes and still matches a whole word.
    has_short_words: bool,
}

/// How sure it is that a text is secret.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum SecretConfidence {
    /// Only a weak name or a credential nearby suggests it, so it may be the name of a resource.
    Weak,
    /// It is a likely credential.
    Likely,
    /// The input or a rule marks it.
    Marked,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct SecretSpelling {
    confidence: SecretConfidence,
    is_encoded: bool,
}

impl Spellings {
    /// Records a value with both kinds of line ending.
    pub fn add(&mut self, content: &[u8], confidence: SecretConfidence) {
        // Do not record the placeholder itself as a secret: it would match every other placeholder.
        if content == REDACTED.as_bytes() {
            return;
        }
        self.add_encodings(content, confidence);

        if content.trim_ascii().contains(&b'\n') {
            let text = String::from_utf8_lossy(content);
            let other =
                if text.contains("\r\n") { text.replace("\r\n", "\n") } else { text.replace('\n', "\r\n") };
            self.add_encodings(other.as_bytes(), confidence);
        }
    }

    /// Records a value, its trimmed form (files often end in a newline), its long lines and its Base64 encodings.
    fn add_encodings(&mut self, content: &[u8], confidence: SecretConfidence) {
        let plain = SecretSpelling { confidence, is_encoded: false };
        self.insert(content, plain);
        let trimmed = content.trim_ascii();
        if trimmed.len() >= PART || is_short_word(trimmed, plain) {
            self.insert(trimmed, plain);
        }
        if trimmed.len() < PART {
            return;
        }

        for line in trimmed.split(|byte| *byte == b'\n').map(<[u8]>::trim_ascii) {
            if line.len() >= LINE && line.iter().all(|byte| is_base64(*byte) || *byte == b'=') {
                self.insert(line, plain);
            }
        }

        // Base64 encodes three bytes at a time, so a secret inside a longer encoded text has three possible
        // encodings, depending on its offset. Record each, in the standard and the URL-safe alphabet.
        let aligned = (0..3).map(|start| &trimmed[start..]).map(|rest| &rest[..rest.len() / 3 * 3]);
        for bytes in aligned.chain([content, trimmed]) {
            let encoded = base64_encoded(bytes);
            let encoded = encoded.trim_end_matches('=');
            for text in [&encoded.replace('+', "-").replace('/', "_"), encoded] {
                self.insert(text.as_bytes(), SecretSpelling { confidence, is_encoded: true });
            }
        }
    }

    fn insert(&mut self, text: &[u8], spelling: SecretSpelling) {
        if let Some(prefix) = text.first_chunk() {
            let (word, bit) = prefix_bit(*prefix);
            self.prefixes.resize(1 << (PREFIX_BITS - 6), 0);
            self.prefixes[word] |= bit;
        }
        self.has_short_words |= is_short_word(text, spelling);
        let known = self.texts.entry(text.to_vec()).or_insert(spelling);
        *known = spelling.max(*known);
    }

    pub fn extend(&mut self, other: &Spellings) {
        for (text, spelling) in &other.texts {
            self.insert(text, *spelling);
        }
    }

    pub fn remove_weak(&mut self) {
        self.texts.retain(|_, spelling| spelling.confidence > SecretConfidence::Weak);
    }

    /// The same secrets, for a search in text from which all whitespace was removed.
    pub fn without_whitespace(&self) -> Spellings {
        let mut compact = Spellings::default();
        for (text, spelling) in &self.texts {
            let text: String = String::from_utf8_lossy(text).split_whitespace().collect();
            compact.insert(text.as_bytes(), *spelling);
        }
        compact
    }

    pub fn is_empty(&self) -> bool {
        self.texts.is_empty()
    }

    pub fn includes(&self, other: &Spellings) -> bool {
        other.texts.iter().all(|(text, spelling)| self.texts.get(text) >= Some(spelling))
    }

    /// The confidence of the secret that a whole text spells.
    pub fn confidence_of(&self, text: &[u8]) -> Option<SecretConfidence> {
        self.texts.get(text).map(|spelling| spelling.confidence)
    }

    /// The highest confidence of the secrets that a text is or contains.
    pub fn confidence_in(&self, text: &[u8]) -> Option<SecretConfidence> {
        let whole = self.confidence_of(text);
        if !self.may_be_in(text) {
            return whole;
        }
        self.parts(text).map(|(_, spelling)| spelling.confidence).max().max(whole)
    }

    /// The length of the secret that is the first word of `text`, if it is too short for `secret_bytes`.
    pub fn short_word(&self, text: &str) -> Option<usize> {
        (WHOLE..PART).rev().find(|length| {
            text.split_at_checked(*length).is_some_and(|(word, rest)| {
                !rest.starts_with(char::is_alphanumeric) && self.texts.contains_key(word.as_bytes())
            })
        })
    }

    /// Whether each byte of a text belongs to a secret. Empty if none does.
    pub fn secret_bytes(&self, text: &str) -> Vec<bool> {
        let mut is_secret = Vec::new();
        if self.texts.is_empty() || !self.may_be_in(text.as_bytes()) {
            return is_secret;
        }

        for (part, _) in self.parts(text.as_bytes()) {
            is_secret.resize(text.len(), false);
            is_secret[part].fill(true);
        }
        is_secret
    }

    /// Whether a text has a secret as a substring.
    pub fn is_in(&self, text: &str) -> bool {
        !self.texts.is_empty()
            && self.may_be_in(text.as_bytes())
            && self.parts(text.as_bytes()).next().is_some()
    }

    /// Locates every copy in a text, including short secrets that are a word of their own. A copy in Base64 extends over the
    /// symbols around it, which hold its first and last bits.
    pub fn copies(&self, text: &str) -> Vec<Range<usize>> {
        if self.texts.is_empty() {
            return Vec::new();
        }
        let (bytes, mut copies) = (text.as_bytes(), Vec::<Range<usize>>::new());
        let is_symbol = |byte: &&u8| is_base64(**byte) || b"\r\n".contains(byte);
        for (mut part, spelling) in self.parts(bytes) {
            if copies.last().is_some_and(|last| last.start <= part.start && part.end <= last.end) {
                continue;
            }
            if spelling.is_encoded {
                part.start -= bytes[..part.start].iter().rev().take_while(is_symbol).count();
                part.end += bytes[part.end..].iter().take_while(is_symbol).count();
            }
            part.end = part.start + bytes[part.clone()].trim_ascii_end().len();
            copies.push(text.floor_char_boundary(part.start)..text.ceil_char_boundary(part.end));
        }
        for (at, _) in text.char_indices().filter(|(at, _)| !text[..*at].ends_with(char::is_alphanumeric)) {
            copies.extend(self.short_word(&text[at..]).map(|length| at..at + length));
        }
        copies
    }

    /// False if `parts` would find nothing: the text has no escape, and the filter rules out each of its positions.
    fn may_be_in(&self, text: &[u8]) -> bool {
        if self.has_short_words {
            return true;
        }
        if text.len() < PART {
            return false;
        }
        text.iter().any(|byte| matches!(byte, b'\\' | b'\n' | b'%')) || self.first_allowed(text, 0).is_some()
    }

    /// The ranges of secrets in a string, verbatim or escaped by embedded documents.
    fn parts<'t>(&'t self, text: &'t [u8]) -> impl Iterator<Item = (Range<usize>, SecretSpelling)> + 't {
        let unescaped = |level: &DecodedText<'t>| level.decoded(EscapeSyntax::Json);
        let levels = std::iter::successors(Some(DecodedText::new(text)), unescaped).take(LEVELS);
        let spelled = |level: DecodedText<'t>| {
            let joined = level.decoded(EscapeSyntax::LineEnds);
            let joined_url = joined.as_ref().and_then(|joined| joined.decoded(EscapeSyntax::Percent));
            [level.decoded(EscapeSyntax::Percent), joined_url, joined, Some(level)]
        };

        levels.flat_map(spelled).flatten().flat_map(move |level| {
            let mut at = 0;
            std::iter::from_fn(move || {
                let (part, spelling) = self.first_part(level.content(), at)?;
                at = part.end;
                Some((level.origin(part.start)..level.origin(part.end), spelling))
            })
        })
    }

    /// The first secret that a text has verbatim from an offset on.
    fn first_part(&self, text: &[u8], mut start: usize) -> Option<(Range<usize>, SecretSpelling)> {
        while text.len() - start >= WHOLE {
            if !self.has_short_words {
                start = self.first_allowed(text, start)?;
            }
            if let Some((length, spelling)) =
                self.beginning(&text[start..]).or_else(|| self.word_at(text, start))
            {
                return Some((start..start + length, spelling));
            }
            start += 1;
        }
        None
    }

    /// The first offset from `start` on at which the filter allows a secret. This is the inner loop of the search.
    fn first_allowed(&self, text: &[u8], start: usize) -> Option<usize> {
        let mut rest = &text[start..];
        while let Some(prefix) = rest.first_chunk() {
            let (word, bit) = prefix_bit(*prefix);
            if self.prefixes.get(word)? & bit != 0 {
                return Some(text.len() - rest.len());
            }
            rest = &rest[1..];
        }
        None
    }

    /// The length of the short secret that stands as a whole word at an offset.
    fn word_at(&self, text: &[u8], start: usize) -> Option<(usize, SecretSpelling)> {
        if !self.has_short_words || continues_word(&mut text[..start].iter().rev()) {
            return None;
        }
        (WHOLE..PART).rev().find_map(|length| {
            let (word, rest) = text[start..].split_at_checked(length)?;
            if continues_word(&mut rest.iter()) {
                return None;
            }
            let spelling = *self.texts.get(word)?;
            is_short_word(word, spelling).then_some((length, spelling))
        })
    }

    /// The length of the longest secret that prefixes `text`.
    fn beginning(&self, mut text: &[u8]) -> Option<(usize, SecretSpelling)> {
        self.first_allowed(text.get(..PART)?, 0)?;

        while text.len() >= PART {
            // Take the last secret that sorts at or before `text`. If `text` does not start with it, only
            // their common prefix can start with a secret, so shorten `text` to that and retry.
            let (before, spelling) =
                self.texts.range::<[u8], _>((Bound::Unbounded, Bound::Included(text))).next_back()?;
            let common = before.iter().zip(text).take_while(|(one, other)| one == other).count();
            if common == before.len() {
                return (common >= PART).then_some((common, *spelling));
            }
            text = &text[..common];
        }
        None
    }
}

/// Whether a secret is too short to match inside a word, but unlikely to be a word of its own by chance.
fn is_short_word(text: &[u8], spelling: SecretSpelling) -> bool {
    let is_letter = |byte: &u8| byte.is_ascii_alphabetic() || !byte.is_ascii();
    spelling.confidence == SecretConfidence::Marked
        && (WHOLE..PART).contains(&text.len())
        && text.trim_ascii().len() == text.len()
        && !text.iter().all(is_letter)
        && !text.iter().all(u8::is_ascii_digit)
}

/// Takes the bytes beside a match, nearest first. A dot and a digit continue a version or an IP address.
fn continues_word(beside: &mut dyn Iterator<Item = &u8>) -> bool {
    match beside.next() {
        Some(b'.') => beside.next().is_some_and(u8::is_ascii_digit),
        next => next.is_some_and(|byte| byte.is_ascii_alphanumeric() || !byte.is_ascii()),
    }
}

/// Locates the bit of a prefix in the prefilter, by Fibonacci hashing.
#[inline]
fn prefix_bit(prefix: [u8; PART]) -> (usize, u64) {
    let hash = u64::from_le_bytes(prefix).wrapping_mul(0x9e37_79b9_7f4a_7c15) >> (64 - PREFIX_BITS);
    ((hash >> 6) as usize, 1 << (hash & 63))
}
