//! Readers for Pulumi previews, engine events, provider logs and stack exports.
//!
//! Previews and events can have several steps per resource, which [`step`] merges into one change.

pub mod calls;
mod errors;
pub mod events;
pub mod formats;
pub mod grpc_log;
mod marks;
pub mod preview;
pub mod profile;
pub mod reasons;
pub mod replace_paths;
pub mod rule_file;
pub mod stack_export;
mod stacks;
pub mod state;
pub mod step;
mod text;
mod unchecked;
pub mod urn;
