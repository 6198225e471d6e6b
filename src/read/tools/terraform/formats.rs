//! Format detection, and hints for unsupported input.

use super::profile::PROFILE;
use super::{hcl, plan, text};
use crate::read::tools::common::reader::{
    DocumentUnit, Hint, PlanReader, TextReader, ToolFormats, has_line_starting,
};
use crate::schema::Format;

pub static FORMATS: ToolFormats = ToolFormats {
    description: Some("terraform or tofu plan output and show -json"),
    readers: &[PlanReader {
        format: Format::TerraformPlan,
        tool: &PROFILE,
        matches: plan::is_plan,
        read: plan::read,
        unit: DocumentUnit::Plan { skip_echo: true },
    }],
    text_readers: &[
        TextReader { format: Format::TerraformText, detect: text::detect, read: text::read },
        TextReader {
            format: Format::TerraformStream,
            detect: text::stream::detect,
            read: text::stream::read,
        },
    ],
    line_prefix: text::line_prefix,
    hints: &[
        (|root| root.has("@level") && root.has("type"), STREAM),
        (|root| root.has("provider_schemas"), SCHEMA),
        (|root| root.has("lineage") && root.has("resources"), STATE),
        (|root| root.has("format_version") && root.has("values"), STATE),
    ],
    text_hint,
    root_keys: &["resource_changes", "format_version", "plan_format_version"],
    first_keys: &[
        "format_version",
        "plan_format_version",
        "terraform_version",
        "resource_changes",
        "applyable",
        "@level",
    ],
    markers: &["\"resource_changes\":", "\"planned_values\":", "\"prior_state\":", "\"planned_change\""],
    ..ToolFormats::NONE
};

const SHOW: &str = "Run `terraform plan -out=plan.bin`, then `terraform show -json plan.bin > plan.json`, \
    and use plan.json. For OpenTofu, replace `terraform` with `tofu`.";
const STREAM: Hint =
    Hint { what: "a Terraform message stream that is reformatted or contains no plan", remedy: SHOW };
const STATE: Hint = Hint { what: "a Terraform state file", remedy: SHOW };
const BINARY: Hint = Hint {
    what: "a binary Terraform plan file",
    remedy: "Run `terraform show -json FILE > plan.json` (or `tofu show -json`) and use plan.json.",
};
const SCHEMA: Hint = Hint {
    what: "Terraform provider schemas",
    remedy: "Load it as a rule file. To get a plan, run `terraform show -json plan.bin`.",
};
pub const HCL: Hint = Hint { what: "a Terraform configuration", remedy: SHOW };
const TEXT_PLAN: Hint = Hint { what: "Terraform plan text in an unsupported wrapper", remedy: SHOW };

/// Lines that introduce plan text.
pub const BANNERS: [&str; 4] = [
    "Terraform will perform the following actions",
    "OpenTofu will perform the following actions",
    "Terraform used the selected providers",
    "OpenTofu used the selected providers",
];

/// Recognizes a saved plan, which is a ZIP archive.
pub fn binary_hint(bytes: &[u8]) -> Option<Hint> {
    bytes.starts_with(b"PK\x03\x04").then_some(BINARY)
}

fn text_hint(text: &str) -> Option<Hint> {
    let starts = |prefix| has_line_starting(text, prefix);
    let has_summary = || starts("Plan: ") && text.contains(" to destroy");
    if BANNERS.iter().any(|banner| text.contains(banner)) || has_summary() {
        Some(TEXT_PLAN)
    } else if is_shown_state(text) {
        Some(STATE)
    } else {
        let has_block = ["resource \"", "terraform {", "provider \""].into_iter().any(starts);
        (has_block || hcl::starts_like_hcl(text)).then_some(HCL)
    }
}

/// Recognizes `terraform show` of a state, where each block follows a comment such as `# aws_vpc.main:`.
fn is_shown_state(text: &str) -> bool {
    let is_address = |line: &str| {
        let address = line.strip_prefix("# ").and_then(|line| line.split_once(':'));
        address.is_some_and(|(address, _)| address.contains('.') && !address.contains(' '))
    };
    let is_block = |line: &str| line.starts_with("resource \"") || line.starts_with("data \"");
    text.lines().zip(text.lines().skip(1)).any(|(line, next)| is_address(line) && is_block(next))
}
