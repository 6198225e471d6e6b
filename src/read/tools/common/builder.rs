//! The plan builder that readers fill with changes, secrets and problems.

use super::extract::empty_behind;
use super::skipped_keys::is_skipped;
use crate::model::{ChangeValues, ComparedSides, Plan, ResourceChange, Segment, SegmentStatus, ToolProfile};
use crate::schema::diagnostics::first_of;
use crate::schema::{Action, Format, Stack};
use indexmap::IndexMap;
use json_diff::diagnostic::{Code, Problem, Span};
use json_diff::diff;
use json_diff::json::{self, Document, Limits, NO_MARKS, NodeId, Source};
use json_diff::pulumi_value::signature;
use json_diff::sort::Gather;
use resource_diff::syntax::cursor::Cursor;
use std::collections::BTreeSet;
use std::fmt::Arguments;
use std::rc::Rc;

/// The name of a single stack that the input does not name.
pub const DEFAULT_STACK: &str = "default";

/// A plan under construction.
pub struct PlanBuilder<'s> {
    pub source: &'s Source,
    pub limits: Limits,
    /// The sentinel string for unknown values.
    mark: Span,
    /// An empty object, for formats that omit them.
    pub empty: Span,
    /// JSON that a reader produced. It follows the sentinels in the finished source.
    pub(super) appended: String,
    /// Where malformed documents end.
    pub cuts: Vec<u32>,
    pub stacks: IndexMap<String, Stack>,
    pub changes: Vec<ResourceChange>,
    pub secrets: Vec<Span>,
    pub marked: Vec<Span>,
    pub named_values: Vec<(String, Span)>,
    pub problems: Vec<Problem>,
    pub is_past: bool,
}

