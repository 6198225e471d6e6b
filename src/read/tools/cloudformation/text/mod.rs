//! Reads the output of `cdk diff` (upstream: `format.ts` in `@aws-cdk/cloudformation-diff`).
//!
//! The text shows only what differs between two templates, so a resource's other settings are unknown. Its only checksum is the
//! closing line, which counts the stacks with differences.

mod declarations;
mod forcing;
mod line;
mod stack;
mod tables;
mod tree;
mod values;

pub use line::{has_change, is_about_drift, line_prefix};

use super::types::profile::PROFILE;
use super::values::facts::TypeBehavior;
use crate::model::Truth;
use crate::read::tools::common::failure::FailureDetector;
use crate::read::tools::common::log::{LogLine, LogStream};
use crate::read::tools::common::text_plan::TextPlan;
use crate::schema::{Action, Confidence, RemovedProtection};
use declarations::PrintedDeclaration;
use json_diff::diagnostic::{Code, Problem, Span};
use line::{Branch, DiffHeader, DiffLine, declaration_kind};
use stack::{PrintedStack, TextGaps};
use tables::PrintedTable;
use tree::TreeParser;

const USE_TEMPLATES: &str = "Compare the old and the new template or `cdk.out` directory instead.";

pub fn detect(streams: &[LogStream]) -> Confidence {
    let mut confidence = Confidence::None;
    for line in streams.iter().flat_map(|stream| &stream.lines) {
        match DiffLine::parse(&line.text) {
            Some(DiffLine::Resource(_) | DiffLine::Closing(_)) => return Confidence::Certain,
            Some(DiffLine::Declaration(..)) if has_change(&line.text) => return Confidence::Certain,
            Some(DiffLine::NoDifferences | DiffLine::Output(..) | DiffLine::Protection { .. }) => {
                confidence = Confidence::Likely;
            }
            None if is_forcing(line) => confidence = Confidence::Likely,
            _ => {}
        }
    }
    confidence
}

fn is_forcing(line: &LogLine) -> bool {
    Branch::parse(&line.text).and_then(Branch::property).is_some_and(|(.., chance)| chance > Truth::No)
}

/// Adds the stacks in `cdk diff` output to the plan.
pub fn read(plan: &mut TextPlan, streams: &[LogStream]) {
    // `cdk drift` prints what already happened in the same notation as `cdk diff`. Add no stack for it, so
    // that the input is refused.
    if streams.iter().flat_map(|stream| &stream.lines).any(|line| is_about_drift(&line.text)) {
        return;
    }

    let mut reader = DiffReader { plan, stacks: Vec::new(), run: RunState::default(), tables: Vec::new() };
    for stream in streams {
        reader.stream(&stream.lines);
    }
    let DiffReader { stacks, tables, .. } = reader;
    keep_tables(plan, &tables);
    report_garbling(plan, streams);

    let facts = plan.facts.clone();
    let mut gaps = TextGaps::default();
    plan.build(|builder| {
        for stack in stacks {
            stack.emit(builder, facts.as_ref(), &mut gaps);
        }
    });
    report_gaps(plan, gaps);
}

/// Gives each stack its tables, and reports the first one that is omitted or cut.
fn keep_tables(plan: &mut TextPlan, tables: &[PrintedTable]) {
    let mut first_gap = None;
    for table in tables {
        let kept = table.stack.zip(table.text());
        if kept.is_none() || !table.is_whole() {
            first_gap = first_gap.or(Some(table.span));
        }
        if let Some((stack, text)) = kept {
            plan.stacks[stack].access_tables.push(text);
        }
    }

    if let Some(span) = first_gap {
        let message =
            "a table of IAM or security group rules is cut, or omitted because it may show a credential";
        let note = "Review it in the output of `cdk diff`, or compare the templates.";
        plan.problems.push(Problem::new(Code::PlanWarning, message, span).with_note(note));
    }
}

fn report_garbling(plan: &mut TextPlan, streams: &[LogStream]) {
    let mut lines = streams.iter().flat_map(|stream| &stream.lines);
    if let Some(line) = lines.find(|line| !line.is_claimed() && is_garbled_branch(&line.text)) {
        let message = "the lines of the property tree are garbled, probably because PowerShell decoded them with a code page";
        let note = "Run `$OutputEncoding = [Console]::OutputEncoding = [Text.UTF8Encoding]::new()`, and then `cdk diff` again.";
        plan.problems.push(Problem::new(Code::PlanWarning, message, line.span()).with_note(note));
    }
}

