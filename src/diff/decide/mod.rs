//! Derives actions from documents, rules and plan metadata. Decisions are plain data; `explain` and `report`
//! add the messages.
//!
//! - `resource` compares old and new, and `three_way` adds the remote state.
//! - `effect` assigns and combines actions.
//! - `plan_metadata` has the plan's metadata, and `plan_mismatch` finds where it contradicts the values.
//! - `rule_selection` selects the rules for a resource.

mod documents;
mod effect;
mod normalized_cost;
mod option_path;
mod plan_metadata;
mod plan_mismatch;
mod resource;
mod rule_selection;
mod three_way;
mod undisplayed;

pub use documents::{Documents, limits};
pub use effect::{ChangeEffect, OutcomeBuilder, SiteContext, SiteDecision};
pub use plan_metadata::{NewIs, PlanMetadata, PlanMismatch, UPSTREAM_REASONS, Upstream};
pub use resource::ResourceDecision;
pub use rule_selection::{PairRules, PlanRules, ReadRules, type_warnings};
pub use three_way::join::{JoinedDifference, ThreeNodes, node_at};
pub use three_way::policy::{PolicyDecision, PolicyStep};
pub use three_way::stated_changes::{StatedChanges, combined_outcome};
pub use three_way::{FieldDecision, ThreeSides, ThreeWay};
pub use undisplayed::{merge_undisplayed, visible_part};
