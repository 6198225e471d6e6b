//! Separates the plans in a log, and decides whether each is complete.

use super::progress::{self, StepPhase};
use crate::model::address::is_data_source;
use crate::model::{OldObject, RefreshedObject, ResourceChange, Section};
use crate::read::tools::common::failure::FailureDetector;
use crate::read::tools::common::log::LogStream;
use crate::read::tools::common::repeats::{self, RunIdentity};
use crate::read::tools::common::text_plan::TextPlan;
use crate::read::tools::terraform::profile::PROFILE;
use crate::read::tools::terraform::retained::mark_retained;
use crate::read::tools::terraform::run_summary;
use crate::read::tools::terraform::unit_list::UnitList;
use crate::schema::Action;
use json_diff::diagnostic::{Code, Problem, Span};
use json_diff::sort::Order;

/// The sections of a plan, in order.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum RunStage {
    #[default]
    Idle,
    Init,
    Refresh,
    Drift,
    /// The sentence that ends the drift.
    AfterDrift,
    Legend,
    Actions,
    Done,
}

const VERBS: [&str; 5] = ["add", "change", "destroy", "import", "forget"];

/// The counts of a summary line, in the order of `VERBS`.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub struct PlanTotals([usize; 5]);

impl PlanTotals {
    /// `Plan: 1 to import, 2 to add, 0 to change, 1 to destroy.`
    pub fn parse(line: &str) -> Option<PlanTotals> {
        let counts = line.strip_prefix("Plan:")?.split('.').next()?;
        let mut totals = PlanTotals::default();
        for part in counts.split(',') {
            let (count, verb) = part.trim_matches([' ', '*']).split_once(" to ")?;
            totals.0[VERBS.iter().position(|known| *known == verb)?] = count.parse().ok()?;
        }
        counts.contains("destroy").then_some(totals)
    }

    /// The count of an action that an apply reports.
    fn of(&mut self, action: Action) -> &mut usize {
        let [add, change, destroy, ..] = &mut self.0;
        match action {
            Action::Create => add,
            Action::Update => change,
            _ => destroy,
        }
    }

    fn increment(&mut self, action: Action) -> usize {
        *self.of(action) += 1;
        *self.of(action)
    }

    fn add(&mut self, change: &ResourceChange) {
        let Some(stated) = &change.stated else { return };
        let is = |action| stated.action == action;
        let survives = change.old_object == OldObject::Survives;
        let [add, update, destroy, import, forget] = &mut self.0;

        *add += usize::from(is(Action::Create) || is(Action::Replace));
        *update += usize::from(is(Action::Update));
        *destroy += usize::from(is(Action::Delete) || (is(Action::Replace) && !survives));
        *import +=
            usize::from(is(Action::Import) || stated.reasons.iter().any(|reason| reason == "importing"));
        *forget += usize::from(survives);
    }

    /// Terraform, unlike `OpenTofu`, does not count forgotten resources.
    fn mismatch(self, listed: PlanTotals) -> Option<String> {
        let mut counts = VERBS.iter().zip(self.0).zip(listed.0);
        let ((verb, stated), listed) = counts
            .find(|((verb, stated), listed)| stated != listed && (**verb != "forget" || *stated > 0))?;
        Some(format!("the summary has {stated} to {verb}, but the text lists {listed}"))
    }
}

/// One execution of `terraform plan`.
#[derive(Default)]
#[expect(clippy::struct_excessive_bools, reason = "independent observations")]
pub struct PlanRun {
    pub name: Option<String>,
    pub stage: RunStage,
    pub version: Option<String>,
    pub is_opentofu: bool,
    pub has_actions: bool,
    pub is_targeted: bool,
    /// Whether it does not compare the state with the configuration, as with `-refresh-only`.
    pub skips_configuration: bool,
    /// Whether a heading or a change was read, rather than only a summary.
    pub has_content: bool,
    pub has_outputs: bool,
    /// Whether lines with neither a heading nor `# forces replacement` were read as an update.
    pub has_assumed_update: bool,
    /// The last line that belongs to the run.
    pub span: Span,
    /// The lines that name each refreshed object with its ID.
    refreshed: Vec<String>,
    /// The tracker's `place` when the run started.
    place: Option<String>,
    /// Whether it asks for approval, or completes an apply. A plan without changes has no steps to show that.
    is_apply: bool,
    /// Whether a step or the totals of an apply show a change.
    has_applied: bool,
    has_failed: bool,
    /// Whether the heading above the actions was read.
    has_heading: bool,
    listed: PlanTotals,
    started: PlanTotals,
    ended: PlanTotals,
    summary: Option<PlanTotals>,
    damage: Option<(&'static str, Span)>,
}

impl PlanRun {
    pub fn mark_damaged(&mut self, reason: &'static str, span: Span) {
        self.damage.get_or_insert((reason, span));
    }

