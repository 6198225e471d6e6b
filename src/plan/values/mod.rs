//! Reads the values of a resource without comparing them.

mod access_holders;
pub mod attribute_values;
pub mod computed;
pub mod counterparts;
pub mod resource_values;
mod rows;
pub mod settings;
mod successors;
mod swaps;
mod unchanged_values;
