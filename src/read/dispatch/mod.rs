//! Turns input into a [`Plan`]: validates and restores the text, extracts the JSON documents, chooses a reader from the registry, runs
//! it, and scans the rest of the input for changes that it did not read.
//!
//! Values are skipped and kept as spans of the input, so large plans are cheap and positions stay exact.

mod choose;
mod collections;
mod detect;
mod plain_json;
mod rule_files;
mod search;
mod text;
mod unread;
mod yaml_documents;

pub use super::tools::pulumi::stack_export::is_export;
pub use collections::{exports, many_resources_warning};
pub use detect::{is_plan, may_hold_many};
pub use rule_files::{ReadFile, RuleFileFormat, read_rules};
pub use text::ReadOptions;
pub use yaml_documents::{are_yaml_documents, are_yaml_documents_to_show, read_yaml_documents};

use super::excerpt::{outranks_plan_fragment, outside_hunks};
use super::tools::TOOLS;
use super::tools::common::builder::PlanBuilder;
use super::tools::common::copied;
use super::tools::common::extract::ExtractedDocuments;
use super::tools::common::reader::DocumentUnit;
use super::tools::terraform::formats::binary_hint;
use super::tools::terraform::state_file::is_state;
use super::tools::terraform::{lone_change, run_summary};
use crate::model::{ComparedSides, Plan, Segment, ToolProfile};
use crate::schema::{Confidence, DetectedFormat, Format, Severity};
use choose::{ChosenPlan, OtherDocument, choose, first_hint, has_plan, unwrap_plans};
use json_diff::diagnostic::{Code, Problem, Span};
use json_diff::json::{Document, Limits, NodeKind, ParseFailure, Source};
use plain_json::is_plain_json;
use resource_diff::syntax::cursor::{Cursor, documents};
use search::TextSearch;
use text::extract_documents;

/// Reads a plan.
///
/// # Errors
/// Fails with a hint if the input is not a plan.
pub fn read(bytes: Vec<u8>, options: ReadOptions) -> Result<Plan, ParseFailure> {
    let (text, origin) = copied::restore(decoded(bytes, options.limits)?);
    let result = if has_no_plan_outside_hunks(&text) {
        read_hunks(text, options)
    } else {
        read_restored(text, options)
    };
    match (&result, origin) {
        // A provider's log prints values without quotes, so the spaces that `restore` changed may be the very
        // difference. Read such a log again from the original text.
        (Ok(plan), Some(origin)) if plan.sides == ComparedSides::Printed => {
            return read_restored(origin.input().text().to_owned(), options);
        }
        (Ok(Plan { source, .. }) | Err(ParseFailure { source, .. }), origin) => source.set_origin(origin),
    }
    result
}

/// Whether a text has the hunks of a line diff, and no unmistakable plan around them.
fn has_no_plan_outside_hunks(text: &str) -> bool {
    outside_hunks(text).is_some_and(|outside| {
        let DetectedFormat { format, confidence, .. } = detect_restored(outside);
        format == Format::Refused || confidence != Confidence::Certain
    })
}

/// A plan inside a line diff is the content of a file. If its rows are read at all, it passes no gate.
fn read_hunks(text: String, options: ReadOptions) -> Result<Plan, ParseFailure> {
    if outranks_plan_fragment(&text) {
        let problem = detect::line_diff_refusal(&text);
        return Err(ParseFailure::new(Source::from(text), problem));
    }

    let mut plan = read_restored(text, options)?;
    if plan.problems.iter().all(|problem| problem.code.severity() != Severity::Error) {
        let message = "the plan is inside a line diff, which may omit lines";
        plan.problems.push(Problem::new(Code::PlanIncomplete, message, None));
    }
    Ok(plan)
}

/// Reads a plan from decoded text, after any copy-and-paste damage has been undone.
fn read_restored(input: String, options: ReadOptions) -> Result<Plan, ParseFailure> {
    let search = TextSearch::start(&input, options);
    if let TextSearch::Certain(plan) = search {
        return Ok(plan.finish(input));
    }

    let limits = options.limits;
    let extracted = extract_documents(input, limits);
    let Some(chosen) = choose(&extracted.source, &unwrap_plans(&extracted.documents)) else {
        if is_empty_list(extracted.source.slice(extracted.searched)) {
            return Ok(PlanBuilder::new(&extracted.source, extracted.mark, limits)
                .finish(Format::Pairs, &ToolProfile::DEFAULT));
        }
        return without_documents(extracted, search, options);
    };

    let mut builder = PlanBuilder::new(&extracted.source, extracted.mark, limits);
    builder.cuts.clone_from(&extracted.cuts);
    builder.problems.clone_from(&extracted.problems);
    report_others(&mut builder, &chosen);

    (chosen.reader.read)(&mut builder, &chosen.documents);
    builder.leave_out_lone_sides();

    if chosen.reader.unit == DocumentUnit::Item {
        report_non_pairs(&mut builder, &extracted.documents);
    }
    for document in &extracted.documents {
        builder.report_repeated_keys(document, has_plan);
    }
    report_echoes(&mut builder, &chosen);
    let segments = report_unread(&mut builder, &extracted, &chosen);
    refuse_if_unreadable(Plan { segments, ..builder.finish(chosen.reader.format, chosen.reader.tool) })
}

