//! Recognizes JSON in which no text reader can find anything. Searching a large document as text takes far longer than parsing it.

use crate::read::tools::common::extract::ExtractedDocuments;
use crate::read::tools::common::log::RECORD_STARTS;
use json_diff::json::{self, Limits, NO_MARKS};

/// Text readers and text hints go by the start of a line, which in JSON is punctuation. Only these count anywhere in a line.
const TEXT_MARKERS: [&str; 16] = [
    // Terraform's and OpenTofu's banners
    "will perform the following actions",
    "used the selected providers",
    // A message of `terraform plan -json`
    "terraform.ui",
    "tofu.ui",
    "planned_change",
    "change_summary",
    // Pulumi
    "detailedDiff",
    "inputDiff",
    "Previewing update",
    "pulumi:pulumi:Stack",
    "[urn=urn:pulumi:",
    // `cdk diff`
    "[+]",
    "[-]",
    "[~]",
    "[←]",
    "IAM Statement Changes",
];

/// Whether the input is one valid JSON document that is no log record and quotes no tool's output.
pub fn is_plain_json(input: &ExtractedDocuments) -> bool {
    let text = input.source.text();
    let is_valid = match input.documents.len() {
        // Extraction skips a list of scalars, such as `[1, 2]`, so parse the input directly.
        0 => json::read_part(&input.source, input.searched, Limits::default(), NO_MARKS).is_ok(),
        1 => input.problems.is_empty() && input.skipped_problems.is_empty(),
        _ => false,
    };
    if !is_valid {
        return false;
    }

    let starts_line = |start: &&str| text.starts_with(start) || json::contains(text, &format!("\n{start}"));
    let has_marker = TEXT_MARKERS.iter().any(|marker| json::contains(text, marker));
    !has_marker && !RECORD_STARTS.iter().any(starts_line)
}
