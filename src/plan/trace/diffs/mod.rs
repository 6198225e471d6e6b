//! Builds the diff rows of a resource: against its own new values, or those of the resource that takes its place.

pub mod caches;
mod counterparts;
pub mod diff_arguments;
pub mod routine;
mod rows;
mod short_rows;
mod statements;
mod successors;
mod swap_evidence;
mod swap_rows;
mod swaps;
mod unchanged_values;
