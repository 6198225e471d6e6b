//! The dependencies between the resources of a plan.

pub mod affects;
pub mod cascade;
pub mod ids;
mod targets;
