//! Format detection, and hints for unsupported input.

use super::profile::PROFILE;
use super::stated::action_named;
use super::{pairs, printed_diff};
use crate::read::tools::common::reader::{DocumentUnit, PlanReader, ToolFormats};
use crate::schema::Format;
use resource_diff::syntax::cursor::Cursor;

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

/// `{"old", "new"}` or `{"address", "action"}`. A named resource may omit one side, as `JSON.stringify` does for `undefined`.
fn is_pair(document: Cursor) -> bool {
    if document.has("old") && document.has("new") {
        return true;
    }
    if document.has("old") || document.has("new") {
        let has_object = ["old", "new"].iter().any(|side| document.get(side).is_some_and(Cursor::is_map));
        return has_object && pairs::is_named(document);
    }
    document.text_of("address").is_some()
        && document.text_of("action").is_some_and(|word| action_named(&word).is_some())
}
