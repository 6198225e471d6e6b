//! The text of a plan, of whatever tool → a [`Plan`]: what it says of each resource, and where in the text the values stand.
//!
//! [`read`] goes four steps: *extract* the documents from a text that may be a build log, *detect* what each is, *choose* those
//! that are the plan, and *read* them, format by format, into [`ResourceChange`]s.
//!
//! A plan is read in outline: values are passed over here, and each resource's are read as parts of the one text when it is
//! decided about, so that a large plan costs little and positions are those of what was pasted. Texts that had to be repaired,
//! and the mark for unknown values, stand behind the pasted text and have no position.

mod choose;
mod collections;
mod detect;
mod rule_files;
mod unread;

pub use crate::tools::custom::printed_diff::printed_document;
pub use crate::tools::pulumi::stack_export::{exports, is_export};
pub use collections::many_resources_warning;
pub use detect::{is_plan, may_hold_many};
pub use rule_files::{ReadFile, RuleFileFormat, read_rules};

use crate::input::builder::PlanBuilder;
use crate::input::cursor::{Cursor, documents};
use crate::input::extract::{self, ExtractedDocuments};
use crate::model::Plan;
use crate::schema::{Confidence, DetectedFormat, Format, Severity};
use crate::tools::custom::{pairs, printed_diff};
use crate::tools::{databricks, pulumi, terraform};
use choose::{ChosenPlan, choose, first_hint, has_plan};
use json_diff::diagnostic::{Code, Problem, Span};
use json_diff::json::{Document, Limits, ParseFailure, Source};

/// Reads a plan.
///
/// # Errors
/// Why the text is none, and what to do about it.
pub fn read(bytes: Vec<u8>, limits: Limits) -> Result<Plan, ParseFailure> {
    let extracted = extract::find(decoded(bytes, limits)?, limits);
    let Some(chosen) = choose(&extracted.source, &extracted.documents) else {
        if is_empty_list(extracted.source.slice(extracted.searched)) {
            return Ok(PlanBuilder::new(&extracted.source, extracted.mark, limits).finish(Format::Pairs));
        }
        return without_documents(extracted);
    };
    let mut builder = PlanBuilder::new(&extracted.source, extracted.mark, limits);
    builder.cuts.clone_from(&extracted.cuts);
    builder.problems.clone_from(&extracted.problems);
    report_others(&mut builder, &chosen);
    read_documents(&mut builder, &chosen);
    builder.leave_out_lone_sides();
    if chosen.format == Format::Pairs {
        report_non_pairs(&mut builder, &extracted.documents);
    }
    extracted.documents.iter().for_each(|document| builder.report_repeated_keys(document));
    report_several(&mut builder, &chosen);
    report_unread(&mut builder, &extracted, &chosen);
    refuse_if_unreadable(builder.finish(chosen.format))
}

fn is_empty_list(text: &str) -> bool {
    text.trim_start_matches('\u{feff}')
        .chars()
        .filter(|character| !" \t\r\n".contains(*character))
        .eq(['[', ']'])
}

/// Reports malformed JSON in skipped sections, a missing beginning, and other plans in the input.
fn report_unread(builder: &mut PlanBuilder, extracted: &ExtractedDocuments, chosen: &ChosenPlan) {
    let malformed =
        extracted.skipped_problems.iter().filter(|(index, _)| has_plan(&extracted.documents[*index]));
    builder.report_malformed(malformed.map(|(_, problem)| problem.clone()));
    let others = chosen.others.iter().map(|(_, span, _)| *span);
    let mut handled: Vec<Span> =
        chosen.documents.iter().map(|document| document.span()).chain(others).collect();
    handled.sort_by_key(|span| span.start);
    let unread = unread::problems(extracted, &handled, &builder.changes);
    builder.problems.extend(unread);
    // In `…, {"old": 1, "new": 2}]`, the document is the last child of a container that never opened.
    let is_orphan = |document: &&Document| {
        let span = Cursor::root(document).span();
        let before = extracted.source.slice(Span { end: span.start, ..extracted.searched }).trim_end();
        let after = extracted.source.slice(Span { start: span.end, ..extracted.searched }).trim_start();
        (before.is_empty() || before.ends_with([',', ':']))
            && after.starts_with([']', '}'])
            && has_plan(document)
    };
    if let Some(orphan) = extracted.documents.iter().find(is_orphan).filter(|_| extracted.cuts.is_empty()) {
        let message = "unmatched closing bracket after this value: the input is truncated or malformed";
        builder.report(Code::PlanIncomplete, message, Cursor::root(orphan).span());
    }
}

/// Refuses a plan with read errors and no resources, which would otherwise be reported as having no changes.
fn refuse_if_unreadable(plan: Plan) -> Result<Plan, ParseFailure> {
    // The empty plan of a failed run was read correctly.
    let is_read_error = |problem: &Problem| {
        problem.code.severity() == Severity::Error && problem.code != Code::PlanIncomplete
    };
    if !plan.changes.is_empty() || !plan.problems.iter().any(is_read_error) {
        return Ok(plan);
    }
    let problem = Problem::new(Code::PlanUnknown, "no resource could be read from this plan", None)
        .with_note("Write the plan's JSON directly to a file. Terminals and CI logs can wrap or truncate long lines.");
    Err(ParseFailure { source: plan.source, problem, earlier: plan.problems })
}

