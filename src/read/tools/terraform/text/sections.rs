//! Walks through the lines of one stream, and hands each resource to the parser for its layout.

use super::body::{self, BodyKind, ResourceBody};
use super::diagnostics::{
    announces_action, counts_actions, details, report_actions, report_deferral, report_error, report_warning,
};
use super::header::{ResourceHeader, ResourceLine, is_import_note};
use super::landmark::{
    Landmark, indentation, is_changed_element, is_diff_line, is_fence, is_plan_diff_line, undecorated,
};
use super::run::{RunStage, RunTracker};
use super::values::SideWriter;
use super::warning::WarningState;
use super::{change, flat, wrappers};
use crate::model::address::type_in;
use crate::model::{OldObject, Section};
use crate::read::tools::common::failure::is_detailed_exit_code;
use crate::read::tools::common::log::LogLine;
use crate::schema::Action;
use json_diff::diagnostic::{Code, Problem, Span};

/// The least indentation of a line inside a multiline value.
const VALUE_INDENT: usize = 8;

/// How many lines an unescaped ID may span.
const MAX_ID_LINES: usize = 10;

/// How many lines the notes under a heading may span.
const MAX_NOTE_LINES: usize = 8;

pub struct SectionReader<'r, 'p, 't> {
    runs: &'r mut RunTracker<'p>,
    writer: &'r mut SideWriter,
    /// The lines that are left.
    lines: &'t [LogLine<'t>],
    /// Recognizes attributes outside any resource.
    is_fragment_line: fn(&str) -> bool,
    /// The number of lines that are left where the last unsuccessful search for a fragment ended.
    searched: usize,
    /// The indentation of the plan's headings.
    margin: usize,
}

