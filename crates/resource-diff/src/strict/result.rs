//! The result of a decision.

use serde::Serialize;

/// The decision on an existing resource. It holds keys, and never a value.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Diff {
    /// The action if every unknown value changes.
    pub action: DiffAction,
    /// The action if no unknown value changes.
    pub at_least: DiffAction,
    /// False if `action` is [`DiffAction::NoOp`].
    pub changes: bool,
    /// The top-level keys that are added, edited or removed, or whose drift updates, sorted.
    pub changed_keys: Vec<String>,
    /// Those of `changed_keys` that force the replacement.
    pub replaces: Vec<String>,
    /// Whether `unique` or `delete-first` requires deleting the old resource first.
    pub delete_before_replace: bool,
    /// The paths of the drift that only a replacement could undo, or that the last apply left, sorted.
    pub unrepaired: Vec<String>,
    /// The top-level `stable` keys, sorted.
    pub stables: Vec<String>,
    /// The changes in which only the type differs, in no particular order.
    pub type_mismatches: Vec<TypeMismatch>,
}

/// The action on an existing resource, from weakest to strongest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum DiffAction {
    /// No change.
    NoOp,
    /// The resource is updated in place.
    Update,
    /// A new resource is created and the old one is deleted.
    Replace,
}

/// A string against the number or Boolean that it converts to without loss, such as `"80"` against `80`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct TypeMismatch {
    /// In the notation of rules, with the indexes of the new document, such as `ports[0].from`.
    pub path: String,
    /// The type of the old value.
    pub old_type: ScalarType,
    /// The type of the new value.
    pub new_type: ScalarType,
    /// Whether the change at this path forces replacement.
    pub forces_replace: bool,
}

/// The type of one side of a [`TypeMismatch`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum ScalarType {
    /// A string.
    String,
    /// A number.
    Number,
    /// `true` or `false`.
    Boolean,
}
