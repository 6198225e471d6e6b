//! Parses and evaluates whole templates, and predicts the updates of their stacks.

mod edits;
mod evaluate;
mod exports;
mod externals;
mod new_entries;
mod open_parameters;
mod predictor;
mod producers;
mod sam;
mod sections;
pub mod stack;
mod template;
mod transforms;
mod update;
