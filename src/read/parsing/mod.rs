//! Reads documents, and converts those in syntaxes other than JSON. A source map keeps positions in the original text.
//!
//! JSON is always tried first, so valid JSON costs nothing extra.

mod annotation;
mod command_error;
mod detect;
pub mod literal;
mod name;
pub mod template;
mod unquoted;

pub use annotation::have_conflict;
pub use detect::is_yaml;
pub use literal::ELLIPSIS_KEY;
pub use name::Syntax;
pub use unquoted::ScalarTypes;

use crate::schema::diagnostics::first_of;
use annotation::CLASS_KEY;
use json_diff::diagnostic::{Code, Problem, Span};
use json_diff::json::{Document, Limits, Origin, ParseFailure, Source};
use json_diff::pulumi_value;
use resource_diff::syntax::cursor::Cursor;
use resource_diff::syntax::{Annotations, JsonWriter, yaml};
use std::ops::Range;
use unquoted::UnquotedScalars;

/// Reads a document in any supported syntax. Unless it is JSON, its problems include a note that names the syntax.
///
/// # Errors
/// The first syntax error, or the limit that was exceeded.
pub fn read(bytes: Vec<u8>, limits: Limits) -> Result<Document, ParseFailure> {
    pulumi_value::read(bytes, limits).or_else(|failure| recover(failure, limits))
}

/// Like [`read`], for decoded text.
///
/// # Errors
/// As [`read`].
pub fn read_source(source: &Source, limits: Limits) -> Result<Document, ParseFailure> {
    pulumi_value::read_part(source, source.whole(), limits).or_else(|failure| recover(failure, limits))
}