/// Reads one of several plans.
///
/// # Errors
/// As [`read`]. A provider's log of differences is also refused, because it has no actions to add to the totals.
pub fn read_stack(bytes: Vec<u8>, options: ReadOptions) -> Result<Plan, ParseFailure> {
    let plan = read(bytes, options)?;
    if plan.sides != ComparedSides::Printed {
        return Ok(plan);
    }
    let problem = Problem::new(Code::PlanOther, "a provider diff log cannot be combined with plans", None);
    Err(ParseFailure::new(plan.source, problem))
}

fn is_empty_list(text: &str) -> bool {
    text.trim_start_matches('\u{feff}')
        .chars()
        .filter(|character| !" \t\r\n".contains(*character))
        .eq(['[', ']'])
}

/// Reports malformed JSON in skipped sections, a missing beginning, and other plans in the input.
fn report_unread(
    builder: &mut PlanBuilder,
    extracted: &ExtractedDocuments,
    chosen: &ChosenPlan,
) -> Vec<Segment> {
    let malformed =
        extracted.skipped_problems.iter().filter(|(index, _)| has_plan(&extracted.documents[*index]));
    builder.report_malformed(malformed.map(|(_, problem)| problem.clone()));

    let (segments, unread) = unread::scan(extracted, Some(chosen), &builder.changes);
    builder.problems.extend(unread);
    builder.problems.extend(run_summary::around_documents(extracted, &has_plan));

    if extracted.cuts.is_empty()
        && let Some(orphan) = extracted.documents.iter().find(|document| is_orphan(document, extracted))
    {
        let message = "unmatched closing bracket after this value: the input is truncated or malformed";
        builder.report(Code::PlanIncomplete, message, Cursor::root(orphan).span());
    }
    segments
}

/// Whether a plan is the last child of a container that never opened, as in `…, {"old": 1, "new": 2}]`.
fn is_orphan(document: &Document, extracted: &ExtractedDocuments) -> bool {
    let span = Cursor::root(document).span();
    let before = extracted.source.slice(Span { end: span.start, ..extracted.searched }).trim_end();
    let after = extracted.source.slice(Span { start: span.end, ..extracted.searched }).trim_start();
    let may_be_child = before.is_empty() || before.ends_with([',', ':']);
    may_be_child && after.starts_with([']', '}']) && has_plan(document)
}

/// Refuses a plan with read errors and no resources, which would otherwise be reported as having no changes.
fn refuse_if_unreadable(plan: Plan) -> Result<Plan, ParseFailure> {
    // `PlanIncomplete` means that the run failed, not the reading, so it is no reason to
    // refuse an empty plan.
    let is_read_error = |problem: &Problem| {
        problem.code.severity() == Severity::Error && problem.code != Code::PlanIncomplete
    };
    if !plan.changes.is_empty() || !plan.problems.iter().any(is_read_error) {
        return Ok(plan);
    }

    let note =
        "Write the plan's JSON directly to a file. Terminals and CI logs can wrap or truncate long lines.";
    let problem =
        Problem::new(Code::PlanUnknown, "no resource could be read from this plan", None).with_note(note);
    Err(ParseFailure { source: plan.source, problem, earlier: plan.problems })
}

/// Identifies the input format.
pub fn detect(bytes: Vec<u8>) -> DetectedFormat {
    if let Some(hint) = binary_hint(&bytes) {
        return hint.detected(Confidence::Certain);
    }

    let Ok((text, _)) = Source::read(bytes).map(copied::restore) else { return unknown() };
    if has_no_plan_outside_hunks(&text) && outranks_plan_fragment(&text) {
        return unknown();
    }
    detect_restored(text)
}

fn unknown() -> DetectedFormat {
    DetectedFormat {
        format: Format::Refused,
        confidence: Confidence::None,
        hint: detect::supported_formats(),
        pairable: None,
    }
}

