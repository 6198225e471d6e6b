//! Decides whether one input holds both sides of a change, and splits it.
//!
//! ```text
//! {"old": {…}, "new": {…}}                     two documents
//! {"type": "queue", "old": {…}, "new": {…}}    a plan
//! [{"old": {…}, "new": {…}}]                   a plan
//! ```

use super::dispatch;
use super::labeled::labeled_sides;
use super::parsing;
use super::tools::custom::printed_diff;
use super::tools::pulumi::urn;
use super::tools::terraform::lone_change::is_change;
use crate::model::Plan;
use crate::schema::{Confidence, Format};
use json_diff::diagnostic::{Code, Problem};
use json_diff::json::{Document, Limits, ParseFailure};
use resource_diff::syntax::cursor::Cursor;
use serde::Serialize;

/// The keys of the old and the new side: in a custom resource event, in a generic change, in a Pulumi provider's request, and in a
/// tool's own list.
const SIDE_KEYS: [[&str; 2]; 4] = [EVENT_KEYS, ["before", "after"], REQUEST_KEYS, ENTRY_KEYS];
pub(super) const REQUEST_KEYS: [&str; 2] = ["olds", "news"];
const ENTRY_KEYS: [&str; 2] = ["old", "new"];
const EVENT_KEYS: [&str; 2] = ["OldResourceProperties", "ResourceProperties"];

/// The other keys of a list's entry that only name it. Two documents cannot keep what the rest state, such as `action`.
const NAMING_KEYS: [&str; 5] = ["type", "address", "urn", "name", "id"];

/// The punctuation around a side and its label.
const LABEL_MARKS: &str = ":=,;->#*_'\"()[]";

/// Two documents, each in a syntax that a comparison reads.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct BothSides {
    /// The old document.
    pub old: String,
    /// The new document.
    pub new: String,
    /// The resource type, if the input states one.
    pub r#type: Option<String>,
    /// Whether the old side is known to hold inputs, as in a custom resource event.
    pub has_old_inputs: bool,
    /// Whether the input has other text, which may hold a further change or an error.
    pub is_excerpt: bool,
}

/// Returns both sides of one resource, if an input holds them instead of a plan. `format` is what the input has as a plan.
pub fn sides_in(input: Vec<u8>, format: Format) -> Option<BothSides> {
    match format {
        Format::Refused | Format::DiffLog => split_sides(input),
        Format::Pairs => unnamed_entry(input),
        // An item such as `- severity = critical` only resembles the row of a plan.
        _ if dispatch::are_yaml_documents_to_show(vec![input.clone()]) => split_sides(input),
        _ => None,
    }
}

/// Passes on one of several plans.
///
/// # Errors
/// Alone, its input would be two documents, whose verdict can differ from the plan's action.
pub fn refuse_sides(plan: Plan) -> Result<Plan, ParseFailure> {
    let input = plan.source.original().unwrap_or(&plan.source).text();
    if plan.changes.len() > 1 || sides_in(input.into(), plan.format).is_none() {
        return Ok(plan);
    }

    let problem = Problem::new(Code::PlanUnknown, "expected a plan, but found two documents", None)
        .with_note("Pass it alone to the CLI or the page. As a plan, write it as a JSON list: [{\"old\": …, \"new\": …}].");
    Err(ParseFailure::new(plan.source, problem))
}

