//! Predicts the action for one resource, and converts transitions to the plan model.

mod conditions;
pub mod emit;
mod in_place;
pub mod predict;
mod renames;
