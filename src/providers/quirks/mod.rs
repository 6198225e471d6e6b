//! The provider knowledge base in `data/equivalence/` and `data/advice/`.
//!
//! `data/README.md` describes the format, and `tests/core/knowledge.rs` validates the entries.

mod condition;
mod fact;
mod index;
mod json_properties;
mod names;
mod notation;
mod resource;
mod scope;
mod sensitive;
mod type_names;

pub use fact::{AttributeFact, Conflict, Trap};
pub use json_properties::may_hold_json;
pub use names::{attribute_names, fold_name, has_folded_prefix, is_identifier_name, is_plural_of};
pub use resource::ResourceKnowledge;
pub use sensitive::{UNMARKED_SECRETS, sensitive_attributes};
pub use type_names::{TOOLS, TypeNames, bridged_type, fold_type, short_type};