/// The sides of an object with only `old` and `new`. An entry with further keys stays a plan, which keeps its name, the rules
/// of its type and any warning of data loss.
fn unnamed_entry(input: Vec<u8>) -> Option<BothSides> {
    // A list stays a plan, and may be too long to parse again.
    if input.trim_ascii_start().starts_with(b"[") {
        return None;
    }

    let document = whole_document(input)?;
    let root = Cursor::root(&document);
    if root.members().len() != ENTRY_KEYS.len() || !ENTRY_KEYS.iter().all(|key| root.has(key)) {
        return None;
    }

    let [old, new] = ENTRY_KEYS.map(|key| root.get(key).map_or("null", Cursor::json).to_owned());
    Some(BothSides { old, new, r#type: None, has_old_inputs: false, is_excerpt: false })
}

/// Parses an input, unless the JSON of its members would lose a gap or an ambiguous spelling.
fn whole_document(input: Vec<u8>) -> Option<Document> {
    let document = parsing::read(input, Limits::default()).ok()?;
    (!parsing::has_omissions(&document) && !parsing::is_ambiguous(&document)).then_some(document)
}

/// Returns the two sides of a custom resource event, of an object with `before` and `after`, `olds` and `news` or `old` and
/// `new`, of text that labels them `old` and `new`, or of a log with two printed objects.
///
/// Terraform's `change` object is read as a plan instead, because its sides would lose their marks.
fn split_sides(input: Vec<u8>) -> Option<BothSides> {
    let text = std::str::from_utf8(&input).unwrap_or_default();
    let labeled = labeled_sides(text).and_then(|sides| BothSides::written(text, sides));
    let logged = logged_sides(text).and_then(|sides| BothSides::written(text, sides));
    let is_enclosed = content_of(text)
        .lines()
        .map(str::trim)
        .find(|line| !line.is_empty() && !is_comment(line))
        .is_some_and(|line| line.starts_with('{'));
    let members = members_of(input, is_enclosed);

    // Two printed objects after `old:` and `new:` are valid YAML too, but that reads Python's `None` as a string.
    match logged {
        Some(logged) => Some(BothSides { r#type: members.and_then(|sides| sides.r#type), ..logged }),
        None => members.or(labeled),
    }
}

fn content_of(text: &str) -> &str {
    parsing::without_fence(text.trim_start_matches('\u{feff}'))
}

/// A plan can contain two objects too, so they count only if the text is read as a log.
fn logged_sides(text: &str) -> Option<[&str; 2]> {
    let sides = printed_diff::written_sides(text)?;
    (dispatch::detect(text.into()).format == Format::DiffLog).then_some(sides)
}

impl BothSides {
    /// Two resources as they are written in a text.
    fn written(text: &str, sides: [&str; 2]) -> Option<BothSides> {
        let is_excerpt = has_other_text(text, sides);
        let [old, new] = sides.map(str::to_owned);
        let sides = BothSides { old, new, r#type: None, has_old_inputs: false, is_excerpt };
        sides.are_resources().then_some(sides)
    }

    /// Templates and states hold many resources, whose deletion a comparison of two documents would miss.
    fn are_resources(&self) -> bool {
        [&self.old, &self.new]
            .into_iter()
            .all(|side| dispatch::detect(side.clone().into_bytes()).confidence == Confidence::None)
    }
}

/// Whether a text has more than two sides, their labels, comments, and lines that name the resource, such as `type: my_queue`.
fn has_other_text(text: &str, [old, new]: [&str; 2]) -> bool {
    // The shorter side may also occur inside the longer one.
    let [longer, shorter] = if old.len() < new.len() { [new, old] } else { [old, new] };
    let rest = content_of(text).replacen(longer, "\n", 1).replacen(shorter, "\n", 1);

    let mut labels = 0;
    for line in rest.lines() {
        let words = line.split(|each: char| each.is_whitespace() || LABEL_MARKS.contains(each));
        match words.filter(|word| !word.is_empty()).collect::<Vec<_>>()[..] {
            [] => {}
            _ if is_comment(line.trim()) => {}
            [word] | [word, _] if printed_diff::side_of_word(word).is_some() => labels += 1,
            _ if is_naming_line(line) => {}
            _ => return true,
        }
    }
    labels > 2
}

/// The blank tells it from a log's `##[error]` or `#12 ERROR`.
fn is_comment(line: &str) -> bool {
    line.starts_with("# ") || line.starts_with("// ")
}

fn is_naming_line(line: &str) -> bool {
    line.trim()
        .split_once(": ")
        .is_some_and(|(key, value)| NAMING_KEYS.contains(&key) && !value.contains(' '))
}

/// The sides that are members of one object.
fn members_of(input: Vec<u8>, is_enclosed: bool) -> Option<BothSides> {
    let document = whole_document(input)?;
    let root = Cursor::root(&document);
    if is_change(root) {
        return None;
    }
    let mut present = SIDE_KEYS.into_iter().filter(|keys| keys.iter().all(|key| root.has(key)));
    let (Some(keys), None) = (present.next(), present.next()) else { return None };
    let is_read = |key: &str| keys.contains(&key) || NAMING_KEYS.contains(&key);
    let has_other_keys = !root.members().all(|(key, _)| is_read(&key));
    if keys == ENTRY_KEYS && has_other_keys {
        return None;
    }

    let sides = keys.map(|key| root.get(key));
    if sides.iter().all(Option::is_none) || !sides.iter().flatten().all(|side| side.is_map()) {
        return None;
    }
    let [old, new] = sides.map(|side| side.map_or("null", Cursor::json).to_owned());
    let of_urn = root.text_of("urn").map(|text| urn::type_in(&text));
    let types = [root.text_of("ResourceType"), root.text_of("type"), of_urn];
    let r#type = types.into_iter().flatten().find(|name| name.contains(['_', ':']));

    // Without braces around it, a further member may be a line of a log, such as `Error: timed out`.
    let is_event = keys == EVENT_KEYS;
    let is_excerpt = has_other_keys && !is_event && !is_enclosed;
    let sides = BothSides { old, new, r#type, has_old_inputs: is_event, is_excerpt };
    (keys != ENTRY_KEYS || sides.are_resources()).then_some(sides)
}
