//! Reads the input, whatever its format.
//!
//! Takes bytes. Returns a [`Plan`](crate::model::Plan), or two documents of the same shape, with a problem
//! for anything that it could not read.
//!
//! | Stage | Question |
//! |---|---|
//! | `parsing` | Which document does this JSON, YAML or printed literal hold? |
//! | `tools` | Which changes does one tool's output state? |
//! | `excerpt` | Which parts of two documents does a line diff or a fragment show? |
//! | `dispatch` | Which reader fits the input, and did it miss a change? |
//! | `labeled`, `sides` | Does one input hold both the old and the new document? |
//! | `objects` | Which objects does an input with several hold? |
//! | `yaml_types` | Which types does a known tool give to the scalars of its YAML? |
//! | `align` | Which wrappers and spellings keep two documents from being compared key by key? |
//!
//! `rule_edits` and `rule_layout` are not stages: they list and edit the rules in the text of a rule set.

pub mod align;
pub mod dispatch;
pub mod excerpt;
mod labeled;
pub mod objects;
pub mod parsing;
pub mod rule_edits;
pub mod rule_layout;
pub mod sides;
mod tools;
pub mod yaml_types;

pub use tools::cloudformation::templates::stack;
pub use tools::cloudformation::values::context::TemplateContext;
pub use tools::common::builder::DEFAULT_STACK;
pub use tools::common::edit::edited;
pub use tools::common::literal::is_redacted;
pub use tools::custom::profile::PROFILE as ENTRY_PROFILE;
pub use tools::pulumi::replace_paths::{SchemaProperty, SchemaType, replace_on_changes};
pub use tools::terraform::hcl;
