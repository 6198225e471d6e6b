//! Plans of Pulumi, in the four forms that it writes: the digest of a preview, the engine's events, the log of provider calls, and
//! two exports of a state.
//!
//! Digest and events have *steps*, of which one resource may have several; [`step`] merges them into one change.

pub mod calls;
pub mod engine;
pub mod events;
pub mod formats;
pub mod grpc_log;
pub mod preview;
pub mod profile;
pub mod reasons;
pub mod replace_paths;
pub mod rule_file;
pub mod stack_export;
mod stacks;
pub mod state;
pub mod step;
pub mod urn;
