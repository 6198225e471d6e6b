//! Explains each difference with a cause, a message and a suggested rule.
//!
//! This stage does not change verdicts. Every value passes through `secrets` before it reaches a message.

mod alignment;
mod assessment;
mod cause;
mod differences_below;
mod explainer;
mod explanation;
mod groups;
mod invisible;
mod layout;
mod message;
mod quoted;
mod same_content;
mod same_items;
mod suggest;
mod text_diff;

pub use alignment::{ListAlignment, list_alignment};
pub use assessment::{Assessment, Assessor, Observation, READER_CONVERTS, by_rule};
pub use cause::{cause, is_unevaluated, replaces_mask};
pub use explainer::Explainer;
pub use explanation::{
    Alignment, Explanation, GroupExplanation, RuleSuggestion, SiteExplanation, SuggestedRule,
};
pub use message::{
    Consequence, GroupFacts, MessageFacts, SideLabels, group_message, group_reason, message, replace_reason,
};
pub use quoted::value_names;
pub use suggest::reference::identifying_member;

use crate::schema::TextPart;
use json_diff::kinds::ValueType;
use json_diff::pulumi_value::{self, Scalar};
use resource_diff::decide::SiteContext;

/// Diffs the values if both are strings. Call it only for values that may be displayed.
pub fn text(context: &SiteContext) -> Option<Vec<TextPart>> {
    let [old, new] = [(context.documents.old, context.old), (context.documents.new, context.new)].map(
        |(document, node)| {
            let node = node.filter(|node| pulumi_value::type_of(document, *node) == ValueType::String)?;
            Scalar::text_at(document, node)
        },
    );
    Some(text_diff::difference(&old?, &new?))
}
