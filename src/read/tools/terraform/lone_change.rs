//! Reads one `change` object that was cut out of a plan, with or without the resource around it.

use super::profile::{PROFILE, UNKNOWN_ADDRESS};
use super::{plan, secrets};
use crate::model::{Plan, ResourceChange, Section};
use crate::read::tools::common::builder::PlanBuilder;
use crate::read::tools::common::extract::ExtractedDocuments;
use crate::schema::Format;
use json_diff::diagnostic::Code;
use json_diff::json::Limits;
use resource_diff::syntax::cursor::Cursor;

/// The keys that distinguish it from any other object with `before` and `after`.
const OWN_KEYS: [&str; 5] =
    ["actions", "after_unknown", "before_sensitive", "after_sensitive", "replace_paths"];

pub fn is_change(value: Cursor) -> bool {
    value.has("before") && value.has("after") && OWN_KEYS.iter().any(|key| value.has(key))
}

/// Returns `None` unless the change is the whole input.
pub fn read(input: &ExtractedDocuments, limits: Limits) -> Option<Plan> {
    let [document] = &input.documents[..] else { return None };
    let root = Cursor::root(document);
    let change = root.get("change").unwrap_or(root);
    if !is_change(change) || !input.cuts.is_empty() || !input.skipped_problems.is_empty() {
        return None;
    }

    // This reads the whole input, so it comes after the test that rules out an ordinary plan.
    let is_whole = input.source.slice(input.searched).trim_start_matches('\u{feff}').trim() == root.json();
    if !is_whole {
        return None;
    }

    let mut builder = PlanBuilder::new(&input.source, input.mark, limits);
    builder.read_stacks(&PROFILE, &[root], |builder, root, stack| {
        builder.stacks[stack].complete = false;
        let entry = if root.has("address") && root.has("change") {
            plan::resource(builder, root, Section::Planned)
        } else {
            Some(without_address(builder, root))
        };
        builder.changes.extend(entry);
    });
    builder.report(Code::PlanFragment, "this is one change of a plan, so other changes are not shown", None);
    Some(builder.finish(Format::TerraformPlan, &PROFILE)).filter(|plan| !plan.changes.is_empty())
}

fn without_address(builder: &mut PlanBuilder, root: Cursor) -> ResourceChange {
    let r#type = root.text_of("type").unwrap_or_default();
    let entry = ResourceChange::new(&PROFILE, Section::Planned, UNKNOWN_ADDRESS.to_owned(), r#type);
    let mut entry = plan::values(builder, entry, root.get("change").unwrap_or(root));
    entry.secrets.extend(secrets::of_type(&entry.r#type));
    entry
}
