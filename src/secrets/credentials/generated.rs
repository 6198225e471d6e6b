//! Recognizes words that look generated. Alone they may be identifiers; next to a credential or its name, they may be another one.

use std::ops::Range;

/// Shorter words are abbreviations or versions.
pub const MIN_LENGTH: usize = 10;

/// Shorter words are not access tokens.
pub const MIN_TOKEN: usize = 20;

/// Shorter words are not decoded as Base64.
pub const MIN_ENCODED: usize = 16;

/// A credential that is shorter than this, and made of lowercase words, may be a name that occurs everywhere.
const MIN_PHRASE: usize = 24;

/// A shorter credential may be a name, whatever it is made of.
const MIN_DISTINCTIVE: usize = 8;

/// Whether a credential is unlikely to occur elsewhere as an ordinary name.
pub fn is_distinctive(text: &str) -> bool {
    let is_word = |byte: u8| byte.is_ascii_lowercase() || b"-_./ ".contains(&byte);
    text.len() >= MIN_PHRASE || (text.len() >= MIN_DISTINCTIVE && !text.bytes().all(is_word))
}

/// Whether a text has a generated word, a UUID, or 32 hexadecimal digits in a row.
pub fn looks_generated(text: &str) -> bool {
    let is_random = |run: &str| {
        let groups: Vec<usize> = run.split('-').map(str::len).collect();
        groups.iter().any(|digits| *digits >= 32) || groups.windows(5).any(|five| five == [8, 4, 4, 4, 12])
    };
    let mut runs = text.split(|each: char| !each.is_ascii_hexdigit() && each != '-');
    !generated_words(text).is_empty() || runs.any(is_random)
}

pub const fn is_base64(byte: u8) -> bool {
    byte.is_ascii_alphanumeric() || matches!(byte, b'+' | b'/' | b'-' | b'_')
}

/// Locates the runs of Base64 symbols that have a generated part.
pub fn generated_words(text: &str) -> Vec<Range<usize>> {
    let (bytes, mut words, mut at) = (text.as_bytes(), Vec::new(), 0);
    while at < bytes.len() {
        let length = bytes[at..].iter().take_while(|byte| is_base64(**byte)).count();
        if text.get(at..at + length).is_some_and(|word| word.split(['-', '_', '/']).any(is_generated)) {
            // In `-pSECRET`, the option is not part of the word.
            words.push(at + if bytes[at..].starts_with(b"-p") { 2 } else { 0 }..at + length);
        }
        // Skip an escape such as `\n` or `\u003c` whole, so that its letters do not join the next word.
        at += length;
        at += match bytes[at..] {
            [b'\\', b'u', ..] => r"\u0000".len(),
            [b'\\', ..] => 2,
            _ => 1,
        };
    }
    words
}

/// Whether a word mixes both cases with several groups of digits, unlike `AmazonEC2FullAccess` or a hexadecimal hash.
fn is_generated(word: &str) -> bool {
    let has = |test: fn(&u8) -> bool| word.as_bytes().iter().any(test);
    let numbers = || word.split(|letter: char| !letter.is_ascii_digit()).filter(|digits| !digits.is_empty());
    word.len() >= MIN_LENGTH
        && has(u8::is_ascii_lowercase)
        && has(u8::is_ascii_uppercase)
        && numbers().count() > 1
}
