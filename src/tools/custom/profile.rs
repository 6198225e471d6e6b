//! The tool's semantics.

use crate::model::ToolProfile;
use json_diff::kinds::Dialect;

pub static PROFILE: ToolProfile = ToolProfile { id: "custom", dialect: Dialect::Json };