    /// Whether a step has started after a whole plan.
    pub fn is_applying(&self) -> bool {
        self.summary.is_some()
            && (self.started != PlanTotals::default() || self.ended != PlanTotals::default())
    }

    /// Terraform 0.12 also refreshes data sources, whose IDs may change in every run.
    fn refreshed_objects(&self, stack: usize) -> impl Iterator<Item = RefreshedObject> {
        let objects = self.refreshed.iter().filter_map(|line| progress::refreshed_object(line));
        let managed = objects.filter(|(address, _)| !is_data_source(address));
        managed.map(move |(address, id)| RefreshedObject {
            stack,
            address: address.to_owned(),
            id: id.to_owned(),
        })
    }

    fn take_identity(&mut self) -> RunIdentity {
        let mut stack = std::mem::take(&mut self.refreshed);
        stack.order();
        stack.extend(self.name.clone());
        let is_apply = self.is_apply || self.is_applying();
        RunIdentity { stack, previewed: None, place: self.place.take().unwrap_or_default(), is_apply }
    }

    /// Why changes may be missing.
    fn defect(&self) -> Option<(String, Span)> {
        let damage = self.damage.map(|(reason, span)| (reason.to_owned(), span));
        let reason = match self.summary {
            None if self.has_failed => return damage,
            None => return damage.or(Some(("the `Plan:` summary line is missing".to_owned(), self.span))),
            Some(summary) => summary.mismatch(self.listed),
        };
        let reason =
            reason.or_else(|| (!self.has_content).then(|| "only the summary line is present".to_owned()));
        reason.map(|reason| (reason, self.span)).or(damage)
    }
}

/// Adds a stack to the plan for each run.
pub struct RunTracker<'p> {
    pub plan: &'p mut TextPlan,
    pub run: PlanRun,
    /// The number of plans that Atlantis announced.
    pub announced: usize,
    /// The units that Terragrunt announced.
    pub units: UnitList,
    /// The last line of a command that has neither reached a plan nor completed.
    pub unfinished: Option<Span>,
    pub failures: FailureDetector,
    /// Units that were initialized and never planned.
    unplanned: Vec<PlanRun>,
    /// Whether a plan had the name of a unit or project.
    has_named_plan: bool,
    /// Where each plan ends.
    plan_ends: Vec<u32>,
    /// The number of stacks before the current stream or project.
    first_stack: usize,
    /// The last sign of the directory, workspace or variables with which commands run.
    place: String,
    /// One for each stack.
    identities: Vec<RunIdentity>,
}

impl<'p> RunTracker<'p> {
    pub fn new(plan: &'p mut TextPlan) -> Self {
        RunTracker {
            plan,
            run: PlanRun::default(),
            announced: 0,
            units: UnitList::default(),
            unfinished: None,
            failures: FailureDetector::default(),
            unplanned: Vec::new(),
            has_named_plan: false,
            plan_ends: Vec::new(),
            first_stack: 0,
            place: String::new(),
            identities: Vec::new(),
        }
    }

    /// Starts the output of another unit or project.
    pub fn begin(&mut self, name: Option<String>) {
        self.end_stream();
        self.run.name = name;
        self.first_stack = self.plan.stacks.len();
    }

    /// Moves on to a section. One that is out of order starts another run.
    pub fn enter(&mut self, stage: RunStage, span: Span) {
        let is_out_of_order = stage >= RunStage::Drift && stage <= self.run.stage;
        if self.run.stage == RunStage::Done && !self.run.has_content {
            // A summary with nothing before it is the copy that pull request comments put first, so continue
            // the same run instead of ending it.
            self.run.stage = RunStage::Idle;
        } else if self.run.stage == RunStage::Done || is_out_of_order {
            self.end_run();
        }

        self.run.stage = self.run.stage.max(stage);
        if stage > RunStage::Init {
            self.run.place.get_or_insert_with(|| self.place.clone());
        }
        let follows_plan = self.plan.stacks.len() > self.first_stack;
        self.unfinished = (self.run.stage == RunStage::Init && follows_plan).then_some(span);
        self.run.has_heading |= stage == RunStage::Actions;
        self.run.has_content |= stage >= RunStage::Drift;
        self.run.span = span;
    }

    /// Notes what a line outside the plan shows about the stack and the command of a run.
    pub fn identify(&mut self, line: &str, span: Span) {
        if line.contains(": Refreshing state...") {
            self.run.refreshed.push(line.to_owned());
        } else if progress::is_of_apply(line) {
            self.run.is_apply = true;
        } else if line.starts_with("Initializing the backend") {
            // Each `init` may select another state.
            self.place = span.start.to_string();
        } else if let Some(place) = progress::place(line) {
            self.place = place;
        }
    }

