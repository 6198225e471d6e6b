//! The actions, classifications and other plain types that a caller can serialize.

use json_diff::pulumi_value::Equality;
use json_diff::words;
use serde::{Deserialize, Serialize, Serializer};
#[cfg(feature = "typescript")]
use ts_rs::TS;

words! { (feature = "typescript")
    /// The action on a resource, from weakest to strongest.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
    pub enum Action {
        /// No change.
        NoOp = "no-op",
        /// The resource's data is read from the cloud API.
        Read = "read",
        /// The resource is removed from state but not destroyed.
        Forget = "forget",
        /// An existing resource is added to state.
        Import = "import",
        /// The resource is created.
        Create = "create",
        /// The resource is updated in place.
        Update = "update",
        /// A new resource is created and the old one is deleted.
        Replace = "replace",
        /// The resource is deleted.
        Delete = "delete",
    }
}

words! { (feature = "typescript")
    /// Whether unknown or redacted values can change the outcome.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Certainty {
        /// The action has already happened: the input records a result rather than a plan.
        Past = "past",
        /// The known values determine the outcome.
        Definite = "definite",
        /// An unknown or redacted value may change the outcome.
        Possible = "possible",
    }
}

/// The action that a resource's values imply.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(TS))]
#[serde(rename_all = "camelCase")]
pub struct Outcome {
    /// The strongest possible action, assuming that every unknown or redacted value has changed.
    pub action: Action,
    /// The weakest possible action, assuming that no unknown or redacted value has changed.
    pub at_least: Action,
    /// "possible" if `action` and `atLeast` differ.
    pub certainty: Certainty,
    /// Names of the top-level properties that force the replacement, sorted.
    pub replaces: Vec<String>,
}

impl Outcome {
    /// Derives the certainty from the strongest and the weakest possible action.
    pub fn new(action: Action, at_least: Action, replaces: Vec<String>) -> Outcome {
        let certainty = if action == at_least { Certainty::Definite } else { Certainty::Possible };
        Outcome { action, at_least, certainty, replaces }
    }

    pub fn definite(action: Action) -> Outcome {
        Outcome::new(action, action, Vec::new())
    }
}

impl Default for Outcome {
    fn default() -> Outcome {
        Outcome::definite(Action::NoOp)
    }
}

/// Whether `old` holds inputs or state.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize)]
#[cfg_attr(feature = "typescript", derive(TS))]
#[serde(rename_all = "kebab-case")]
pub enum OldIs {
    /// The inputs of the last run.
    #[default]
    Inputs,
    /// The outputs of create, update or read.
    State,
}

words! { (feature = "typescript")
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

words! { (feature = "typescript")
    /// The two kinds of equality.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum EqualityKind {
        /// Maps a value to its canonical form.
        Canonical = "canonical",
        /// Tests two values for equivalence.
        Relation = "relation",
    }
}

/// The classification of a difference.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "typescript", derive(TS))]
#[cfg_attr(
    feature = "typescript",
    ts(type = "\"real\" | \"spurious\" | \"unknown\" | \"masked\" | \"ignored\"")
)]
pub enum Classification {
    /// The values are equivalent, on the given basis.
    Same(SettledBy),
    /// Two different values.
    Different,
    /// A value is known after apply or cannot be compared.
    Unknown,
    /// A value is redacted.
    Masked,
    /// The difference is excluded by a scope rule, an option or an override.
    Ignored(SettledBy),
    /// Not a finding: the value is computed or internal to Pulumi.
    Computed,
    /// Not a finding: the value is in state but not managed by the configuration.
    Unmanaged,
    /// Not a finding: the value is redacted, and the plan's list of changes omits it.
    Unchanged,
}

impl Classification {
    /// Whether the difference can change the resource.
    #[inline]
    pub fn has_effect(self) -> bool {
        matches!(self, Classification::Different | Classification::Unknown | Classification::Masked)
    }

