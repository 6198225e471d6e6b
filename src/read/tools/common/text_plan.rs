//! The builder for readers of human-readable output. They convert values to JSON, which is stored after the input.

use super::builder::{DEFAULT_STACK, PlanBuilder};
use super::extract::with_marks;
use crate::model::{ChangeValues, OldObject, Plan, RefreshedObject, ResourceChange, SideSpans, ToolProfile};
use crate::schema::{Action, FactLookup, Format, Stack, Tool};
use indexmap::IndexMap;
use json_diff::diagnostic::{Code, Problem, Span};
use json_diff::json::{Limits, Source};
use json_diff::sort::Order;

/// The JSON for a value that is known only after apply.
pub const UNKNOWN: &str = "\"04da6b54-80e4-46f7-96ec-b56ff0331ba9\"";
/// The JSON for a sensitive value that the text does not show.
pub const SENSITIVE: &str = "\"[secret]\"";

/// The nesting limit, which bounds recursion. Each level is indented further, so no real plan comes close.
pub const MAX_DEPTH: usize = 100;

pub struct TextPlan {
    pub stacks: Vec<Stack>,
    pub changes: Vec<ResourceChange>,
    pub refreshed: Vec<RefreshedObject>,
    pub problems: Vec<Problem>,
    pub is_past: bool,
    /// Whether the input is a log that stops before one of its plans.
    pub is_truncated_log: bool,
    pub format: Format,
    /// The provider facts, if the caller supplied them.
    pub facts: Option<FactLookup>,
    /// Sensitive values outside the compared values.
    secrets: Vec<Span>,
    input_length: u32,
    /// An empty object, followed by the values of all changes.
    json: String,
    /// How often each stack name was requested.
    names: IndexMap<String, usize>,
}

impl TextPlan {
    pub fn new(format: Format, input: &str) -> TextPlan {
        TextPlan {
            stacks: Vec::new(),
            changes: Vec::new(),
            refreshed: Vec::new(),
            problems: Vec::new(),
            is_past: false,
            is_truncated_log: false,
            format,
            facts: None,
            secrets: Vec::new(),
            input_length: input.len() as u32,
            json: "{}".to_owned(),
            names: IndexMap::new(),
        }
    }

    /// Discards everything that was read.
    pub fn clear(&mut self) {
        *self = TextPlan {
            input_length: self.input_length,
            facts: self.facts.take(),
            ..TextPlan::new(self.format, "")
        };
    }

    /// Adds a stack and returns its index. Unnamed stacks and repeated names are numbered.
    pub fn add_stack(&mut self, name: Option<&str>, tool: &ToolProfile) -> usize {
        let mut name = name.map_or_else(|| format!("plan-{}", self.stacks.len() + 1), str::to_owned);
        while let Some(count) = self.names.get_mut(&name) {
            *count += 1;
            name = format!("{name}-{count}");
        }
        self.names.insert(name.clone(), 1);
        let tool = Tool { counts_unchanged: false, ..tool.info };
        self.stacks.push(Stack { omits_unchanged: true, ..Stack::new(name, tool) });
        self.stacks.len() - 1
    }

    /// Stores both sides of a change. An attribute that neither side has is hidden rather than unset.
    pub fn values(&mut self, old: Option<&str>, new: Option<&str>) -> ChangeValues {
        let [old, new] = [old, new].map(|side| side.map(|json| self.store(json)));
        let elided = Some(Span { start: self.input_length, end: self.input_length + 2 });
        ChangeValues::Pair(SideSpans { old, new, elided, ..SideSpans::default() })
    }

    /// Adds changes through code that the readers of JSON share. Its values follow those stored so far.
    pub fn build(&mut self, fill: impl FnOnce(&mut PlanBuilder)) {
        let (source, empty) = (Source::default(), self.store("{}"));
        let mut builder = PlanBuilder::new(&source, Span { end: empty.start, ..empty }, Limits::default());
        builder.changes = std::mem::take(&mut self.changes);
        fill(&mut builder);
        self.json.push_str(&builder.appended);
        self.changes = builder.changes;
        self.problems.append(&mut builder.problems);
        self.secrets.append(&mut builder.secrets);
    }