    pub fn add(&mut self, change: ResourceChange, span: Span) {
        // Deferred changes can follow the closing sentence. Keep them in that run instead of starting
        // another, and do not count them against its summary.
        let follows_end = change.terraform.deferred.is_some() && self.run.stage == RunStage::Done;
        if change.section != Section::Output && !follows_end {
            self.enter(RunStage::Refresh, span);
        }
        if change.section == Section::Planned && change.terraform.deferred.is_none() {
            self.run.listed.add(&change);
            // Do not advance to the actions for a no-op, because a refresh-only plan lists moves
            // among its drift.
            if change.stated_action() != Some(Action::NoOp) {
                self.run.stage = RunStage::Actions;
            }
        }
        self.run.has_content = true;
        self.plan.changes.push(ResourceChange { stack: self.plan.stacks.len(), ..change });
    }

    /// Ends a run with its summary line, which Atlantis repeats.
    pub fn summarize(&mut self, totals: PlanTotals, span: Span) {
        if self.run.summary.is_some_and(|earlier| earlier != totals) {
            self.end_run();
        }
        self.unfinished = None;
        self.run.summary = Some(totals);
        self.run.stage = RunStage::Done;
        self.run.span = span;
    }

    /// From Terraform 1.16, a replacement with `destroy = false` is streamed like any other, but the summary counts no
    /// destruction for it. Up to 1.16.2, it counts no addition either. Call this before [`Self::summarize`].
    pub fn find_forgotten(&mut self, totals: PlanTotals, span: Span) {
        let stack = self.plan.stacks.len();
        let run_changes = self.plan.changes.iter_mut().rev().take_while(|change| change.stack == stack);
        let is_replaced = |change: &&mut ResourceChange| {
            change.section == Section::Planned && change.stated_action() == Some(Action::Replace)
        };
        let replaced: Vec<_> = run_changes.filter(is_replaced).collect();

        let [add, _, destroy, ..] = totals.0;
        let [listed_add, _, listed_destroy, ..] = &mut self.run.listed.0;
        let uncounted = listed_destroy.saturating_sub(destroy);
        let do_additions_agree = [*listed_add, listed_add.saturating_sub(uncounted)].contains(&add);
        if !(1..=replaced.len()).contains(&uncounted) || !do_additions_agree {
            return;
        }

        *listed_add = add;
        *listed_destroy = destroy;
        if uncounted == replaced.len() {
            for change in replaced {
                change.old_object = OldObject::Survives;
            }
        } else {
            let message = "the stream does not say which replacements have `destroy = false`, so all count as destructive";
            self.report(Problem::new(Code::PlanWarning, message, span));
        }
    }

    /// Marks the change of this run that `prevent_destroy` has stopped.
    pub fn prevent_destroy(&mut self, address: &str) {
        // A plan that `prevent_destroy` stopped says in its heading that it failed. If this plan succeeded or
        // is being applied, the error belongs to a later run, so mark nothing.
        let has_succeeded = self.run.has_heading && !self.run.has_failed;
        if has_succeeded || self.run.is_applying() {
            return;
        }

        let stack = self.plan.stacks.len();
        let run_changes = self.plan.changes.iter_mut().rev().take_while(|change| change.stack == stack);
        for change in
            run_changes.filter(|change| change.section == Section::Planned && change.address == address)
        {
            change.terraform.is_destroy_prevented = true;
        }
    }

    /// Ends a run that changes no resource.
    pub fn close(&mut self, span: Span) {
        if matches!(self.run.stage, RunStage::Legend | RunStage::Actions) {
            self.end_run();
        }
        self.run.place.get_or_insert_with(|| self.place.clone());
        self.summarize(PlanTotals::default(), span);
        self.run.has_content = true;
    }

    /// Checks a step or the totals of an apply, which may belong to a saved plan that the log does not show.
    pub fn check_applied(&mut self, line: &str, span: Span) {
        if progress::is_workflow_echo(line) {
            return;
        }

        let run = &mut self.run;
        let step = progress::applied_step(line).map(|(action, phase)| match phase {
            StepPhase::Started => (action, run.started.increment(action)),
            StepPhase::Running => (action, 1),
            StepPhase::Ended => (action, run.ended.increment(action)),
        });
        let counts: Vec<_> = step.into_iter().chain(progress::applied_totals(line)).collect();
        run.has_applied |= counts.iter().any(|(_, count)| *count > 0);
        if counts.into_iter().any(|(action, count)| count > *run.listed.of(action)) {
            run.stage = run.stage.max(RunStage::Refresh);
            run.mark_damaged("the log applies a change that it does not plan", span);
        }
    }

