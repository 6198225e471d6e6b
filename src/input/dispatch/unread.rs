//! Finds planned changes in the parts of the input that no reader consumed.
//!
//! CI logs often show one plan twice: `terraform plan` as text, then `terraform show -json`. Plan text, message streams and
//! fragments are therefore checked against the plan that was read. They are an error only if they mention a change that the plan
//! lacks, or if they end before their summary. A failed or unfinished run beside a JSON plan is also an error.

use super::choose::ChosenPlan;
use crate::model::{ResourceChange, Section, Segment, SegmentStatus};
use crate::schema::Action;
use crate::syntax::cursor::Cursor;
use crate::tools::common::decode::is_misdecoded;
use crate::tools::common::extract::ExtractedDocuments;
use crate::tools::common::failure::{FailureDetector, has_message};
use crate::tools::common::terminal::{strip_ansi, strip_damaged_ansi};
use crate::tools::terraform::formats::BANNERS;
use crate::tools::terraform::{WarningState, progress};
use crate::tools::{TOOLS, cloudformation, pulumi};
use json_diff::diagnostic::{Code, Problem, Span};
use json_diff::json::Source;
use json_diff::sort::Order;
use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};

/// Phrases that follow the address in a resource header of Terraform plan text.
const HEADERS: [(&str, Action); 7] = [
    (" will be destroyed", Action::Delete),
    (" must be replaced", Action::Replace),
    (" will be replaced", Action::Replace),
    (" will be updated in-place", Action::Update),
    (" will be created", Action::Create),
    (" will no longer be managed", Action::Forget),
    (" will be removed from", Action::Forget),
];

/// Signs of a replacement in a fragment without headers.
const REPLACEMENTS: [&str; 5] = [
    "-/+ resource \"",
    "+/- resource \"",
    " # forces replacement",
    "(new resource required)",
    "(forces new resource)",
];

const FAILURES: [&str; 2] = ["Planning failed. ", "but then encountered a problem:"];

/// Signs that another run has started, and that it ended without resource changes.
const RUN_STARTS: [&str; 2] = ["Initializing the backend...", "Acquiring state lock."];
const RUN_ENDS: [&str; 3] = ["No changes. ", "Changes to Outputs:", "This is a refresh-only plan"];

/// The members in which structured logs store a command's output.
const OUTPUT_KEYS: [&str; 4] = ["msg", "log", "stdout", "stderr"];

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum UnreadKind {
    PlanText,
    PreviewText,
    MessageStream,
    ChangeSet,
    TemplateDiff,
    Fragment,
    FailedRun,
    UnfinishedRun,
    Apply,
    Misdecoded,
}

impl UnreadKind {
    fn problem(self, span: Span) -> Problem {
        let what = match self {
            UnreadKind::PlanText => "plan text",
            UnreadKind::PreviewText => "Pulumi preview text",
            UnreadKind::MessageStream => "a `terraform plan -json` message stream",
            UnreadKind::ChangeSet => "a CloudFormation change set",
            UnreadKind::TemplateDiff => "`cdk diff` output",
            UnreadKind::Fragment => "part of another plan",
            UnreadKind::FailedRun => "the output of a failed run",
            UnreadKind::UnfinishedRun => "the start of an unfinished run",
            UnreadKind::Apply => "the apply log of another plan",
            UnreadKind::Misdecoded => "text in another encoding",
        };
        let message = format!("the input also contains {what}, which was not read");
        Problem::new(Code::PlanUnread, message, Span { end: span.start, ..span })
            .with_note("Its changes may be missing from this report. Pass each plan as a separate file.")
    }
}

/// Splits the input into segments that are read, unread or ignored, and returns them with one error for each
/// kind of unread plan. `chosen` is the JSON plan that was read, if any, and `changes` are the known changes.
pub fn scan(
    extracted: &ExtractedDocuments,
    chosen: Option<&ChosenPlan>,
    changes: &[ResourceChange],
) -> (Vec<Segment>, Vec<Problem>) {
    let read_spans = chosen.iter().flat_map(|chosen| &chosen.documents).map(|document| document.span());
    let other_formats = chosen.iter().flat_map(|chosen| &chosen.others);
    let mut handled: Vec<Span> =
        read_spans.clone().chain(other_formats.clone().map(|other| other.span)).collect();
    handled.order_by_key(|span| span.start);

    let mut scanner = UnreadScanner::new(&extracted.source, &handled, changes);
    let mut segments = scanner.scan_input(extracted);
    let findings = scanner.into_findings();

    for span in read_spans {
        mark_segment(&mut segments, span.start, SegmentStatus::Read);
    }

    // `Unread` overrides `Read`, so it is set last.
    let finding_starts = findings.iter().map(|(_, span)| span.start);
    let other_plan_starts = other_formats.filter(|other| !other.is_log_line).map(|other| other.span.start);
    let malformed_document_ends = extracted.cuts.iter().copied();
    for offset in finding_starts.chain(other_plan_starts).chain(malformed_document_ends) {
        mark_segment(&mut segments, offset, SegmentStatus::Unread);
    }

    (segments, one_problem_per_kind(findings))
}

