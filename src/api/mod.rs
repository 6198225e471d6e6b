//! The entry points of the crate.

mod comparison;
mod plan_fields;
mod query;
mod read;
pub mod rule_sets;
#[cfg(test)]
mod typescript;

pub use crate::read::dispatch::{are_yaml_documents, are_yaml_documents_to_show};
pub use crate::read::sides::{BothSides, split_sides};
pub use comparison::Comparison;
pub use read::{compare, detect, is_diff, review};
