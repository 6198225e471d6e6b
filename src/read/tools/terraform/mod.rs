//! Readers for Terraform and `OpenTofu`.
//!
//! Terraform marks only some copies of a secret, so [`secrets`] collects sensitive values from the whole
//! plan. [`references`] traces unknown values through the configuration, and [`origins`] known ones. Where the plan omits references,
//! [`locals`] infers them from values and [`triggers`] from state.

mod configuration;
pub mod formats;
pub mod hcl;
mod locals;
pub mod lone_change;
mod module;
mod module_sources;
mod nulls;
mod origins;
pub mod plan;
mod profile;
pub mod references;
mod retained;
pub mod rule_file;
pub mod run_summary;
pub mod secrets;
mod sensitive;
mod state;
pub mod state_diff;
pub mod state_file;
mod text;
mod triggers;
pub mod unit_list;
mod written;

pub use text::{WarningState, has_own_notation, progress};
