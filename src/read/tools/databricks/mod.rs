//! Databricks Asset Bundles.

mod comments;
pub mod formats;
pub mod plan;
mod profile;
pub mod rule_file;
