//! Converts YAML 1.2 (core schema) to JSON, keeping numbers exact.

mod converter;
mod scalar;

use super::writer::JsonWriter;
pub use converter::TagKey;
use converter::{YamlConverter, YamlMode};
use json_diff::diagnostic::Problem;

/// Converts a file. Merge keys are resolved, scalar keys become strings, and several documents become a list.
///
/// # Errors
/// A syntax error, or a construct without a JSON equivalent. The span is in `text`.
pub fn to_json(text: &str, tag_key: TagKey) -> Result<String, Problem> {
    to_mapped_json(text, tag_key).map(|writer| writer.json)
}

pub(super) fn to_mapped_json(text: &str, tag_key: TagKey) -> Result<JsonWriter, Problem> {
    YamlConverter::convert(text, YamlMode::File(tag_key))
}

/// Converts one document for an equality test: different YAML values never produce the same JSON.
///
/// # Errors
/// As [`to_json`], and for tags, non-string keys and multiple documents.
pub fn to_lossless_json(text: &str) -> Result<String, Problem> {
    YamlConverter::convert(text, YamlMode::Lossless).map(|writer| writer.json)
}

/// Maps CloudFormation's short tags to their long form. Any other tag is kept as a key, such as `!vault`.
#[expect(clippy::unnecessary_wraps, reason = "implements `TagKey`")]
pub fn intrinsic_key(tag: &str) -> Option<String> {
    let prefix = match tag {
        "Ref" | "Condition" => "",
        _ if tag.starts_with(|first: char| first.is_ascii_uppercase()) => "Fn::",
        _ => "!",
    };
    Some([prefix, tag].concat())
}
