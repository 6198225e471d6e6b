//! Recognizes the lines of a log that were appended in another encoding, as by `>>` or `Add-Content` in Windows
//! PowerShell. They cannot be read, and may hold a plan.
//!
//! ```text
//! UTF-16 in UTF-8                  P\0l\0a\0n\0
//! 8-bit text in UTF-16             汐湡
//! UTF-16 in the other byte order   倀氀愀渀
//! ```

/// The number of misread letters that marks such a line. The output of `find -print0` has fewer.
const MIN_LETTERS: usize = 12;

/// The same, if no space was misread among them. A Chinese or Japanese sentence can reach the lower number.
const MIN_LETTERS_WITHOUT_SPACE: usize = 24;

pub fn is_garbled(line: &str) -> bool {
    let has_interleaved_nuls =
        line.contains('\0') && line.split('\0').filter(|part| part.len() == 1).count() >= MIN_LETTERS;
    has_interleaved_nuls || (!line.is_ascii() && line.split(|each| !is_byte_pair(each)).any(has_letters))
}

/// Whether two bytes of plain text can have made a character. That text may have colors, Unicode spaces and a ruled gutter.
fn is_byte_pair(character: char) -> bool {
    let is_text =
        |byte| matches!(byte, 0 | b'\t'..=b'\r' | 0x1b | b' '..=b'~' | 0x80..=0x94 | 0xa0 | 0xc2 | 0xe2);
    let [_, plane, high, low] = u32::from(character).to_be_bytes();
    plane == 0 && high != 0 && is_text(high) && is_text(low)
}

/// Counts the characters whose high byte is a letter. A ruled line repeats one character, which does not count.
fn has_letters(run: &str) -> bool {
    let has_space = run.contains(|each| ('\u{2000}'..'\u{2100}').contains(&each));
    let minimum = if has_space { MIN_LETTERS } else { MIN_LETTERS_WITHOUT_SPACE };

    let changes = run.chars().zip(run.chars().skip(1)).filter(|(previous, next)| previous != next);
    changes.filter(|(_, next)| ('\u{4100}'..'\u{7b00}').contains(next)).count() >= minimum
}
