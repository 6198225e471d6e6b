//! Converts decisions and explanations to `schema` types, on demand.
//!
//! - `pair` handles a pair of documents, and `resource` one resource of a pair or plan.
//! - `explained_decision` feeds `findings`, `suggestions` and `unlisted_keys`.
//! - `changed_properties` and `update_body` serve custom planners and providers.
//! - `differences` has the assessed differences, from which findings and `rows` are projected.
//! - `coverage` says what rules and provider facts know about two documents.
//! - `diagnostics` checks the inputs, and `redact` removes secrets from names and messages.

mod changed_properties;
mod coverage;
mod diagnostics;
mod differences;
mod excerpt;
mod explained_decision;
mod findings;
pub mod markers;
mod object_rules;
mod pair;
mod redact;
mod resource;
mod rows;
mod sole_document;
mod spellings;
mod suggestions;
mod top_level_keys;
mod unlisted_keys;
mod update_body;

pub use coverage::{coverage, live_origin};
pub use diagnostics::provider_answers::ProviderAnswers;
pub use differences::AssessedDifference;
pub use explained_decision::{DisplayContext, ExplainedDecision, secret_paths};
pub use findings::FindingFilter;
pub use object_rules::is_for_list;
pub use pair::{ExtraInputs, ReviewedPair};
pub(crate) use redact::redact_fields;
pub use redact::{Redact, Redacted, Redaction};
pub use resource::{ReviewCache, ReviewedResource};
pub use rows::{RowFacts, clear_member_order, with_unknown_members};
pub use top_level_keys::PairKeys;
