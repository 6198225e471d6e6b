//! Derives actions from differences and rules.

mod change_effect;
mod effect;
mod keyed_elements;
mod members;
mod normalized_cost;
mod sites;
mod unique;

pub use change_effect::ChangeEffect;
pub(crate) use effect::sorted_names;
pub use effect::{OutcomeBuilder, SiteContext, SiteDecision, insert_sorted};
pub use sites::{DecidedSites, lifecycle};