/// Continues [`read`] after the JSON parser has failed.
///
/// # Errors
/// `failure` itself, unless the text is recognizably in another syntax.
pub fn recover(failure: ParseFailure, limits: Limits) -> Result<Document, ParseFailure> {
    if matches!(failure.problem.code, Code::Encoding | Code::TooLarge | Code::TooDeep | Code::OutOfMemory) {
        return Err(failure);
    }

    let (text, fence, start) = content(&failure.source);
    if detect::has_only_comments(text) {
        let state = if text.contains(['#', '/']) { "has only comments" } else { "is empty" };
        let problem = Problem::new(Code::Empty, format!("the document {state}"), failure.problem.span)
            .with_note("If a command wrote it, check that the command succeeded.");
        return Err(ParseFailure::new(failure.source, problem));
    }

    let mut json_problem = failure.problem;
    if fence.is_some() {
        let fenced = Span { start, end: start + text.len() as u32 };
        match pulumi_value::read_part(&failure.source, fenced, limits) {
            Ok(document) => return Ok(document.with_problems(vec![Syntax::Json.note(true)])),
            Err(inner) => json_problem = inner.problem,
        }
    }

    let problem = match convert(text, fence) {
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

/// Returns replacements for two documents, whose unquoted scalars have the `types` of their tool. They are also annotated if
/// conversion hid a difference: `no` and `"no"`, or `Allow {}` and `Deny {}`.
pub fn disambiguate(documents: [&Document; 2], types: ScalarTypes, limits: Limits) -> [Option<Document>; 2] {
    let limits = without_size_limit(limits);
    let [(old, annotated_old), (new, annotated_new)] = documents.map(|document| {
        let scalars = UnquotedScalars::new(document, types);
        (scalars.typed(limits), scalars.annotated(limits).or_else(|| with_class_names(document, limits)))
    });
    if annotated_old.is_none() && annotated_new.is_none() {
        return [old, new];
    }

    let sides = [
        annotated_old.as_ref().or(old.as_ref()).unwrap_or(documents[0]),
        annotated_new.as_ref().or(new.as_ref()).unwrap_or(documents[1]),
    ];
    if have_conflict(sides) { [annotated_old.or(old), annotated_new.or(new)] } else { [old, new] }
}

/// Gives the unquoted scalars of a single document the `types` of its tool. `None` if none gets a type.
pub fn with_types(document: &Document, types: ScalarTypes, limits: Limits) -> Option<Document> {
    UnquotedScalars::new(document, types).typed(without_size_limit(limits))
}

/// For rewriting a document that has passed the limit already.
fn without_size_limit(limits: Limits) -> Limits {
    Limits { bytes: u32::MAX, ..limits }
}

/// Converts a printed literal again with its class names, if it has any.
fn with_class_names(document: &Document, limits: Limits) -> Option<Document> {
    let original = document.source().original()?;
    let (text, fence, start) = content(original);
    if !is_literal(text, fence) {
        return None;
    }

    let parsed = literal::parse_document(text, Annotations::Keep)?.ok()?;
    if !parsed.writer.json.contains(CLASS_KEY) {
        return None;
    }
    parse_converted(parsed.writer, parsed.syntax.note(fence.is_some()), original, start, limits).ok()
}

/// Returns the text without its code fence, the fence's language, and the offset of the text.
fn content(source: &Source) -> (&str, Option<&str>, u32) {
    let whole = source.whole();
    let text = source.slice(whole);
    detect::fence(text).map_or((text, None, whole.start), |fence| {
        (fence.content, Some(fence.language), whole.start + fence.offset as u32)
    })
}

/// The content of the one code block that makes up a text, or else the text itself.
pub fn without_fence(text: &str) -> &str {
    detect::fence(text).map_or(text, |fence| fence.content)
}

/// The range of that content.
pub fn fenced_range(text: &str) -> Range<usize> {
    detect::fence(text).map_or(0..text.len(), |fence| fence.offset..fence.offset + fence.content.len())
}

/// Whether a document has placeholders such as `[Object]`.
pub fn has_omissions(document: &Document) -> bool {
    document.problems().iter().any(|problem| problem.code == Code::ValueOmitted)
}

/// Whether a YAML document has a scalar whose type depends on the parser, such as `no` or `0400`.
pub fn is_ambiguous(document: &Document) -> bool {
    document.problems().iter().any(|problem| problem.code == Code::YamlAmbiguous)
}

/// Whether a document has the class names that [`disambiguate`] adds.
pub fn has_class_names(document: &Document) -> bool {
    document.source().original().is_some() && document.raw(document.root()).contains(CLASS_KEY)
}

/// The position of a key or value in the text from which its document was converted.
pub fn written_range(node: Cursor) -> Option<Range<usize>> {
    let (source, span) = (node.location().0.source(), node.span());
    let [start, end] = [span.start, span.end].map(|offset| source.original_offset(offset) as usize);
    Some(start..start + source.original()?.text().get(start..end)?.trim_end().len())
}

fn is_literal(text: &str, language: Option<&str>) -> bool {
    language.is_some_and(|name| name.starts_with("json")) || !detect::is_yaml(text)
}

/// Returns `None` if nothing indicates a syntax other than JSON.
fn convert(text: &str, language: Option<&str>) -> Option<Result<(JsonWriter, Syntax), Problem>> {
    if is_literal(text, language) {
        return literal::parse_document(text, Annotations::Drop)
            .map(|result| result.map(|value| (value.writer, value.syntax)));
    }
    if let Some(problem) = command_error::find(text) {
        return Some(Err(problem));
    }
    Some(yaml::to_json(text, Annotations::Drop).map(|writer| (writer, Syntax::Yaml)))
}

/// `start` is the offset in `original` of the text that was converted.
fn parse_converted(
    writer: JsonWriter,
    note: Problem,
    original: &Source,
    start: u32,
    limits: Limits,
) -> Result<Document, ParseFailure> {
    let JsonWriter { json, mut offsets, warnings, spellings } = writer;
    for offset in &mut offsets {
        offset.original += start;
    }
    let source = Source::from(json);
    source.set_origin(Some(Origin::converted(original.clone(), offsets, spellings)));

    let mut problems = vec![note];
    problems.extend(first_of(warnings.into_iter(), "values are affected."));
    Ok(pulumi_value::read_part(&source, source.whole(), limits)?.with_problems(problems))
}