    /// Whether the difference is listed as well as counted.
    pub(crate) fn is_finding(self) -> bool {
        !matches!(self, Classification::Computed | Classification::Unmanaged | Classification::Unchanged)
    }

    /// Whether the values are equivalent.
    pub fn is_same(self) -> bool {
        matches!(self, Classification::Same(_))
    }

    /// Returns the mechanism that resolved the difference.
    pub fn settled_by(self) -> Option<SettledBy> {
        match self {
            Classification::Same(by) | Classification::Ignored(by) => Some(by),
            _ => None,
        }
    }

    /// Returns the name used in reports.
    pub fn as_str(self) -> &'static str {
        match self {
            Classification::Same(_) => "spurious",
            Classification::Different => "real",
            Classification::Unknown => "unknown",
            Classification::Masked => "masked",
            Classification::Ignored(_) | Classification::Computed => "ignored",
            Classification::Unmanaged => "unmanaged",
            Classification::Unchanged => "unchanged",
        }
    }
}

/// Classifies two values that were compared without rules.
impl From<Equality> for Classification {
    fn from(equality: Equality) -> Classification {
        match equality {
            Equality::Same => Classification::Same(SettledBy::BuiltIn),
            Equality::Different => Classification::Different,
            Equality::Unknown => Classification::Unknown,
            Equality::Masked => Classification::Masked,
        }
    }
}

impl Serialize for Classification {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_unit_variant("Classification", 0, self.as_str())
    }
}

words! { (feature = "typescript")
    /// The mechanism that resolved a finding.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum SettledBy {
        /// An equality rule.
        Rule = "rule",
        /// The built-in comparison, without any rule.
        BuiltIn = "built-in",
        /// A scope rule.
        Scope = "scope",
        /// An option passed to the call.
        Option = "option",
    }
}

words! { (feature = "typescript")
    /// The cause of a difference.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Cause {
        /// A type mismatch, such as `"3"` and `3`.
        Type = "type",
        /// Null versus a missing key.
        NullMissing = "null-missing",
        /// Two empty values: null, or an empty string, list or object.
        Empty = "empty",
        /// A default versus a missing value.
        Default = "default",
        /// The cloud API added the value.
        BackendFilled = "backend-filled",
        /// The cloud API never returns the value.
        WriteOnly = "write-only",
        /// The same elements in a different order.
        Order = "order",
        /// The same keyed elements in a different order.
        KeyedOrder = "keyed-order",
        /// Letter case.
        Case = "case",
        /// Whitespace.
        Whitespace = "whitespace",
        /// Line endings.
        LineEnd = "line-end",
        /// A trailing slash or dot.
        EndMark = "end-mark",
        /// The formatting of an embedded document.
        Layout = "layout",
        /// Real differences among spurious ones in one document or list.
        RealInNoise = "real-in-noise",
        /// A value versus a list that contains only that value.
        OneOrMany = "one-or-many",
        /// The same quantity in different units.
        Quantity = "quantity",
        /// The same network address in different notations.
        Network = "network",
        /// Different identifiers for the same object.
        Identity = "identity",
        /// The same content in different encodings.
        Encoding = "encoding",
        /// The same string in different Unicode normalization forms.
        Unicode = "unicode",
        /// An object versus its ID.
        Reference = "reference",
        /// The tool's internal data, such as the code of a dynamic provider.
        Bookkeeping = "bookkeeping",
        /// A property that no rule for the resource type declares.
        Undeclared = "undeclared",
        /// A property missing from state: it is new in the configuration or in a newer provider version.
        SchemaAdded = "schema-added",
        /// Only the sensitivity differs.
        SecretMark = "secret-mark",
        /// A redacted value.
        Masked = "masked",
        /// A value that is known after apply.
        Unknown = "unknown",
        /// The content of a file or archive.
        Asset = "asset",
        /// Two decimals that round to the same floating-point number.
        Precision = "precision",
        /// The provider violates its contract, for example by never returning the value.
        Contract = "contract",
        /// A real change.
        Real = "real",
    }
}
