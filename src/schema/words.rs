//! Descriptions of rule keywords.

use json_diff::words;
use serde::Serialize;
#[cfg(test)]
use ts_rs::TS;

/// A keyword of the rule language.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
#[serde(rename_all = "camelCase")]
pub struct WordDescription {
    /// The keyword as written in a rule.
    pub name: &'static str,
    pub family: Family,
    /// How an equality keyword compares values; null for other keywords.
    pub kind: Option<EqualityKind>,
    /// The arguments accepted in parentheses; empty if there are none.
    pub arguments: String,
    /// Whether the keyword is valid without arguments.
    pub stands_alone: bool,
    /// The keyword's meaning, in one sentence.
    pub meaning: &'static str,
    /// When the keyword is safe to use, in one sentence.
    pub safe: &'static str,
    /// When the keyword would hide a real change, in one sentence.
    pub unsafe_when: &'static str,
    /// The source of the definition; empty if whyreplace defines it.
    pub source: &'static str,
    /// The keyword as used for the examples.
    pub written: &'static str,
    /// Two example values that compare equal, as JSON. An empty string denotes a missing value.
    pub equal: Option<(&'static str, &'static str)>,
    /// Two example values that compare unequal.
    pub different: Option<(&'static str, &'static str)>,
}

words! { (test)
    /// A keyword family. The most specific pattern is resolved separately for each family.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Family {
        /// Whether a real difference causes an update or a replacement.
        Cost = "cost",
        /// Which values are compared.
        Scope = "scope",
        /// Flags on a property.
        Flag = "flag",
        /// Which values are equivalent.
        Equality = "equality",
    }
}

words! { (test)
    /// The two kinds of equality.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum EqualityKind {
        /// Maps a value to its canonical form.
        Canonical = "canonical",
        /// Tests two values for equivalence.
        Relation = "relation",
    }
}
