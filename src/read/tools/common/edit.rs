//! Edits to a text, and their source map.

use json_diff::json::{self, MappedOffset};
use std::ops::Range;

/// A byte range and its replacement.
pub type TextEdit = (Range<usize>, &'static str);

/// `edits` are in order and do not overlap.
pub fn edited(text: &str, edits: &[(Range<usize>, impl AsRef<str>)]) -> (String, Vec<MappedOffset>) {
    let (mut result, mut offsets, mut copied) = (String::with_capacity(text.len()), Vec::new(), 0);
    for (range, replacement) in edits {
        result.extend([&text[copied..range.start], replacement.as_ref()]);
        copied = range.end;
        offsets.push(MappedOffset { converted: result.len() as u32, original: copied as u32 });
    }
    result.push_str(&text[copied..]);
    (result, offsets)
}

/// The lines, with their endings and offsets.
pub fn lines(text: &str) -> impl Iterator<Item = (usize, &str)> {
    let mut end = 0;
    std::iter::from_fn(move || {
        let (start, rest) = (end, text.get(end..).filter(|rest| !rest.is_empty())?);
        end += json::find(rest.as_bytes(), b"\n").map_or(rest.len(), |newline| newline + 1);
        Some((start, &text[start..end]))
    })
}