/// Whether a line has other non-ASCII characters or question marks where a branch has `└─`.
fn is_garbled_branch(line: &str) -> bool {
    let Some((tree, _)) = [" [~] ", " [+] ", " [-] "].iter().find_map(|mark| line.split_once(mark)) else {
        return false;
    };
    let is_garbled = |each: char| each == '?' || !each.is_ascii();
    let symbols = tree.trim();
    !symbols.is_empty()
        && symbols.chars().all(|each| each == ' ' || is_garbled(each))
        && Branch::parse(line).is_none()
}

fn report_gaps(plan: &mut TextPlan, gaps: TextGaps) {
    if gaps.has_unchecked_update {
        let message =
            "without the provider facts, an update may be a replacement that `cdk diff` does not mark";
        plan.report(Code::PlanUnchecked, message, None);
    }

    if gaps.has_replacement {
        let message =
            "`cdk diff` omits retention policies, and can omit resources that depend on a replaced one";
        plan.problems.push(Problem::new(Code::PlanDependents, message, None).with_note(USE_TEMPLATES));
    } else if let Some(attribute) = gaps.changed_attribute {
        let message = format!(
            "`{attribute}` changes, and `cdk diff` omits any resource that reads it with `Fn::GetAtt`"
        );
        plan.problems.push(Problem::new(Code::PlanDependents, message, None).with_note(USE_TEMPLATES));
    } else if !plan.changes.is_empty() {
        let message = "comparing the templates would add unchanged properties and retention policies";
        plan.report(Code::PlanText, message, None);
    }
}

/// The progress of one `cdk diff` command.
#[derive(Default)]
struct RunState<'t> {
    is_started: bool,
    /// The index of its first stack.
    first_stack: usize,
    /// The number of stacks with differences.
    count: usize,
    stage: StackStage,
    section: &'t str,
    /// The last stack whose name a construct path started with. The paths of its nested stacks start with it too.
    root_stack: Option<&'t str>,
    /// Whether the last line was the `Resources` heading, which is printed only with an entry.
    awaits_resource: bool,
}

#[derive(Clone, Copy, Default, PartialEq, Eq)]
enum StackStage {
    #[default]
    Outside,
    Named,
    Unchanged,
    Changed,
}

struct DiffReader<'p, 't> {
    plan: &'p mut TextPlan,
    stacks: Vec<PrintedStack<'t>>,
    run: RunState<'t>,
    tables: Vec<PrintedTable<'t>>,
}

