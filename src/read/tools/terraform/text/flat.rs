//! The body of a resource in Terraform 0.11 and earlier, which flattens nested values:
//!
//! ```text
//! zones.#:         "3" => "2" (forces new resource)
//! zones.299896180: "us-east-2c" => ""
//! ```

use super::body::ResourceBody;
use super::landmark::{Landmark, is_fence, undecorated};
use super::scalar;
use super::tree::{DiffEntry, DiffMark, DiffValue};
use crate::read::tools::common::literal::is_redacted;
use crate::read::tools::common::log::LogLine;
use crate::read::tools::common::text_plan::MAX_DEPTH;
use std::borrow::Cow;

/// How many lines a wrapped value may span.
const MAX_WRAPPED_LINES: usize = 20;

/// The remaining part of a dotted key, and the values.
type FlatRow<'t> = (&'t str, DiffEntry<'t>);

/// Splits `key: "old" => "new"` after the key.
pub fn split_row(line: &str) -> Option<(&str, &str)> {
    let (key, values) = undecorated(line).split_once(": ")?;
    let values = values.trim_start();
    let is_key = key.starts_with(char::is_lowercase) && !key.split('.').next()?.contains([' ', '"']);
    (is_key && (values.starts_with(['"', '\'', '“', '<']) || values.contains(" => ")))
        .then_some((key, values))
}

/// Whether the key of a row is really a log prefix, as in `main.go:34: ~ name: "a" => "b"`.
pub fn has_log_prefix(line: &str) -> bool {
    let before_value = split_row(line).and_then(|(_, values)| values.split('"').next());
    before_value.is_some_and(|text| text.contains(": "))
}

/// Parses rows such as `tags.Name: "a" => "b"`, and nests them by their dotted keys.
pub fn parse<'t>(lines: &'t [LogLine<'t>]) -> ResourceBody<'t> {
    let mut body = ResourceBody::default();
    let mut rows = Vec::new();
    while let Some(line) = lines.get(body.length).filter(|line| !is_end(line)) {
        body.length += 1;
        let Some((key, values)) = split_row(&line.text) else {
            if !line.text.trim().is_empty() {
                body.damage.get_or_insert(line.span());
            }
            continue;
        };
        line.claim();

        let (mut entry, is_intact) = row(values);
        if !is_intact {
            body.damage.get_or_insert(line.span());
        }
        if let Some((joined, length)) = unwrapped(values, &lines[body.length..]) {
            body.damage.get_or_insert(line.span());
            body.length += length;
            entry = joined;
        }
        if key.matches('.').nth(MAX_DEPTH).is_some() {
            body.too_deep.get_or_insert(line.span());
        }

        // Ignore the replacement marker on `id`, which only repeats that the resource is replaced.
        entry.forces_replacement &= key != "id";
        rows.push((key, entry));
    }
    ResourceBody { entries: nest(&mut rows, 0), ..body }
}

fn is_end(line: &LogLine) -> bool {
    is_fence(&line.text) || (split_row(&line.text).is_none() && Landmark::parse(&line.text).is_some())
}

/// Parses the values of a row, and tells whether they are as Terraform prints them.
fn row(text: &str) -> (DiffEntry<'_>, bool) {
    let mut is_intact = true;
    let mut parse = |text| {
        scalar::printed(text).unwrap_or_else(|| {
            is_intact = false;
            scalar::edited(text)
        })
    };

    let (old, mut rest) = parse(text);
    let mut new = None;
    if let Some(after_arrow) = rest.trim_start().strip_prefix("=>") {
        let (value, after) = parse(after_arrow.trim_start());
        new = Some(value);
        rest = after;
    }

    let entry = DiffEntry { forces_replacement: rest.contains("(forces new"), ..marked_entry(old, new) };
    (entry, is_intact)
}

/// Infers the mark from the values of a row. An empty string means unset.
fn marked_entry<'t>(old: DiffValue<'t>, new: Option<DiffValue<'t>>) -> DiffEntry<'t> {
    let is_unknown = |text: &str| text == "<computed>" || (text.starts_with("${") && text.ends_with('}'));
    let entry = |mark, value| DiffEntry { mark, value, ..DiffEntry::default() };
    let planned = |value| if text_of(&value).is_some_and(is_unknown) { DiffValue::Unknown } else { value };

    let Some(new) = new else { return entry(DiffMark::Add, planned(old)) };
    match (text_of(&old), text_of(&new)) {
        (Some(before), Some(after)) if before == after && !is_redacted(before) => entry(DiffMark::Same, old),
        (Some(""), _) => entry(DiffMark::Add, planned(new)),
        (_, Some("")) => entry(DiffMark::Remove, old),
        _ => DiffEntry { new: Some(planned(new)), ..entry(DiffMark::Change, old) },
    }
}

fn text_of<'v>(value: &'v DiffValue) -> Option<&'v str> {
    if let DiffValue::String(text) = value { Some(text) } else { None }
}

