//! One folder per tool, with its readers and its profile.

pub mod custom;
pub mod databricks;
pub mod pulumi;
pub mod terraform;