impl<'s> PlanBuilder<'s> {
    pub fn new(source: &'s Source, mark: Span, limits: Limits) -> PlanBuilder<'s> {
        PlanBuilder {
            source,
            limits,
            mark,
            empty: empty_behind(mark),
            appended: String::new(),
            cuts: Vec::new(),
            stacks: IndexMap::new(),
            changes: Vec::new(),
            secrets: Vec::new(),
            marked: Vec::new(),
            named_values: Vec::new(),
            problems: Vec::new(),
            is_past: false,
        }
    }

    pub fn finish(mut self, format: Format, tool: &ToolProfile) -> Plan {
        if self.stacks.is_empty() {
            self.stack(DEFAULT_STACK.to_owned(), tool);
        }

        let source = self.finished_source();
        let PlanBuilder { mark, stacks, changes, secrets, marked, named_values, problems, is_past, .. } =
            self;
        let stacks = stacks.into_values().collect();
        let span = Span { start: 0, end: source.text().len() as u32 };
        let segments = vec![Segment { span, status: SegmentStatus::Read }];
        let sides = ComparedSides::Planned;
        Plan {
            source,
            mark,
            format,
            stacks,
            changes,
            secrets,
            marked,
            named_values,
            refreshed: Vec::new(),
            segments,
            problems,
            is_past,
            sides,
        }
    }

    /// Adds a value that the input does not contain as JSON. Its span is readable only in the finished plan.
    pub fn append(&mut self, json: &str) -> Span {
        let start = self.empty.end + self.appended.len() as u32;
        self.appended.extend([json, "\n"]);
        Span { start, end: start + json.len() as u32 }
    }

    fn finished_source(&self) -> Source {
        if self.appended.is_empty() {
            return self.source.clone();
        }
        let text = self.source.text();
        let tail = self.source.slice(Span { start: text.len() as u32, end: self.empty.end });
        Source::with_tail(text.to_owned(), &[tail, &self.appended]).0
    }

    /// Returns the index of the stack with this name, adding it if necessary.
    pub fn stack(&mut self, name: String, tool: &ToolProfile) -> usize {
        let entry = self.stacks.entry(name);
        let index = entry.index();
        entry.or_insert_with_key(|name| Stack::new(name.clone(), tool.info));
        index
    }

    /// Reads each unnamed plan as its own stack. `read` gets the stack's index, and sees only that stack's changes.
    pub fn read_stacks<T: Copy>(
        &mut self,
        tool: &ToolProfile,
        plans: &[T],
        read: fn(&mut PlanBuilder, T, usize),
    ) {
        let mut all = std::mem::take(&mut self.changes);
        for (index, plan) in plans.iter().enumerate() {
            let name =
                if plans.len() == 1 { DEFAULT_STACK.to_owned() } else { format!("plan-{}", index + 1) };
            let stack = self.stack(name, tool);
            read(self, *plan, stack);
            self.changes.iter_mut().for_each(|change| change.stack = stack);
            if all.is_empty() {
                std::mem::swap(&mut all, &mut self.changes);
            }
            all.append(&mut self.changes);
        }

        self.changes = all;
    }

    pub fn report_plan_count(&mut self, count: usize) {
        if count > 1 {
            self.report(
                Code::PlanSeveral,
                format!("the input contains {count} plans; the report covers all of them"),
                None,
            );
        }
    }

    pub fn report(&mut self, code: Code, message: impl Into<String>, span: impl Into<Option<Span>>) {
        self.problems.push(Problem::new(code, message, span));
    }

    /// Reports syntax errors in skipped sections, except those that a reader has already reported.
    pub fn report_malformed(&mut self, problems: impl Iterator<Item = Problem>) {
        let reported: BTreeSet<_> = self.problems.iter().map(Problem::identity).gather();
        self.problems.extend(problems.filter(|problem| !reported.contains(&problem.identity())));
    }

    /// Reports a member that is not the expected list.
    pub fn expect_list(&mut self, map: Cursor, name: &str) {
        if map.is_no_list(name) {
            let message = format!("skipping `{name}`: expected a list");
            self.report(Code::PlanEntry, message, map.span_of(name));
        }
    }

    /// Reports a truncated value. Callers must skip it, because its sensitivity markers may be missing.
    pub fn is_whole(&mut self, value: Cursor, what: Arguments) -> bool {
        let ends_there = self.cuts.contains(&value.span().end);
        let is_cut =
            ends_there && json::skim(self.source, value.span(), self.limits, is_skipped).problem.is_some();
        if is_cut {
            self.report(Code::PlanEntry, format!("skipping {what}: it is truncated"), value.span());
        }
        !is_cut
    }

    /// Parses a span fully and reports syntax errors.
    pub fn read_part(&mut self, span: Span) -> Option<Document> {
        match json::read_part(self.source, span, self.limits, NO_MARKS) {
            Ok(document) => Some(document),
            Err(failure) => {
                self.problems.push(failure.problem);
                None
            }
        }
    }

    /// Validates a span whose values are not needed.
    pub fn damage_in(&self, span: Span) -> Option<Problem> {
        if json::plain_members(self.source, span, self.limits, NO_MARKS).is_some() {
            return None;
        }
        json::read_part(self.source, span, self.limits, NO_MARKS).err().map(|failure| failure.problem)
    }

    /// Parses a span, skipping resource values.
    pub fn read_outline(&mut self, span: Span) -> Option<Document> {
        let skimmed = json::skim(self.source, span, self.limits, is_skipped);
        self.problems.extend(skimmed.problem);
        skimmed.document
    }

    /// Records a span if it contains a secret marker.
    pub fn scan_for_secrets(&mut self, span: Span) {
        if json::contains(self.source.slice(span), signature::SECRET) {
            self.marked.push(span);
        }
    }

    /// Drops the values of a surviving resource with a missing side, which would look like a creation or deletion.
    pub fn leave_out_lone_sides(&mut self) {
        for change in self.changes.iter_mut().filter(|change| change.section.has_resources()) {
            let (ChangeValues::Pair(sides), Some(stated)) = (&change.values, &change.stated) else {
                continue;
            };
            let (has_old, has_new) = (sides.old.is_some(), sides.new.or(sides.unknown).is_some());
            let is_missing = match stated.action {
                Action::NoOp | Action::Update => has_old != has_new,
                Action::Replace => has_old && !has_new,
                _ => false,
            };

            if is_missing {
                let side = if has_old { "after" } else { "before" };
                let message = format!(
                    "cannot compare `{}`: the plan omits its values {side} the change",
                    change.address
                );
                self.problems.push(Problem::new(Code::PlanEntry, message, None));
                change.values = ChangeValues::None;
                change.changes_secrecy = false;
            }
        }
    }

    /// Reports duplicate keys in the plan's structure. The comparison finds those inside values.
    pub fn report_repeated_keys(&mut self, document: &Document, is_plan: fn(&Document) -> bool) {
        let repeated = diff::repeated_keys(document);
        if let Some(key) = repeated.first()
            && is_plan(document)
        {
            let message = "skipping the value of a duplicate key, so changes may be missing";
            self.report(Code::PlanEntry, message, document.span(*key));
        }

        let message = "duplicate key; the last value is used";
        let problem = |key: NodeId| Problem::new(Code::DuplicateKey, message, document.span(key));
        self.problems.extend(first_of(repeated.into_iter().map(problem), "duplicate keys are not listed."));
    }

    /// Shares the previous change's set of unknown properties if it is equal, as it is for most resources of one type.
    pub fn shared_unknown(&self, names: BTreeSet<String>) -> Rc<BTreeSet<String>> {
        let previous = self.changes.last().map(|change| &change.unknown);
        previous.filter(|previous| ***previous == names).map_or_else(|| Rc::new(names), Rc::clone)
    }

    pub fn is_null(&self, span: Span) -> bool {
        self.source.slice(span) == "null"
    }

    /// A fast test with possible false positives.
    pub fn holds_true(&self, span: Span) -> bool {
        json::contains(self.source.slice(span), "tru")
    }
}
