//! Format detection, and hints for unsupported input.

use crate::input::cursor::Cursor;
use crate::input::reader::{Hint, ToolFormats};

pub static FORMATS: ToolFormats = ToolFormats {
    hints: &[
        (|root| root.has("ChangeSetName") || root.has("ChangeSetId"), CHANGE_SET),
        (|root| root.has("AWSTemplateFormatVersion"), CLOUD_FORMATION),
        (|root| root.get("Resources").is_some_and(has_types), CLOUD_FORMATION),
        (|root| root.has("version") && root.has("artifacts"), CLOUD_FORMATION),
    ],
    first_keys: &["Changes", "ChangeSetName"],
    markers: &["\"ResourceChange\":"],
    ..ToolFormats::NONE
};

const CLOUD_FORMATION: Hint = Hint {
    what: "a template of CloudFormation or a manifest of the CDK, which holds no old side",
    todo: "Paste the old and the new properties of one resource as two documents.",
};
const CHANGE_SET: Hint = Hint {
    what: "a change set of CloudFormation, which is not read",
    todo: "Paste the old and the new properties of one resource as two documents.",
};

fn has_types(resources: Cursor) -> bool {
    resources.members().any(|(_, resource)| resource.text_of("Type").is_some_and(|name| name.contains("::")))
}