impl<'r, 'p, 't> SectionReader<'r, 'p, 't> {
    /// If the input `has_structure`, other diffs in it, such as those of `terraform fmt`, are not fragments.
    pub fn read(
        runs: &'r mut RunTracker<'p>,
        writer: &'r mut SideWriter,
        lines: &'t [LogLine<'t>],
        has_structure: bool,
    ) {
        let is_fragment_line = if has_structure { is_plan_diff_line } else { is_change };
        let mut reader =
            SectionReader { runs, writer, lines, is_fragment_line, searched: usize::MAX, margin: 0 };
        while let Some(line) = reader.lines.first() {
            match Landmark::parse(&line.text) {
                Some(landmark) => {
                    reader.consume(1);
                    if matches!(
                        landmark,
                        Landmark::Summary(_) | Landmark::Closing | Landmark::ClosingWithoutPlanning
                    ) {
                        let tail = line.text.split_once('.').map_or("", |(_, tail)| tail);
                        line.claim_closing(tail.trim_start_matches(" Actions:"));
                    }
                    reader.landmark(landmark, line);
                }
                None => reader.other_line(line),
            }
        }
    }

    fn consume(&mut self, count: usize) {
        let (consumed, rest) = self.lines.split_at(count);
        consumed.iter().for_each(LogLine::claim);
        self.lines = rest;
    }

    /// Handles a recognized line, and consumes the lines that belong to it.
    fn landmark(&mut self, landmark: Landmark<'t>, line: &'t LogLine) {
        let span = line.span();
        match landmark {
            Landmark::Stage(stage) => {
                self.runs.enter(stage, span);
                self.runs.identify(undecorated(&line.text), span);
                self.margin = indentation(&line.text);
                self.skip_id(line);
            }
            Landmark::Header(header) => self.headed_resource(header, line),
            Landmark::FlatHeader(header) if self.is_flat_resource(&header) => {
                self.resource(header, None, None, span);
            }
            Landmark::Resource(opening) if opening.action.is_some() || self.has_change_in_block() => {
                let brace_column = body::brace_column(None, Some(line));
                self.resource(ResourceHeader::default(), Some(opening), brace_column, span);
            }
            Landmark::Summary(_) | Landmark::Closing | Landmark::ClosingWithoutPlanning
                if indentation(&line.text) >= self.margin + VALUE_INDENT =>
            {
                self.runs.enter(RunStage::Refresh, span);
                self.runs.run.mark_damaged("an indented summary may be part of a value", span);
            }
            Landmark::Summary(totals) => {
                self.runs.summarize(totals, span);
                if counts_actions(&line.text) {
                    report_actions(self.runs, span);
                }
            }
            Landmark::Closing => self.runs.close(span),
            Landmark::ClosingWithoutPlanning => {
                self.runs.close(span);
                self.runs.run.skips_configuration = true;
            }
            Landmark::Deferral => report_deferral(self.runs, span),
            Landmark::Outputs => self.outputs(span),
            Landmark::PartialActions | Landmark::Failed => {
                self.runs.enter(RunStage::Actions, span);
                let message = "planning failed, so this plan cannot be applied";
                self.runs.fail(Problem::new(Code::PlanIncomplete, message, span));
            }
            Landmark::Error(summary) if !is_detailed_exit_code(summary) => {
                report_error(self.runs, summary, details(self.lines), span);
            }
            Landmark::Warning(summary) => {
                if self.runs.run.stage > RunStage::Init {
                    report_warning(self.runs, summary, span);
                }
                self.skip_warning_body(line);
            }
            _ => {}
        }

        self.runs.run.is_opentofu |= matches!(landmark, Landmark::Stage(_) | Landmark::PartialActions)
            && line.text.contains("OpenTofu");
    }

    fn skip_warning_body(&mut self, heading: &LogLine) {
        let mut state = WarningState::at(&heading.text);
        while let [line, rest @ ..] = self.lines
            && state.continues(&line.text)
        {
            self.lines = rest;
        }
    }

    fn other_line(&mut self, line: &'t LogLine) {
        let text = undecorated(&line.text);
        if announces_action(text) {
            report_actions(self.runs, line.span());
        }

        let remaining = self.lines.len();
        if (is_change(text) || is_changed_element(text)) && self.has_fragment_ahead() {
            self.headless_resource(line);
        } else if text.starts_with(['#', '(']) && is_import_note(text) && self.has_body_after_notes() {
            self.headed_resource(ResourceHeader::default(), line);
        } else if text.starts_with("action \"") && text.ends_with('{') {
            report_actions(self.runs, line.span());
            self.consume(1);
            let length = body::parse(self.lines, BodyKind::Resource, None).length;
            self.lines = &self.lines[length..];
        } else {
            self.runs.run.is_opentofu |= text.starts_with("OpenTofu ");
            wrappers::read_line(self.runs, line);
            self.lines = &self.lines[1..];
            self.skip_id(line);
        }

        // If no branch consumed a line, skip one, so that the caller's loop ends.
        if self.lines.len() == remaining {
            self.lines = &self.lines[1..];
        }
    }

    /// Rows behind an unknown log prefix may be any tool's, so they are reported as unread.
    fn headless_resource(&mut self, first: &LogLine) {
        if !flat::has_log_prefix(&first.text) {
            return self.resource(ResourceHeader::default(), None, None, first.span());
        }

        self.runs
            .plan
            .incomplete("incomplete plan: lines with an unknown prefix were not read", first.span());
        self.lines = &self.lines[self.section().count()..];
    }

    /// The lines before the next landmark or fence.
    fn section(&self) -> impl Iterator<Item = &'t str> + use<'t> {
        self.lines
            .iter()
            .map(|line| &*line.text)
            .take_while(|line| !is_fence(line) && Landmark::parse(line).is_none())
    }

    fn has_fragment_ahead(&mut self) -> bool {
        if self.lines.len() > self.searched {
            return false;
        }
        let is_found = self.section().any(self.is_fragment_line);
        if !is_found {
            self.searched = self.lines.len() - self.section().count();
        }
        is_found
    }

    /// Distinguishes a resource that lost its symbol from the configuration that people paste before a plan.
    fn has_change_in_block(&self) -> bool {
        let is_indented = self.lines.first().is_some_and(|line| indentation(&line.text) > 0);
        self.section().take_while(|line| !is_indented || *line != "}").any(self.is_fragment_line)
    }

    /// Whether the notes of a heading that is missing are followed by the resource.
    fn has_body_after_notes(&self) -> bool {
        let mut lines = self.lines.iter().take(MAX_NOTE_LINES).map(|line| undecorated(&line.text));
        let next = lines.find(|text| !text.is_empty() && !text.starts_with(['#', '(']));
        next.is_some_and(|text| ResourceLine::parse(text).is_some() || is_plan_diff_line(text))
    }

    /// `- aws_instance.web` is also how warnings and Markdown list resources.
    fn is_flat_resource(&self, header: &ResourceHeader) -> bool {
        let next = self.lines.iter().find(|line| !line.text.trim().is_empty()).map_or("", |line| &line.text);
        let is_followed =
            matches!(Landmark::parse(next), Some(Landmark::FlatHeader(_) | Landmark::Summary(_)));
        header.action != Some(Action::Delete)
            || self.runs.run.stage == RunStage::Actions
            || (self.runs.run.stage != RunStage::Done && is_followed)
    }

    /// IDs are printed unescaped, so the rest of a multiline ID can look like a resource.
    fn skip_id(&mut self, line: &LogLine) {
        let delimiters = [("... [id=", "]"), ("# (imported from \"", "\")")];
        let Some((_, closer)) = delimiters
            .iter()
            .find(|(opener, closer)| !line.text.ends_with(closer) && line.text.contains(opener))
        else {
            return;
        };
        let is_inside = |line: &&LogLine| {
            matches!(Landmark::parse(&line.text), None | Some(Landmark::Header(_) | Landmark::Resource(_)))
        };
        if let Some(last) =
            self.lines.iter().take(MAX_ID_LINES).take_while(is_inside).position(|line| line.text == *closer)
        {
            self.consume(last + 1);
        }
    }

    fn headed_resource(&mut self, mut header: ResourceHeader<'t>, heading: &LogLine) {
        let span = heading.span();
        while let Some(line) = self.lines.first() {
            let text = undecorated(&line.text);
            let is_note = text.starts_with(['#', '(', '.']) && !text.starts_with("##");
            match Landmark::parse(text) {
                Some(Landmark::Resource(opening)) => {
                    self.consume(1);
                    let brace_column = body::brace_column(Some(heading), Some(line));
                    return self.resource(header, Some(opening), brace_column, span);
                }
                None if is_fence(&line.text) => {
                    self.lines = &self.lines[wrappers::comment_break(self.lines).unwrap_or(1)..];
                }
                None if text.is_empty() || is_note => {
                    header.add_note(text);
                    self.lines = &self.lines[1..];
                    self.skip_id(line);
                }
                _ => break,
            }
        }

        if header.action == Some(Action::Read) {
            // People paste a data source's `will be read` comment to explain the rows of another resource. So
            // add the read without a body, and let the following rows start their own resource.
            let read = change::from_header(self.runs.plan, &header, Action::Read);
            self.runs.add(read, span);
        } else {
            self.resource(header, None, body::brace_column(Some(heading), None), span);
        }
        self.runs.run.mark_damaged("a resource has no `resource` line", span);
    }

    fn body(
        &mut self,
        header: &ResourceHeader,
        opening: Option<ResourceLine>,
        brace_column: Option<usize>,
    ) -> ResourceBody<'t> {
        let is_flat = || {
            self.section()
                .find(|line| line.contains('=') || is_diff_line(line))
                .is_none_or(|line| flat::split_row(line).is_some())
        };
        let body = match opening {
            Some(opening) if opening.is_empty => ResourceBody::default(),
            Some(_) => body::parse(self.lines, BodyKind::Resource, brace_column),
            None if is_flat() => flat::parse(self.lines),
            None if header.address.is_empty() => body::parse(self.lines, BodyKind::Fragment, brace_column),
            None => body::parse(self.lines, BodyKind::HeadedFragment, brace_column),
        };
        self.lines = &self.lines[body.length..];
        body
    }

    /// Reads the body of a resource, and adds its change. `header` is the `# … will be created` line, and
    /// `opening` the `+ resource "type" "name" {` line. Either may be missing: the header is then empty.
    fn resource(
        &mut self,
        header: ResourceHeader,
        opening: Option<ResourceLine>,
        brace_column: Option<usize>,
        span: Span,
    ) {
        let mut body = self.body(&header, opening, brace_column);
        self.runs.plan.report_too_deep(body.too_deep);

        let symbol = opening.and_then(|opening| opening.action);
        let damage = match (header.action, symbol) {
            (None, None) => Some(("the resource's heading is missing, so its action is inferred", span)),
            _ if header.address.is_empty() => Some(("a resource has no address line", span)),
            (Some(stated), Some(symbol)) if stated != symbol => {
                Some(("a resource's heading and symbol disagree", span))
            }
            _ => body.damage.map(|span| ("a resource is truncated or was edited", span)),
        };
        if header.action.or(symbol).is_none() || body.too_deep.is_some() {
            body.damage = Some(span);
        }

        let may_be_drift = header.address.is_empty() && self.runs.run.stage == RunStage::Drift;
        let address = if header.address.is_empty() { opening.map(|opening| opening.address()) } else { None };
        let header = ResourceHeader {
            address: address.as_deref().unwrap_or(header.address),
            action: if symbol == Some(Action::Replace) { symbol } else { header.action.or(symbol) },
            order: opening.map_or(header.order, |opening| opening.order),
            ..header
        };

        let r#type = opening.map_or_else(|| type_in(header.address), |opening| opening.r#type);
        let mut change = change::resource(self.runs.plan, self.writer, &header, r#type, body);
        if let Some(opening) = opening {
            opening.r#type.clone_into(&mut change.r#type);
            if opening.forgets && header.action == symbol {
                change.old_object = OldObject::Survives;
            }
        }

        if may_be_drift && change.stated_action() == Some(Action::Update) {
            change.section = Section::Drift;
        }

        let is_planned_update =
            change.section == Section::Planned && change.stated_action() == Some(Action::Update);
        let may_be_replaced = header.action.is_none() && is_planned_update;
        change.printed.is_cut = damage.is_some();

        self.runs.add(change, span);
        self.runs.run.has_assumed_update |= may_be_replaced;
        if let Some((reason, span)) = damage {
            self.runs.run.mark_damaged(reason, span);
        }
    }

    fn outputs(&mut self, span: Span) {
        if self.runs.run.stage != RunStage::Done || self.runs.run.has_outputs {
            self.runs.enter(RunStage::Refresh, span);
        }
        self.runs.run.has_outputs = true;

        let body = body::parse(self.lines, BodyKind::Outputs, None);
        self.lines = &self.lines[body.length..];
        self.runs.plan.report_too_deep(body.too_deep);
        for entry in &body.entries {
            if let Some(change) = change::output(self.runs.plan, self.writer, entry) {
                self.runs.add(change, span);
            }
        }
        if let Some(span) = body.damage {
            self.runs.run.mark_damaged("an output is truncated or was edited", span);
        }
    }
}

/// Whether a line is a changed attribute in either layout.
pub fn is_change(line: &str) -> bool {
    is_diff_line(line) || (line.contains("\" => \"") && flat::split_row(line).is_some())
}
