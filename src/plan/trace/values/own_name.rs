//! Finds the attribute that holds an object's own name.

use crate::providers::quirks::fold_name;
use json_diff::path::{Path, Step};
use resource_diff::syntax::cursor::Cursor;

const MAX_NAME_LENGTH: usize = 100;

/// Finds `identifier`, `name`, or an attribute that is named after the type, such as `function_name` or
/// `bucket`.
pub fn name_path(resource: Cursor, r#type: &str) -> Option<Path> {
    let r#type = fold_name(r#type);
    // Lower is better: an identifier or a bucket, then a name.
    let rank = |key: &str| {
        let key = fold_name(key);
        let is_own = |suffix: &&str| key.strip_suffix(suffix).is_some_and(|stem| r#type.ends_with(stem));
        ["identifier", "name"]
            .iter()
            .position(is_own)
            .or((key == "bucket" && r#type.ends_with("bucket")).then_some(0))
    };

    let names = resource.members().filter(|(_, value)| is_name(*value));
    if let Some((_, key)) = names.filter_map(|(key, _)| Some((rank(&key)?, key))).min() {
        return Some(Path(vec![Step::Key(key)]));
    }

    if r#type.starts_with("kubernetes") { kubernetes_name_path(resource) } else { None }
}

/// Kubernetes objects have their name in `metadata`, which is a block in Terraform.
fn kubernetes_name_path(resource: Cursor) -> Option<Path> {
    let mut steps = vec![Step::Key("metadata".to_owned())];
    let mut metadata = resource.get("metadata")?;
    if let Some(block) = metadata.elements().next() {
        steps.push(Step::Index(0));
        metadata = block;
    }
    steps.push(Step::Key("name".to_owned()));
    is_name(metadata.get("name")?).then_some(Path(steps))
}

/// Whether a value is a short, visible string that can be shown as a name.
fn is_name(value: Cursor) -> bool {
    !value.is_opaque()
        && value
            .str()
            .is_some_and(|text| (1..=MAX_NAME_LENGTH).contains(&text.len()) && !text.contains(['{', '\n']))
}
