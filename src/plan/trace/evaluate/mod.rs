//! Compares the two sides of one resource. Only its outcome is retained.

pub mod cache;
mod certainty;
mod listed_state;
pub mod named_secrets;
pub mod no_op;
pub mod resource;
mod state_values;
pub mod unchanged_inputs;
