//! Plans of Terraform and `OpenTofu`: the changes of resources, what refers to what, and what is sensitive.
//!
//! Terraform marks only some copies of a secret as sensitive, and says of an unknown value not what it will be but which resource
//! it comes from. So [`secrets`] collects every value that is sensitive anywhere in the plan, and [`references`] follows the
//! configuration to the resources that a property uses; where that ends, [`locals`] goes by the values, and
//! [`triggers`] by what the state says.

pub mod formats;
mod locals;
pub mod plan;
mod profile;
pub mod references;
pub mod rule_file;
pub mod secrets;
mod state;
pub mod state_diff;
pub mod state_file;
mod triggers;
pub mod written;
