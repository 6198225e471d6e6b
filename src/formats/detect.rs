//! A document → its format, by its shape; or a hint at what to run, where it is known and holds no plan.

use crate::input::cursor::Cursor;
use crate::schema::{Confidence, DetectedFormat, Format};
use crate::tools::databricks;
use crate::tools::pulumi::stack_export::deployment;
use crate::tools::terraform::plan;
use json_diff::diagnostic::{Code, Problem, Span};
use json_diff::json::{Document, NodeKind};

/// What a document turned out to be.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DocumentShape {
    /// One that is read.
    Read(Format),
    /// One that is known and holds too little.
    Hint(Hint),
}

/// A document, or a text, that cannot be used, and what to do about it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Hint {
    pub what: &'static str,
    pub todo: &'static str,
}

impl Hint {
    /// The hint as the reason why a text is no plan.
    pub fn problem(self, span: Option<Span>) -> Problem {
        Problem::new(Code::PlanOther, format!("this is {}", self.what), span).with_note(self.todo)
    }

    /// The hint as the answer to what a text is.
    pub fn detected(self, confidence: Confidence) -> DetectedFormat {
        let hint = format!("This is {}. {}", self.what, self.todo);
        DetectedFormat { format: Format::Refused, confidence, hint }
    }
}

/// The formats that are read.
pub const FORMATS: &str = "Plans that are read: terraform or tofu show -json, pulumi preview --json, engine events and provider logs of Pulumi, databricks bundle plan -o json, and a list of {\"old\", \"new\"}. Two documents of one resource are compared as old and new; in one text, write `old` before the first and `new` before the second.";

const SHOW: &str = "Run `terraform plan -out=plan.bin`, then `terraform show -json plan.bin > plan.json` (or `tofu` in place of `terraform`), and use plan.json.";
const PREVIEW: &str = "Run `pulumi preview --json > plan.json` and use plan.json.";
const BUNDLE: &str = "Run `databricks bundle plan -o json > plan.json` and use plan.json.";

const STREAM: Hint =
    Hint { what: "the messages of `terraform plan -json`, which have no values", todo: SHOW };
const STATE: Hint = Hint { what: "a state of Terraform, which says nothing of a plan", todo: SHOW };
const BINARY: Hint = Hint {
    what: "a plan file of Terraform as it is saved, which is not JSON",
    todo: "Run `terraform show -json FILE > plan.json` (or `tofu show -json`) and use plan.json.",
};
const SCHEMA: Hint = Hint {
    what: "schemas of providers, which make rules and no plan",
    todo: "Load it as a rule file; for a plan, run `terraform show -json plan.bin`.",
};
const HCL: Hint = Hint { what: "a configuration of Terraform", todo: SHOW };
const TEXT_PLAN: Hint =
    Hint { what: "a plan of Terraform as text, in which values are cut and types are missing", todo: SHOW };
const TEXT_PREVIEW: Hint = Hint {
    what: "a preview of Pulumi as text, in which values are cut and types are missing",
    todo: PREVIEW,
};
const TEXT_BUNDLE: Hint =
    Hint { what: "a plan of Databricks bundles as text, which has no values", todo: BUNDLE };
const EXPORT: Hint = Hint {
    what: "a state of Pulumi, which says nothing of a plan",
    todo: "Run `pulumi preview --json > plan.json` and use plan.json; or export the state a second time, later, and compare the two as old and new.",
};
const SUMMARY: Hint = Hint { what: "the summary of a run of Pulumi, which has no values", todo: PREVIEW };
const ONE_STATE: Hint =
    Hint { what: "a state of Databricks bundles, which says nothing of a plan", todo: BUNDLE };
const CLOUD_FORMATION: Hint = Hint {
    what: "a template of CloudFormation or a manifest of the CDK, which holds no old side",
    todo: "Paste the old and the new properties of one resource as two documents.",
};
const CHANGE_SET: Hint = Hint {
    what: "a change set of CloudFormation, which is not read",
    todo: "Paste the old and the new properties of one resource as two documents.",
};

/// A test of a document, and what the document is if it holds.
type ShapeTest = (fn(Cursor) -> bool, DocumentShape);

