//! Converts byte offsets to lines, columns and UTF-16 offsets.

use super::encoding::{LineCursor, Source};
use crate::kinds::Position;

/// Bytes between checkpoints, give or take three. This bounds the cost of a lookup.
const STRIDE: usize = 128;

/// Looks up positions. The source keeps checkpoints up to the furthest offset so far, so a lookup does not
/// read from the start.
pub struct LineIndex<'s> {
    source: &'s Source,
    input: &'s Source,
}

impl<'s> LineIndex<'s> {
    pub fn new(source: &'s Source) -> Self {
        LineIndex { source, input: source.original().unwrap_or(source) }
    }

    /// Returns a checkpoint, and first adds any that are missing before it.
    fn checkpoint(&self, index: usize) -> LineCursor {
        let (text, mut checkpoints) = (self.input.text(), self.input.checkpoints());
        if checkpoints.is_empty() {
            checkpoints.reserve_exact(text.len() / STRIDE + 1);
            let line_start = u32::from(self.input.whole().start > 0);
            checkpoints.push(LineCursor { byte: 0, units: 0, line: 1, line_start });
        }
        for next in checkpoints.len()..=index {
            let cursor = advance(text, checkpoints[next - 1], text.floor_char_boundary(next * STRIDE));
            checkpoints.push(cursor);
        }
        checkpoints[index]
    }

    /// The position of a byte offset, clamped to the end.
    pub fn position(&self, byte: u32) -> Position {
        let text = self.input.text();
        let byte = text.floor_char_boundary(self.source.original_offset(byte) as usize);
        let at = advance(text, self.checkpoint(byte / STRIDE), byte);
        Position {
            offset: at.units,
            line: at.line,
            column: (at.units + 1).saturating_sub(at.line_start).max(1),
        }
    }
}

fn advance(text: &str, from: LineCursor, to: usize) -> LineCursor {
    let bytes = text.as_bytes();
    let mut at = LineCursor { byte: to, ..from };
    if is_one_line_of_ascii(&bytes[from.byte..to]) {
        at.units += (to - from.byte) as u32;
        return at;
    }
    for (byte, next) in (from.byte..to).map(|byte| (bytes[byte], bytes.get(byte + 1))) {
        let continues = (0x80..0xc0).contains(&byte);
        let is_pair = byte >= 0xf0;
        at.units += u32::from(!continues) + u32::from(is_pair);
        if byte == b'\n' || (byte == b'\r' && next != Some(&b'\n')) {
            at.line += 1;
            at.line_start = at.units;
        }
    }
    at
}

/// The common case, in which bytes equal UTF-16 units. Tabs are rare, so they take the slow path like line endings.
///
/// Checks eight bytes at a time, without SIMD. A byte is ASCII and at least 0x10, so not a line ending, if its
/// high bit is clear and adding 0x70 to its next three bits sets it.
fn is_one_line_of_ascii(bytes: &[u8]) -> bool {
    const NEXT: u64 = u64::from_ne_bytes([0x70; 8]);
    const HIGHEST: u64 = u64::from_ne_bytes([0x80; 8]);
    let (words, rest) = bytes.as_chunks::<8>();
    let all = words
        .iter()
        .map(|word| u64::from_ne_bytes(*word))
        .fold(HIGHEST, |all, word| all & ((word & NEXT) + NEXT) & !word);
    all == HIGHEST && rest.iter().all(|byte| (0x10..0x80).contains(byte))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn position(text: &str, byte: usize) -> (u32, u32, u32) {
        let source = Source::decode(text.as_bytes().to_vec()).unwrap();
        let at = LineIndex::new(&source).position(byte as u32);
        (at.offset, at.line, at.column)
    }

    #[test]
    fn counts_lines_columns_and_utf16() {
        let table = [
            ("start", "ab", 0, (0, 1, 1)),
            ("end", "ab", 2, (2, 1, 3)),
            ("beyond the end", "ab", 9, (2, 1, 3)),
            ("after LF", "a\nb", 2, (2, 2, 1)),
            ("after CRLF", "a\r\nb", 3, (3, 2, 1)),
            ("between CR and LF", "a\r\nb", 2, (2, 1, 3)),
            ("after CR", "a\rb", 2, (2, 2, 1)),
            ("two bytes are one unit", "é1", 2, (1, 1, 2)),
            ("four bytes are two units", "😀1", 4, (2, 1, 3)),
            ("after a byte order mark", "\u{feff}1", 3, (1, 1, 1)),
            ("second line after a mark", "\u{feff}\n1", 4, (2, 2, 1)),
        ];
        for (name, text, byte, expected) in table {
            assert_eq!(position(text, byte), expected, "{name}");
        }
    }

    #[test]
    fn agrees_with_a_plain_count_across_checkpoints() {
        let text = "é😀a\r\nb\r".repeat(700);
        let source = Source::decode(text.clone().into_bytes()).unwrap();
        let index = LineIndex::new(&source);
        for byte in (0..text.len()).filter(|byte| text.is_char_boundary(*byte)) {
            let before = &text[..byte];
            assert_eq!(index.position(byte as u32).offset as usize, before.encode_utf16().count());
            let ended = before.ends_with('\r') && text[byte..].starts_with('\n');
            let lines =
                before.replace("\r\n", "\n").replace('\r', "\n").matches('\n').count() - usize::from(ended);
            assert_eq!(index.position(byte as u32).line as usize, lines + 1);
        }
    }
}
