//! Format detection, and hints for unsupported input.

use super::plan;
use super::profile::PROFILE;
use crate::read::tools::common::reader::{DocumentUnit, Hint, PlanReader, ToolFormats, has_line_starting};
use crate::schema::Format;

pub static FORMATS: ToolFormats = ToolFormats {
    description: Some("databricks bundle plan -o json"),
    readers: &[
        PlanReader {
            format: Format::DatabricksPlan,
            tool: &PROFILE,
            matches: plan::is_entry,
            read: plan::read,
            unit: DocumentUnit::Fragment,
        },
        PlanReader {
            format: Format::DatabricksPlan,
            tool: &PROFILE,
            matches: plan::is_plan,
            read: plan::read,
            unit: DocumentUnit::Plan { skip_echo: false },
        },
    ],
    hints: &[(|root| root.has("state_version"), ONE_STATE)],
    text_hint: |text| {
        (has_line_starting(text, "Plan: ") && text.contains(" to delete")).then_some(TEXT_BUNDLE)
    },
    root_keys: &["plan", "plan_version"],
    first_keys: &["plan", "plan_version", "cli_version"],
    markers: &["\"plan_version\":"],
    ..ToolFormats::NONE
};

const BUNDLE: &str = "Run `databricks bundle plan -o json > plan.json` and use plan.json.";
const TEXT_BUNDLE: Hint =
    Hint { what: "the text output of a Databricks bundle plan, which omits values", remedy: BUNDLE };
const ONE_STATE: Hint = Hint { what: "a Databricks bundle state file", remedy: BUNDLE };
