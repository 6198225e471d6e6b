//! The entry points of the crate.
//!
//! Takes the bytes of a plan or of two documents, with rules and options. Returns a [`Comparison`], whose
//! accessors give the types of `schema` with their secrets redacted.
//!
//! | Stage | Job |
//! |---|---|
//! | `read` | Reads the input, and passes it to `pair` or `plan`. |
//! | `comparison` | Retains the input and the result. |
//! | `query`, `plan_fields` | Compute each detail on request, and redact it. |
//! | `identity` | Identifies objects for approvals, and for comparing two plans. |
//!
//! `rule_sets` validates and converts rules without a comparison. `typescript` is a test that generates the
//! package's types.

mod comparison;
mod identity;
mod pair_impact;
mod plan_fields;
mod query;
mod read;
pub mod rule_sets;
#[cfg(test)]
mod typescript;

pub use crate::read::dispatch::{are_yaml_documents, are_yaml_documents_to_show};
pub use crate::read::sides::{BothSides, sides_in};
pub use comparison::Comparison;
pub use read::{compare, detect, is_diff, review};
