//! Decodes a log whose parts may have different encodings. In Windows PowerShell, `>>` appends UTF-16 and `Add-Content` appends
//! 8-bit text, whatever the file already contains.

use json_diff::diagnostic::{Code, Problem, Span};
use json_diff::json::{self, ByteOrder, ParseFailure, Source};

/// The evidence that code units are misread ASCII. About one in four CJK characters consists of two printable bytes, so Chinese or
/// Japanese text rarely has so many in a row.
const MIN_LETTERS: usize = 12;

pub struct DecodedInput {
    pub text: String,
    /// Saves later steps a pass over large plans.
    pub is_ascii: bool,
}

/// Decodes UTF-8 and UTF-16 in any order, with or without byte order marks.
///
/// # Errors
/// Returns the valid prefix and the encoding error.
pub fn decode(bytes: Vec<u8>) -> Result<DecodedInput, ParseFailure> {
    let ascii = json::ascii_prefix(&bytes);
    let is_ascii = ascii == bytes.len();
    let text = match String::from_utf8(bytes) {
        Ok(text) if !json::contains(&text[ascii..], "\0") => text,
        Ok(text) => match text.find("\u{fffd}\0").or_else(|| text.find("\0\u{fffd}")) {
            Some(offset) => return Err(lossy_failure(text, offset as u32)),
            None => decode_parts(text.as_bytes())?,
        },
        Err(error) => decode_parts(error.as_bytes())?,
    };
    Ok(DecodedInput { text, is_ascii })
}

/// Reading UTF-16 as UTF-8 keeps only its ASCII characters.
fn lossy_failure(text: String, offset: u32) -> ParseFailure {
    let message = "this UTF-16 text was decoded as UTF-8, and has lost characters";
    let problem = Problem::new(Code::Encoding, message, Span { start: offset, end: offset });
    ParseFailure::new(text.into(), problem.with_note("Pass the bytes of the original file."))
}

fn decode_parts(bytes: &[u8]) -> Result<String, ParseFailure> {
    let (mut text, mut rest) = (String::new(), bytes);
    while !rest.is_empty() {
        let order = ByteOrder::detect(rest);
        let length = order.map_or_else(|| utf8_length(rest), |order| utf16_length(rest, order));
        let (part, after) = rest.split_at(length);
        match Source::decode_as(part.to_vec(), order) {
            Ok(source) => text.push_str(source.text()),
            Err(ParseFailure { source, mut problem, .. }) => {
                text.push_str(source.text());
                problem.span = Some(Span { start: text.len() as u32, end: text.len() as u32 });
                return Err(ParseFailure::new(text.into(), problem));
            }
        }
        rest = after;
    }
    Ok(text)
}

/// Whether a line is ASCII that was decoded with the wrong encoding, by the caller or because its own is not supported.
pub fn is_misdecoded(line: &str) -> bool {
    let has_interleaved_zeros =
        line.contains('\0') && line.split('\0').filter(|part| part.len() == 1).count() >= MIN_LETTERS;
    has_interleaved_zeros || (!line.is_ascii() && has_ascii_bytes(line.encode_utf16(), ByteOrder::Little))
}

/// UTF-8 ends at a UTF-16 byte order mark, or where every other byte is zero. Never returns zero.
fn utf8_length(bytes: &[u8]) -> usize {
    let end = (1..bytes.len()).find(|offset| {
        matches!(bytes[*offset..], [0xff, 0xfe, ..] | [0xfe, 0xff, ..] | [0, 1..=0xff, 0, ..])
    });
    let Some(end) = end else { return bytes.len() };
    // Without a byte order mark, the zero at `end` may start a big-endian character or finish a little-endian
    // one. Decide by the input's last bytes. If little-endian, UTF-16 starts one byte earlier.
    let is_big_endian = matches!(bytes, [.., 0, 1..=0xff]) && (bytes.len() - end).is_multiple_of(2);
    if bytes[end] != 0 || is_big_endian { end } else { (end - 1).max(1) }
}

/// UTF-16 ends at a run of code units above U+00FF that is really text in another encoding. Never returns zero.
fn utf16_length(bytes: &[u8], order: ByteOrder) -> usize {
    let pairs = bytes.as_chunks::<2>().0;
    let mut start = 1;
    while start < pairs.len() {
        let units = pairs[start..].iter().map(|pair| order.unit(*pair)).take_while(|unit| *unit > 0xff);
        if has_ascii_bytes(units.clone(), order) || is_short_part(&bytes[2 * start..]) {
            return 2 * start;
        }
        start += units.count() + 1;
    }
    bytes.len()
}

/// Recognizes a part that has too few letters for [`has_ascii_bytes`]: the other byte order's mark, or 8-bit lines that end the
/// input or precede a mark.
fn is_short_part(bytes: &[u8]) -> bool {
    let end = bytes.iter().position(|byte| matches!(byte, 0 | 0xfe | 0xff)).unwrap_or(bytes.len());
    let (text, rest) = bytes.split_at(end);
    matches!(rest, [] | [0xff, 0xfe, ..] | [0xfe, 0xff, ..]) && matches!(text, [] | [.., b'\n'])
}

/// Whether consecutive code units spell ASCII words: as UTF-8, or with their bytes swapped.
fn has_ascii_bytes(units: impl Iterator<Item = u16>, order: ByteOrder) -> bool {
    let mut letters = 0;
    let mut previous_high = 0;
    // The number of bytes that the current UTF-8 sequence still needs.
    let mut continuations = 0;

    for unit in units {
        let [high, low] = unit.to_be_bytes();
        let [first, second] = match order {
            ByteOrder::Little => [low, high],
            ByteOrder::Big => [high, low],
        };

        let is_text =
            high != 0 && accept_utf8(first, &mut continuations) && accept_utf8(second, &mut continuations);
        if !is_text {
            letters = 0;
        } else if high.is_ascii_alphabetic() && high != previous_high {
            letters += 1;
        }
        if letters >= MIN_LETTERS {
            return true;
        }
        previous_high = high;
    }
    false
}

/// Returns whether a byte can come next in UTF-8 text, and updates the number of expected continuation bytes.
fn accept_utf8(byte: u8, continuations: &mut u32) -> bool {
    let expected = std::mem::take(continuations);
    match byte {
        0x80..=0xbf if expected > 0 => *continuations = expected - 1,
        0xc2..=0xf4 if expected == 0 => *continuations = byte.leading_ones() - 1,
        _ => return expected == 0 && matches!(byte, 0 | b'\t' | b'\n' | b'\r' | 0x1b | b' '..=b'~'),
    }
    true
}
