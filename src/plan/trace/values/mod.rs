//! Reads the values of resources without comparing them.

mod access_holders;
pub mod attribute_values;
pub mod auto_names;
pub mod caches;
pub mod computed;
pub mod digest;
pub mod fingerprint;
mod ip_addresses;
mod kept_elements;
pub mod known;
pub mod own_name;
mod parts;
pub mod resource_values;
pub mod settings;
mod shared_objects;
mod superseded_stores;
mod unchanged_arguments;
