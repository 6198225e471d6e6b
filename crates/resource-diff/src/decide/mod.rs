//! Derives actions from differences and rules.

mod effect;
mod members;
mod normalized_cost;
mod sites;

pub(crate) use effect::sorted_names;
pub use effect::{ChangeEffect, OutcomeBuilder, SiteContext, SiteDecision, insert_sorted};
pub use sites::{DecidedSites, lifecycle};
