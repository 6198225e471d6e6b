//! The validated text of an input, and the way back to it from text that was derived from it.

use crate::diagnostic::{Code, Problem, Span};
use std::cell::{OnceCell, RefCell, RefMut};
use std::rc::Rc;

/// Decoded text, shared by all documents parsed from it. A byte order mark is kept so that offsets match
/// the input.
#[derive(Debug, Clone, Default)]
pub struct Source(Rc<Text>);

/// A decoding or syntax error.
#[derive(Debug)]
pub struct ParseFailure {
    /// The successfully decoded prefix, for positions.
    pub source: Source,
    /// The fatal problem.
    pub problem: Problem,
    /// Problems found before it.
    pub earlier: Vec<Problem>,
}

impl ParseFailure {
    /// A failure with a single problem.
    pub fn new(source: Source, problem: Problem) -> ParseFailure {
        ParseFailure { source, problem, earlier: Vec::new() }
    }
}

#[derive(Debug, Default)]
struct Text {
    /// The input, followed by any synthetic tail.
    whole: String,
    /// The input length, in bytes.
    length: usize,
    /// The lazily built line index.
    checkpoints: RefCell<Vec<LineCursor>>,
    origin: OnceCell<Origin>,
}

/// The text from which another was derived, and the source map.
#[derive(Debug)]
pub struct Origin {
    source: Source,
    /// Sorted by `converted`.
    offsets: Vec<MappedOffset>,
    /// Whether the text between the offsets is unchanged.
    is_edit: bool,
    /// The text of each converted scalar that its JSON does not show, by the offset of that JSON.
    spellings: Vec<(u32, String)>,
}

impl Origin {
    /// The origin of a copy of `source` with some ranges replaced. `offsets` has the end of each.
    pub fn edited(source: Source, offsets: Vec<MappedOffset>) -> Self {
        Origin { source, offsets, is_edit: true, spellings: Vec::new() }
    }

    /// The origin of JSON that was generated from `source`. Both lists must be sorted by offset in the JSON.
    pub fn converted(source: Source, offsets: Vec<MappedOffset>, spellings: Vec<(u32, String)>) -> Self {
        Origin { source, offsets, is_edit: false, spellings }
    }

    fn offset_in_source(&self, byte: u32) -> u32 {
        let preceding = &self.offsets[..self.offsets.partition_point(|offset| offset.converted <= byte)];
        let (converted, original) = preceding.last().map_or((0, 0), |last| (last.converted, last.original));
        if self.is_edit { original + (byte - converted) } else { original }
    }

    /// The text before any derivation.
    pub fn input(&self) -> &Source {
        self.source.original().unwrap_or(&self.source)
    }
}

/// One entry of a source map, in bytes.
#[derive(Clone, Copy, Debug)]
pub struct MappedOffset {
    pub converted: u32,
    pub original: u32,
}

/// A checkpoint for counting lines and columns.
#[derive(Clone, Copy, Debug)]
pub struct LineCursor {
    pub byte: usize,
    pub units: u32,
    pub line: u32,
    /// The UTF-16 offset of the current line's first column.
    pub line_start: u32,
}

const BOM: &str = "\u{feff}";

impl Source {
    /// Validates UTF-8, without copying it.
    ///
    /// # Errors
    /// Returns the valid prefix and the encoding error.
    pub fn decode(bytes: Vec<u8>) -> Result<Self, ParseFailure> {
        Source::read(bytes).map(Source::from)
    }

    /// Appends a synthetic tail to decoded text. Values in the tail have no source position.
    pub fn with_tail(mut text: String, tail: &[&str]) -> (Self, Span) {
        let length = text.len();
        // Avoid doubling a large buffer for a few bytes.
        text.reserve_exact(tail.iter().map(|part| part.len()).sum());
        text.extend(tail.iter().copied());
        let span = Span { start: length as u32, end: text.len() as u32 };
        (Source(Rc::new(Text { whole: text, length, ..Text::default() })), span)
    }

    /// JSON generated from `original`, to which its positions refer. `offsets` must be sorted by `converted`.
    pub fn converted(json: String, original: Source, offsets: Vec<MappedOffset>) -> Self {
        let source = Source::from(json);
        source.set_origin(Some(Origin::converted(original, offsets, Vec::new())));
        source
    }

