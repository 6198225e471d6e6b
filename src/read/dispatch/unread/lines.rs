//! Checks unread lines for plan text, preview text and signs of another run.

use super::actions::{ActionIndex, action_named};
use super::kind::UnreadKind;
use super::scanner::UnreadScanner;
use crate::read::excerpt::is_deployment_heading;
use crate::read::tools::common::failure::has_message;
use crate::read::tools::common::garbled::is_garbled;
use crate::read::tools::common::terminal::{strip_ansi, strip_damaged_ansi};
use crate::read::tools::terraform::formats::BANNERS;
use crate::read::tools::terraform::progress;
use crate::read::tools::{TOOLS, cloudformation, pulumi};
use crate::schema::Action;
use json_diff::diagnostic::Span;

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

/// Plan text indents the lines of a value at least this far, as in the `diff_output` of a Helmfile release.
const VALUE_INDENT: &str = "      ";

const FAILURES: [&str; 2] = ["Planning failed. ", "but then encountered a problem:"];

/// Signs that another run has started, and that it ended without resource changes.
const RUN_STARTS: [&str; 2] = ["Initializing the backend...", "Acquiring state lock."];
const RUN_ENDS: [&str; 3] = ["No changes. ", "Changes to Outputs:", "This is a refresh-only plan"];

impl UnreadScanner<'_> {
    /// Patterns match anywhere in a line, because Terragrunt and CI systems add prefixes.
    pub fn line(&mut self, line: &str, span: Span) {
        let plain = line.contains("[0m").then(|| strip_damaged_ansi(&strip_ansi(line)));
        let line = plain.as_deref().unwrap_or(line);
        if TOOLS.iter().flat_map(|tool| tool.markers).any(|key| line.contains(key)) {
            let json = line.find('{').zip(line.rfind('}')).and_then(|(start, end)| line.get(start..=end));
            if !json.is_some_and(|json| self.is_echo(json)) {
                self.report(UnreadKind::Fragment, span);
            }
        } else if cloudformation::text::has_change(line) {
            self.report(UnreadKind::TemplateDiff, span);
        } else if is_deployment_heading(line) && !line.contains(VALUE_INDENT) {
            self.report(UnreadKind::ObjectDiff, span);
        } else if let Some(kind) = unquoted_marker(line) {
            self.report(kind, span);
        } else if is_garbled(line) {
            self.report(UnreadKind::Garbled, span);
        } else {
            self.plan_line(line, span);
            self.preview_line(line, span);
        }
    }

    /// Checks the log around JSON plans. Text readers track their own runs.
    pub fn run_line(&mut self, line: &str, span: Span) {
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
            // Drift is also printed with `-` and `~`. If the plan has drift, skip the two checks below: such
            // a line is no evidence of an unread change.
        } else if line.contains("- resource \"") {
            self.expect_count("1", "delete", kind, span);
        } else if line.contains("~ resource \"") {
            self.expect_count("1", "update", kind, span);
        }
    }

    /// `Plan: 1 to add, 0 to change, 1 to destroy.`
    pub fn summary(&mut self, line: &str, kind: UnreadKind, span: Span) {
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
            // Expect a summary after the banner, unless the plan that was read is Pulumi's own JSON. Beside
            // that, a banner alone is log noise.
            if self.changes.first().is_none_or(|change| change.tool.info != pulumi::profile::PROFILE.info) {
                self.awaiting_summary.entry(kind).or_insert(span);
            }
        } else if line.trim_end().ends_with("Resources:") {
            self.awaiting_summary.remove(&kind);
        }

        // If a log lost its line breaks, the totals follow `Resources:` on the same line. Check them too.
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
            // A table row abbreviates its type, so check only that some change has this action.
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
    // An instance key may itself contain a phrase such as "will be destroyed", so use the last match.
    let (end, action) =
        HEADERS.iter().filter_map(|(phrase, action)| Some((header.rfind(phrase)?, *action))).max()?;
    let subject = header[..end].trim_end_matches(" it").trim_end_matches(" is tainted, so");
    let deposed = subject.strip_suffix(')').and_then(|subject| subject.rsplit_once(" (deposed object "));
    let address = deposed.map_or(subject, |(address, _)| address);
    let name = address.split('[').next()?;
    (name.contains('.') && !name.contains([' ', '/'])).then_some((address, action))
}
