//! Judges from a name and a single value whether the value is a credential.
//!
//! ```text
//! classify  What does a name say alone?       secrets                  Credential
//! members   What do the keys around it add?   secrets.region           Related
//! values    Is this value a credential then?  secrets.region: $REGION  no, because `shapes` finds a reference
//! ```

mod classify;
mod kind;
mod members;
mod shapes;
mod values;

pub use classify::{
    is_connection_setting, is_secret_name, may_mention_secret, mentions_password, names_generated_secret,
};
pub use kind::NameKind;
pub use members::{
    is_name_of_value, is_secret_data, is_secure_type, is_value_of_secret, is_variable_name,
    is_variable_value, name_clues,
};
pub use shapes::{is_location, is_reference};
pub use values::{is_ordinary_value, is_public_member, plain_attribute};
