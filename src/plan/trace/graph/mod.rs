//! The dependencies between the resources of a plan, and the outcomes that follow from them.

pub mod affects;
pub mod cascade;
pub mod fixpoint;
pub mod ids;
pub mod uses;
