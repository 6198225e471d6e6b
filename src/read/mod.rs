//! Prepares input for the diff engine. `dispatch` chooses and runs one of the readers in `tools`, `sides` splits a document that
//! holds two, `excerpt` reads parts of two, `yaml_types` reads YAML as its tool does, and `align` gives two documents the same shape.

pub mod align;
pub mod dispatch;
pub mod excerpt;
mod labeled;
pub mod objects;
pub mod parsing;
pub mod rule_edits;
pub mod sides;
mod tools;
pub mod yaml_types;

pub use tools::cloudformation::templates::stack;
pub use tools::cloudformation::values::context::TemplateContext;
pub use tools::common::builder::DEFAULT_STACK;
pub use tools::common::edit::edited;
pub use tools::common::literal::is_redacted;
pub use tools::pulumi::replace_paths::{SchemaProperty, SchemaType, replace_on_changes};
pub use tools::terraform::hcl;
