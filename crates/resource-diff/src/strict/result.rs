//! The result of a decision.

use serde::Serialize;

/// The decision on an existing resource: plain data that holds keys, and never a value. A Pulumi dynamic provider can
/// return it from `diff`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Diff {
    /// The action if every unknown value changes.
    #[cfg_attr(feature = "typescript", ts(inline))]
    pub action: DiffAction,
    /// The action if no unknown value changes.
    #[cfg_attr(feature = "typescript", ts(inline))]
    pub at_least: DiffAction,
    /// False if `action` is `no-op`.
    pub changes: bool,
    /// The top-level keys that are added, edited or removed, or whose drift updates, sorted.
    pub changed_keys: Vec<String>,
    /// Those of `changedKeys` that force the replacement.
    pub replaces: Vec<String>,
    /// Whether `unique` or `delete-first` requires deleting the old resource first.
    pub delete_before_replace: bool,
    /// The paths of the drift that only a replacement could undo, or that the last apply left, sorted. Empty without `live`.
    pub unrepaired: Vec<String>,
    /// The top-level `stable` keys that do not change, sorted. One that is also `computed` is listed even if neither
    /// document has it.
    pub stables: Vec<String>,
    /// The changes in which only the type differs, such as `"80"` against `80`, in no particular order.
    pub type_mismatches: Vec<TypeMismatch>,
}

/// The action on an existing resource, from weakest to strongest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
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
///
/// Elements are paired as for the decision. In a `set`, an added scalar also pairs with a removed one that it converts
/// to. In a `keyed` list, elements whose keys differ in type are a removal and an addition.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct TypeMismatch {
    /// In the notation of rules, with the indexes of the new document, such as `ports[0].from`.
    pub path: String,
    /// The type of the old value.
    #[cfg_attr(feature = "typescript", ts(inline))]
    pub old_type: ScalarType,
    /// The type of the new value.
    #[cfg_attr(feature = "typescript", ts(inline))]
    pub new_type: ScalarType,
    /// Whether the change at this path forces replacement.
    pub forces_replace: bool,
}

/// The type of one side of a [`TypeMismatch`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
pub enum ScalarType {
    /// A string.
    String,
    /// A number.
    Number,
    /// `true` or `false`.
    Boolean,
}