impl<'t> DiffReader<'_, 't> {
    fn stream(&mut self, mut lines: &'t [LogLine<'t>]) {
        let mut failures = FailureDetector::default();
        // Each block is a recognized line and the lines up to the next one.
        while let Some((first, rest)) = lines.split_first() {
            let length = rest.iter().position(|line| DiffLine::parse(&line.text).is_some());
            let block;
            (block, lines) = lines.split_at(length.map_or(lines.len(), |length| length + 1));
            match DiffLine::parse(&first.text) {
                Some(kind) => {
                    first.claim();
                    let next = lines.first().and_then(|line| DiffLine::parse(&line.text));
                    self.block(kind.before(next), &block[1..], first.span());
                }
                None => self.stray_lines(block),
            }
            if let Some(line) = block.iter().find(|line| !line.is_claimed() && failures.is_abort(&line.text))
            {
                self.plan.report(Code::PlanIncomplete, "the log reports an error", line.span());
            }
        }
        if self.run.is_started {
            self.end_run(Some("the text has no closing `Number of stacks with differences` line"), None);
        }
    }

    /// Reads one recognized line, and the `body` lines that follow it.
    fn block(&mut self, kind: DiffLine<'t>, body: &'t [LogLine<'t>], span: Span) {
        let is_entry = matches!(kind, DiffLine::Resource(_) | DiffLine::Declaration(..));
        if self.run.awaits_resource && !is_entry {
            self.damaged(span);
        }
        self.run.awaits_resource = false;

        match kind {
            DiffLine::Resource(header) => return self.resource(header, body, span),
            DiffLine::Table(line) => self.table_line(line, span),
            DiffLine::Progress => self.run.is_started = true,
            DiffLine::Stack(name) => self.begin_stack(Some(name), span),
            DiffLine::NoDifferences => {
                if self.run.stage != StackStage::Named {
                    self.begin_stack(None, span);
                }
                self.run.stage = StackStage::Unchanged;
            }
            // Ignore a section heading outside a stack, where it may come from another program.
            DiffLine::Section(_) if self.run.stage == StackStage::Outside => {}
            DiffLine::Section(name) => self.begin_section(name, body, span),
            DiffLine::Declaration(mark, entry) => self.declaration(mark, entry, span),
            DiffLine::Output(mark, entry) => {
                if self.changed_stack(span).add_output(mark, entry).is_none() {
                    self.damaged(span);
                }
            }
            DiffLine::Protection { is_removed } => {
                let stack = self.changed_stack(span).index;
                let removed = is_removed.then_some(RemovedProtection { address: None, is_certain: true });
                self.plan.stacks[stack].removed_protections.extend(removed);
            }
            DiffLine::Omitted => {
                let problem =
                    Problem::new(Code::PlanFragment, "the CDK omitted changes to non-ASCII text", span);
                self.partial(problem.with_note("Run `cdk diff --strict`."));
            }
            DiffLine::Closing(stated) => self.close(stated, span),
        }

        self.stray_lines(body);
    }

    fn declaration(&mut self, mark: char, entry: &str, span: Span) {
        if entry.starts_with(line::RULES) {
            return self.changed_stack(span).declarations.extend(PrintedDeclaration::rules(mark, entry));
        }

        let declaration = PrintedDeclaration::parse(mark, entry);
        let has_only_listed_users =
            declaration.as_ref().is_some_and(PrintedDeclaration::has_only_listed_users);
        self.changed_stack(span).declarations.extend(declaration);

        if !has_only_listed_users {
            self.omits(&format!("a `{}` changes", declaration_kind(entry).unwrap_or_default()), span);
        }
    }

    fn table_line(&mut self, line: &'t str, span: Span) {
        let stack =
            self.stacks.last().filter(|_| self.run.stage != StackStage::Outside).map(|stack| stack.index);
        match self.tables.last_mut() {
            Some(table) if table.stack == stack && !table.is_closed() && !line.starts_with('┌') => {
                table.lines.push(line);
            }
            _ => self.tables.push(PrintedTable { stack, span, lines: vec![line] }),
        }
    }

    fn begin_section(&mut self, name: &'t str, body: &[LogLine], span: Span) {
        // A stack has each section once, so a repeated heading starts another stack, whose name is missing.
        if self.run.section == name {
            self.begin_stack(None, span);
        }
        self.changed_stack(span);
        self.run.section = name;

        // Only blank lines may separate `Resources` from its first entry, so report any other text as damage.
        self.run.awaits_resource = name == "Resources";
        if self.run.awaits_resource
            && let Some(line) = body.iter().find(|line| !line.text.trim().is_empty())
        {
            self.damaged(line.span());
        }
    }

    /// Reads properties whose header was cut off.
    fn stray_lines(&mut self, lines: &'t [LogLine<'t>]) {
        let is_property = |line: &LogLine| Branch::parse(&line.text).and_then(Branch::property).is_some();
        if let Some(start) = lines.iter().position(is_property) {
            let span = lines[start].span();
            self.resource(DiffHeader::MISSING, &lines[start..], span);
            self.damaged(span);
            if !lines.iter().any(|line| line.text.ends_with(" replacement)")) {
                self.plan.note_assumed_update();
            }
        }
    }

    fn resource(&mut self, header: DiffHeader<'t>, body: &'t [LogLine<'t>], span: Span) {
        self.changed_stack(span);
        let tree = TreeParser::parse(body, span);
        let is_edit = matches!(header.action, Action::Update | Action::Replace | Action::Import);
        let is_consistent = if tree.changed.is_empty() { header.action != Action::Update } else { is_edit };
        let is_whole = is_consistent && self.run.section == "Resources";
        if let Some(damage) = tree.damage.or((!is_whole).then_some(span)) {
            self.damaged(damage);
        }
        self.run.section = "Resources";

        let DiffHeader { id, r#type, action, .. } = header;
        // If a changed declaration, such as a parameter, has this resource's ID, an unchanged
        // `Ref` to it now means something else, so the diff may be incomplete. Declarations are
        // printed first, so all are known here.
        if self.changed_stack(span).declarations.iter().any(|declaration| declaration.name() == id) {
            self.omits(&format!("a declaration and a resource share the ID `{id}`"), span);
        } else if TypeBehavior::of(r#type).is_nested_stack() && action != Action::Forget {
            self.omits(&format!("nested stack `{id}` changes"), span);
        } else if r#type.starts_with("AWS::Serverless::") || r#type.ends_with("::MODULE") {
            self.omits(&format!("`{id}` expands to other resources"), span);
        } else if tree.changed.iter().any(|(name, _)| *name == "Condition") {
            self.omits(&format!("the `Condition` of `{id}` changes"), span);
        }

        let path = self.path_in_stack(&header).unwrap_or(header.path);
        self.changed_stack(span).resources.push((DiffHeader { path, ..header }, tree));
    }

    /// In the stack `Prod/Web`, the CDK prints `Prod/Web/Store`. Before version 2.1151, it omitted the first part.
    fn path_in_stack(&mut self, header: &DiffHeader<'t>) -> Option<&'t str> {
        let name = self.stacks.last()?.name?;
        if let Some(path) = header.path_below(name) {
            self.run.root_stack = Some(name);
            return Some(path);
        }

        let shortened_name = name.split_once('/').map(|(_, rest)| rest);
        [self.run.root_stack, shortened_name].into_iter().flatten().find_map(|scope| header.path_below(scope))
    }

    fn begin_stack(&mut self, name: Option<&'t str>, span: Span) {
        if self.run.stage == StackStage::Named {
            self.damaged(span);
        }
        let index = self.plan.add_stack(name, &PROFILE);
        self.stacks.push(PrintedStack { name, index, ..PrintedStack::default() });
        self.run.is_started = true;
        self.run.stage = StackStage::Named;
        self.run.section = "";
        if name.is_none() {
            self.partial(Problem::new(
                Code::PlanFragment,
                "the `Stack` heading is missing, so the text may omit changes",
                None,
            ));
        }
    }

    /// Marks the current stack as changed, counts it once, and returns it. If there is none, or the text has
    /// called it unchanged, this first begins a stack without a name.
    fn changed_stack(&mut self, span: Span) -> &mut PrintedStack<'t> {
        if matches!(self.run.stage, StackStage::Outside | StackStage::Unchanged) {
            self.begin_stack(None, span);
        }
        self.run.count += usize::from(self.run.stage == StackStage::Named);
        self.run.stage = StackStage::Changed;
        self.stacks.last_mut().expect("a stack has begun")
    }

    fn close(&mut self, stated: usize, span: Span) {
        let found = self.run.count;
        let mismatch =
            format!("the closing line counts {stated} stacks with differences, but the text shows {found}");
        let reason = match self.run.stage {
            StackStage::Outside => Some("the text shows no stack, as with `--quiet` or `--security-only`"),
            StackStage::Named => {
                Some("the text does not list the resources of a stack, as with `--security-only`")
            }
            _ => (found != stated).then_some(mismatch.as_str()),
        };
        self.end_run(reason, Some(span));
    }

    /// `reason` tells why the run is incomplete.
    fn end_run(&mut self, reason: Option<&str>, span: Option<Span>) {
        if let Some(reason) = reason {
            if self.plan.stacks.len() == self.run.first_stack {
                self.plan.add_stack(None, &PROFILE);
            }
            self.plan.stacks[self.run.first_stack..].iter_mut().for_each(|stack| stack.complete = false);
            self.plan.incomplete(format!("{reason}, so changes may be missing"), span);
        }
        self.run = RunState { first_stack: self.plan.stacks.len(), ..RunState::default() };
    }

    fn omits(&mut self, cause: &str, span: Span) {
        let message =
            format!("{cause}, and `cdk diff` may not list the resources that this replaces or deletes");
        self.partial(Problem::new(Code::PlanFragment, message, span).with_note(USE_TEMPLATES));
    }

    fn damaged(&mut self, span: Span) {
        let message = "the text is abbreviated or damaged here, so changes may be missing";
        self.partial(Problem::new(Code::PlanFragment, message, span));
    }

    /// Reports only the first reason why the current stack is incomplete.
    fn partial(&mut self, problem: Problem) {
        if let Some(stack) = self.plan.stacks.last_mut() {
            if !stack.complete {
                return;
            }
            stack.complete = false;
        }
        self.plan.problems.push(problem);
    }
}
