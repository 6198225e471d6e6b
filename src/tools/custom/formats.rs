//! Format detection, and hints for unsupported input.

use super::profile::PROFILE;
use super::stated::action_named;
use super::{pairs, printed_diff};
use crate::schema::Format;
use crate::syntax::cursor::Cursor;
use crate::tools::common::reader::{DocumentUnit, PlanReader, ToolFormats};

pub static FORMATS: ToolFormats = ToolFormats {
    description: Some("a list of {\"old\", \"new\"}"),
    readers: &[PlanReader {
        format: Format::Pairs,
        tool: &PROFILE,
        matches: is_pair,
        read: pairs::read,
        unit: DocumentUnit::Item,
    }],
    read_text: |text| printed_diff::find(text).map(printed_diff::PrintedDiff::into_plan),
    markers: &["\"old\": {", "\"old\":{"],
    ..ToolFormats::NONE
};

/// `{"old", "new"}`. A named resource may omit one side, as `JSON.stringify` does for `undefined`.
fn is_pair(document: Cursor) -> bool {
    let (present, misspellings) = match (document.has("old"), document.has("new")) {
        (true, true) => return true,
        (false, false) => return states_only_action(document),
        (false, true) => ("new", ["old", "before", "prev", "state"]),
        (true, false) => ("old", ["new", "after", "next", "now"]),
    };
    // Reading `{"olds", "new"}` as a creation would hide a replacement.
    let is_misspelled_side = |(key, value): (String, Cursor)| {
        value.is_map() && misspellings.iter().any(|start| key.to_ascii_lowercase().starts_with(start))
    };
    document.get(present).is_some_and(Cursor::is_map)
        && ["address", "urn", "name", "id", "type"].iter().any(|name| document.has(name))
        && !document.members().any(is_misspelled_side)
}

/// `{"address", "action"}`. Any object beside them may be a misspelled side.
fn states_only_action(document: Cursor) -> bool {
    document.text_of("address").is_some()
        && document.text_of("action").is_some_and(|word| action_named(&word).is_some())
        && !document.members().any(|(_, value)| value.is_map())
}
