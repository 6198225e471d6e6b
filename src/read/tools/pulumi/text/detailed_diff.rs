//! Reads a `detailedDiff` that was cut out of a JSON preview or a provider log. It has paths and kinds, but no resource or values:
//!
//! ```text
//! "detailedDiff": { "labels.projectId": { "kind": "add-replace", "inputDiff": false },
//! ```

use crate::model::{ChangeValues, Printing, ResourceChange, Section};
use crate::providers::pulumi_engine::is_replace;
use crate::read::tools::common::log::{LogLine, LogStream};
use crate::read::tools::common::text_plan::TextPlan;
use crate::read::tools::pulumi::profile::PROFILE;
use crate::read::tools::pulumi::reasons::path;
use crate::schema::{Action, Confidence, DiffKind, Stated};
use json_diff::path::Path;
use serde_json::Value;

/// With a URN, the text is a damaged preview, whose other steps and values would be lost.
pub fn detect(streams: &[LogStream]) -> Confidence {
    let has = |key: &str| lines(streams).any(|line| line.text.contains(key));
    let is_fragment = (has("\"detailedDiff\"") || has("\"inputDiff\"")) && !has("\"urn\"");
    if is_fragment && !entries(streams).is_empty() { Confidence::Likely } else { Confidence::None }
}

pub fn read(plan: &mut TextPlan, streams: &[LogStream]) {
    let entries = entries(streams);
    let forcing = entries.iter().filter(|(_, kind)| is_replace(*kind));
    let replace_paths: Vec<Path> = forcing.map(|(path, _)| path.clone()).collect();
    let mut change = ResourceChange {
        stack: plan.add_stack(None, &PROFILE),
        stated: Some(Stated::of(if replace_paths.is_empty() { Action::Update } else { Action::Replace })),
        printed: Printing::without_values(entries.iter().map(|(path, _)| path.clone())),
        replace_paths,
        values: plan.values(Some("{}"), Some("{}")),
        ..ResourceChange::new(&PROFILE, Section::Planned, "(unknown resource)".to_owned(), String::new())
    };
    if let ChangeValues::Pair(sides) = &mut change.values {
        sides.state_diff = Some(entries);
    }
    plan.stacks[change.stack].complete = false;
    plan.changes.push(change);
    plan.incomplete("the text is only a `detailedDiff`, so changes may be missing", None);
}

fn lines<'s>(streams: &'s [LogStream]) -> impl Iterator<Item = &'s LogLine<'s>> {
    streams.iter().flat_map(|stream| &stream.lines)
}

/// Reads each innermost object by itself, because the enclosing braces are often missing.
fn entries(streams: &[LogStream]) -> Vec<(Path, DiffKind)> {
    let text: String = lines(streams).map(|line| &*line.text).collect();
    text.split_inclusive('}').filter_map(entry).collect()
}

/// Parses text that ends with `"PATH": {"kind": KIND}`. Events name the field `diffKind`, and logs write `ADD_REPLACE`.
fn entry(text: &str) -> Option<(Path, DiffKind)> {
    let (before, object) = text.split_at(text.rfind('{')?);
    let object: Value = serde_json::from_str(object).ok()?;
    let name = object["kind"].as_str().or(object["diffKind"].as_str())?.to_lowercase().replace('_', "-");
    let kind = DiffKind::ALL.iter().find(|kind| kind.as_str() == name)?;
    let before = before.trim_end().strip_suffix(':')?.trim_end();
    let mut quotes = before.rmatch_indices('"').skip(1);
    let (start, _) = quotes.find(|(offset, _)| !before[..*offset].ends_with('\\'))?;
    let key: Value = serde_json::from_str(&before[start..]).ok()?;
    Some((path(key.as_str()?), *kind))
}