/// The first that holds decides.
const SHAPES: &[ShapeTest] = &[
    (plan::is_plan, DocumentShape::Read(Format::TerraformPlan)),
    (|document| document.has("@level") && document.has("type"), DocumentShape::Hint(STREAM)),
    (is_preview, DocumentShape::Read(Format::PulumiPreview)),
    (|document| is_event(document), DocumentShape::Read(Format::PulumiEvents)),
    (|document| document.elements_of("events").any(is_event), DocumentShape::Read(Format::PulumiEvents)),
    (|document| deployment(document).is_some(), DocumentShape::Hint(EXPORT)),
    (
        |document| {
            document.text_of("method").is_some_and(|method| method.starts_with('/'))
                && document.has("request")
        },
        DocumentShape::Read(Format::PulumiGrpcLog),
    ),
    (
        |document| document.has("result") && document.elements_of("resources").any(|each| each.has("urn")),
        DocumentShape::Hint(SUMMARY),
    ),
    (databricks::plan::is_plan, DocumentShape::Read(Format::DatabricksPlan)),
    (is_pair, DocumentShape::Read(Format::Pairs)),
    (|document| document.has("provider_schemas"), DocumentShape::Hint(SCHEMA)),
    (|document| document.has("lineage") && document.has("resources"), DocumentShape::Hint(STATE)),
    (|document| document.has("format_version") && document.has("values"), DocumentShape::Hint(STATE)),
    (|document| document.has("state_version"), DocumentShape::Hint(ONE_STATE)),
    (
        |document| document.has("ChangeSetName") || document.has("ChangeSetId"),
        DocumentShape::Hint(CHANGE_SET),
    ),
    (
        |document| {
            document.has("AWSTemplateFormatVersion") || document.get("Resources").is_some_and(has_types)
        },
        DocumentShape::Hint(CLOUD_FORMATION),
    ),
    (|document| document.has("version") && document.has("artifacts"), DocumentShape::Hint(CLOUD_FORMATION)),
];

/// What a document is; nothing if it is none of these.
pub fn shape(document: Cursor) -> Option<DocumentShape> {
    if document.kind() == NodeKind::List {
        return document.elements().find_map(shape);
    }
    SHAPES.iter().find(|(holds, _)| holds(document)).map(|(_, shape)| *shape)
}

/// Members of which every plan and every export of a stack has one, and few resources do.
fn is_of_many(key: &[u8]) -> bool {
    matches!(
        key,
        b"resource_changes"
            | b"format_version"
            | b"plan_format_version"
            | b"changeSummary"
            | b"steps"
            | b"diagnostics"
            | b"plan"
            | b"plan_version"
            | b"deployment"
            | b"checkpoint"
    )
}

/// Whether a document may hold many resources. Most do not, and are asked for each resource of a tool.
pub fn may_hold_many(document: &Document) -> bool {
    document.kind(document.root()) != NodeKind::Map
        || document.members(document.root()).any(|member| is_of_many(&document.content(member.key)))
}

/// Whether a document is a whole plan of a tool, and nothing else has its shape.
pub fn is_plan(document: &Document) -> bool {
    use Format::DatabricksPlan;
    use Format::PulumiPreview;
    use Format::TerraformPlan;
    let shape = shape(Cursor::root(document));
    matches!(shape, Some(DocumentShape::Read(TerraformPlan | PulumiPreview | DatabricksPlan)))
}

/// What a text without any document is.
pub fn of_text(text: &str) -> Option<Hint> {
    let has = |part: &str| text.contains(part);
    let begins = |part: &str| text.lines().any(|line| line.trim_start().starts_with(part));
    let table = [
        (text.starts_with("PK\u{3}\u{4}"), BINARY),
        (
            has("Terraform will perform the following actions")
                || has("OpenTofu will perform the following actions"),
            TEXT_PLAN,
        ),
        (
            has("Terraform used the selected providers") || has("OpenTofu used the selected providers"),
            TEXT_PLAN,
        ),
        (begins("Plan: ") && has(" to destroy"), TEXT_PLAN),
        (begins("Plan: ") && has(" to delete"), TEXT_BUNDLE),
        (has("Previewing update") || has("pulumi:pulumi:Stack") || has("[urn=urn:pulumi:"), TEXT_PREVIEW),
        (is_shown_state(text), STATE),
        (begins("resource \"") || begins("terraform {") || begins("provider \""), HCL),
    ];
    table.iter().find(|(holds, _)| *holds).map(|(_, hint)| *hint)
}

