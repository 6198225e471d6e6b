//! Marks what `...` may hide as omitted, so that it is not reported as removed or added.
//!
//! Against `{"name": "a", "size": 5}`, `{"name": "a", ...}` becomes `{"size": OMITTED, "name": "a"}`.

use super::pair::edited_source;
use crate::providers::kubernetes::pair_streams;
use crate::read::parsing::literal::tokens;
use crate::read::parsing::{self, ELLIPSIS_KEY};
use crate::read::tools::common::edit::TextEdit;
use json_diff::diagnostic::{Code, Problem, Span};
use json_diff::json::{Document, Limits, NodeKind, Source, quoted};
use json_diff::pulumi_value::{self, OMITTED};
use json_diff::sort::{Gather, Order};
use resource_diff::syntax::cursor::Cursor;
use std::collections::BTreeMap;
use std::ops::Range;

/// Deeper values are not marked. The limit bounds recursion.
const MAX_DEPTH: usize = 200;

type Insertions = Vec<(Range<usize>, String)>;

/// Whether `...` stands for anything, as opposed to a placeholder such as `[Object]`, which a program printed.
pub fn has_dots(document: &Document) -> bool {
    let source = document.source();
    let original = source.original().unwrap_or(source).text();
    let is_dots = |span: Span| {
        let written = original.get(source.original_offset(span.start) as usize..).unwrap_or_default();
        tokens::ellipsis_length(written).is_some()
    };

    let omitted = document.problems().iter().filter(|problem| problem.code == Code::ValueOmitted);
    has_ellipsis(document) || omitted.filter_map(|problem| problem.span).any(is_dots)
}

/// Whether `...` stands for members or elements.
fn has_ellipsis(document: &Document) -> bool {
    parsing::has_omissions(document)
        && document.descendants(document.root()).any(|node| is_abbreviated(Cursor::at(document, node)))
}

fn is_abbreviated(container: Cursor) -> bool {
    container.get(ELLIPSIS_KEY).is_some_and(is_omitted) || container.elements().any(is_omitted)
}

pub fn is_omitted(value: Cursor) -> bool {
    value.str().is_some_and(|text| text == OMITTED)
}

pub fn mark_omitted(documents: [Document; 2], limits: Limits) -> [Document; 2] {
    if !documents.iter().any(has_ellipsis) {
        return documents;
    }

    let marked = edit_both(documents, |own, other| with_omitted(own, other, limits));
    edit_both(marked, |own, other| without_shared_gaps(own, other, limits))
}

/// Edits each document in view of the other. `None` leaves one as it is.
fn edit_both(
    documents: [Document; 2],
    edit: impl Fn(&Document, &Document) -> Option<Document>,
) -> [Document; 2] {
    let [old, new] = documents;
    let (edited_old, edited_new) = (edit(&old, &new), edit(&new, &old));
    [edited_old.unwrap_or(old), edited_new.unwrap_or(new)]
}

/// Removes the elements that both sides of a list omit, because they are no difference.
fn without_shared_gaps(own: &Document, other: &Document, limits: Limits) -> Option<Document> {
    let mut removals = Vec::new();
    for [own, other] in paired_roots([own, other]) {
        add_shared_gaps(own, other, MAX_DEPTH, &mut removals);
    }
    if removals.is_empty() {
        return None;
    }

    removals.order_by_key(|(range, _)| range.start);
    reread(own, &edited_source(own.source(), &removals), limits)
}

/// Like an object, a list keeps its gap if it has nothing else.
fn add_shared_gaps(own: Cursor, other: Cursor, depth: usize, removals: &mut Vec<TextEdit>) {
    if depth == 0 || own.kind() != other.kind() {
        return;
    }
    let members: BTreeMap<String, Cursor> = other.members().gather();
    for (key, value) in own.members() {
        if let Some(other_value) = members.get(&key) {
            add_shared_gaps(value, *other_value, depth - 1, removals);
        }
    }

    let pairs: Vec<(Cursor, Cursor)> = own.elements().zip(other.elements()).collect();
    let is_gap = |(own, other): &(Cursor, Cursor)| is_omitted(*own) && is_omitted(*other);
    let Some(first_kept) = pairs.iter().position(|pair| !is_gap(pair)) else { return };
    if first_kept > 0 {
        removals.push((pairs[0].0.range().start..pairs[first_kept].0.range().start, ""));
    }
    for (index, pair) in pairs.iter().enumerate().skip(first_kept) {
        if is_gap(pair) {
            removals.push((pairs[index - 1].0.range().end..pair.0.range().end, ""));
        } else {
            add_shared_gaps(pair.0, pair.1, depth - 1, removals);
        }
    }
}

