//! One folder per tool, with its readers and its profile. `common` has the helpers that readers share.

pub mod cloudformation;
pub mod common;
pub mod custom;
pub mod databricks;
pub mod pulumi;
pub mod sst;
pub mod terraform;

use common::reader::ToolFormats;

/// The reader registry. The first match wins.
pub static TOOLS: &[&ToolFormats] = &[
    &sst::FORMATS,
    &terraform::formats::FORMATS,
    &pulumi::formats::FORMATS,
    &databricks::formats::FORMATS,
    &cloudformation::formats::FORMATS,
    &custom::formats::FORMATS,
];
