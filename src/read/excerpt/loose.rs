//! Reads two pasted documents, and repairs those that are not whole.
//!
//! | Pasted | Read as |
//! |---|---|
//! | `"size": 20,` | `{"size": 20}` |
//! | `{"a": 1 ... }` | `{"a": 1, ...}`, and likewise a line of `...` inside a YAML document |
//! | `{\"a\":1}` | `{"a":1}` |
//! | `"{\"a\":1}"`, against an object | `{"a":1}` |
//!
//! A document that is cut off without `...` stays an error.

use super::omissions::{has_dots, mark_omitted};
use super::pair::{Excerpt, ExcerptPair, edited_source, note};
use super::secrets::paths_in_partial;
use super::yaml_dots::{gap_edits, indented_edits, ranges_after_gaps};
use crate::read::parsing::literal::tokens;
use crate::read::parsing::{self, ELLIPSIS_KEY, is_yaml};
use crate::read::tools::common::edit::TextEdit;
use crate::schema::Input;
use json_diff::diagnostic::Code;
use json_diff::json::{Document, Limits, NodeKind, ParseFailure, Source};
use resource_diff::syntax::cursor::Cursor;
use std::collections::BTreeSet;
use std::rc::Rc;

const WITHOUT_BRACES: &str = "read as members of an object, which may have others";
const ABBREVIATED: &str = "`...` stands for omitted parts, which are not compared";
const ESCAPED: &str = "read as escaped JSON";

type ReadResult = Result<Document, ParseFailure>;

