//! Compares and explains one resource, whether it comes from a plan or from two documents.
//!
//! Takes the old and new [`Documents`], the rules, and what a plan states about them. Returns a
//! [`ReviewedResource`], which has the verdict, and builds the findings and rows on request.
//!
//! | Stage | Question |
//! |---|---|
//! | `verdict` | What differs, and which action follows from the rules? |
//! | `equivalence` | Do two different values mean the same? |
//! | `explain` | What causes each difference, and which rule would resolve it? |
//! | `review` | Which findings and rows does a report show? |

mod equivalence;
mod explain;
mod review;
mod verdict;

pub use equivalence::{
    KnownValue, has_declared_digest, has_old_digest, is_generated_value, is_masked_by_service,
    is_placeholder, is_timestamp,
};
pub use explain::{Assessment, SideLabels, identifying_member};
pub use review::{
    AssessedDifference, DisplayContext, ExplainedDecision, FindingFilter, ProviderAnswers, ReviewCache,
    ReviewedResource, RowFacts, clear_member_order, note_lost_quotes, remote_diagnostics, secret_paths,
    with_unknown_members,
};
pub use verdict::{
    Documents, EarlierSecrets, NewIs, PairRules, PlanMetadata, PlanRules, ReadRules, ResourceDecision,
    RuleSubject, StatedChanges, ThreeWay, TypeTokens, UPSTREAM_REASONS, Upstream, hidden_pattern, is_marked,
    is_marked_path, is_seen, limits, names_of, visible_part,
};
