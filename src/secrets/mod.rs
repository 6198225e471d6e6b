//! Decides what is secret, for reports, share warnings and generated code, and redacts it for display.

mod addresses;
mod masking;
mod settings;
mod state;
mod tables;
mod texts;
mod tool_messages;
mod unnamed;

pub use masking::{Masking, add_differing_credentials, holds_secret, shown_value, shown_values};
pub use state::{StateSecret, may_have_state_secrets, state_secrets};
pub use tables::TableRedactor;
pub use texts::SecretTexts;
pub use tool_messages::redacted_problems;
pub use unnamed::unnamed_secrets;