    /// For each stack, a text that is equal if the changes are. It is empty without changes.
    pub fn digests(&self) -> Vec<String> {
        let stored = |span: Span| {
            let [start, end] = [span.start, span.end].map(|at| at.saturating_sub(self.input_length) as usize);
            self.json.get(start..end).unwrap_or_default()
        };

        let mut changes = vec![Vec::new(); self.stacks.len()];
        for change in self.changes.iter().filter(|change| change.stated_action() != Some(Action::NoOp)) {
            let mut parts = vec![&*change.address, change.stated_action().map_or("", Action::as_str)];
            parts.push(if change.old_object == OldObject::Managed { "" } else { "retained" });
            parts.extend(change.deposed.as_deref());
            if let ChangeValues::Pair(sides) = &change.values {
                parts.extend([sides.old, sides.new].map(|side| side.map_or("", stored)));
            }
            if let Some(of_stack) = changes.get_mut(change.stack) {
                of_stack.push(parts.join("\0"));
            }
        }

        // A message stream has no fixed order.
        for of_stack in &mut changes {
            of_stack.order();
        }
        changes.iter().map(|of_stack| of_stack.join("\n")).collect()
    }

    /// Removes the flagged stacks with their changes and refreshed objects.
    pub fn drop_stacks(&mut self, is_dropped: &[bool]) {
        let mut new_indexes = Vec::new();
        for (stack, is_dropped) in std::mem::take(&mut self.stacks).into_iter().zip(is_dropped) {
            new_indexes.push((!is_dropped).then_some(self.stacks.len()));
            self.stacks.extend((!is_dropped).then_some(stack));
        }

        let renumber = |stack: &mut usize| {
            let Some(&Some(index)) = new_indexes.get(*stack) else { return false };
            *stack = index;
            true
        };
        self.changes.retain_mut(|change| renumber(&mut change.stack));
        self.refreshed.retain_mut(|object| renumber(&mut object.stack));
    }

    fn store(&mut self, json: &str) -> Span {
        let start = self.input_length + self.json.len() as u32;
        self.json.push_str(json);
        Span { start, end: start + json.len() as u32 }
    }

    pub fn report(&mut self, code: Code, message: impl Into<String>, span: impl Into<Option<Span>>) {
        self.problems.push(Problem::new(code, message, span));
    }

    /// Reports that changes may be missing, so that no gate passes.
    pub fn incomplete(&mut self, message: impl Into<String>, span: impl Into<Option<Span>>) {
        self.report(Code::PlanFragment, message, span);
    }

    /// Adds to the last report of missing changes that lines without a heading were read as an update.
    pub fn note_assumed_update(&mut self) {
        const NOTE: &str = "The update without a heading may be a replacement.";
        let last = self.problems.iter_mut().rfind(|problem| problem.code == Code::PlanFragment);
        if let Some(problem) = last
            && !problem.notes.iter().any(|note| note == NOTE)
        {
            problem.notes.insert(0, NOTE.to_owned());
        }
    }

    /// Reports a value that was skipped because it exceeds [`MAX_DEPTH`].
    pub fn report_too_deep(&mut self, span: Option<Span>) {
        let Some(span) = span else { return };
        let message = format!("this value exceeds the nesting limit of {MAX_DEPTH} levels for plan text");
        self.problems
            .push(Problem::new(Code::TooDeep, message, span).with_note("Use the plan's JSON instead."));
    }

    pub fn finish(self, input: String) -> Plan {
        let TextPlan {
            mut stacks,
            changes,
            refreshed,
            problems,
            is_past,
            is_truncated_log,
            format,
            secrets,
            json,
            ..
        } = self;
        for stack in &mut stacks {
            stack.in_truncated_log = is_truncated_log;
        }
        if let [stack] = &mut stacks[..]
            && stack.name == "plan-1"
        {
            DEFAULT_STACK.clone_into(&mut stack.name);
        }
        let (source, _, mark) = with_marks(input, &json);
        let empty = PlanBuilder::new(&source, mark, Limits::default()).finish(format, &ToolProfile::DEFAULT);
        Plan { stacks, changes, secrets, refreshed, problems, is_past, ..empty }
    }
}
