//! Advises on a planned change. Advice is plain data, which the package words for the user's tool.
//!
//! Each function in `rules` recognizes one [`Situation`](situation::Situation), and `rank` selects among what
//! they find. Outputs print the advice that is marked `primary`, and select nothing themselves.

mod attributes;
mod components;
mod edit;
mod ignore_paths;
mod lossy_update;
mod ordinary;
mod plan_advice;
mod rank;
mod references;
mod related_changes;
mod review;
mod rules;
pub mod situation;
mod subject;
mod unconfirmed;

pub use plan_advice::PlanAdvice;
