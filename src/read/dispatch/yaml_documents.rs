//! Tells YAML documents from plan text. Each can look like the other:
//!
//! ```text
//! matchers:                    prod:
//!   - severity = critical        ~ size = 1 -> 2
//! ```
//!
//! Both are valid YAML, and both have a line that could be a row of a plan. Only the second has notation that nothing else uses.

use super::choose::{choose, unwrap_plans};
use super::plain_json::is_plain_json;
use super::text::{extract_documents, readers, streams_of};
use crate::providers::kubernetes::{has_only_manifests, is_stream};
use crate::read::parsing;
use crate::read::tools::TOOLS;
use crate::read::tools::common::copied;
use crate::read::tools::terraform::formats::HCL;
use crate::read::tools::terraform::{has_own_notation, lone_change};
use crate::schema::{Confidence, Format};
use json_diff::json::{Document, Limits, NodeKind, Source};
use resource_diff::syntax::cursor::Cursor;
use resource_diff::syntax::embedded;

/// Whether all inputs are valid mappings, or streams or lists of them, without any tool's output. JSON counts only beside YAML.
pub fn are_yaml_documents(inputs: Vec<Vec<u8>>) -> bool {
    read_yaml_documents(inputs, true).is_some()
}

/// The same for a report without a gate, which does not search streams of manifests. The search is slow, and
/// could only find plan text that parses as a part of a manifest.
pub fn are_yaml_documents_to_show(inputs: Vec<Vec<u8>>) -> bool {
    read_yaml_documents(inputs, false).is_some()
}

/// Parses the inputs if they are such documents. A gate `searches_streams`.
pub fn read_yaml_documents(inputs: Vec<Vec<u8>>, searches_streams: bool) -> Option<Vec<Document>> {
    let inputs: Vec<String> =
        inputs.into_iter().map(|bytes| Source::read(bytes).ok()).collect::<Option<_>>()?;
    if !inputs.iter().any(|input| starts_as_yaml(input)) {
        return None;
    }

    // Parse as YAML before searching for tool output: parsing rules out nearly every plan within a few lines.
    let mut documents = Vec::new();
    for input in &inputs {
        let document = parsing::read(input.as_str().into(), Limits::default()).ok()?;
        if !has_only_mappings(Cursor::root(&document)) {
            return None;
        }
        documents.push(document);
    }

    let roots = || documents.iter().map(Cursor::root);
    let skips_search = !searches_streams && roots().any(is_stream) && roots().all(has_only_manifests);
    (skips_search || !inputs.into_iter().any(has_tool_output)).then_some(documents)
}

fn starts_as_yaml(text: &str) -> bool {
    let text = text.trim_start_matches('\u{feff}');
    !embedded::holds_json(text) && parsing::is_yaml(parsing::without_fence(text))
}

fn has_only_mappings(root: Cursor) -> bool {
    if root.kind() == NodeKind::List { root.elements().all(is_mapping) } else { is_mapping(root) }
}

/// YAML splits the row `+ note = "to: all"` at its colon.
fn is_mapping(value: Cursor) -> bool {
    value.is_map() && value.members().all(|(key, _)| !key.contains(" = "))
}

fn has_tool_output(input: String) -> bool {
    let (text, _) = copied::restore(input);
    let extracted = extract_documents(text, Limits::default());
    let has_json_plan = choose(&extracted.source, &unwrap_plans(&extracted.documents)).is_some()
        || lone_change::read(&extracted, Limits::default()).is_some();
    if has_json_plan {
        return true;
    }

    let text = extracted.source.text();
    !is_plain_json(&extracted) && (has_plan_text(text) || has_other_output(text))
}

fn has_plan_text(text: &str) -> bool {
    let streams = streams_of(text);
    readers().any(|(_, reader)| match reader.format {
        // Only Terraform's text reader accepts lines that ordinary files also have, so use a
        // stricter test for it.
        Format::TerraformText => has_own_notation(&streams),
        _ => (reader.detect)(&streams) != Confidence::None,
    })
}

/// A provider's log, or output that is recognized but not readable. Terraform code is no output.
fn has_other_output(text: &str) -> bool {
    TOOLS.iter().any(|tool| {
        (tool.read_text)(text).is_some() || (tool.text_hint)(text).is_some_and(|hint| hint != HCL)
    })
}
