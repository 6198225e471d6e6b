//! Calls the engine in `resource_diff`, and adds the options, the plan's metadata and the remote state to its
//! decision. The result is plain data; `explain` and `review` add the messages.
//!
//! - `resource` compares old and new, and `three_way` adds the remote state.
//! - `as_written` decides again without the user's normalizers.
//! - `plan_metadata` has the plan's metadata, and `plan_mismatch` finds where it contradicts the values.
//! - `entries` has what is particular to an entry of a tool's own list.
//! - `rule_selection` selects the rules for a resource, by its `rule_names`. Two documents have a `rule_subject`.

mod as_written;
mod documents;
mod entries;
mod marked;
mod option_path;
mod plan_metadata;
mod plan_mismatch;
mod resource;
mod rule_names;
mod rule_selection;
mod rule_subject;
mod secret_keys;
mod three_way;
mod undisplayed;

pub use as_written::AsWritten;
pub use documents::{Documents, EarlierSecrets, limits};
pub use marked::{is_marked, is_marked_path, is_seen};
pub use plan_metadata::{NewIs, PlanMetadata, PlanMismatch, UPSTREAM_REASONS, Upstream};
pub use resource::ResourceDecision;
pub use rule_names::names_of;
pub use rule_selection::{PairRules, PlanRules, ReadRules};
pub use rule_subject::{RuleSubject, TypeTokens, hidden_pattern};
pub use secret_keys::SECRET_TESTS;
pub use three_way::join::{JoinedDifference, ThreeNodes};
pub use three_way::policy::{PolicyDecision, PolicyStep};
pub use three_way::stated_changes::{StatedChanges, combined_outcome};
pub use three_way::{FieldDecision, ThreeSides, ThreeWay};
pub use undisplayed::{merge_undisplayed, visible_part};
