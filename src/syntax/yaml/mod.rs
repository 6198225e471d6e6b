//! Converts YAML 1.2 (core schema) to JSON, keeping numbers exact.

mod converter;
mod scalar;

use super::annotation::Annotations;
use super::writer::JsonWriter;
use converter::{YamlConverter, YamlMode};
use json_diff::diagnostic::Problem;

/// Converts a file. Merge keys are resolved, scalar keys become strings, and several documents become a list.
///
/// # Errors
/// A syntax error, or a construct without a JSON equivalent. The span is in `text`.
pub fn to_json(text: &str, annotations: Annotations) -> Result<JsonWriter, Problem> {
    YamlConverter::convert(text, YamlMode::File(annotations))
}

/// Converts one document for an equality test: different YAML values never produce the same JSON.
///
/// # Errors
/// As [`to_json`], and for tags, non-string keys and multiple documents.
pub fn to_lossless_json(text: &str) -> Result<String, Problem> {
    YamlConverter::convert(text, YamlMode::Lossless).map(|writer| writer.json)
}
