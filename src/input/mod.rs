//! Building blocks shared by all readers.

pub mod builder;
pub mod cursor;
pub mod extract;
pub mod reader;
pub mod rule_builder;
pub mod skipped_keys;
