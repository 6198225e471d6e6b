//! Splits a log into runs of the CLI, and each run into steps.

use super::heading::{RowLayout, TextStep, is_metadata, with_lost_marker};
use super::line::MarkedLine;
use super::properties::{is_changed_property, marked_key};
use super::summary::{Totals, count};
use crate::read::tools::common::failure::FailureDetector;
use crate::read::tools::common::log::LogLine;
use crate::read::tools::pulumi::errors::{NamedResources, is_protection_error, quoted_urn};
use crate::read::tools::pulumi::preview::is_partial_preview_warning;
use crate::read::tools::pulumi::stacks::STACK;
use crate::read::tools::pulumi::unchecked::{UncheckedUpdates, is_unchecked_warning};
use json_diff::diagnostic::Span;
use std::collections::BTreeSet;

const COMMANDS: [&str; 8] = [
    "Previewing update",
    "Previewing destroy",
    "Previewing refresh",
    "Previewing import",
    "Updating",
    "Destroying",
    "Refreshing",
    "Importing",
];

/// The question after a preview, and the replies to "no".
const PROMPTS: [&str; 3] =
    ["Do you want to perform this ", "confirmation declined", "error: confirmation declined"];

const TABLE_HEADERS: [[&str; 2]; 3] = [["Type", "Name"], ["URN", "Plan"], ["URN", "Status"]];

#[derive(Default)]
pub struct TextRun<'t> {
    /// One of [`COMMANDS`], or empty.
    pub command: &'t str,
    pub stack: Option<&'t str>,
    /// The name of the stack's own resource, from a progress line without a symbol.
    pub stack_resource: Option<&'t str>,
    /// Whether the first step is known to be included.
    pub has_start: bool,
    pub blocks: Vec<TextStep<'t>>,
    pub rows: Vec<TextStep<'t>>,
    pub outputs: Vec<&'t LogLine<'t>>,
    pub totals: Option<Totals>,
    pub first_error: Option<Span>,
    pub failed: NamedResources,
    /// The resources that the engine refused to delete or replace.
    pub protected: NamedResources,
    /// Whether the CLI has asked whether to perform the operation.
    pub has_prompt: bool,
    /// The first line that looks like a change and could not be read.
    pub first_damage: Option<Span>,
    /// The first warning that a provider could not preview everything.
    pub partial_warning: Option<Span>,
    pub unchecked: UncheckedUpdates,
}

impl TextRun<'_> {
    pub fn is_preview(&self) -> bool {
        if self.command.is_empty() {
            return !self.totals.as_ref().is_some_and(|totals| totals.is_past);
        }
        self.command.starts_with("Previewing")
    }

    pub fn is_refresh(&self) -> bool {
        matches!(self.command, "Previewing refresh" | "Refreshing")
    }

    pub fn has_failed(&self) -> bool {
        self.first_error.is_some() || self.totals.as_ref().is_some_and(|totals| totals.errored > 0)
    }

    /// Whether the text has both the start and the end of the run.
    pub fn is_whole(&self) -> bool {
        self.has_start && self.totals.is_some()
    }

    fn has_steps(&self) -> bool {
        !self.blocks.is_empty() || !self.rows.is_empty()
    }

    /// Whether it has no output other than, possibly, an error.
    pub fn is_empty(&self) -> bool {
        self.command.is_empty() && !self.has_steps() && self.totals.is_none()
    }
}

/// Parses `Previewing update (org/dev):` into the command and the stack.
pub fn banner(content: &str) -> Option<(&str, &str)> {
    COMMANDS.into_iter().find_map(|command| {
        let rest = content.strip_prefix(command)?;
        if let Some(stack) = rest.strip_prefix(" of stack '") {
            return Some((command, stack.strip_suffix('\'')?));
        }
        let stack = rest.strip_prefix(" (")?.trim_end_matches(':').strip_suffix(')')?;
        (!stack.contains("):")).then_some((command, stack))
    })
}

