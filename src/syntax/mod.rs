//! Reads documents in syntaxes other than JSON by converting them. A source map keeps positions in the original text.
//!
//! JSON is always tried first, so valid JSON costs nothing extra.

mod detect;
pub mod literal;
mod name;
mod writer;
pub mod yaml;

pub use name::Syntax;

use crate::diagnostics::first_of;
use json_diff::diagnostic::{Code, Problem, Span};
use json_diff::json::{Document, Limits, ParseFailure, Source};
use json_diff::pulumi_value;
use writer::JsonWriter;

/// Reads a document in any supported syntax. Unless it is JSON, its problems include a note that names the syntax.
///
/// # Errors
/// The first syntax error, or the limit that was exceeded.
pub fn read(bytes: Vec<u8>, limits: Limits) -> Result<Document, ParseFailure> {
    pulumi_value::read(bytes, limits).or_else(|failure| recover(failure, limits))
}

/// Continues [`read`] after the JSON parser has failed.
///
/// # Errors
/// `failure` itself, unless the text is recognizably in another syntax.
pub fn recover(failure: ParseFailure, limits: Limits) -> Result<Document, ParseFailure> {
    if matches!(
        failure.problem.code,
        Code::Empty | Code::Encoding | Code::TooLarge | Code::TooDeep | Code::OutOfMemory
    ) {
        return Err(failure);
    }
    let whole = failure.source.whole();
    let text = failure.source.slice(whole);
    let fence = detect::fence(text);
    let (text, language, offset) =
        fence.as_ref().map_or((text, "", 0), |fence| (fence.content, fence.language, fence.offset));
    let start = whole.start + offset as u32;
    let mut json_problem = failure.problem;
    if fence.is_some() {
        match pulumi_value::read_part(&failure.source, Span { start, end: start + text.len() as u32 }, limits)
        {
            Ok(document) => return Ok(document.with_problems(vec![Syntax::Json.note(true)])),
            Err(inner) => json_problem = inner.problem,
        }
    }
    let problem = match convert(text, language) {
        Some(Ok((writer, syntax))) => {
            return parse_converted(writer, syntax.note(fence.is_some()), &failure.source, start, limits);
        }
        Some(Err(problem)) => {
            let span = problem.span.map(|span| Span { start: start + span.start, end: start + span.end });
            Problem { span, ..problem }
        }
        None => json_problem,
    };
    Err(ParseFailure::new(failure.source, problem))
}

/// Whether a document has placeholders such as `[Object]`.
pub fn has_omissions(document: &Document) -> bool {
    document.problems().iter().any(|problem| problem.code == Code::ValueOmitted)
}

/// Returns `None` if nothing indicates a syntax other than JSON.
fn convert(text: &str, language: &str) -> Option<Result<(JsonWriter, Syntax), Problem>> {
    if language.starts_with("json") || !detect::is_yaml(text) {
        return literal::parse_document(text).map(|result| result.map(|value| (value.writer, value.syntax)));
    }
    Some(yaml::to_json(text).map(|writer| (writer, Syntax::Yaml)))
}

/// `start` is the offset in `original` of the text that was converted.
fn parse_converted(
    writer: JsonWriter,
    note: Problem,
    original: &Source,
    start: u32,
    limits: Limits,
) -> Result<Document, ParseFailure> {
    let JsonWriter { json, mut offsets, warnings } = writer;
    for offset in &mut offsets {
        offset.original += start;
    }
    let source = Source::converted(json, original.clone(), offsets);
    let mut problems = vec![note];
    problems.extend(first_of(warnings.into_iter(), "values are affected."));
    Ok(pulumi_value::read_part(&source, source.whole(), limits)?.with_problems(problems))
}
