//! Finds the least permissive rule that resolves a difference, and the condition that the user must confirm.
//!
//! Every suggestion is verified: `trial` compares the values under each of the `candidates`, and `remaining`
//! collects nested differences. `questions` has rules that values cannot confirm, `conversion` those for an
//! edited type mismatch, and `accepted` tracks earlier suggestions.

pub mod accepted;
pub mod arguments;
pub mod candidates;
pub mod conversion;
pub mod questions;
pub mod reference;
pub mod remaining;
pub mod retyped_set;
pub mod trial;