/// Converts the last finding of each kind to an error.
fn one_problem_per_kind(findings: Vec<(UnreadKind, Span)>) -> Vec<Problem> {
    let mut by_kind = BTreeMap::new();
    by_kind.extend(findings);
    by_kind.into_iter().map(|(kind, span)| kind.problem(span)).collect()
}

/// Sets the status of the segment at an offset.
fn mark_segment(segments: &mut [Segment], offset: u32, status: SegmentStatus) {
    let index = segments.partition_point(|segment| segment.span.end <= offset);
    if let Some(segment) = segments.get_mut(index) {
        segment.status = status;
    }
}

/// The planned actions that were read.
#[derive(Default)]
struct ActionIndex<'p> {
    /// Keyed by address, and also by type, since Pulumi's text has no addresses.
    named: BTreeSet<(&'p str, Action)>,
    addresses: BTreeSet<&'p str>,
    counts: BTreeMap<Action, usize>,
    has_drift: bool,
}

impl<'p> ActionIndex<'p> {
    fn new(changes: &'p [ResourceChange]) -> Self {
        let has_drift = changes.iter().any(|change| change.section == Section::Drift);
        let addresses = changes.iter().map(|change| change.address.as_str()).collect();
        let mut index = ActionIndex { addresses, has_drift, ..ActionIndex::default() };

        // Pulumi prints the results of a refresh like planned changes.
        let is_printed = |change: &&ResourceChange| match change.section {
            Section::Planned => true,
            Section::Drift => change.tool.prints_state_changes,
            Section::Output => false,
        };
        for change in changes.iter().filter(is_printed) {
            let Some(stated) = &change.stated else { continue };
            // Pulumi prints the removal of a retained resource as a deletion.
            let is_retained = stated.action == Action::Forget && change.tool.prints_state_changes;
            let action = if is_retained { Action::Delete } else { stated.action };
            index.named.extend([(change.address.as_str(), action), (change.r#type.as_str(), action)]);
            *index.counts.entry(action).or_default() += 1;
        }
        index
    }

    fn count(&self, action: Action) -> usize {
        ActionIndex::including(action).filter_map(|action| self.counts.get(&action)).sum()
    }

    /// A replacement includes a creation and a deletion.
    fn including(action: Action) -> impl Iterator<Item = Action> {
        let replacement = matches!(action, Action::Create | Action::Delete).then_some(Action::Replace);
        std::iter::once(action).chain(replacement)
    }
}

struct UnreadScanner<'p> {
    changes: &'p [ResourceChange],
    /// Built on first use: most inputs contain nothing but the plan.
    index: OnceCell<ActionIndex<'p>>,
    /// The documents that a reader recognized, in input order. They are not scanned.
    handled: &'p [Span],
    source: &'p Source,
    handled_text: OnceCell<BTreeSet<&'p str>>,
    /// The start of each kind of output whose closing summary has not been seen yet.
    awaiting_summary: BTreeMap<UnreadKind, Span>,
    failures: FailureDetector,
    warning: WarningState,
    unread: Vec<(UnreadKind, Span)>,
}

impl<'p> UnreadScanner<'p> {
    fn new(source: &'p Source, handled: &'p [Span], changes: &'p [ResourceChange]) -> Self {
        UnreadScanner {
            changes,
            index: OnceCell::new(),
            handled,
            source,
            handled_text: OnceCell::new(),
            awaiting_summary: BTreeMap::new(),
            failures: FailureDetector::default(),
            warning: WarningState::default(),
            unread: Vec::new(),
        }
    }

    /// Returns the output that never reached its summary, then the other signs of an unread plan.
    /// The first occurrence of each kind comes last, so that it is the one reported.
    fn into_findings(self) -> Vec<(UnreadKind, Span)> {
        self.awaiting_summary.into_iter().chain(self.unread.into_iter().rev()).collect()
    }

    fn index(&self) -> &ActionIndex<'p> {
        self.index.get_or_init(|| ActionIndex::new(self.changes))
    }

    /// Whether `json` is a copy of a document that was read.
    fn is_echo(&self, json: &str) -> bool {
        let texts = || self.handled.iter().map(|span| self.source.slice(*span)).collect();
        self.handled_text.get_or_init(texts).contains(json)
    }

    fn report(&mut self, kind: UnreadKind, span: Span) {
        self.unread.push((kind, span));
    }

    fn expect_change(&mut self, name: &str, action: Option<Action>, kind: UnreadKind, span: Span) {
        if action.is_some_and(|action| !self.index().named.contains(&(name, action))) {
            self.report(kind, span);
        }
    }

    fn expect_count(&mut self, count: &str, verb: &str, kind: UnreadKind, span: Span) {
        let (Ok(count), Some(action)) = (count.parse::<usize>(), action_named(verb)) else { return };
        if count > self.index().count(action) {
            self.report(kind, span);
        }
    }

    /// Scans the documents and the gaps around them, and returns each as an ignored segment.
    fn scan_input(&mut self, extracted: &ExtractedDocuments) -> Vec<Segment> {
        let mut spans = Vec::new();
        let mut start = extracted.searched.start;
        for root in extracted.documents.iter().map(Cursor::root) {
            let gap = Span { start, end: root.span().start };
            self.gap(extracted, gap);
            self.document(root);
            spans.extend([gap, root.span()]);
            start = root.span().end;
        }
        let tail = Span { start, ..extracted.searched };
        self.gap(extracted, tail);

        let spans = spans.into_iter().chain([tail]).filter(|span| span.start < span.end);
        spans.map(|span| Segment { span, status: SegmentStatus::Ignored }).collect()
    }

    /// Scans a JSON document, including its strings: structured logs wrap each line of output in one.
    fn document(&mut self, root: Cursor) {
        let mut pending = vec![root];
        while let Some(value) = pending.pop() {
            let is_handled =
                self.handled.binary_search_by_key(&value.span().start, |span| span.start).is_ok();
            if is_handled || self.is_echo(value.json()) {
                continue;
            }
            if let Some(text) = value.text() {
                text.lines().for_each(|line| self.line(line, value.span()));
            } else if value.has("@level") && value.has("type") {
                self.stream_message(value);
            } else {
                for output in OUTPUT_KEYS.iter().filter_map(|key| value.text_of(key)) {
                    output.lines().for_each(|line| self.run_line(line, value.span()));
                }
                self.fragment(value);
                pending.extend(value.elements().chain(value.members().map(|(_, member)| member)).rev());
            }
        }
    }

    /// Checks a single entry of a change set, a Pulumi preview or a Terraform plan.
    fn fragment(&mut self, value: Cursor) {
        let span = value.span();
        let is_change_set = value.has("ChangeSetName") || value.has("ChangeSetId");
        let lists_changes = is_change_set && value.elements_of("Changes").next().is_some();
        if cloudformation::change_set::is_entry(value) || lists_changes {
            self.report(UnreadKind::ChangeSet, span);
        } else if let Some((urn, op)) = value.text_of("urn").zip(value.text_of("op")) {
            self.expect_change(&urn, action_named(&op), UnreadKind::Fragment, span);
        } else if let Some((address, change)) = value.text_of("address").zip(value.get("change")) {
            let action = match change.texts("actions").as_slice() {
                [] => None,
                [action] => action_named(action),
                _ => Some(Action::Replace),
            };
            self.expect_change(&address, action, UnreadKind::Fragment, span);
        }
    }

    fn stream_message(&mut self, message: Cursor) {
        let kind = UnreadKind::MessageStream;
        let span = message.span();
        match message.text_of("type").as_deref() {
            Some("planned_change" | "refresh_start") => {
                self.awaiting_summary.entry(kind).or_insert(span);
                let Some(change) = message.get("change") else { return };
                let address = change.get("resource").and_then(|resource| resource.text_of("addr"));
                let action = change.text_of("action").and_then(|action| action_named(&action));
                self.expect_change(&address.unwrap_or_default(), action, kind, span);
            }
            Some("diagnostic")
                if !self.handled.is_empty() && message.text_of("@level").as_deref() == Some("error") =>
            {
                self.report(UnreadKind::FailedRun, span);
            }
            Some("change_summary") => {
                self.awaiting_summary.remove(&kind);
                self.summary(&message.text_of("@message").unwrap_or_default(), kind, span);
            }
            _ => {}
        }
    }

    fn gap(&mut self, extracted: &ExtractedDocuments, gap: Span) {
        let mut start = gap.start;
        for line in extracted.source.slice(gap).split_inclusive(['\n', '\r']) {
            let end = start + line.len() as u32;
            // A change that was cut out of a change set can keep its key.
            let is_key = cloudformation::change_set::ENTRY_KEYS.contains(&line.trim_ascii())
                && self.handled.binary_search_by_key(&end, |span| span.start).is_ok();
            if !line.trim_ascii().is_empty() && !is_key {
                self.line(line, Span { start, end });
                self.run_line(line, Span { start, end });
            }
            start = end;
        }
    }

    /// Patterns match anywhere in a line, because Terragrunt and CI systems add prefixes.
    fn line(&mut self, line: &str, span: Span) {
        let plain = line.contains("[0m").then(|| strip_damaged_ansi(&strip_ansi(line)));
        let line = plain.as_deref().unwrap_or(line);
        if TOOLS.iter().flat_map(|tool| tool.markers).any(|key| line.contains(key)) {
            let json = line.find('{').zip(line.rfind('}')).and_then(|(start, end)| line.get(start..=end));
            if !json.is_some_and(|json| self.is_echo(json)) {
                self.report(UnreadKind::Fragment, span);
            }
        } else if cloudformation::text::has_change(line) {
            self.report(UnreadKind::TemplateDiff, span);
        } else if let Some(kind) = unquoted_marker(line) {
            self.report(kind, span);
        } else if is_misdecoded(line) {
            self.report(UnreadKind::Misdecoded, span);
        } else {
            self.plan_line(line, span);
            self.preview_line(line, span);
        }
    }

    /// Checks the log around JSON plans. Text readers track their own runs.
    fn run_line(&mut self, line: &str, span: Span) {
        let Some(last_plan) = self.handled.last() else { return };
        let line = strip_ansi(line);
        let is_warning = self.warning.continues(&line);
        if self.failures.is_abort(&line) || (!is_warning && progress::is_error(&line)) {
            self.report(UnreadKind::FailedRun, span);
        } else if span.start >= last_plan.end && !progress::is_workflow_echo(&line) {
            self.trailing_line(&line, span);
        }
    }

    /// Progress after the last plan must belong to a plan that was read.
    fn trailing_line(&mut self, line: &str, span: Span) {
        if progress::applied_totals(line).any(|(action, count)| count > self.index().count(action)) {
            self.report(UnreadKind::Apply, span);
        }

        let is_start = match progress::step(line) {
            Some((address, Action::Read, _)) => !self.index().addresses.contains(address),
            Some((address, action, _)) => {
                if !ActionIndex::including(action)
                    .any(|action| self.index().named.contains(&(address, action)))
                {
                    self.report(UnreadKind::Apply, span);
                }
                false
            }
            None => RUN_STARTS.iter().any(|start| line.contains(start)),
        };

        if is_start {
            self.awaiting_summary.entry(UnreadKind::UnfinishedRun).or_insert(span);
        } else if progress::is_completion(line) || RUN_ENDS.iter().any(|end| line.contains(end)) {
            self.awaiting_summary.remove(&UnreadKind::UnfinishedRun);
        }
    }

    fn plan_line(&mut self, line: &str, span: Span) {
        let kind = UnreadKind::PlanText;
        if BANNERS.iter().any(|banner| line.contains(banner)) {
            self.awaiting_summary.entry(kind).or_insert(span);
        } else if let Some((address, action)) = resource_header(line) {
            self.expect_change(address, Some(action), kind, span);
        } else if line.contains("Plan: ") && (line.contains(" to destroy") || line.contains(" to delete")) {
            self.awaiting_summary.remove(&kind);
            self.awaiting_summary.remove(&UnreadKind::UnfinishedRun);
            self.summary(line, kind, span);
        } else if line.contains("Changes to Outputs:") {
            self.awaiting_summary.remove(&kind);
        } else if FAILURES.iter().any(|failure| line.contains(failure)) || is_cut_summary(line) {
            self.report(kind, span);
        } else if REPLACEMENTS.iter().any(|marker| line.contains(marker)) {
            self.expect_count("1", "replace", kind, span);
        } else if self.index().has_drift {
            // The remaining symbols also introduce drift.
        } else if line.contains("- resource \"") {
            self.expect_count("1", "delete", kind, span);
        } else if line.contains("~ resource \"") {
            self.expect_count("1", "update", kind, span);
        }
    }

    /// `Plan: 1 to add, 0 to change, 1 to destroy.`
    fn summary(&mut self, line: &str, kind: UnreadKind, span: Span) {
        let words: Vec<&str> = line.split_whitespace().collect();
        for window in words.windows(3) {
            if let [count, "to", verb] = window {
                self.expect_count(count, verb.split([',', '.']).next().unwrap_or(verb), kind, span);
            }
        }
    }

    /// Checks a line as Pulumi preview text, in which a banner must be followed by a summary.
    fn preview_line(&mut self, line: &str, span: Span) {
        let kind = UnreadKind::PreviewText;
        let has_command = line.contains("Previewing update") || line.contains("Previewing destroy");
        let is_progress = line.contains("@ Previewing ");
        if has_command && !is_progress {
            // Next to Pulumi's own JSON, the banner alone is log noise.
            if self.changes.first().is_none_or(|change| change.tool.info != pulumi::profile::PROFILE.info) {
                self.awaiting_summary.entry(kind).or_insert(span);
            }
        } else if line.trim_end().ends_with("Resources:") {
            self.awaiting_summary.remove(&kind);
        }

        // The line breaks may be missing.
        if let Some((_, totals)) = line.split_once("Resources: ") {
            self.summary(&totals.replace("+-", ""), kind, span);
        }

        self.preview_row(line, span);
    }

    /// Checks Pulumi's rows (`-  aws:s3:Bucket logs delete`, `- aws:s3/bucket:Bucket: (delete)`) and counts
    /// (`+-1 to replace`).
    fn preview_row(&mut self, line: &str, span: Span) {
        let kind = UnreadKind::PreviewText;
        let symbols = ['+', '-', '~'];
        let words = line.split_whitespace().skip_while(|word| !word.starts_with(symbols));
        let words = words.map(|word| word.trim_matches(|character: char| !character.is_alphanumeric()));
        let words: Vec<&str> = words.filter(|word| !word.is_empty()).take(4).collect();
        let is_type = |word: &str| word.matches(':').count() == 2 && word.starts_with(char::is_alphabetic);
        match words[..] {
            [count, "to", verb] => self.expect_count(count, verb, kind, span),
            [name, verb] if is_type(name) => self.expect_change(name, action_named(verb), kind, span),
            // The table abbreviates types.
            [name, _, verb, ..] if is_type(name) => self.expect_count("1", verb, kind, span),
            _ => {}
        }
    }
}

fn is_cut_summary(line: &str) -> bool {
    line.contains(" to add, ") && has_message(line, "Plan: ")
}

/// Recognizes a plan that was converted to YAML, and a change set in the other output formats of the AWS CLI.
fn unquoted_marker(line: &str) -> Option<UnreadKind> {
    let last_word = line.trim_end_matches(['|', ' ', '\r', '\n']).rsplit(' ').next()?;
    let is_text_row = line.contains("RESOURCECHANGE\t");
    let is_table_row = last_word == "ResourceChange" && line.contains("||");
    if is_text_row || is_table_row || last_word == "ResourceChange:" {
        return Some(UnreadKind::ChangeSet);
    }

    let key = last_word.strip_suffix(':')?;
    let mut markers = TOOLS.iter().flat_map(|tool| tool.markers);
    markers.any(|marker| marker.trim_matches(['"', ':']) == key).then_some(UnreadKind::Fragment)
}

/// `# aws_db_instance.main (deposed object 1a2b) will be destroyed`
fn resource_header(line: &str) -> Option<(&str, Action)> {
    let (_, header) = line.split_once("# ")?;
    // An instance key may contain any of these phrases, so the last one counts.
    let (end, action) =
        HEADERS.iter().filter_map(|(phrase, action)| Some((header.rfind(phrase)?, *action))).max()?;
    let subject = header[..end].trim_end_matches(" it").trim_end_matches(" is tainted, so");
    let deposed = subject.strip_suffix(')').and_then(|subject| subject.rsplit_once(" (deposed object "));
    let address = deposed.map_or(subject, |(address, _)| address);
    let name = address.split('[').next()?;
    (name.contains('.') && !name.contains([' ', '/'])).then_some((address, action))
}

fn action_named(verb: &str) -> Option<Action> {
    match verb {
        "create" | "created" | "add" => Some(Action::Create),
        "update" | "updated" | "change" => Some(Action::Update),
        "replace" | "replaced" => Some(Action::Replace),
        "delete" | "deleted" | "destroy" => Some(Action::Delete),
        "forget" | "remove" => Some(Action::Forget),
        _ => None,
    }
}