/// Whether `terraform show` wrote it of a state: the address stands before each resource, as in `# aws_vpc.main:`.
fn is_shown_state(text: &str) -> bool {
    let is_address = |line: &str| {
        let address = line.strip_prefix("# ").and_then(|line| line.split_once(':'));
        address.is_some_and(|(address, _)| address.contains('.') && !address.contains(' '))
    };
    let is_block = |line: &str| line.starts_with("resource \"") || line.starts_with("data \"");
    text.lines().zip(text.lines().skip(1)).any(|(line, next)| is_address(line) && is_block(next))
}

/// Why a text without any known document is no plan.
pub fn refusal(text: &str) -> Problem {
    match of_text(text) {
        Some(hint) => hint.problem(None),
        None if text.trim().is_empty() => {
            Problem::new(Code::Empty, "there is no plan here: the text is empty", None).with_note(FORMATS)
        }
        None => Problem::new(Code::PlanUnknown, "this is no plan that can be read", None).with_note(FORMATS),
    }
}

/// Whether bytes are a plan file as it is saved: an archive.
pub fn of_bytes(bytes: &[u8]) -> Option<Hint> {
    bytes.starts_with(b"PK\x03\x04").then_some(BINARY)
}

/// `{"old", "new"}`. A named resource may omit one side, as `JSON.stringify` does for `undefined`.
fn is_pair(document: Cursor) -> bool {
    let (present, misspellings) = match (document.has("old"), document.has("new")) {
        (true, true) => return true,
        (false, false) => return false,
        (false, true) => ("new", ["old", "before", "prev", "state"]),
        (true, false) => ("old", ["new", "after", "next", "now"]),
    };
    // Reading `{"olds", "new"}` as a creation would hide a replacement.
    let is_misspelled_side = |(key, value): (String, Cursor)| {
        value.is_map() && misspellings.iter().any(|start| key.to_ascii_lowercase().starts_with(start))
    };
    document.get(present).is_some_and(Cursor::is_map)
        && ["address", "urn", "name", "id", "type"].iter().any(|name| document.has(name))
        && !document.members().any(is_misspelled_side)
}

fn has_types(resources: Cursor) -> bool {
    resources.members().any(|(_, resource)| resource.text_of("Type").is_some_and(|name| name.contains("::")))
}

fn is_preview(document: Cursor) -> bool {
    let has_messages = || document.elements_of("diagnostics").any(|each| each.has("message"));
    document.has("changeSummary")
        || has_messages()
        || document.elements_of("steps").any(|step| step.has("op") && step.has("urn"))
}

fn is_event(document: Cursor) -> bool {
    const EVENTS: [&str; 8] = [
        "resourcePreEvent",
        "resOutputsEvent",
        "resOpFailedEvent",
        "errorEvent",
        "preludeEvent",
        "summaryEvent",
        "diagnosticEvent",
        "cancelEvent",
    ];
    document.has("timestamp") && EVENTS.iter().any(|name| document.has(name))
}

/// Plans that stand inside something else, with what leads there: `{"plan": ...}`, and the mocks of policy tests.
pub fn wrapped(document: Cursor<'_>) -> Vec<Cursor<'_>> {
    const DEPTH: usize = 4;
    // One entry of a plan is one only where it stands alone.
    let is_entry = |document: Cursor| {
        databricks::plan::is_entry(document) || document.elements().any(databricks::plan::is_entry)
    };
    let mut open = vec![(document, 0)];
    let mut found = Vec::new();
    while let Some((document, depth)) = open.pop() {
        match shape(document) {
            Some(DocumentShape::Read(format)) if format != Format::Pairs && !is_entry(document) => {
                found.push(document);
            }
            _ if depth < DEPTH && document.is_map() => {
                let inside: Vec<Cursor> = document.members().map(|(_, member)| member).collect();
                open.extend(inside.into_iter().rev().map(|member| (member, depth + 1)));
            }
            _ => {}
        }
    }
    found
}