/// A document, and the note on how it was repaired.
type Repaired = (Document, Option<&'static str>);

/// Takes the results of reading both documents as usual. The excerpt has no notes if they are whole.
///
/// # Errors
/// The original failure of each document that cannot be repaired.
pub fn read_pasted(
    read: [ReadResult; 2],
    limits: Limits,
) -> Result<ExcerptPair, Box<[Option<ParseFailure>; 2]>> {
    let (old, new) = match read.map(|result| repair(result, limits)) {
        [Ok(old), Ok(new)] => (old, new),
        [old, new] => return Err(Box::new([old.err(), new.err()])),
    };

    let [is_old_object, is_new_object] = [&old, &new].map(|(document, _)| Cursor::root(document).is_map());
    let (old, old_note) = if is_new_object { unquote(old, limits) } else { old };
    let (new, new_note) = if is_old_object { unquote(new, limits) } else { new };

    let sides = [(Input::Old, old_note), (Input::New, new_note)];
    let notes = sides.into_iter().filter_map(|(input, message)| Some((input, note(message?)))).collect();

    let documents = mark_omitted([old, new], limits);
    let is_partial = [old_note, new_note].into_iter().flatten().any(|note| note != ESCAPED);
    let after_gaps = Rc::new(documents.each_ref().map(|document| {
        document.source().original().map_or_default(|input| ranges_after_gaps(input.text()))
    }));
    let secrets = if is_partial { paths_in_partial(documents.each_ref(), &after_gaps) } else { Vec::new() };
    Ok(ExcerptPair {
        documents,
        excerpt: Excerpt { notes, secrets, after_gaps, ..Excerpt::default() },
        objects: Vec::new(),
    })
}

fn repair(result: ReadResult, limits: Limits) -> Result<Repaired, ParseFailure> {
    let failure = match result {
        Ok(document) => return Ok(reread_dots(document, limits)),
        Err(failure) => failure,
    };

    // After these failures, `failure.source` is not the whole input, so do not try to repair it.
    if matches!(failure.problem.code, Code::Encoding | Code::TooLarge | Code::OutOfMemory) {
        return Err(failure);
    }
    let repaired = repair_text(&without_fence(&failure.source), limits);
    repaired.map(|(document, note)| (document, Some(note))).ok_or(failure)
}

/// Reads YAML again if the parser has misread a line of `...`. It ends the document at unindented dots, and
/// joins indented ones to the scalar above. If that cannot be repaired, the document only gets the note.
fn reread_dots(document: Document, limits: Limits) -> Repaired {
    let note = has_dots(&document).then_some(ABBREVIATED);
    let Some(input) = document.source().original().map(without_fence) else { return (document, note) };

    let text = input.text();
    let gaps = gap_edits(text);
    let reread = if !gaps.is_empty() {
        read_joined(&edited_source(&input, &gaps), limits)
    } else if note.is_none() && is_yaml(text) && !indented_edits(text).is_empty() {
        read_abbreviated(&input, limits)
    } else {
        return (document, note);
    };
    (reread.unwrap_or(document), Some(ABBREVIATED))
}

/// Reads YAML whose gaps are closed. Fails if an object then has a key twice: a gap may hide the start of
/// another object, and the later value would hide a change of the earlier one.
fn read_joined(source: &Source, limits: Limits) -> Option<Document> {
    let document = read_abbreviated(source, limits)?;
    let repeats_key =
        document.descendants(document.root()).any(|node| has_duplicate_key(Cursor::at(&document, node)));
    (!repeats_key).then_some(document)
}

fn has_duplicate_key(object: Cursor) -> bool {
    let mut keys = BTreeSet::new();
    object.members().any(|(key, _)| key != ELLIPSIS_KEY && !keys.insert(key))
}

fn repair_text(source: &Source, limits: Limits) -> Option<(Document, &'static str)> {
    let text = source.text();
    let content = text.trim_start().trim_start_matches(['{', '[', ' ', '\n', '\r', '\t']);
    if content.trim_start_matches("\\n").trim_start().starts_with("\\\"") {
        return Some((read_object(&edited_source(source, &unescaping(text, 0)), limits)?, ESCAPED));
    }

    let gaps = gap_edits(text);
    if !gaps.is_empty() {
        return Some((read_joined(&edited_source(source, &gaps), limits)?, ABBREVIATED));
    }
    if let Some(braces) = missing_braces(text) {
        return Some((read_abbreviated(&edited_source(source, &braces), limits)?, WITHOUT_BRACES));
    }

    let edits = ellipsis_edits(text);
    if edits.is_empty() {
        return None;
    }
    Some((read_object(&edited_source(source, &edits), limits)?, ABBREVIATED))
}

fn without_fence(source: &Source) -> Source {
    let whole = source.whole();
    let content = parsing::fenced_range(source.slice(whole));
    let [start, end] = [content.start, content.end].map(|offset| whole.start as usize + offset);
    edited_source(source, &[(0..start, ""), (end..source.text().len(), "")])
}

/// Reads an object or a list in which `...` may stand anywhere.
pub fn read_abbreviated(source: &Source, limits: Limits) -> Option<Document> {
    read_object(&edited_source(source, &ellipsis_edits(source.text())), limits)
}

fn ellipsis_edits(text: &str) -> Vec<TextEdit> {
    if is_yaml(text) { indented_edits(text) } else { missing_commas(text) }
}

fn read_object(source: &Source, limits: Limits) -> Option<Document> {
    parsing::read_source(source, limits).ok().filter(|document| Cursor::root(document).is_container())
}

/// Decodes a document that is one string of JSON.
fn unquote((document, note): Repaired, limits: Limits) -> Repaired {
    let root = Cursor::root(&document);
    if root.kind() != NodeKind::String {
        return (document, note);
    }

    let (text, string) = (document.source().text(), root.range());
    let mut edits = vec![(0..string.start + 1, "")];
    edits.extend(unescaping(&text[..string.end - 1], string.start + 1));
    edits.push((string.end - 1..text.len(), ""));

    let source = edited_source(document.source(), &edits);
    let is_json_object = source.text().trim_start().starts_with('{');
    match read_object(&source, limits) {
        Some(decoded) if is_json_object => (decoded, Some(ESCAPED)),
        _ => (document, note),
    }
}

/// Removes one level of escapes, from `start` on. The others, such as `\u00e9`, mean the same one level down.
fn unescaping(text: &str, start: usize) -> Vec<TextEdit> {
    let mut edits = Vec::new();
    let mut bytes = text.bytes().enumerate().skip(start);
    while let Some((at, _)) = bytes.find(|(_, byte)| *byte == b'\\') {
        let unescaped = match bytes.next() {
            Some((_, b'"')) => "\"",
            Some((_, b'\\')) => "\\",
            Some((_, b'n' | b'r' | b't')) => " ",
            _ => continue,
        };
        edits.push((at..at + 2, unescaped));
    }
    edits
}

/// Encloses a text that starts with a member of JSON, or with `...` and then one.
fn missing_braces(text: &str) -> Option<[TextEdit; 2]> {
    let start = text.trim_start();
    let first = &start[tokens::ellipsis_length(start).unwrap_or(0)..];
    let first = first.trim_start_matches(',').trim_start();
    if !first.starts_with('"') {
        return None;
    }

    let (_, key_length) = tokens::string(first)?;
    let end = text.trim_end().trim_end_matches(',').len();
    first[key_length..].trim_start().starts_with(':').then_some([(0..0, "{"), (end..text.len(), "\n}")])
}

/// Adds the commas around each `...` outside a string.
fn missing_commas(text: &str) -> Vec<TextEdit> {
    let mut edits = Vec::new();
    let mut previous = '{';
    let mut at = 0;
    while let Some(character) = text[at..].chars().next() {
        let rest = &text[at..];
        if let Some(length) = tokens::ellipsis_length(rest) {
            // Add no comma directly after a quote: in `"abc"...`, the dots shorten that string.
            if !"{[,:".contains(previous) && !text[..at].ends_with(['"', '\'']) {
                edits.push((at..at, ","));
            }
            at += length;
            if !text[at..].trim_start().starts_with([',', '}', ']']) {
                edits.push((at..at, ","));
            }
            previous = ',';
            continue;
        }

        let string = matches!(character, '"' | '\'').then(|| tokens::string(rest));
        at += match string {
            Some(Some((_, length))) => length,
            // Stop at a broken string, and leave it to the parser to report.
            Some(None) => break,
            None => tokens::comment_length(rest).unwrap_or(character.len_utf8()),
        };
        if !character.is_whitespace() && !matches!(character, '#' | '/') {
            previous = character;
        }
    }
    edits
}
