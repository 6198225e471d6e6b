//! The kinds of output that can remain unread, and the error for each.

use json_diff::diagnostic::{Code, Problem, Span};

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum UnreadKind {
    PlanText,
    PreviewText,
    MessageStream,
    ChangeSet,
    TemplateDiff,
    ObjectDiff,
    Fragment,
    FailedRun,
    UnfinishedRun,
    Apply,
    Garbled,
}

impl UnreadKind {
    pub fn problem(self, span: Span) -> Problem {
        let what = match self {
            UnreadKind::PlanText => "plan text",
            UnreadKind::PreviewText => "Pulumi preview text",
            UnreadKind::MessageStream => "a `terraform plan -json` message stream",
            UnreadKind::ChangeSet => "a CloudFormation change set",
            UnreadKind::TemplateDiff => "`cdk diff` output",
            UnreadKind::ObjectDiff => "a diff of Kubernetes objects",
            UnreadKind::Fragment => "part of another plan",
            UnreadKind::FailedRun => "the output of a failed run",
            UnreadKind::UnfinishedRun => "the start of an unfinished run",
            UnreadKind::Apply => "the apply log of another plan",
            UnreadKind::Garbled => "text in another encoding",
        };
        let message = format!("the input also contains {what}, which was not read");
        Problem::new(Code::PlanUnread, message, Span { end: span.start, ..span })
            .with_note("Its changes may be missing from this report. Pass each plan as a separate file.")
    }
}