/// What a text is.
pub fn detect(bytes: Vec<u8>) -> DetectedFormat {
    let known = |format, confidence| DetectedFormat { format, confidence, hint: String::new() };
    let unknown = || DetectedFormat {
        format: Format::Refused,
        confidence: Confidence::None,
        hint: detect::FORMATS.to_owned(),
    };
    if let Some(hint) = detect::of_bytes(&bytes) {
        return hint.detected(Confidence::Certain);
    }
    let Ok(text) = Source::read(bytes) else { return unknown() };
    let ExtractedDocuments { source, documents, .. } = extract::find(text, Limits::default());
    if let Some(chosen) = choose(&source, &documents) {
        known(chosen.format, Confidence::Certain)
    } else if let Some((hint, _)) = first_hint(&documents) {
        hint.detected(Confidence::Certain)
    } else if printed_diff::find(source.text()).is_some() {
        known(Format::DiffLog, Confidence::Likely)
    } else {
        detect::of_text(source.text()).map_or_else(unknown, |hint| hint.detected(Confidence::Likely))
    }
}

fn decoded(bytes: Vec<u8>, limits: Limits) -> Result<String, ParseFailure> {
    if let Some(hint) = detect::of_bytes(&bytes) {
        return Err(ParseFailure::new(Source::default(), hint.problem(None)));
    }
    if bytes.len() > limits.bytes as usize {
        let message = format!("the text has {} bytes; the limit is {}", bytes.len(), limits.bytes);
        return Err(ParseFailure::new(Source::default(), Problem::new(Code::TooLarge, message, None)));
    }
    Source::read(bytes)
}

/// The plan of a text in which no document is one: what somebody printed of one resource.
fn without_documents(extracted: ExtractedDocuments) -> Result<Plan, ParseFailure> {
    let hint = first_hint(&extracted.documents);
    if let (None, Some(printed)) = (hint, printed_diff::find(extracted.source.text())) {
        let mut plan = printed.into_plan();
        let unread = unread::problems(&extracted, &[], &plan.changes);
        plan.problems.extend(unread.into_iter().map(|problem| Problem { span: None, ..problem }));
        return Ok(plan);
    }
    let ExtractedDocuments { source, problems: earlier, .. } = extracted;
    let problem = match hint {
        Some((hint, span)) => hint.problem(Some(span)),
        None => detect::refusal(source.text()),
    };
    Err(ParseFailure { source, problem, earlier })
}

/// Reads the documents of a plan, all together: what one says of a resource may go on in the next.
fn read_documents(builder: &mut PlanBuilder, chosen: &ChosenPlan) {
    let documents = &chosen.documents[..];
    match chosen.format {
        Format::TerraformPlan => documents.iter().for_each(|plan| terraform::plan::read(builder, *plan)),
        Format::DatabricksPlan => documents.iter().for_each(|plan| databricks::plan::read(builder, *plan)),
        Format::Pairs => documents.iter().for_each(|pair| pairs::read(builder, *pair)),
        Format::PulumiPreview => pulumi::preview::read(builder, documents),
        Format::PulumiEvents => pulumi::events::read(builder, documents),
        Format::PulumiGrpcLog => pulumi::grpc_log::read(builder, documents),
        // These are read elsewhere: `detect::shape` gives none of them.
        Format::Pair | Format::PulumiExport | Format::DiffLog | Format::Refused => {}
    }
}

fn report_others(builder: &mut PlanBuilder, chosen: &ChosenPlan) {
    for (format, span, is_log_line) in &chosen.others {
        let code = if *is_log_line { Code::PlanAround } else { Code::PlanEntry };
        let format = format.as_str();
        let message = format!("a document of another kind ({format}) stands beside the plan; it is not read");
        builder.report(code, message, *span);
    }
}

fn report_several(builder: &mut PlanBuilder, chosen: &ChosenPlan) {
    let count = chosen.documents.len();
    if count > 1 && matches!(chosen.format, Format::TerraformPlan | Format::PulumiPreview) {
        let message = format!("the text holds {count} plans; all of them are read");
        builder.report(Code::PlanSeveral, message, None);
    }
    if chosen.repeated > 0 {
        let times = chosen.repeated + 1;
        let message = format!("the same plan stands in the text {times} times; it is read once");
        builder.report(Code::PlanSeveral, message, None);
    }
}

/// Reports what stands beside the pairs, in a list or by itself, and is none.
fn report_non_pairs(builder: &mut PlanBuilder, roots: &[Document]) {
    let roots: Vec<Cursor> = roots.iter().map(Cursor::root).collect();
    let is_read = |element: &Cursor| matches!(detect::shape(*element), Some(detect::DocumentShape::Read(_)));
    for element in documents(&roots).into_iter().filter(|element| !is_read(element)) {
        builder.report(Code::PlanEntry, "an element has no `old` and `new`; it is left out", element.span());
    }
}
