//! What Pulumi's engine does, to the letter: property values, a provider's response to `Diff` → the engine's outcome.
//!
//! A comparison says what *should* happen, with how sure that is; this stage says what Pulumi *does*. So it has values of its own
//! ([`Property`] knows NaN, sealed secrets and kinds of unknown values): here an unknown value is a different one, and two decimals
//! that round to one double are the same. What a provider responds is checked against the values, and decides nothing.

mod diff;
mod diff_outcome;
mod diff_response;
mod dynamic_provider;
mod ignore_changes;
mod property;
mod stack_reference;

pub use diff::{PropertyChange, as_replace, detailed_diff, diff_kind, is_replace, property_changes};
pub use diff_outcome::{DiffChanges, DiffResult};
pub use diff_response::{DiffResponse, PropertyName};
pub use dynamic_provider::{Language, language};
pub use ignore_changes::{ignore_changes, reset};
pub use property::{
    AssetContent, ContentSource, Output, Property, PropertyMap, Reference, Special, UnknownKind, WireForm,
};
pub use stack_reference::{STACK_REFERENCE, secret_outputs};
