//! The values, parameters and transitions of a template, and the schemas that describe them.

pub mod booleans;
pub mod calls;
pub mod constructs;
pub mod context;
pub mod decimals;
pub mod difference;
pub mod facts;
pub mod functions;
pub mod numbers;
pub mod parameters;
pub mod schemas;
pub mod sdk_calls;
pub mod ssm;
pub mod transition;
pub mod value;
pub mod written;
