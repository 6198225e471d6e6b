//! The rows of a resource's diff.

use super::{AttributeValue, Evidence, PredictedVerdict, ReallyChanges, ShownValue};
use json_diff::kinds::{ChangeKind, Embedded};
use json_diff::path::Path;
use json_diff::words;
use resource_diff::kinds::{Cause, Certainty, Classification, SettledBy};
use serde::Serialize;
#[cfg(test)]
use ts_rs::TS;

/// One change as a report shows it. Unlike findings, rows pair list elements by content, and look inside strings.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
#[serde(rename_all = "camelCase")]
pub struct DiffRow {
    /// For two documents, its index among the rows. A removed and an added element can share a path.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub id: Option<u32>,
    /// The path for display, such as `parameter[name="rds.force_ssl"].value`. `[?]` is an index that the input omits.
    pub label: String,
    /// The path with the indexes of the new value, or for a removed element those of the old one.
    pub path: String,
    /// The path of the list or string that was compared again. Absent if the row is the finding or group at `path`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub within: Option<String>,
    /// For two documents, the strings that contain the value, outermost first. Its range is that of the first.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub embedded_in: Option<Vec<EnclosingString>>,
    /// The IDs of the findings that it shows. A row inside a value that was compared again has the gravest one in that value.
    pub findings: Vec<u32>,
    pub kind: ChangeKind,
    pub old: Option<ShownValue>,
    pub new: Option<ShownValue>,
    /// How the rules and provider facts classify the difference. It is `real` until one of them resolves it,
    /// even for `"80"` against `80`. To learn whether the values are equivalent, read `reallyChanges`.
    pub class: Classification,
    pub cause: Cause,
    pub really_changes: ReallyChanges,
    pub evidence: Option<Evidence>,
    /// Present if missing quotes would explain the change. It is a hint, and says nothing about equivalence.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub note: Option<String>,
    pub forces_replace: bool,
    /// Whether the new value is unknown only because the provider computes it.
    pub computed: bool,
    /// Unchanged values that identify the enclosing list elements, outermost first.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub context: Option<Vec<ElementContext>>,
    /// The elements that move, if the row stands for the order of a list.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub moves: Option<Vec<ElementMove>>,
    /// For two documents as written, under the stated or inferred type. Absent in a plan, and if the row is ignored.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub effect: Option<RowEffect>,
    /// Present if the row follows from how the tool packages code.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub mark: Option<RowMark>,
    #[serde(skip)]
    pub origin: Option<RowOrigin>,
}

/// The source of a row, for the effects and the fix of two documents. It never leaves the core.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RowOrigin {
    /// The keys and indexes that lead to the value in New, also inside a string.
    pub position: Path,
    /// For a lossless type mismatch, the JSON of the value in its old type. It may be sensitive.
    pub converted: Option<String>,
    /// Whether provider facts make the values equal.
    pub is_settled_by_facts: bool,
    /// Whether the cost of its own key forces replacement.
    pub forces_itself: bool,
    /// Whether its values are redacted, or shown only on request.
    pub is_sensitive: bool,
}

/// A string that holds a document, on at least one side.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct EnclosingString {
    pub path: String,
    pub format: Embedded,
}

words! { (test)
    /// A row that reports shorten or fold.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum RowMark {
        /// The values differ only in the hash of a CDK asset.
        Asset = "asset",
        /// A Pulumi asset or archive keeps its path, and its hash changes.
        Content = "content",
        /// The value is metadata that only the CDK uses.
        Bookkeeping = "bookkeeping",
        /// Both sides are masked, and the tool does not say whether the value changes.
        NotComparable = "not-comparable",
        /// An entry's live object has another value, which no report shows. `new` is the input.
        Drift = "drift",
        /// A drifted value that an unchanged resource of the plan has set, as an attachment sets a policy of its role.
        OwnDrift = "own-drift",
    }
}

impl DiffRow {
    /// Whether it shows one scalar in two types.
    pub fn is_scalar_mismatch(&self) -> bool {
        let values = self.old.as_ref().zip(self.new.as_ref());
        self.cause == Cause::Type && values.is_some_and(|(old, new)| old.r#type != new.r#type)
    }

    /// Whether it forces replacement, or would without the rule that makes its values equal.
    pub fn forces_as_written(&self) -> bool {
        let forces_itself = self.origin.as_ref().is_some_and(|origin| origin.forces_itself);
        self.forces_replace || (self.class.is_same() && forces_itself)
    }

    pub fn is_sensitive(&self) -> bool {
        self.origin.as_ref().is_some_and(|origin| origin.is_sensitive)
    }

    pub fn is_settled_by_facts(&self) -> bool {
        self.origin.as_ref().is_some_and(|origin| origin.is_settled_by_facts)
    }

    /// A visible value that differs between the resources of a swap.
    pub fn changed(old: &AttributeValue, new: &AttributeValue) -> DiffRow {
        DiffRow {
            old: Some(old.value.clone()),
            class: Classification::Different,
            really_changes: ReallyChanges::Yes,
            ..DiffRow::unchanged(new.clone())
        }
    }

    /// A value that both resources of a swap have. Only `new` is set. Masked values are never said to be equal.
    pub fn unchanged(AttributeValue { path, value, .. }: AttributeValue) -> DiffRow {
        let is_masked = value.masked.is_some();
        DiffRow {
            label: path.clone(),
            path,
            id: None,
            embedded_in: None,
            origin: None,
            within: None,
            findings: Vec::new(),
            kind: ChangeKind::Update,
            old: None,
            new: Some(value),
            class: if is_masked { Classification::Masked } else { Classification::Same(SettledBy::BuiltIn) },
            cause: if is_masked { Cause::Masked } else { Cause::Real },
            really_changes: if is_masked { ReallyChanges::Unknown } else { ReallyChanges::No },
            evidence: None,
            note: None,
            forces_replace: false,
            computed: false,
            context: None,
            effect: None,
            mark: None,
            moves: None,
        }
    }
}

/// Unchanged settings of a list element.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct ElementContext {
    /// The element's path.
    pub element: String,
    pub values: Vec<ContextValue>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct ContextValue {
    /// The path inside the element.
    pub path: String,
    /// The value as JSON.
    pub text: String,
}

/// A list element that changes its place among the others.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct ElementMove {
    /// Such as `[name="web"]`. Null if no value identifies the element.
    pub selector: Option<String>,
    pub from: u32,
    pub to: u32,
}

/// The effect of a single row on the resource.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
#[serde(rename_all = "camelCase")]
pub struct RowEffect {
    pub verdict: PredictedVerdict,
    /// "possible" if it depends on an unknown or sensitive value, or if the key is open.
    pub certainty: Certainty,
    /// Set if the row forces replacement only because the string or list around it is compared as a whole.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub is_of_whole: Option<bool>,
}
