//! Explains why a resource changes, with the evidence of its stack. Each resource is analyzed once, on first use.

pub mod analyze;
pub mod analyzed;
pub mod because;
pub mod caches;
pub mod causal;
pub mod conflicts;
pub mod diagnosis;
pub mod drift;
pub mod generated_names;
pub mod grouping;
mod latest_values;
mod listed_outputs;
mod other_values;
mod parents;
pub mod permissions;
mod policy;
mod policy_changes;
mod public_grants;
mod ranges;
mod reassess;
mod rekey;
mod security;
mod setting_side;
pub mod spelling;
mod targets;
pub mod verdicts;
pub mod weak_evidence;