/// `None` if the document has no `...`.
fn with_omitted(own: &Document, other: &Document, limits: Limits) -> Option<Document> {
    if !has_ellipsis(own) {
        return None;
    }

    let mut insertions = Vec::new();
    for [own, other] in paired_roots([own, other]) {
        add_insertions(own, other, MAX_DEPTH, &mut insertions);
    }
    insertions.order_by_key(|(range, _)| range.start);

    let source = edited_source(own.source(), &insertions);
    reread(own, &edited_source(&source, &ellipsis_removals(source.text())), limits)
}

fn reread(original: &Document, edited: &Source, limits: Limits) -> Option<Document> {
    // Drop the warning on each `...`, which the excerpt's note replaces, and duplicate keys, which the parser
    // finds again. Keep the other problems without their spans, which the edits would make wrong.
    let is_kept = |problem: &&Problem| !matches!(problem.code, Code::DuplicateKey | Code::ValueOmitted);
    let problems =
        original.problems().iter().filter(is_kept).map(|each| Problem { span: None, ..each.clone() });

    let document = pulumi_value::read_part(edited, edited.whole(), limits).ok()?;
    Some(document.with_problems(problems.collect()))
}

/// The values that describe the same thing: the paired objects of two streams, or else the documents.
fn paired_roots(documents: [&Document; 2]) -> Vec<[Cursor<'_>; 2]> {
    match pair_streams(documents) {
        Some(Ok(streams)) if !streams.may_omit_partner() => {
            streams.pairs.iter().filter_map(|pair| Some([pair.sides[0]?, pair.sides[1]?])).collect()
        }
        _ => vec![documents.map(Cursor::root)],
    }
}

/// Removes each `...` member from JSON, so that it is not reported as a key. An object keeps one if it has nothing else to show that it
/// was not compared.
fn ellipsis_removals(json: &str) -> Vec<TextEdit> {
    let member = format!("{}:{}", quoted(ELLIPSIS_KEY), quoted(OMITTED));
    let mut removals: Vec<TextEdit> = Vec::new();

    for (start, _) in json.match_indices(&member) {
        let end = start + member.len();
        let is_comma_taken = removals.last().is_some_and(|(earlier, _)| earlier.end == start);
        if json[..start].ends_with(',') && !is_comma_taken {
            removals.push((start - 1..end, ""));
        } else if json[end..].starts_with(',') {
            removals.push((start..end + 1, ""));
        }
    }
    removals
}

fn add_insertions(own: Cursor, other: Cursor, depth: usize, insertions: &mut Insertions) {
    if depth == 0 || own.kind() != other.kind() {
        return;
    }

    if own.kind() == NodeKind::List {
        let missing = other.elements().len().saturating_sub(own.elements().len());
        if let Some(ellipsis) = own.elements().find(|element| is_omitted(*element)) {
            let at = ellipsis.range().start;
            insertions.push((at..at, format!("{},", quoted(OMITTED)).repeat(missing)));
        }
        for (own, other) in own.elements().zip(other.elements()) {
            add_insertions(own, other, depth - 1, insertions);
        }
        return;
    }

    let members: BTreeMap<String, Cursor> = own.members().gather();
    let is_abbreviated = members.get(ELLIPSIS_KEY).is_some_and(|value| is_omitted(*value));
    for (key, value) in other.members() {
        match members.get(&key) {
            Some(own) => add_insertions(*own, value, depth - 1, insertions),
            None if is_abbreviated && key != ELLIPSIS_KEY => {
                let at = own.range().start + 1;
                insertions.push((at..at, format!("{}:{},", quoted(&key), quoted(OMITTED))));
            }
            None => {}
        }
    }
}
