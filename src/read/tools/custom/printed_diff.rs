//! Reads debug output as a single-resource plan: log lines with a key and both values, or two printed
//! objects.
//!
//! To avoid false matches, two objects are accepted only if they are labeled or are the entire input.

use super::profile::PROFILE;
use crate::model::{ChangeValues, ComparedSides, Plan, ResourceChange, Section, SideSpans};
use crate::read::parsing::Syntax;
use crate::read::parsing::literal::{PrintedValue, parse_prefix};
use crate::read::tools::common::builder::PlanBuilder;
use crate::read::tools::common::text_plan::UNKNOWN;
use crate::schema::Format;
use json_diff::diagnostic::{Code, Span};
use json_diff::diff::Side;
use json_diff::json::{self, Document, Limits, Source, quoted};
use std::collections::BTreeSet;

/// A diff found in a log. Its sides are converted to JSON and appended to the source.
pub struct PrintedDiff {
    pub source: Source,
    pub change: ResourceChange,
    /// The number of diff lines with unparsable values.
    pub unread: usize,
    pub syntax: Syntax,
}

impl PrintedDiff {
    /// Builds a single-resource plan.
    pub fn into_plan(self) -> Plan {
        let PrintedDiff { source, change, unread, syntax } = self;
        let mut builder = PlanBuilder::new(&source, Span::default(), Limits::default());
        if unread > 0 {
            let lines = if unread == 1 { "one line".to_owned() } else { format!("{unread} lines") };
            let message = format!("cannot parse the values in {lines}");
            builder.report(Code::PlanEntry, message, None);
        }
        builder.problems.extend((syntax != Syntax::Json).then(|| syntax.note(false)));
        builder.changes.push(change);
        Plan { sides: ComparedSides::Printed, ..builder.finish(Format::DiffLog, &PROFILE) }
    }
}

/// Extracts both sides of one resource from a log, if present.
pub fn find(text: &str) -> Option<PrintedDiff> {
    let found = diff_lines(text).or_else(|| {
        let [old, new] = dictionaries(text)?.map(|dictionary| dictionary.value);
        let syntax = old.syntax.max(new.syntax);
        Some(PrintedSides { old: old.writer.json, new: new.writer.json, syntax, ..PrintedSides::default() })
    })?;
    // If the whole input is valid JSON, do not read it as a log, even if it contains text that
    // looks like one.
    if json::read(text.into(), Limits::default()).is_ok() {
        return None;
    }

    let PrintedSides { old, new, unread, is_state, syntax } = found;
    let (source, tail) = Source::with_tail(text.to_owned(), &[&old, &new]);
    let middle = tail.start + old.len() as u32;
    let old = Some(Span { start: tail.start, end: middle });
    let sides = SideSpans {
        old,
        state: old,
        new: Some(Span { start: middle, end: tail.end }),
        is_state,
        ..SideSpans::default()
    };

    let change = ResourceChange {
        values: ChangeValues::Pair(sides),
        ..ResourceChange::new(&PROFILE, Section::Planned, String::new(), String::new())
    };
    Some(PrintedDiff { source, change, unread, syntax })
}

/// Both sides as JSON.
#[derive(Default)]
struct PrintedSides {
    old: String,
    new: String,
    /// The number of unparsable lines.
    unread: usize,
    /// The old side is provider state.
    is_state: bool,
    syntax: Syntax,
}

/// The text after each `DIFF`. In a pipe, Pulumi prints a line as progress, and again under `Diagnostics:`.
/// The last copy stays, because the last value of a key wins.
fn distinct_diff_lines(text: &str) -> Vec<&str> {
    let mut seen = BTreeSet::new();
    let mut lines = Vec::new();
    for line in text.rsplit(['\n', '\r']) {
        let Some((_, rest)) = line.split_once("DIFF ") else { continue };
        if seen.insert(rest.trim_end()) {
            lines.push(rest);
        }
    }
    lines.reverse();
    lines
}

