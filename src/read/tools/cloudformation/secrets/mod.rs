//! Finds the values of a template that must be redacted.

pub mod joined_credentials;
pub mod masks;
pub mod nested_secrets;
pub mod no_echo;
pub mod scripts;
