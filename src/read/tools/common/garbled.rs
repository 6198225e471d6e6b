//! Recognizes the lines of a log that were appended in another encoding, as by `>>` or `Add-Content` in Windows
//! PowerShell. They cannot be read, and may hold a plan.

/// The number of single characters between NULs that marks UTF-16. A list of files from `find -print0` has fewer.
const INTERLEAVED: usize = 12;

/// The length of a run without ASCII that marks 8-bit text in UTF-16.
const RUN: usize = 20;

pub fn is_garbled(line: &str) -> bool {
    let has_interleaved_nuls =
        line.contains('\0') && line.split('\0').filter(|part| part.len() == 1).count() >= INTERLEAVED;
    let has_long_run =
        !line.is_ascii() && line.split(|each| !is_byte_pair(each)).any(|run| run.chars().count() >= RUN);
    has_interleaved_nuls || has_long_run
}

/// Whether two ASCII bytes can have made a character. Chinese and Japanese have too few of these for a long run, but a
/// ruled line may repeat one.
fn is_byte_pair(character: char) -> bool {
    let is_rule = ('─'..='◿').contains(&character);
    matches!(u32::from(character).to_be_bytes(), [0, 0, b'\t'..=b'~', b'\t'..=b'~']) && !is_rule
}
