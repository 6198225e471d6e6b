//! Suggested rules.

use super::outcome::Outcome;
use json_diff::words;
use serde::Serialize;
#[cfg(test)]
use ts_rs::TS;

/// The weakest rule that would settle a finding or group.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
#[serde(rename_all = "camelCase")]
pub struct Suggestion {
    /// How sure it is that nothing real is hidden.
    pub grade: Grade,
    /// The path pattern that the rule is for.
    pub path: String,
    /// The words of the rule.
    pub rule: Vec<String>,
    /// The fact under which the rule is right, for the user to confirm; null if it is always right.
    pub same_if: Option<String>,
    /// Further rules for what is inside, which are part of the suggestion.
    pub inside: Vec<InnerRule>,
    /// How many findings still differ with it.
    pub left: u32,
    /// What happens to the resource with this suggestion and all before it accepted; null if finding out would take too long.
    pub outcome: Option<Outcome>,
}

/// A rule for something inside what a suggestion is about.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
#[serde(rename_all = "camelCase")]
pub struct InnerRule {
    /// The path pattern that the rule is for.
    pub path: String,
    /// The words of the rule.
    pub rule: Vec<String>,
    /// The fact under which the rule is right, for the user to confirm; null if it is always right.
    pub same_if: Option<String>,
}

words! { (test)
    /// How sure a suggestion is.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
    pub enum Grade {
        /// The rule never hides a real change.
        Certain = "certain",
        /// The rule is right if the service reads the value as `sameIf` says.
        Likely = "likely",
        /// Only the user can know: the values do not tell.
        Ask = "ask",
    }
}
