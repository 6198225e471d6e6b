//! Finds the updates that Pulumi could not check, without its warning, which `--diff` writes to stderr.
//!
//! ```text
//! ~ pulumi:providers:aws: (update)
//!     [urn=…::eu]
//!   ~ profile: "ci" => [unknown]
//! ~ aws:dynamodb/table:Table: (update)       <- may be a replacement
//!     [provider=…::eu::9dc80e38]
//! ```

use super::properties;
use super::run::TextRun;
use super::tree::{PrintedProperty, PropertyValue};
use crate::read::tools::common::text_plan::{TextPlan, UNKNOWN};
use crate::read::tools::pulumi::urn::{PROVIDER_TYPE, provider_in};
use std::collections::BTreeSet;

/// Adds each update whose provider shows an unknown setting to `run.unchecked`.
pub fn add_unchecked(plan: &mut TextPlan, run: &mut TextRun) {
    let mut unconfigured: BTreeSet<&str> = BTreeSet::new();
    for provider in run.blocks.iter().filter(|block| block.r#type.starts_with(PROVIDER_TYPE)) {
        let (settings, _) = properties::parse(plan, &provider.body, provider.property_column);
        if settings.iter().any(has_unknown) {
            unconfigured.extend(provider.urn);
        }
    }

    for update in run.blocks.iter().filter(|block| block.op == "update") {
        if update.provider.and_then(provider_in).is_some_and(|urn| unconfigured.contains(urn.as_str())) {
            run.unchecked.add(Some((update.r#type, update.name)));
        }
    }
}

fn has_unknown(property: &PrintedProperty) -> bool {
    match property.new_value.as_ref().unwrap_or(&property.value) {
        PropertyValue::Json(UNKNOWN) => true,
        PropertyValue::Container { children, .. } => children.iter().any(has_unknown),
        _ => false,
    }
}
