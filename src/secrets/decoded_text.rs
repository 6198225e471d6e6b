//! Undoes the escapes in a text, and maps offsets in the result back to the original.
//!
//! ```text
//! original  a%20b%2Fc
//! decoded   a b/c       offset 2, `b`, has the origin 4
//! ```

use json_diff::json;
use std::borrow::Cow;
use std::ops::Range;
use std::rc::Rc;

/// A string, or a decoded form of it.
pub struct DecodedText<'t> {
    content: Cow<'t, [u8]>,
    /// The escapes that each decoding has replaced, the first decoding first.
    decodings: Vec<Rc<[DecodedEscape]>>,
}

/// An escape, with its range before and after one decoding.
struct DecodedEscape {
    before: Range<usize>,
    after: Range<usize>,
}

#[derive(Clone, Copy, Debug)]
pub enum EscapeSyntax {
    Json,
    /// For URLs, such as a database URL with a password.
    Percent,
    /// Base64 may be line-wrapped.
    LineEnds,
}

impl<'t> DecodedText<'t> {
    pub fn new(text: &'t [u8]) -> DecodedText<'t> {
        DecodedText { content: Cow::Borrowed(text), decodings: Vec::new() }
    }

    pub fn content(&self) -> &[u8] {
        &self.content
    }

    /// The original offset of a byte or of the end. A byte from an escape has the start of that escape.
    pub fn origin(&self, at: usize) -> usize {
        self.decodings.iter().rfold(at, |at, replacements| {
            let started = replacements.partition_point(|each| each.after.start <= at);
            match replacements[..started].last() {
                Some(DecodedEscape { before, after }) if at < after.end => before.start,
                Some(DecodedEscape { before, after }) => before.end + (at - after.end),
                None => at,
            }
        })
    }

    /// Decodes escapes and keeps invalid ones as written. Returns `None` if there is no valid one.
    pub fn decoded(&self, escaping: EscapeSyntax) -> Option<DecodedText<'t>> {
        let text = self.content();
        let (mut content, mut replacements) = (Vec::new(), Vec::new());
        let mut done = 0;
        while let Some((before, bytes)) = escaping.first_escape(text, done) {
            content.extend_from_slice(&text[done..before.start]);
            done = before.end;
            replacements.push(DecodedEscape { before, after: content.len()..content.len() + bytes.len() });
            content.extend_from_slice(&bytes);
        }
        if replacements.is_empty() {
            return None;
        }

        content.extend_from_slice(&text[done..]);
        let mut decodings = self.decodings.clone();
        decodings.push(replacements.into());
        Some(DecodedText { content: Cow::Owned(content), decodings })
    }
}

impl EscapeSyntax {
    /// The range and the decoded bytes of the first valid escape from an offset on.
    fn first_escape(self, text: &[u8], mut from: usize) -> Option<(Range<usize>, Vec<u8>)> {
        loop {
            let at = from + json::find(&text[from..], self.mark())?;
            if let Some(escape) = self.escape_at(text, at) {
                return Some(escape);
            }
            from = at + 1;
        }
    }

    /// The byte that each escape has.
    fn mark(self) -> &'static [u8] {
        match self {
            EscapeSyntax::Json => b"\\",
            EscapeSyntax::Percent => b"%",
            EscapeSyntax::LineEnds => b"\n",
        }
    }

    /// The escape whose mark is at an offset, if it is valid.
    fn escape_at(self, text: &[u8], at: usize) -> Option<(Range<usize>, Vec<u8>)> {
        match self {
            EscapeSyntax::Json => {
                let range = at..at + json::escape_length(&text[at..])?;
                Some((range.clone(), json::unescape(&text[range]).into_owned()))
            }
            EscapeSyntax::Percent => {
                let digit = |index: usize| char::from(*text.get(at + index)?).to_digit(16);
                Some((at..at + 3, vec![(digit(1)? << 4 | digit(2)?) as u8]))
            }
            EscapeSyntax::LineEnds => {
                Some((at - usize::from(text[..at].ends_with(b"\r"))..at + 1, Vec::new()))
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    /// Decodes byte by byte, and keeps an origin for each byte and for the end.
    fn by_bytes(text: &[u8], origins: &[usize], escaping: EscapeSyntax) -> (Vec<u8>, Vec<usize>) {
        let (mut content, mut decoded_origins) = (Vec::new(), Vec::new());
        let mut at = 0;
        while at < text.len() {
            let (length, bytes) = match (escaping, &text[at..]) {
                (EscapeSyntax::LineEnds, [b'\r', b'\n', ..]) => (2, Vec::new()),
                (EscapeSyntax::LineEnds, [b'\n', ..]) => (1, Vec::new()),
                (EscapeSyntax::Percent, [b'%', high, low, ..])
                    if high.is_ascii_hexdigit() && low.is_ascii_hexdigit() =>
                {
                    let digits = String::from_utf8(vec![*high, *low]).unwrap();
                    (3, vec![u8::from_str_radix(&digits, 16).unwrap()])
                }
                (EscapeSyntax::Json, rest) if let Some(length) = json::escape_length(rest) => {
                    (length, json::unescape(&rest[..length]).into_owned())
                }
                (_, rest) => (1, vec![rest[0]]),
            };
            content.extend(bytes);
            decoded_origins.resize(content.len(), origins[at]);
            at += length;
        }
        decoded_origins.push(origins[at]);
        (content, decoded_origins)
    }

    proptest! {
        #[test]
        fn decodes_as_a_scan_of_each_byte_does(
            text in r"([an5%\r\n\\]|%5[cC]|%0[aAd]|%25|\\u00e9|\\ud83d|\\ude00|\r\n|a{70}){0,16}",
            escapings in prop::collection::vec(
                prop::sample::select(&[EscapeSyntax::Json, EscapeSyntax::Percent, EscapeSyntax::LineEnds][..]),
                1..5,
            ),
        ) {
            let mut decoded = DecodedText::new(text.as_bytes());
            let mut expected = (text.as_bytes().to_vec(), (0..=text.len()).collect::<Vec<_>>());
            for escaping in escapings {
                decoded = decoded.decoded(escaping).unwrap_or(decoded);
                expected = by_bytes(&expected.0, &expected.1, escaping);

                let origins = (0..=decoded.content().len()).map(|at| decoded.origin(at)).collect();
                prop_assert_eq!(&(decoded.content().to_vec(), origins), &expected);
            }
        }
    }
}