/// Parses one line per key: `DIFF key: old='3' (str) new=3 (int)`.
fn diff_lines(text: &str) -> Option<PrintedSides> {
    let (mut old, mut new) = (Vec::new(), Vec::new());
    let mut unread = 0;
    // The old values count as state only if every line also prints a new value.
    let mut is_state = true;

    for rest in distinct_diff_lines(text) {
        match values(rest) {
            Some((key, before, after)) => {
                is_state &= after.is_some();
                // Treat `None` (here `null`) as absent, because Python's `dict.get` returns it
                // for a missing key.
                let [before, after] = [before, after].map(|value| value.filter(|json| json != "null"));
                old.extend(before.map(|value| format!("{}:{value}", quoted(key))));
                new.extend(after.map(|value| format!("{}:{value}", quoted(key))));
            }
            None => unread += 1,
        }
    }
    if old.is_empty() && new.is_empty() {
        return None;
    }

    let object = |members: &[String]| format!("{{{}}}", members.join(","));
    Some(PrintedSides { old: object(&old), new: object(&new), unread, is_state, ..PrintedSides::default() })
}

/// The key of a line and both values; `None` for a value printed as missing.
fn values(line: &str) -> Option<(&str, Option<String>, Option<String>)> {
    let (key, rest) = line.split_once(": old=")?;
    let (old, rest) = value(rest)?;
    let (_, rest) = rest.split_once("new=")?;
    let (new, _) = value(rest)?;
    Some((key.trim(), old, new))
}

/// Placeholders for a missing key.
const MISSING: [&str; 4] = ["<missing>", "missing", "<undefined>", "undefined"];

fn value(text: &str) -> Option<(Option<String>, &str)> {
    if let Some(missing) = MISSING.iter().find(|word| text.starts_with(**word)) {
        return Some((None, text.get(missing.len()..)?));
    }
    if let Some(rest) = text.strip_prefix("<pulumi.output.Unknown object") {
        return Some((Some(UNKNOWN.to_owned()), rest));
    }
    let value = parse_prefix(text).ok().filter(|value| value.writer.warnings.is_empty())?;
    Some((Some(value.writer.json), text.get(value.length..)?))
}

/// Returns the old and the new object as they are written, unless the log has lines for single keys instead.
pub fn written_sides(text: &str) -> Option<[&str; 2]> {
    if diff_lines(text).is_some() {
        return None;
    }
    Some(dictionaries(text)?.map(|dictionary| dictionary.text))
}

struct PrintedDictionary<'t> {
    text: &'t str,
    value: PrintedValue,
}

/// Parses two printed dictionaries as old and new.
fn dictionaries(text: &str) -> Option<[PrintedDictionary<'_>; 2]> {
    let (before, first, rest) = next_dictionary(text)?;
    let (between, second, after) = next_dictionary(rest)?;
    let are_alone = !after.contains('{') && between.trim().lines().count() <= 1;

    match [before, between].map(named_side) {
        [Some(Side::Old), Some(Side::New)] if are_alone => Some([first, second]),
        [Some(Side::New), Some(Side::Old)] if are_alone => Some([second, first]),
        // Without a label for each side, accept two dictionaries that make up the input, as old and then new.
        // One label may precede both: `diff {'a': 1} {'a': 2}`.
        _ => {
            let starts_input = before.trim().lines().count() <= 1 && !before.contains('[');
            let is_bare = |text: &str| !text.contains(char::is_alphanumeric);
            let is_pair = starts_input
                && is_bare(between)
                && is_bare(after)
                && are_same_resource(&first.value.writer.json, &second.value.writer.json);
            is_pair.then_some([first, second])
        }
    }
}

/// Parses the first dictionary, and returns the text before and after it.
fn next_dictionary(text: &str) -> Option<(&str, PrintedDictionary<'_>, &str)> {
    let (before, rest) = text.split_at(text.find('{')?);
    let value = parse_prefix(rest).ok()?;
    let (text, after) = rest.split_at_checked(value.length)?;
    Some((before, PrintedDictionary { text, value }, after))
}

/// Label prefixes that identify a side: `olds=`, `new inputs:`.
const SIDES: [(&str, Side); 5] = [
    ("old", Side::Old),
    ("before", Side::Old),
    ("previous", Side::Old),
    ("new", Side::New),
    ("after", Side::New),
];

/// The side that the last two words before a dictionary name.
fn named_side(before: &str) -> Option<Side> {
    let line = before.trim_end().lines().last()?;
    let mut words = line.rsplit(|mark: char| !mark.is_alphanumeric()).filter(|word| !word.is_empty()).take(2);
    words.find_map(side_of_word)
}

