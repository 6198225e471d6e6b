//! Walks the JSON documents of the input and the text between them, and checks the documents for parts of another plan.

use super::actions::action_named;
use super::kind::UnreadKind;
use super::scanner::UnreadScanner;
use crate::model::{Segment, SegmentStatus};
use crate::read::tools::cloudformation;
use crate::read::tools::common::extract::ExtractedDocuments;
use crate::schema::Action;
use json_diff::diagnostic::Span;
use resource_diff::syntax::cursor::Cursor;

/// The members in which structured logs store a command's output.
const OUTPUT_KEYS: [&str; 4] = ["msg", "log", "stdout", "stderr"];

impl UnreadScanner<'_> {
    /// Scans the documents and the text around them, and returns each as an ignored segment.
    pub fn scan_input(&mut self, extracted: &ExtractedDocuments) -> Vec<Segment> {
        let mut spans = Vec::new();
        let mut start = extracted.searched.start;
        for root in extracted.documents.iter().map(Cursor::root) {
            let between = Span { start, end: root.span().start };
            self.scan_between(extracted, between);
            self.document(root);
            spans.extend([between, root.span()]);
            start = root.span().end;
        }
        let tail = Span { start, ..extracted.searched };
        self.scan_between(extracted, tail);

        let spans = spans.into_iter().chain([tail]).filter(|span| span.start < span.end);
        spans.map(|span| Segment { span, status: SegmentStatus::Ignored }).collect()
    }

    fn scan_between(&mut self, extracted: &ExtractedDocuments, between: Span) {
        let mut start = between.start;
        for line in extracted.source.slice(between).split_inclusive(['\n', '\r']) {
            let end = start + line.len() as u32;
            // A change that was cut out of a change set may keep its `"ResourceChange":` key. Do not report
            // that key as unread if a handled document follows it directly.
            let is_key = cloudformation::change_set::ENTRY_KEYS.contains(&line.trim_ascii())
                && self.handled.binary_search_by_key(&end, |span| span.start).is_ok();
            if !line.trim_ascii().is_empty() && !is_key {
                self.line(line, Span { start, end });
                self.run_line(line, Span { start, end });
            }
            start = end;
        }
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
}
