//! Descriptions of rule keywords.

use json_diff::words;
use serde::Serialize;
#[cfg(test)]
use ts_rs::TS;

/// One word of the rule language.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
#[serde(rename_all = "camelCase")]
pub struct WordDescription {
    /// The word as it is written in a rule.
    pub name: &'static str,
    pub family: Family,
    /// How an equality word compares; null for other words.
    pub kind: Option<EqualityKind>,
    /// What may stand in brackets after it; empty where nothing may.
    pub arguments: String,
    /// Whether it can be written without brackets.
    pub stands_alone: bool,
    /// What the word says, in one sentence.
    pub meaning: &'static str,
    /// When it is safe, in one sentence.
    pub safe: &'static str,
    /// When it would hide a real change, in one sentence.
    pub unsafe_when: &'static str,
    /// Whose definition it is; empty where it is our own.
    pub source: &'static str,
    /// The word as it is written in the examples.
    pub written: &'static str,
    /// Two values that it calls equal, as JSON; an empty text is a missing value.
    pub equal: Option<(&'static str, &'static str)>,
    /// Two values that it does not call equal.
    pub different: Option<(&'static str, &'static str)>,
}

words! { (test)
    /// The families of words; for each the most specific pattern is found separately.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Family {
        /// What a real difference costs: an update or a replacement.
        Cost = "cost",
        /// What is compared at all.
        Scope = "scope",
        /// Marks of a property.
        Flag = "flag",
        /// What counts as the same value.
        Equality = "equality",
    }
}

words! { (test)
    /// The two kinds of equality.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum EqualityKind {
        /// Maps a value to its canonical form.
        Canonical = "canonical",
        /// Answers whether two values are the same.
        Relation = "relation",
    }
}
