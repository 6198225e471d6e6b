//! Reads the values of a resource without comparing them.

pub mod attribute_values;
pub mod computed;
pub mod resource_values;
mod rows;
pub mod settings;
mod successors;
mod unchanged_values;