fn detect_restored(text: String) -> DetectedFormat {
    let known =
        |format, confidence| DetectedFormat { format, confidence, hint: String::new(), pairable: None };
    let search = TextSearch::start(&text, ReadOptions::default());
    if let TextSearch::Certain(plan) = search {
        return known(plan.format, Confidence::Certain);
    }

    let extracted = extract_documents(text, Limits::default());
    if let Some(plan) = lone_change::read(&extracted, Limits::default()) {
        return known(plan.format, Confidence::Likely);
    }

    let ExtractedDocuments { source, documents, .. } = &extracted;
    let unwrapped = unwrap_plans(documents);
    if let Some(chosen) = choose(source, &unwrapped) {
        return known(chosen.reader.format, Confidence::Certain);
    }

    let text = (!is_plain_json(&extracted)).then(|| source.text());
    if text.is_some_and(outranks_plan_fragment) {
        return unknown();
    }
    if let Some(plan) = text.and_then(|text| search.finish(text, ReadOptions::default())) {
        known(plan.format, Confidence::Likely)
    } else if let Some((hint, _)) = first_hint(&unwrapped) {
        let pairable = matches!(&documents[..], [only] if is_export(only) || is_state(Cursor::root(only)));
        DetectedFormat { pairable: pairable.then_some(true), ..hint.detected(Confidence::Certain) }
    } else if let Some(plan) = text.and_then(read_text) {
        known(plan.format, Confidence::Likely)
    } else {
        text.and_then(detect::text_hint).map_or_else(unknown, |hint| hint.detected(Confidence::Likely))
    }
}

fn decoded(bytes: Vec<u8>, limits: Limits) -> Result<String, ParseFailure> {
    if let Some(hint) = binary_hint(&bytes) {
        return Err(ParseFailure::new(Source::default(), hint.problem(None)));
    }
    if bytes.len() > limits.bytes as usize {
        let message = format!("the input is {} bytes; the limit is {}", bytes.len(), limits.bytes);
        return Err(ParseFailure::new(Source::default(), Problem::new(Code::TooLarge, message, None)));
    }
    Source::read(bytes)
}

/// Tries the text readers, or explains why the input is unsupported.
fn without_documents(
    extracted: ExtractedDocuments,
    search: TextSearch,
    options: ReadOptions,
) -> Result<Plan, ParseFailure> {
    let text = (!is_plain_json(&extracted)).then(|| extracted.source.text());
    if text.is_some_and(outranks_plan_fragment) {
        let problem = detect::line_diff_refusal(extracted.source.text());
        return Err(ParseFailure::new(extracted.source, problem));
    }
    if let Some(plan) = lone_change::read(&extracted, options.limits) {
        return Ok(plan);
    }

    let hint = first_hint(&unwrap_plans(&extracted.documents));
    if let (None, Some(mut plan)) = (hint, text.and_then(read_text)) {
        let (_, unread) = unread::scan(&extracted, None, &plan.changes);
        plan.problems.extend(unread.into_iter().map(|problem| Problem { span: None, ..problem }));
        return Ok(plan);
    }
    if let Some(text) = text
        && let Some(plan) = search.finish(text, options)
    {
        return Ok(plan.finish(text.to_owned()));
    }

    let problem = match hint {
        Some((hint, span)) => hint.problem(Some(span)),
        None => text.map_or_else(detect::unrecognized, detect::refusal),
    };
    Err(ParseFailure { source: extracted.source, problem, earlier: extracted.problems })
}

fn read_text(text: &str) -> Option<Plan> {
    TOOLS.iter().find_map(|tool| (tool.read_text)(text))
}

fn report_others(builder: &mut PlanBuilder, chosen: &ChosenPlan) {
    for OtherDocument { format, span, is_log_line } in &chosen.others {
        let code = if *is_log_line { Code::PlanAround } else { Code::PlanEntry };
        let kind = if *format == chosen.reader.format { "layout" } else { "format" };
        let format = format.as_str();
        let message =
            format!("the input also contains a document in another {kind} ({format}), which was not read");
        builder.report(code, message, *span);
    }
}

fn report_echoes(builder: &mut PlanBuilder, chosen: &ChosenPlan) {
    if chosen.repeated > 0 {
        let times = chosen.repeated + 1;
        let message = format!("the input contains the same plan {times} times; duplicates are ignored");
        builder.report(Code::PlanSeveral, message, None);
    }
}

/// Reports list items and documents that no reader recognizes.
fn report_non_pairs(builder: &mut PlanBuilder, roots: &[Document]) {
    let roots: Vec<Cursor> = roots.iter().map(Cursor::root).collect();
    let is_read = |element: &Cursor| element.is_map() && detect::reader(*element).is_some();
    for element in documents(&roots).into_iter().filter(|element| !is_read(element)) {
        let message = if element.kind() == NodeKind::List {
            "skipping a list inside the list; spread its entries into the outer one"
        } else {
            "skipping an element without `old` and `new`"
        };
        builder.report(Code::PlanEntry, message, element.span());
    }
}