    /// Makes positions refer to the text from which this one was derived. An earlier origin is kept.
    pub fn set_origin(&self, origin: Option<Origin>) {
        if let Some(origin) = origin {
            self.0.origin.get_or_init(|| origin);
        }
    }

    /// The input that this text was derived from, if any.
    pub fn original(&self) -> Option<&Source> {
        self.0.origin.get().map(Origin::input)
    }

    /// The offset in the input that corresponds to an offset in this text.
    pub fn original_offset(&self, byte: u32) -> u32 {
        let Some(origin) = self.0.origin.get() else { return byte };
        origin.source.original_offset(origin.offset_in_source(byte))
    }

    /// The spelling that [`Origin::converted`] recorded for the scalar at an offset, even after edits.
    pub fn spelling_at(&self, byte: u32) -> Option<&str> {
        let origin = self.0.origin.get()?;
        if origin.is_edit {
            return origin.source.spelling_at(origin.offset_in_source(byte));
        }

        let index = origin.spellings.binary_search_by_key(&byte, |(offset, _)| *offset).ok()?;
        Some(&origin.spellings[index].1)
    }

    /// Whether any scalar has such a spelling.
    pub fn has_spellings(&self) -> bool {
        self.0
            .origin
            .get()
            .is_some_and(|origin| !origin.spellings.is_empty() || origin.source.has_spellings())
    }

    /// The whole text, byte order mark included.
    pub fn text(&self) -> &str {
        self.0.whole.get(..self.0.length).unwrap_or_default()
    }

    /// The input and its synthetic tail.
    #[inline]
    pub fn bytes(&self) -> &[u8] {
        self.0.whole.as_bytes()
    }

    /// Whether a span excludes the tail.
    pub fn has(&self, span: Span) -> bool {
        span.end as usize <= self.0.length
    }

    pub(super) fn checkpoints(&self) -> RefMut<'_, Vec<LineCursor>> {
        self.0.checkpoints.borrow_mut()
    }

    /// Like [`Source::decode`], but returns the text.
    ///
    /// # Errors
    /// Returns the valid prefix and the encoding error.
    pub fn read(bytes: Vec<u8>) -> Result<String, ParseFailure> {
        // ASCII in UTF-16 is valid UTF-8. Refuse it here, because a syntax error would not name the cause.
        if matches!(bytes[..], [1..=0x7f, 0, 1..=0x7f, 0, ..] | [0, 1..=0x7f, 0, 1..=0x7f, ..]) {
            return Err(failure(String::new(), "UTF-16 without a byte order mark"));
        }

        String::from_utf8(bytes).map_err(|error| {
            let valid = error.utf8_error().valid_up_to();
            let mut bytes = error.into_bytes();
            bytes.truncate(valid);
            failure(String::from_utf8(bytes).unwrap_or_default(), "invalid UTF-8 or UTF-16")
        })
    }

    /// The text of a span; empty if it is out of bounds or splits a character.
    pub fn slice(&self, span: Span) -> &str {
        self.0.whole.get(span.start as usize..span.end as usize).unwrap_or_default()
    }

    /// The input's span, without the byte order mark.
    pub fn whole(&self) -> Span {
        let start = if self.0.whole.starts_with(BOM) { BOM.len() } else { 0 };
        Span { start: start as u32, end: self.0.length as u32 }
    }
}

impl From<String> for Source {
    fn from(text: String) -> Source {
        Source(Rc::new(Text { length: text.len(), whole: text, ..Text::default() }))
    }
}

fn failure(text: String, message: &str) -> ParseFailure {
    let end = text.len() as u32;
    let problem = Problem::new(Code::Encoding, message, Span { start: end, end })
        .with_note("Save the whole file as UTF-8 and try again.");
    ParseFailure::new(text.into(), problem)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keeps_a_byte_order_mark() {
        let text = "\u{feff}{\"a\": \"é😀\"}";
        assert_eq!(Source::decode(text.into()).unwrap().text(), text);
    }

    #[test]
    fn names_the_place_of_damage() {
        let table: [(&[u8], u32); 4] = [(b"[\"\xff\"]", 2), (b"[\"\xc3", 2), (b"[\0]\0", 0), (b"\0[\0]", 0)];
        for (bytes, at) in table {
            let problem = Source::decode(bytes.to_vec()).unwrap_err().problem;
            assert_eq!((problem.code, problem.span.unwrap().start), (Code::Encoding, at), "{bytes:?}");
        }
    }
}
