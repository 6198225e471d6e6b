//! Explains why a resource changes, with the evidence of its stack. Each resource is analyzed once, on first use.

pub mod analyze;
pub mod analyzed;
pub mod because;
pub mod causal;
pub mod conflicts;
pub mod diagnosis;
pub mod drift;
mod generated_names;
pub mod grouping;
mod latest_values;
pub mod permissions;
mod reassess;
mod security;
pub mod spelling;
pub mod verdicts;
