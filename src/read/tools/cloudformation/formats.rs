//! Format detection, and hints for unsupported input.

use super::types::profile::PROFILE;
use super::{change_set, text};
use crate::read::tools::common::reader::{
    DocumentUnit, Hint, PlanReader, TextReader, ToolFormats, has_line_starting,
};
use crate::schema::Format;
use resource_diff::syntax::cursor::Cursor;

const CHANGE_SET: PlanReader = PlanReader {
    format: Format::CloudFormationChangeSet,
    tool: &PROFILE,
    matches: is_change_set,
    read: change_set::read,
    unit: DocumentUnit::Plan { skip_echo: true },
};

pub static FORMATS: ToolFormats = ToolFormats {
    description: Some("`cdk diff` or `aws cloudformation describe-change-set`"),
    readers: &[
        CHANGE_SET,
        PlanReader { matches: change_set::is_entry, unit: DocumentUnit::Fragment, ..CHANGE_SET },
    ],
    text_readers: &[TextReader { format: Format::CdkDiff, detect: text::detect, read: text::read }],
    line_prefix: text::line_prefix,
    hints: &[
        (|root| root.has("AWSTemplateFormatVersion") || root.has("TemplateBody"), TEMPLATE),
        (|root| root.get("Resources").is_some_and(has_types), TEMPLATE),
        (|root| root.has("version") && root.has("artifacts"), MANIFEST),
    ],
    text_hint,
    root_keys: &["ChangeSetId", "ChangeSetName"],
    first_keys: &["Changes", "ChangeSetName"],
    markers: &change_set::ENTRY_KEYS,
    ..ToolFormats::NONE
};

const TEMPLATE: Hint = Hint {
    what: "a single CloudFormation template",
    remedy: "Compare it with the deployed one: run `aws cloudformation get-template --stack-name STACK > old.json`, then pass the old and the new template.",
};
const MANIFEST: Hint = Hint {
    what: "the manifest of a CDK cloud assembly",
    remedy: "Pass two `cdk.out` folders, or the old and the new `STACK.template.json`.",
};
const CDK_DIFF: Hint = Hint {
    what: "`cdk diff` output without a readable resource",
    remedy: "Pass the whole output, with its line breaks and without line prefixes: `cdk diff 2>&1 | whyreplace -`. Or compare the old and the new template.",
};
const CDK_DRIFT: Hint = Hint {
    what: "the output of `cdk drift`, which shows what already changed outside CloudFormation",
    remedy: "To see what a deployment would do, run `cdk diff 2>&1 | whyreplace -`.",
};

fn is_change_set(root: Cursor) -> bool {
    root.has("ChangeSetName")
        || root.has("ChangeSetId")
        || root.elements_of("Changes").any(change_set::is_entry)
}

fn has_types(resources: Cursor) -> bool {
    resources.members().any(|(_, resource)| resource.text_of("Type").is_some_and(|name| name.contains("::")))
}

fn text_hint(text: &str) -> Option<Hint> {
    let has_type = |line: &str| line.contains("AWS::") || line.contains("Custom::");
    let has_mark = |line: &str| ["[~]", "[+]", "[-]"].iter().any(|mark| line.contains(mark));
    let is_change = |line: &str| text::has_change(line) || (has_mark(line) && has_type(line));

    if text.lines().any(text::is_about_drift) {
        return Some(CDK_DRIFT);
    }
    if text.contains("IAM Statement Changes") || text.lines().any(is_change) {
        return Some(CDK_DIFF);
    }
    let has_resource = || text.lines().any(|line| line.contains("Type:") && has_type(line));
    (has_line_starting(text, "Resources:") && has_resource()).then_some(TEMPLATE)
}
