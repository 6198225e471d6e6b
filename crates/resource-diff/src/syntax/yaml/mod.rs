//! Converts YAML 1.2 (core schema) to JSON, keeping numbers exact.

mod aliases;
mod converter;
mod indentation;
mod legacy;
mod scalar;

pub use aliases::{is_alias, value_in_excerpt};
pub use legacy::{kubernetes_json, legacy_boolean};
pub use scalar::is_ambiguous;

use super::annotation::Annotations;
use super::cursor::Cursor;
use super::writer::JsonWriter;
use converter::{YamlConverter, YamlMode};
use indentation::Indented;
use json_diff::diagnostic::{Code, Problem, Span};
use json_diff::json::{self, NodeKind};
use scalar::{PlainScalar, resolve};

/// Converts a file. Merge keys are resolved, scalar keys become strings, and several documents become a list.
///
/// # Errors
/// A syntax error, or a construct without a JSON equivalent. The span is in `text`.
pub fn to_json(text: &str, annotations: Annotations) -> Result<JsonWriter, Problem> {
    convert_leniently(text, YamlMode::File(annotations))
}

/// After a syntax error, tries again with the indentation that libyaml does not require.
fn convert_leniently(text: &str, mode: YamlMode) -> Result<JsonWriter, Problem> {
    let convert = |text| YamlConverter::convert(text, mode);
    let problem = match convert(text) {
        Err(problem) if problem.code == Code::YamlSyntax => problem,
        result => return result,
    };
    let Some(indented) = Indented::new(text, mode) else { return Err(problem) };
    let original = |offset| indented.original_offset(offset);
    let mut writer = convert(&indented.text).map_err(|later| {
        let span = later.span.map(|span| Span { start: original(span.start), end: original(span.end) });
        Problem { span, ..later }
    })?;
    writer.offsets.iter_mut().for_each(|offset| offset.original = original(offset.original));
    Ok(writer)
}

/// Converts one document for an equality test: different YAML values never produce the same JSON.
///
/// # Errors
/// As [`to_json`], and for tags, non-string keys and multiple documents.
pub fn to_lossless_json(text: &str) -> Result<String, Problem> {
    convert_leniently(text, YamlMode::Lossless).map(|writer| writer.json)
}

/// Converts one document so that scalars are equal only if they are spelled alike, unlike `"NO"` and `NO`, or
/// `1.10` and `1.1`.
///
/// # Errors
/// As [`to_lossless_json`].
pub fn to_spelled_json(text: &str) -> Result<String, Problem> {
    convert_leniently(text, YamlMode::Spelled).map(|writer| writer.json)
}

/// Removes the tag from a line that starts with `!!merge <<`, which is how yq and yamlfmt write `<<`.
pub fn without_merge_tag(line: &str) -> &str {
    line.strip_prefix("!!merge ").filter(|rest| rest.starts_with("<<")).unwrap_or(line)
}

/// How the input spells a number or a Boolean, if not as JSON does: `off`, `0644`, `True` or `0x1F`.
pub fn other_spelling(value: Cursor<'_>) -> Option<&str> {
    let spelling = value.spelling()?;
    let json = match resolve(spelling) {
        PlainScalar::Json(json) => json,
        _ => kubernetes_json(spelling)?,
    };

    // Aligning the documents may have put another value at this position, so return the spelling only if it
    // still means this value.
    (json == value.json() && value.kind() != NodeKind::String).then_some(spelling)
}

/// The JSON of a value, with each number as the input spells it. `None` if that is no different.
pub fn with_spelled_numbers(value: Cursor) -> Option<String> {
    let (document, root) = value.location();
    if !document.source().has_spellings() || value.is_opaque() {
        return None;
    }

    let mut edits = Vec::new();
    for node in document.descendants(root).filter(|node| document.kind(*node) == NodeKind::Number) {
        if let Some(spelling) = other_spelling(Cursor::at(document, node)) {
            edits.push((document.span(node), spelling.to_owned()));
        }
    }
    (!edits.is_empty()).then(|| json::edited(document, root, edits))
}
