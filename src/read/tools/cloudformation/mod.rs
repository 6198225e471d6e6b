//! `CloudFormation` and the AWS CDK.
//!
//! A change set and `cdk diff` state their actions, which `change_set` and `text` read. For two templates,
//! `templates` predicts them: its `template` parses each side, `evaluate` resolves what is known offline,
//! `predictor` assembles the plan of one stack, and `stack` resolves references among several. All inputs
//! become `Transition`s, which share rename detection, deployment warnings and the conversion to the plan
//! model.
//!
//! Each of these folders imports only earlier ones: `values`, `types`, `secrets`, `display`, `resource`,
//! `templates`.

pub mod change_set;
mod display;
pub mod formats;
mod record;
mod resource;
mod secrets;
pub mod templates;
pub mod text;
pub mod types;
pub mod values;

/// Indexes into `[old, new]` pairs.
const OLD: usize = 0;
const NEW: usize = 1;