pub fn side_of_word(word: &str) -> Option<Side> {
    let word = word.to_ascii_lowercase();
    SIDES.iter().find(|(start, _)| word.starts_with(start)).map(|(_, side)| *side)
}

/// Keys of a structured log line: a level or time, and a message.
const LOG: [&[&str]; 2] =
    [&["level", "severity", "time", "timestamp", "@timestamp", "ts"], &["msg", "message", "event"]];

/// Keys that identify an object.
const IDENTITY: [&str; 3] = ["id", "urn", "address"];

/// Whether two objects look like versions of one resource: they share most keys and are not log lines.
fn are_same_resource(old: &str, new: &str) -> bool {
    let [Ok(old), Ok(new)] = [old, new].map(|text| json::read(text.into(), Limits::default())) else {
        return false;
    };
    let (in_old, in_new) = (old.property_names(), new.property_names());
    let shared = in_old.iter().filter(|name| in_new.contains(*name)).count();

    let is_log = LOG.iter().all(|names| names.iter().any(|name| in_old.contains(*name)));
    let value = |document: &Document, name| {
        document.member(document.root(), name).map(|value| document.raw(value).to_owned())
    };
    let identities_differ = IDENTITY
        .iter()
        .any(|name| value(&old, name).zip(value(&new, name)).is_some_and(|(old, new)| old != new));
    shared > 0 && 2 * shared >= in_old.len().min(in_new.len()) && !is_log && !identities_differ
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::ChangeValues;

    #[test]
    fn both_sides() {
        let table = [
            (
                "DIFF retention_ms: old='604800000' (str) new=604800000 (int)\nother\n  DIFF tags: old={'a': 1} (dict) new=<missing>\n",
                Some((
                    "{\"retention_ms\":\"604800000\",\"tags\":{\"a\":1}}",
                    "{\"retention_ms\":604800000}",
                    0,
                )),
            ),
            ("DIFF a: old=1 new=2\nDIFF b: old=<object at 0x1> new=2", Some(("{\"a\":1}", "{\"a\":2}", 1))),
            ("olds={'a': '3'}\nnews={'a': 3}", Some(("{\"a\":\"3\"}", "{\"a\":3}", 0))),
            ("[app] new inputs: {'a': 3}\n[app] Old inputs:\n{}\ndone", Some(("{}", "{\"a\":3}", 0))),
            ("old {\"a\": null}\nnew {\"a\": true}", Some(("{\"a\":null}", "{\"a\":true}", 0))),
            ("diff {'a': 1} -> {'a': 2, 'b': 3}", Some(("{\"a\":1}", "{\"a\":2,\"b\":3}", 0))),
            // Unrelated objects.
            ("{\"level\": \"info\", \"msg\": \"start\"}\n{\"level\": \"error\", \"msg\": \"stop\"}", None),
            ("config: {} env: {}", None),
            ("config: {'region': 'x'} env: {'region': 'y'}", None),
            ("config loaded: {}\nenv: {}\nError: no credentials", None),
            ("{'id': 1, 'name': 'a'}\n{'id': 2, 'name': 'b'}", None),
            ("{'a': 1}\n{'b': 1}", None),
            ("{'a': 1}\n{'a': 2}\n{'a': 3}", None),
            ("old {'a': 1}\nsome\nlines\nnew {'a': 2}", None),
            ("old {'a': 1}\nnew {'a': 2}\nthen {3}", None),
            // JSON is not a log.
            ("{\"on\": true, \"old\": {\"a\": 1}, \"new\": {\"a\": 2}}", None),
            ("[{\"a\": 1}, {\"a\": 2}]", None),
            ("[\"old\", {\"a\": 1}, \"new\", {\"a\": 2}]", None),
            ("[\"DIFF a: old=1 new=2\"]", None),
            ("{'a': 1}", None),
            ("DIFF nothing here", None),
            ("", None),
        ];
        for (text, expected) in table {
            let found = find(text).map(|found| {
                let ChangeValues::Pair(sides) = &found.change.values else { panic!("a log has two sides") };
                let side = |span: Option<_>| found.source.slice(span.unwrap()).to_owned();
                (side(sides.old), side(sides.new), found.unread)
            });
            let found = found.as_ref().map(|(old, new, unread)| (old.as_str(), new.as_str(), *unread));
            assert_eq!(found, expected, "{text}");
        }
    }
}