    /// Records an error. After the first step of an apply, it says nothing about the plan.
    pub fn fail(&mut self, mut problem: Problem) {
        if self.run.is_applying() {
            problem.code = Code::ApplyFailed;
        }
        self.run.has_failed = true;
        self.report(problem);
    }

    pub fn report(&mut self, mut problem: Problem) {
        if let Some(name) = &self.run.name {
            problem.message = format!("{name}: {}", problem.message);
        }
        self.plan.problems.push(problem);
    }

    fn end_stream(&mut self) {
        // Report an unfinished command only between plans. Inside a plan, the missing summary is
        // reported instead.
        let is_between_plans = matches!(self.run.stage, RunStage::Idle | RunStage::Init | RunStage::Done);
        if let Some(span) = self.unfinished.take()
            && is_between_plans
            && !self.run.has_failed
        {
            self.plan.is_truncated_log = true;
            self.report(Problem::new(
                Code::PlanFragment,
                "incomplete log: a run starts but does not finish",
                span,
            ));
        }
        self.end_run();
    }

    pub fn end_run(&mut self) {
        let next = PlanRun { name: self.run.name.clone(), ..PlanRun::default() };
        let run = std::mem::replace(&mut self.run, next);
        match run.stage {
            RunStage::Idle | RunStage::Init if run.has_failed && run.name.is_some() => self.add_stack(run),
            RunStage::Init if run.name.is_some() && self.plan.stacks.len() == self.first_stack => {
                self.unplanned.push(run);
            }
            RunStage::Idle | RunStage::Init => {}
            _ => self.add_stack(run),
        }
    }

    fn add_stack(&mut self, mut run: PlanRun) {
        if let Some((reason, span)) = run.defect() {
            let subject = run.name.as_ref().map_or_default(|name| format!(" for `{name}`"));
            let problem =
                Problem::new(Code::PlanFragment, format!("incomplete plan{subject}: {reason}"), span);
            self.plan.problems.push(problem.with_note("Changes may be missing."));
            if run.has_assumed_update {
                self.plan.note_assumed_update();
            }
        }

        let stack = self.plan.stacks.len();
        let first_change = self.plan.changes.partition_point(|change| change.stack < stack);
        mark_retained(&mut self.plan.changes[first_change..]);
        self.plan.refreshed.extend(run.refreshed_objects(stack));

        self.identities.push(run.take_identity());
        self.has_named_plan |= run.name.is_some();
        self.plan_ends.push(run.span.start);
        let index = self.plan.add_stack(run.name.as_deref(), &PROFILE);
        let stack = &mut self.plan.stacks[index];
        stack.version = run.version;
        stack.complete = !run.is_targeted;
        stack.omits_unchanged = !run.is_targeted && !run.skips_configuration;
        stack.is_applied = run.has_applied;
        if run.is_opentofu {
            stack.tool.cli = Some("tofu");
        }
    }

    /// Ends the last run, and reports plans that the log announces but lacks. `missing` names the information
    /// that a JSON plan would add.
    pub fn finish(mut self, streams: &[LogStream], missing: &str) {
        self.end_stream();
        self.announced = self.announced.max(self.units.count());
        // Terragrunt also initializes dependencies that are not part of the run. If the only plan has no
        // name, the named runs without a plan are such dependencies, so do not count them as missing plans.
        let is_single_unit = self.plan.stacks.len() == 1 && !self.has_named_plan;
        let may_lack_plans = self.announced == 0 && !is_single_unit;
        if may_lack_plans || self.plan.stacks.len() < self.announced {
            for run in std::mem::take(&mut self.unplanned) {
                self.add_stack(run);
            }
        }

        let found = self.plan.stacks.len();
        let announced = self.announced;
        if found < announced {
            self.plan.is_truncated_log = true;
            let message = format!("incomplete log: it announces {announced} plans, but contains {found}");
            self.plan.incomplete(message, None);
        }

        let lines = streams.iter().flat_map(|stream| &stream.lines).filter(|line| !line.is_claimed());
        let unclaimed = lines.map(|line| (&*line.text, line.span()));
        if let Some(problem) = run_summary::check(unclaimed, &self.plan_ends) {
            self.plan.is_truncated_log = true;
            self.plan.problems.push(problem);
        }

        repeats::resolve(self.plan, &self.identities);
        if found == 0 && self.plan.problems.iter().any(|problem| problem.code == Code::PlanIncomplete) {
            self.plan.add_stack(None, &PROFILE);
        }

        if let Some(change) = self.plan.changes.first()
            && let Some(cli) = self.plan.stacks[change.stack].tool.cli
        {
            let message = format!("`{cli} show -json PLANFILE` would add {missing}");
            self.plan.report(Code::PlanText, message, None);
        }
    }
}
