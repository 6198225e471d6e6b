//! Chooses and runs a text reader, then searches the lines that it did not claim for other plans.

use super::choose::{choose, unwrap_plans};
use super::unread;
use crate::model::ResourceChange;
use crate::read::excerpt::file_content;
use crate::read::tools::common::cloud_build::unfinished_parallel_step;
use crate::read::tools::common::extract::{self, ExtractedDocuments};
use crate::read::tools::common::log::Prefix;
use crate::read::tools::common::log::{self, LogLine, LogStream};
use crate::read::tools::common::reader::{TextReader, ToolFormats};
use crate::read::tools::common::text_plan::TextPlan;
use crate::read::tools::terraform::progress;
use crate::read::tools::{TOOLS, sst};
use crate::schema::{Confidence, FactLookup};
use json_diff::diagnostic::{Code, Problem, Span};
use json_diff::json::{self, Limits};
use resource_diff::syntax::cursor::Cursor;

#[derive(Clone, Copy, Default)]
pub struct ReadOptions<'o> {
    pub limits: Limits,
    /// The provider facts, against which a reader may check the actions that the text states.
    pub facts: Option<&'o FactLookup>,
}

/// Splits a text into the output of each run, without a logger's prefixes and the hunks of a `git diff`.
pub fn streams_of(text: &str) -> Vec<LogStream<'_>> {
    let mut streams = log::split(text);
    let may_have_diff = json::contains(text, "+++ ");
    for stream in &mut streams {
        stream.strip_learned_prefix(|line| Prefix::first(TOOLS.iter().map(|tool| (tool.line_prefix)(line))));
        remove_lock_noise(stream);
        if may_have_diff {
            let lines: Vec<&str> = stream.lines.iter().map(|line| &*line.text).collect();
            let mut is_content = file_content(&lines).into_iter();
            stream.lines.retain(|_| is_content.next() == Some(false));
        }
    }
    streams
}

/// Reads text with the most confident reader. Returns `None` if the input also has a JSON plan, which takes precedence.
pub fn read(text: &str, ReadOptions { limits, facts }: ReadOptions) -> Option<(TextPlan, Confidence)> {
    let mut streams = streams_of(text);
    let (tool, reader, confidence) = best_reader(&streams)?;
    if confidence != Confidence::Certain && has_sst_diff(&streams) {
        return None;
    }

    let mut plan = TextPlan::new(reader.format, text);
    plan.facts = facts.cloned();
    (reader.read)(&mut plan, &streams);
    if let Some(step) = streams.iter().find_map(|stream| unfinished_parallel_step(&stream.lines)) {
        plan.is_truncated_log = true;
        plan.incomplete("incomplete log: a parallel build step starts but does not finish", step);
    }

    let unread = find_unread(&mut streams, tool, &plan.changes, limits)?;
    plan.problems.extend(unread);
    (!plan.stacks.is_empty()).then_some((plan, confidence))
}

/// The first reader that is certain, or else the first that finds its format likely.
fn best_reader(streams: &[LogStream]) -> Option<(&'static ToolFormats, &'static TextReader, Confidence)> {
    let mut likely = None;
    for (tool, reader) in readers() {
        match (reader.detect)(streams) {
            Confidence::Certain => return Some((tool, reader, Confidence::Certain)),
            Confidence::Likely => likely = likely.or(Some((tool, reader, Confidence::Likely))),
            Confidence::None => {}
        }
    }
    likely
}

/// Drops the lines that the reader of `tool` consumed, and reports other plans in the rest. Only an echo may
/// repeat the `known` changes. Returns `None` if the rest contains a JSON plan.
fn find_unread(
    streams: &mut [LogStream],
    tool: &ToolFormats,
    known: &[ResourceChange],
    limits: Limits,
) -> Option<Vec<Problem>> {
    for stream in &mut *streams {
        stream.lines.retain(|line| (!line.is_claimed() || hides_lines(line)) && !line.text.is_empty());
    }
    let (echoes, others): (Vec<_>, Vec<_>) =
        streams.iter().flat_map(|stream| &stream.lines).partition(|line| may_be_echo(line));
    let mut unread = scan(&others, &[], limits)?;
    unread.extend(scan(&echoes, known, limits)?);
    if unread.is_empty() {
        unread.extend(other_tool(tool, streams));
    }
    Some(unread)
}

