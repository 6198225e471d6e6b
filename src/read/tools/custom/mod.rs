//! Input from a custom tool: lists of old and new values, and printed diffs.

pub mod formats;
pub mod pairs;
pub mod printed_diff;
pub mod profile;
mod slips;
mod stated;
mod versions;
