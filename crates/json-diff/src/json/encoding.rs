//! Decodes input to UTF-8, handling byte order marks and the UTF-16 that Windows shells write.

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

/// The byte order of UTF-16.
#[derive(Clone, Copy, Debug)]
pub enum ByteOrder {
    Little,
    Big,
}

impl ByteOrder {
    /// Recognizes UTF-16 by its byte order mark, or by the zero byte of an initial ASCII character.
    pub fn detect(bytes: &[u8]) -> Option<ByteOrder> {
        match bytes {
            [0xff, 0xfe, ..] | [1..=0xff, 0, ..] => Some(ByteOrder::Little),
            [0xfe, 0xff, ..] | [0, 1..=0xff, ..] => Some(ByteOrder::Big),
            _ => None,
        }
    }

    /// Decodes one code unit.
    pub fn unit(self, bytes: [u8; 2]) -> u16 {
        match self {
            ByteOrder::Little => u16::from_le_bytes(bytes),
            ByteOrder::Big => u16::from_be_bytes(bytes),
        }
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
    /// Decodes UTF-8 (without copying) or UTF-16 of either byte order, with or without a byte order mark.
    ///
    /// # Errors
    /// Returns the valid prefix and the encoding error.
    pub fn decode(bytes: Vec<u8>) -> Result<Self, ParseFailure> {
        let order = ByteOrder::detect(&bytes);
        Source::decode_as(bytes, order)
    }

    /// Decodes UTF-16 with the given byte order, or UTF-8 without one.
    ///
    /// # Errors
    /// Returns the valid prefix and the encoding error.
    pub fn decode_as(bytes: Vec<u8>, order: Option<ByteOrder>) -> Result<Self, ParseFailure> {
        match order {
            Some(order) => decode_utf16(&bytes, order),
            None => decode_utf8(bytes),
        }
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

    /// Decodes bytes to an owned string.
    ///
    /// # Errors
    /// Returns the valid prefix and the encoding error.
    pub fn read(bytes: Vec<u8>) -> Result<String, ParseFailure> {
        Source::decode(bytes).map(|source| {
            Rc::try_unwrap(source.0).map_or_else(|shared| shared.whole.clone(), |text| text.whole)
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

fn decode_utf8(bytes: Vec<u8>) -> Result<Source, ParseFailure> {
    String::from_utf8(bytes).map(Source::from).map_err(|error| {
        let valid = error.utf8_error().valid_up_to();
        let mut bytes = error.into_bytes();
        bytes.truncate(valid);
        failure(String::from_utf8(bytes).unwrap_or_default(), "invalid UTF-8")
    })
}

fn decode_utf16(bytes: &[u8], order: ByteOrder) -> Result<Source, ParseFailure> {
    let mut text = String::with_capacity(bytes.len() / 2);
    let (pairs, rest) = bytes.as_chunks::<2>();
    for character in char::decode_utf16(pairs.iter().map(|pair| order.unit(*pair))) {
        match character {
            Ok(character) => text.push(character),
            Err(_) => {
                return Err(failure(text, "invalid UTF-16: unpaired surrogate"));
            }
        }
    }
    if rest.is_empty() {
        Ok(text.into())
    } else {
        Err(failure(text, "invalid UTF-16: the input ends in the middle of a character"))
    }
}

fn failure(text: String, message: &str) -> ParseFailure {
    let end = text.len() as u32;
    let problem = Problem::new(Code::Encoding, message, Span { start: end, end })
        .with_note("Save the file as UTF-8 or UTF-16 and try again.");
    ParseFailure::new(text.into(), problem)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn utf16(text: &str, bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
        text.encode_utf16().flat_map(bytes).collect()
    }

    #[test]
    fn reads_every_encoding_that_shells_write() {
        let text = "{\"a\": \"é😀\"}";
        let with_bom = format!("\u{feff}{text}");
        let table = [
            ("UTF-8", text.as_bytes().to_vec(), text),
            ("UTF-8 with mark", with_bom.as_bytes().to_vec(), &with_bom),
            ("UTF-16LE with mark", utf16(&with_bom, u16::to_le_bytes), &with_bom),
            ("UTF-16BE with mark", utf16(&with_bom, u16::to_be_bytes), &with_bom),
            ("UTF-16LE", utf16(text, u16::to_le_bytes), text),
            ("UTF-16BE", utf16(text, u16::to_be_bytes), text),
        ];
        for (name, bytes, expected) in table {
            assert_eq!(Source::decode(bytes).unwrap().text(), expected, "{name}");
        }
    }

    #[test]
    fn names_the_place_of_damage() {
        let table: [(&str, Vec<u8>, u32); 4] = [
            ("UTF-8", b"[\"\xff\"]".to_vec(), 2),
            ("cut UTF-8", b"[\"\xc3".to_vec(), 2),
            ("UTF-16 surrogate", vec![0xff, 0xfe, b'[', 0, 0x00, 0xd8, b']', 0], 4),
            ("UTF-16 cut", vec![0xff, 0xfe, b'[', 0, b']'], 4),
        ];
        for (name, bytes, at) in table {
            let problem = Source::decode(bytes).unwrap_err().problem;
            assert_eq!(problem.span.unwrap().start, at, "{name}");
        }
    }
}
