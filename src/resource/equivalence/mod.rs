//! Looks for evidence that two different values mean the same.
//!
//! That some normalizer equates two values is not evidence: enough normalizers equate almost anything. This
//! stage therefore ignores suggested rules and compares the values again, using only the normalizers that are
//! known to apply: from the values' own format (`inference`) or from the provider knowledge base
//! (`providers::quirks`).

mod arm;
mod digests;
mod hints;
mod inference;
mod key_order;
mod known_value;
mod matcher;
mod placeholder;
mod policy;
mod requoted;
mod values;

pub use arm::is_arm_expression;
pub use digests::{has_declared_digest, has_old_digest};
pub use hints::{is_removal, possible_noise, respelled_number, significant_whitespace};
pub use inference::{is_generated_value, is_iam_policy, is_service_mask, is_timestamp};
pub use known_value::{KnownValue, is_masked_by_service};
pub use matcher::{Equivalence, ValueOrigin, equivalence};
pub use placeholder::is_placeholder;
pub use policy::{MEMBER_ORDER, same_policy_members, takes_policy_list};
pub use requoted::{QUOTES_MATTER, Requoted};
