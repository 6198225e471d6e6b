//! Databricks Asset Bundles.

mod comments;
pub mod plan;
mod profile;
pub mod rule_file;
