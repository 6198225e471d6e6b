//! Decides what is secret, for reports and generated code, and redacts it for display.
//!
//! Takes the real values, and the paths that a tool or a rule marks as sensitive. Returns values, names and
//! messages that are safe to print.
//!
//! | Stage | Files | Question |
//! |---|---|---|
//! | Find | `names`, `credentials`, `pulumi_outputs`, `rule_paths`, `state`, `unnamed` | Which values are secret? |
//! | Collect | `texts`, `guesses`, `other_side`, `resource_names`, `settings`, `report_secrets` | Which of them does a report follow? |
//! | Follow | `spellings` | Where were they copied? |
//! | Mask | `masking` | How much of a value can be shown? |
//! | Redact | `addresses`, `tool_messages`, `tables`, `redact` | What must other text omit? |

mod addresses;
mod credentials;
mod decoded_text;
mod guesses;
mod lists;
mod masking;
mod memo;
mod names;
mod other_side;
mod pulumi_outputs;
mod redact;
mod report_secrets;
mod resource_names;
mod rule_paths;
mod scalar_text;
mod settings;
mod spellings;
mod state;
mod tables;
mod texts;
mod tool_messages;
mod unnamed;
mod word_set;

pub use addresses::REDACTED;
pub use credentials::{
    CredentialSearch, SecretEvidence, SecretList, credentials, credentials_in, decoded, first_word,
    generated_words, is_distinctive, looks_generated,
};
pub use guesses::GuessedSecrets;
pub use masking::{Masking, holds_secret, shown_value, shown_values};
pub use names::{
    NameKind, is_name_of_value, is_secret_data, is_secret_name, is_value_of_secret, is_variable_value,
    plain_attribute,
};
pub use pulumi_outputs::marked_outputs;
pub(crate) use redact::redact_fields;
pub use redact::{Redact, Redacted, Redaction};
pub use report_secrets::ReportSecrets;
pub use resource_names::is_random;
pub use rule_paths::with_meant_secrets;
pub use state::{StateSecret, may_have_state_secrets, state_secrets};
pub use tables::TableRedactor;
pub use texts::SecretTexts;
pub use tool_messages::{quoted_messages, redacted_problems};
pub use unnamed::unnamed_secrets;
