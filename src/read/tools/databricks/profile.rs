//! The semantics of Databricks bundles.

use crate::model::{ConfigSyntax, ToolProfile};
use crate::schema::Tool;

pub static PROFILE: ToolProfile = ToolProfile {
    info: Tool { id: "databricks", cli: Some("databricks"), ..ToolProfile::DEFAULT.info },
    syntax: ConfigSyntax::Yaml,
    ..ToolProfile::DEFAULT
};