/// Scans backward, because the next line of real output helps to recognize a state lock message.
fn remove_lock_noise(stream: &mut LogStream) {
    let mut next = None;
    let mut is_noise = Vec::new();
    for line in stream.lines.iter().rev() {
        let is_message = progress::is_lock_noise(&line.text, next);
        if !is_message && !line.text.trim_ascii_start().is_empty() {
            next = Some(&line.text);
        }
        is_noise.push(is_message);
    }

    // Popping yields the flags in line order.
    stream.lines.retain(|_| is_noise.pop() == Some(false));
}

pub fn readers() -> impl Iterator<Item = (&'static ToolFormats, &'static TextReader)> {
    TOOLS.iter().flat_map(|tool| tool.text_readers.iter().map(|reader| (*tool, reader)))
}

/// Outside a value, carriage returns may be the line breaks of another file.
fn hides_lines(line: &LogLine) -> bool {
    !line.text.starts_with(' ') && line.text.contains('\r')
}

/// Workflow commands of GitHub Actions and message streams often repeat the plan that was read.
fn may_be_echo(line: &LogLine) -> bool {
    ["::", "##[debug]", "{\"@level\""].iter().any(|prefix| line.text.starts_with(prefix))
}

fn has_sst_diff(streams: &[LogStream]) -> bool {
    streams.iter().flat_map(|stream| &stream.lines).any(|line| sst::is_own_line(&line.text))
}

fn other_tool(chosen: &ToolFormats, streams: &[LogStream]) -> Option<Problem> {
    if has_sst_diff(streams) {
        return Some(Problem::new(
            Code::PlanUnread,
            "the input also contains output of SST, which was not read",
            None,
        ));
    }

    let mut others = readers().filter(|(tool, _)| !std::ptr::eq(*tool, chosen));
    let (_, reader) = others.find(|(_, reader)| (reader.detect)(streams) == Confidence::Certain)?;
    let message =
        format!("the input also contains another plan ({}), which was not read", reader.format.as_str());
    Some(Problem::new(Code::PlanUnread, message, None).with_note("Pass each plan as a separate file."))
}

/// Reports changes in `lines` other than the `known` ones. Returns `None` if the lines contain a JSON plan.
fn scan(lines: &[&LogLine], known: &[ResourceChange], limits: Limits) -> Option<Vec<Problem>> {
    let mut text = String::new();
    let mut starts = Vec::new();
    for line in lines {
        starts.push(text.len() as u32);
        if may_be_echo(line) {
            text.push_str(&line.text.replace("%0A", "\n"));
        } else {
            text.push_str(&line.text);
        }
        text.push('\n');
    }

    let extracted = extract_documents(text, limits);
    let chosen = choose(&extracted.source, &unwrap_plans(&extracted.documents));
    if chosen.is_some_and(|chosen| !chosen.is_log_line) {
        return None;
    }

    let (_, mut problems) = unread::scan(&extracted, None, known);
    if has_truncated_plan(&extracted) {
        problems.push(Problem::new(Code::PlanUnread, "the input also contains a truncated JSON plan", None));
    }

    let line_of =
        |span: Span| lines.get(starts.partition_point(|start| *start <= span.start).checked_sub(1)?);
    for problem in &mut problems {
        problem.span = problem.span.and_then(line_of).map(|line| line.span());
    }
    Some(problems)
}

fn has_truncated_plan(extracted: &ExtractedDocuments) -> bool {
    let roots = extracted.documents.iter().map(Cursor::root);
    let mut damaged = roots.filter(|root| extracted.cuts.binary_search(&root.span().end).is_ok());
    // Count a truncated document that has a plan's key, or `time`: the first key of a log record,
    // which may wrap a plan.
    extracted.has_truncated_start || damaged.any(|root| first_keys().chain(["time"]).any(|key| root.has(key)))
}

fn first_keys() -> impl Iterator<Item = &'static str> {
    TOOLS.iter().flat_map(|tool| tool.first_keys).copied()
}

pub fn extract_documents(text: String, limits: Limits) -> ExtractedDocuments {
    extract::find(text, limits, &first_keys().collect::<Vec<_>>())
}