/// Recognizes `@ Previewing update.....`, which a non-interactive run prints while it waits. Only Pulumi Cloud capitalizes it.
fn is_progress_dots(content: &str) -> bool {
    let Some(command) = content.strip_prefix("@ ") else { return false };
    COMMANDS.iter().any(|known| known.eq_ignore_ascii_case(command.trim_end_matches('.')))
}

#[derive(Clone, Copy, Default, PartialEq, Eq)]
enum RunSection {
    #[default]
    Other,
    Table,
    Body,
    StepOutputs,
    StackOutputs,
    Diagnostics,
    Totals,
}

#[derive(Default)]
struct RunScanner<'t> {
    finished: Vec<TextRun<'t>>,
    run: TextRun<'t>,
    section: RunSection,
    /// Whether a diff repeats the tree that just ended, as after choosing "details" in `pulumi up`.
    shows_details: bool,
    /// The type and name of the resource whose diagnostics are being read.
    diagnosed: Option<(&'t str, &'t str)>,
    /// The URN in the last error, whose reason can follow on the next line.
    error_urn: Option<&'t str>,
    /// The keys that the rows of this run list as changed.
    row_keys: BTreeSet<&'t str>,
    failures: FailureDetector,
}

pub fn runs<'t>(lines: &'t [LogLine<'t>]) -> Vec<TextRun<'t>> {
    let mut scanner = RunScanner::default();
    for line in lines {
        let marked = MarkedLine::new(&line.text);
        if marked.content.is_empty() && marked.marker.is_empty() {
            continue;
        }
        if is_progress_dots(marked.content) {
            line.claim();
            continue;
        }

        let is_warning = marked.content.contains("warning: ") && !scanner.is_nested(marked);
        if is_warning && is_partial_preview_warning(marked.content) {
            scanner.run.partial_warning.get_or_insert(line.span());
        }
        if marked.content.contains("warning: ") && is_unchecked_warning(marked.content) {
            scanner.read_unchecked_warning(marked);
        }

        if scanner.read_total(marked) {
            line.claim_closing(marked.content);
        } else if scanner.read_heading(marked) || scanner.read_step(marked, line.span()) {
            line.claim();
        } else {
            scanner.read_content(line, marked);
        }
    }
    scanner.finish_run();
    scanner.finished
}

impl<'t> RunScanner<'t> {
    fn finish_run(&mut self) {
        let mut run = std::mem::take(&mut self.run);
        let is_applied = !run.is_preview();
        run.blocks.iter_mut().chain(&mut run.rows).for_each(|step| step.is_applied = is_applied);
        if !run.is_empty() || run.first_error.is_some() {
            self.finished.push(run);
        }
        self.diagnosed = None;
        self.shows_details = false;
        self.row_keys.clear();
    }

    /// Whether a line is indented below the current block. Multiline strings can contain anything.
    fn is_nested(&self, line: MarkedLine) -> bool {
        matches!(self.section, RunSection::Body | RunSection::StepOutputs)
            && self.run.blocks.last().is_some_and(|block| line.column > block.column)
    }

    /// The warning is in a resource's row or among its diagnostics. `--diff` prints it without a resource.
    fn read_unchecked_warning(&mut self, line: MarkedLine<'t>) {
        let row = TextStep::from_row(line, RowLayout::Table).map(|row| (row.r#type, row.name));
        let diagnosed = self.diagnosed.filter(|_| self.section == RunSection::Diagnostics);
        self.run.unchecked.add(row.or(diagnosed));
    }

    /// Starts a section or a run if the line is a heading, such as `Resources:`. Returns whether it is one.
    fn read_heading(&mut self, line: MarkedLine<'t>) -> bool {
        self.section = match line.content {
            "outputs:--" => self.outputs_section(line),
            _ if self.is_nested(line) || !line.marker.is_empty() => return false,
            "Resources:" => RunSection::Totals,
            legacy if legacy.starts_with("info: ") && legacy.ends_with(" previewed:") => RunSection::Totals,
            "Outputs:" => RunSection::StackOutputs,
            "Diagnostics:" | "Configuration:" | "Policies:" | "Policy Violations:" => RunSection::Diagnostics,
            "Changes:" => RunSection::Other,
            prompt
                if PROMPTS.iter().any(|start| prompt.trim_start_matches(['?', ' ']).starts_with(start)) =>
            {
                self.run.has_prompt = true;
                RunSection::Other
            }
            header if TABLE_HEADERS.iter().any(|words| header.split_whitespace().take(2).eq(*words)) => {
                if self.run.totals.is_some() {
                    self.finish_run();
                }
                self.run.has_start |= !self.run.has_steps();
                RunSection::Table
            }
            content => {
                let Some((command, stack)) = banner(content) else { return false };
                self.finish_run();
                self.run = TextRun { command, stack: Some(stack), has_start: true, ..TextRun::default() };
                RunSection::Other
            }
        };

        if self.section == RunSection::StackOutputs {
            self.run.outputs.clear();
        }
        true
    }

    /// The stack's outputs follow the last of its children, at the stack's own level.
    fn outputs_section(&self, line: MarkedLine) -> RunSection {
        let stack = self.run.blocks.first().filter(|block| block.r#type == STACK);
        if stack.is_some_and(|stack| line.column <= stack.column + 6) {
            RunSection::StackOutputs
        } else {
            RunSection::StepOutputs
        }
    }

    fn read_total(&mut self, line: MarkedLine) -> bool {
        if self.section != RunSection::Totals {
            return false;
        }
        let Some((number, label)) = count(line) else { return false };

        self.run.totals.get_or_insert_default().add(number, label, !line.marker.is_empty());
        true
    }

    /// Reads a block header, a metadata line such as `[urn=…]`, or a row. Returns whether the line is one of
    /// these.
    fn read_step(&mut self, line: MarkedLine<'t>, span: Span) -> bool {
        if let Some(block) = TextStep::from_header(line) {
            if block.action().is_none() {
                self.run.first_damage.get_or_insert(span);
            }
            self.push_block(block);
            return true;
        }

        if is_metadata(line.content) {
            if line.content.starts_with("[urn=") && !line.content.ends_with(']') {
                self.run.first_damage.get_or_insert(span);
            }
            self.read_metadata(line);
            return true;
        }

        let Some(row) = self.row_without_marker(line, span).or_else(|| self.row(line)) else {
            return self.read_unmarked_progress(line, span);
        };
        self.push_row(row, span);
        true
    }

    fn push_row(&mut self, row: TextStep<'t>, span: Span) {
        if self.run.totals.is_some() {
            self.finish_run();
        }
        if row.has_failed {
            self.run.first_error.get_or_insert(span);
            self.run.failed.add(row.r#type, row.name);
        }
        self.section = if row.is_table_row { RunSection::Table } else { RunSection::Other };
        self.row_keys.extend(row.keys());
        self.run.rows.push(row);
    }

    /// Whatever removed the symbol may have removed more, so the run is incomplete.
    fn row_without_marker(&mut self, line: MarkedLine<'t>, span: Span) -> Option<TextStep<'t>> {
        if !matches!(self.section, RunSection::Other | RunSection::Table) {
            return None;
        }
        let row = self.row(with_lost_marker(line)?)?;
        if self.run.totals.is_some() {
            self.finish_run();
        }
        self.run.first_damage.get_or_insert(span);
        Some(row)
    }

    /// Unmarked rows resemble ordinary log lines, so they count only in a table.
    fn row(&self, line: MarkedLine<'t>) -> Option<TextStep<'t>> {
        let layout = match self.section {
            RunSection::Table => RowLayout::Table,
            _ if line.marker.is_empty() => return None,
            _ if self.is_in_progress() => RowLayout::Progress,
            _ => RowLayout::Unknown,
        };
        TextStep::from_row(line, layout)
    }

    fn is_in_progress(&self) -> bool {
        self.section == RunSection::Other && !self.run.command.is_empty() && self.run.totals.is_none()
    }

    /// Most progress lines without a symbol are messages. They matter only for the stack's name and for
    /// `~protect`. Returns whether the line is a step.
    fn read_unmarked_progress(&mut self, line: MarkedLine<'t>, span: Span) -> bool {
        if !line.marker.is_empty() || !self.is_in_progress() || diagnostics_heading(line).is_some() {
            return false;
        }
        let Some(row) = TextStep::from_row(line, RowLayout::Progress) else { return false };

        // The stack's row also repeats whatever the program prints, so take only the stack's name from it.
        if row.r#type == STACK {
            self.run.stack_resource = row.name.split(' ').next();
            return false;
        }

        let changes_protection = row.keys().any(|key| key == "protect");
        if changes_protection {
            self.push_row(row, span);
        }
        changes_protection
    }

    fn push_block(&mut self, block: TextStep<'t>) {
        self.shows_details |=
            self.run.totals.is_some() && self.run.blocks.is_empty() && !self.run.rows.is_empty();
        if self.run.totals.is_some() && !self.shows_details {
            self.finish_run();
        }
        self.run.has_start |= !self.run.has_steps() && block.r#type == STACK && block.op != "delete";
        self.run.blocks.push(block);
        self.section = RunSection::Body;
    }

    fn read_metadata(&mut self, line: MarkedLine<'t>) {
        let is_expected = |block: &TextStep| {
            block.urn.is_none() || (block.body.is_empty() && !line.content.starts_with("[urn="))
        };
        let repeats_urn =
            |block: &TextStep| block.urn.is_some_and(|urn| line.content == format!("[urn={urn}]"));
        if self.section != RunSection::Body
            || !self.run.blocks.last().is_some_and(|block| is_expected(block) || repeats_urn(block))
        {
            self.push_block(TextStep::default());
        }
        if let Some(block) = self.run.blocks.last_mut() {
            block.read_metadata(line.content);
            block.property_column = Some(line.column);
        }
    }

    /// Records an error line, or adds any other line to the current section. A changed property outside a
    /// block starts a block without a header.
    fn read_content(&mut self, line: &'t LogLine<'t>, marked: MarkedLine) {
        let is_error = marked.content.starts_with("error: ") && !marked.content.starts_with("error: \"");
        if is_error {
            self.error_urn = quoted_urn(&line.text);
        }
        if let Some(urn) = self.error_urn.take_if(|_| is_protection_error(marked.content)) {
            self.run.protected.add_urn(urn);
        }

        if !self.is_nested(marked) && (is_error || self.failures.is_abort(&line.text)) {
            self.run.first_error.get_or_insert(line.span());
            if let Some((r#type, name)) = self.diagnosed {
                self.run.failed.add(r#type, name);
            }
            return;
        }
        self.diagnosed = diagnostics_heading(MarkedLine::new(&line.text)).or(self.diagnosed);

        let is_outside_block = matches!(self.section, RunSection::Other | RunSection::Table);
        let is_detail = (is_outside_block || self.section == RunSection::Totals)
            && marked_key(marked).is_some_and(|key| self.row_keys.contains(key));
        let may_lack_header = is_outside_block && self.run.totals.is_none();
        if is_detail || (may_lack_header && is_changed_property(marked)) {
            self.push_block(TextStep::default());
        }

        match (self.section, self.run.blocks.last_mut()) {
            (RunSection::Body, Some(block)) => block.body.push(line),
            (RunSection::StepOutputs, Some(block)) => block.outputs.push(line),
            (RunSection::StackOutputs, _) => self.run.outputs.push(line),
            (RunSection::Table, _) if !marked.marker.is_empty() || matches!(marked.content, "..." | "…") => {
                self.run.first_damage.get_or_insert(line.span());
            }
            (RunSection::Totals, _) if marked.content.starts_with("Duration:") => {
                self.run.totals.get_or_insert_default();
                self.section = RunSection::Other;
            }
            _ => {}
        }
    }
}

/// The type and name in `aws:sqs:Queue (jobs):`, which heads the diagnostics of one resource.
fn diagnostics_heading(line: MarkedLine<'_>) -> Option<(&str, &str)> {
    let (r#type, name) = line.content.strip_suffix("):")?.split_once(" (")?;
    let is_type = r#type.contains(':') && !r#type.contains(' ');
    (line.marker.is_empty() && is_type).then_some((r#type, name))
}
