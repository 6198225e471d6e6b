//! The diff engine for one resource.
//!
//! `compare` classifies the differences of normalized values, `decide` derives the action, and `equivalence`
//! looks for evidence that a difference is harmless.

pub mod compare;
pub mod decide;
pub mod equivalence;
