//! Decides what is secret, for reports, share warnings and generated code, and redacts it for display.
//!
//! `names` and `credentials` find the secrets that no tool has marked, and `texts` finds their copies. `masking`
//! hides values when they are read, and `redact` cleans the names and messages that leave the core.

mod addresses;
mod credentials;
mod masking;
mod memo;
mod names;
mod pulumi_outputs;
mod redact;
mod settings;
mod state;
mod tables;
mod texts;
mod tool_messages;
mod unnamed;

pub use credentials::{
    CredentialSearch, SecretEvidence, SecretList, credentials, credentials_in, decoded, first_word,
    generated_words, is_distinctive, looks_generated, may_hold_secret,
};
pub use masking::{Masking, add_differing_credentials, holds_secret, shown_value, shown_values};
pub use names::{
    NameKind, is_name_of_value, is_secret_data, is_secret_name, is_value_of_secret, is_variable_value,
    plain_attribute,
};
pub use pulumi_outputs::marked_outputs;
pub(crate) use redact::redact_fields;
pub use redact::{Redact, Redacted, Redaction};
pub use state::{StateSecret, may_have_state_secrets, state_secrets};
pub use tables::TableRedactor;
pub use texts::SecretTexts;
pub use tool_messages::redacted_problems;
pub use unnamed::unnamed_secrets;
