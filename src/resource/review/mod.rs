//! Converts decisions and explanations to `schema` types, on demand.
//!
//! - `resource` handles one resource of a pair or plan.
//! - `explained_decision` feeds `findings`, `suggestions` and `unlisted_keys`.
//! - `changed_properties` serves custom planners.
//! - `differences` has the assessed differences, from which findings and `rows` are projected.
//! - `diagnostics` checks the inputs.

mod changed_properties;
mod diagnostics;
mod differences;
mod explained_decision;
mod findings;
mod resource;
mod rows;
mod sole_document;
mod spellings;
mod suggestions;
mod unlisted_keys;

pub use diagnostics::provider_answers::ProviderAnswers;
pub use diagnostics::remote_diagnostics;
pub use differences::AssessedDifference;
pub use explained_decision::{DisplayContext, ExplainedDecision, secret_paths};
pub use findings::FindingFilter;
pub use resource::{ReviewCache, ReviewedResource};
pub use rows::{RowFacts, clear_member_order, note_lost_quotes, with_unknown_members};
