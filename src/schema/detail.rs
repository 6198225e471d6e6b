//! Details of a finding that are computed on request.

use super::finding::Finding;
use json_diff::words;
use serde::Serialize;
#[cfg(test)]
use ts_rs::TS;

/// The expensive views of a finding, made when they are asked for. Of masked values there are none.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
#[serde(rename_all = "camelCase")]
pub struct FindingDetail {
    /// Both values as the words that settle it see them.
    pub canonical: Option<CanonicalValues>,
    /// The old and the new text as one sequence of parts.
    pub text: Option<Vec<TextPart>>,
    /// What differs inside it: in the document that a text holds or, for a list of a group, once its elements are matched.
    pub inner: Vec<Finding>,
    /// Which elements of the list belong together; for a part of a group, those of the group's list.
    pub alignment: Option<Vec<AlignedElements>>,
}

/// Two values in canonical form, as JSON; null for none.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct CanonicalValues {
    /// The old one.
    pub old: Option<String>,
    /// The new one.
    pub new: Option<String>,
}

/// A part of an old or new text, or of both.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct TextPart {
    /// Which of the texts has it.
    pub op: TextOp,
    pub text: String,
}

words! { (test)
    /// Which of two texts has a part.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum TextOp {
        /// Both.
        Same = "same",
        /// Only the old one.
        Delete = "delete",
        /// Only the new one.
        Insert = "insert",
    }
}

/// Elements of two lists that belong together, or one that belongs to none.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
#[serde(rename_all = "camelCase")]
pub struct AlignedElements {
    /// The position in the old list.
    pub old: Option<u32>,
    /// The position in the new list.
    pub new: Option<u32>,
    /// The members that identify the two; none if whole values were compared.
    pub matched_by: Vec<String>,
}
