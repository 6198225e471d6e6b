//! Reads the values of a resource without comparing them.

pub mod attribute_values;
pub mod resource_values;
pub mod rows;
pub mod settings;
mod successors;
