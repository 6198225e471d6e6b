//! Recognizes the lines of a log that were appended in another encoding, as by `>>` or `Add-Content` in Windows
//! PowerShell. They cannot be read, and may hold a plan.

/// The number of single characters between NULs that marks UTF-16. A list of files from `find -print0` has fewer.
const INTERLEAVED: usize = 12;

/// The length of a run without ASCII that marks 8-bit text in UTF-16, or UTF-16 in the other byte order.
const RUN: usize = 24;

pub fn is_garbled(line: &str) -> bool {
    let has_interleaved_nuls =
        line.contains('\0') && line.split('\0').filter(|part| part.len() == 1).count() >= INTERLEAVED;
    let has_long_run = !line.is_ascii() && line.split(is_ordinary).any(|run| run.chars().count() >= RUN);
    has_interleaved_nuls || has_long_run
}

/// ASCII, the characters of ruled lines, and the punctuation and kana that divide a sentence in Chinese or Japanese.
fn is_ordinary(character: char) -> bool {
    matches!(character, '\0'..='\x7f' | '─'..='◿' | '、'..='ヿ' | '！'..='～')
}