/// Joins a row with the lines onto which it was wrapped, and counts them.
fn unwrapped(values: &str, following: &[LogLine]) -> Option<(DiffEntry<'static>, usize)> {
    let continues = |line: &&LogLine| {
        line.text.contains(char::is_alphanumeric) && split_row(&line.text).is_none() && !is_end(line)
    };
    let parts: Vec<&str> = following
        .iter()
        .take(MAX_WRAPPED_LINES)
        .take_while(continues)
        .map(|line| undecorated(&line.text))
        .collect();

    let length = parts.iter().rposition(|part| part.ends_with(['"', '\'', ')', '>']))? + 1;
    let joined = values.to_owned() + &parts[..length].concat();
    let (DiffEntry { mark, value, new, forces_replacement, .. }, _) = row(&joined);

    let owned = |value| match value {
        DiffValue::String(text) => DiffValue::String(Cow::Owned(text.into_owned())),
        DiffValue::Unknown => DiffValue::Unknown,
        DiffValue::Sensitive => DiffValue::Sensitive,
        _ => DiffValue::Omitted,
    };
    let entry = DiffEntry {
        mark,
        value: owned(value),
        new: new.map(owned),
        forces_replacement,
        ..DiffEntry::default()
    };
    Some((entry, length))
}

fn split_key(key: &str) -> (&str, &str) {
    key.split_once('.').unwrap_or((key, ""))
}

/// Groups adjacent rows by the first part of their keys.
fn nest<'t>(rows: &mut [FlatRow<'t>], depth: usize) -> Vec<DiffEntry<'t>> {
    let is_same_group =
        |left: &FlatRow, right: &FlatRow| left.0.contains('.') && split_key(left.0).0 == split_key(right.0).0;
    let entries = rows.chunk_by_mut(is_same_group).map(|group| {
        let name = split_key(group[0].0).0;
        for (key, _) in group.iter_mut() {
            *key = split_key(key).1;
        }
        let entry = match group {
            [("", entry)] => std::mem::take(entry),
            _ if depth >= MAX_DEPTH => DiffEntry { mark: DiffMark::Change, ..DiffEntry::default() },
            _ if is_index(name) => element(name, nest(group, depth + 1)),
            _ => collection(group, depth + 1),
        };
        DiffEntry { key: Some(name.into()), ..entry }
    });
    entries.collect()
}

/// A list index or a set hash. The hash of a partly unknown element starts with `~`.
fn is_index(name: &str) -> bool {
    !name.is_empty() && name.bytes().all(|byte| byte.is_ascii_digit() || byte == b'~')
}

/// A set element is never updated. The attributes of a removed one change to zero values.
fn element<'t>(index: &str, entries: Vec<DiffEntry<'t>>) -> DiffEntry<'t> {
    let is_set_hash = index.len() > 3;
    let has = |mark| is_set_hash && entries.iter().any(|entry| entry.mark == mark);
    let is_added_or_empty = |entry: &DiffEntry| {
        entry.new.is_none()
            && (entry.mark == DiffMark::Add || text_of(&entry.value).is_none_or(str::is_empty))
    };
    let is_removed_or_zero = |entry: &DiffEntry| {
        let new = text_of(entry.new.as_ref().unwrap_or(&entry.value));
        entry.mark == DiffMark::Remove || new.is_none_or(|new| ["", "0", "false"].contains(&new))
    };

    let mark = match (has(DiffMark::Add), has(DiffMark::Remove)) {
        (true, false) if entries.iter().all(is_added_or_empty) => DiffMark::Add,
        (false, true) if entries.iter().all(is_removed_or_zero) => DiffMark::Remove,
        _ => DiffMark::Same,
    };
    DiffEntry { mark, is_block: true, value: DiffValue::object(entries), ..DiffEntry::default() }
}

/// A list or set, which starts with its size as `#`, or a map, which starts with `%`.
fn collection<'t>(rows: &mut [FlatRow<'t>], depth: usize) -> DiffEntry<'t> {
    let is_list = rows.iter().all(|(key, _)| *key == "#" || is_index(split_key(key).0));
    let (size, rows) = match rows {
        [("#" | "%", size), rest @ ..] => (std::mem::take(size), rest),
        _ => (DiffEntry::default(), rows),
    };
    let is_unknown = matches!(size.new.as_ref().unwrap_or(&size.value), DiffValue::Unknown);
    let is_resized = match size.mark {
        DiffMark::Change => true,
        DiffMark::Add | DiffMark::Remove => text_of(&size.value) != Some("0"),
        DiffMark::Same => false,
    };

    let mut entries = if is_list {
        nest(rows, depth)
    } else {
        rows.iter_mut()
            .map(|(key, entry)| DiffEntry {
                key: Some((*key).into()),
                is_map_entry: true,
                ..std::mem::take(entry)
            })
            .collect()
    };

    // An update omits unchanged entries without counting them, so always start with hidden entries. If the
    // first key is a small index, that many are hidden.
    let first_index = entries.first().and_then(|first| first.key.as_ref()?.parse::<u8>().ok());
    entries.insert(0, DiffEntry::hidden(first_index.map_or(0, usize::from)));
    DiffEntry {
        mark: if is_resized { DiffMark::Change } else { DiffMark::Same },
        value: if is_list { DiffValue::List(entries) } else { DiffValue::object(entries) },
        new: is_unknown.then_some(DiffValue::Unknown),
        ..size
    }
}
