//! Reads the `diff` member of an Ansible result. The text around it is ignored, and may be cut.
//!
//! ```text
//! "changed": true,
//! "diff": {"after": {"slots": "24"}, "before": {"slots": 24}},
//! ```

use super::header::LineDiffHeader;
use super::loose::read_abbreviated;
use super::omissions::mark_omitted;
use super::pair::{Excerpt, ExcerptPair, edited_source, note};
use super::secrets::paths_in_partial;
use crate::read::parsing::literal::tokens;
use crate::schema::Input;
use json_diff::json::{Limits, Source};
use std::ops::Range;

const DIFF_KEY: &str = "\"diff\"";

pub fn read(source: &Source, limits: Limits) -> Option<ExcerptPair> {
    let text = source.text();
    let values = text.match_indices(DIFF_KEY).filter_map(|(at, key)| value_after(&text[at + key.len()..]));
    let mut diffs = values.filter(|value| value.starts_with(['{', '[']) && !value.starts_with("[]"));
    let (Some(diff), None) = (diffs.next(), diffs.next()) else { return None };
    let members = diff.strip_prefix('{')?;

    let [old, new] = ["before", "after"].map(|name| {
        let side = object_named(name, members, text.len())?;
        let alone = edited_source(source, &[(0..side.start, ""), (side.end..text.len(), "")]);
        read_abbreviated(&alone, limits)
    });

    let notes = vec![(Input::Old, note("only `before` and `after` of the `diff` member are compared"))];
    let documents = mark_omitted([old?, new?], limits);
    let excerpt = Excerpt {
        notes,
        header: Some(LineDiffHeader::default()),
        secrets: paths_in_partial(documents.each_ref(), &[Vec::new(), Vec::new()]),
        ..Excerpt::default()
    };
    Some(ExcerptPair { documents, excerpt, objects: Vec::new() })
}

/// The rest of the text, from the start of a key's value.
fn value_after(after_key: &str) -> Option<&str> {
    Some(after_key.trim_start().strip_prefix(':')?.trim_start())
}

/// The range of a member's value, if that is an object. `members` extends to the end of a text of this `length`.
fn object_named(name: &str, mut members: &str, length: usize) -> Option<Range<usize>> {
    loop {
        members = members.trim_start_matches(|each: char| each.is_whitespace() || each == ',');
        if !members.starts_with('"') {
            return None;
        }

        let (key, key_length) = tokens::string(members)?;
        let value = value_after(&members[key_length..])?;
        let value_length = value_length(value)?;
        if key == name {
            let start = length - value.len();
            return value.starts_with('{').then_some(start..start + value_length);
        }
        members = &value[value_length..];
    }
}

fn value_length(value: &str) -> Option<usize> {
    match value.chars().next()? {
        '{' => tokens::bracketed_length(value, '{', '}'),
        '[' => tokens::bracketed_length(value, '[', ']'),
        '"' => tokens::string(value).map(|(_, length)| length),
        _ => Some(tokens::word(value).len()),
    }
}
