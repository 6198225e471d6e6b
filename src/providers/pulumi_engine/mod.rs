//! Reproduces the Pulumi engine's handling of property values and `Diff` responses.
//!
//! Its semantics differ from whyreplace's own comparison, so it has its own value type, [`Property`]. An
//! unknown value counts as changed, and decimals that round to the same double are equal. Provider responses
//! never change the verdict.

mod diff;
mod diff_outcome;
mod diff_response;
mod ignore_changes;
mod property;
mod stack_reference;

pub use diff::{PropertyChange, as_replace, detailed_diff, diff_kind, is_replace, property_changes};
pub use diff_outcome::{DiffChanges, DiffResult};
pub use diff_response::{DiffResponse, PropertyName};
pub use ignore_changes::{ignore_changes, reset};
pub use property::{
    AssetContent, ContentSource, Output, Property, PropertyMap, Reference, Special, UnknownKind, WireForm,
};
pub use stack_reference::{STACK_REFERENCE, secret_outputs};
