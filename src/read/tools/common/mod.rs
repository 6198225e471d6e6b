//! Building blocks shared by all readers.

pub mod builder;
pub mod cloud_build;
pub mod copied;
pub mod edit;
pub mod extract;
pub mod failure;
pub mod garbled;
pub mod hidden_members;
pub mod literal;
pub mod log;
pub mod reader;
pub mod repeats;
pub mod rule_builder;
pub mod skipped_keys;
pub mod terminal;
pub mod text_plan;
pub mod versions;
