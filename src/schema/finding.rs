//! Differences, their classification and their causes.

use super::outcome::FieldAction;
use super::suggestion::Suggestion;
use super::value::{PathStep, ShownValue};
use json_diff::kinds::{ChangeKind, Embedded};
use json_diff::pulumi_value::Equality;
use json_diff::words;
use serde::{Serialize, Serializer};
#[cfg(test)]
use ts_rs::TS;

words! { (test)
    /// Whether anything changes that somebody cares about, the least first.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum ReallyChanges {
        /// A lossless type mismatch, or equal by the user's own rule.
        No = "no",
        /// Likely equivalent, by the values' own format or the provider knowledge base.
        ProbablyNot = "probably-not",
        /// A value is unknown or sensitive, or nothing shows whether the difference matters.
        Unknown = "unknown",
        /// Something else is asked for than before.
        Yes = "yes",
    }
}

/// How many differences of each class a resource has. Of one that is created or deleted, each property counts as real.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct Counts {
    /// Findings that really differ.
    pub real: u32,
    /// Findings whose two sides are the same value, by a rule or without one.
    pub spurious: u32,
    /// Findings with a value that is known only after the apply.
    pub unknown: u32,
    /// Findings with a value that cannot be seen.
    pub masked: u32,
    /// Differences that a scope rule, an option or an override leaves out.
    pub ignored: u32,
    /// Top-level keys of the state that the program does not set.
    pub unmanaged: u32,
    /// Values that are the same on both sides; a list or map that is the same as a whole counts once.
    pub unchanged: u32,
    /// Values that are the same and written in another way: `42` and `42.0`, `"A"` and `"\u0041"`.
    pub spelling: u32,
}

impl Counts {
    /// Counts one difference.
    pub fn add_one(&mut self, classification: Classification) {
        *match classification {
            Classification::Computed | Classification::Ignored(_) => &mut self.ignored,
            Classification::Unmanaged => &mut self.unmanaged,
            Classification::Unchanged => &mut self.unchanged,
            Classification::Different => &mut self.real,
            Classification::Same(_) => &mut self.spurious,
            Classification::Unknown => &mut self.unknown,
            Classification::Masked => &mut self.masked,
        } += 1;
    }

    /// Adds what another part of the same resource has.
    pub fn add(&mut self, other: &Counts) {
        self.real += other.real;
        self.spurious += other.spurious;
        self.unknown += other.unknown;
        self.masked += other.masked;
        self.ignored += other.ignored;
        self.unmanaged += other.unmanaged;
        self.unchanged += other.unchanged;
        self.spelling += other.spelling;
    }

    /// Whether nothing differs, and nothing may.
    pub fn is_empty(&self) -> bool {
        [self.real, self.spurious, self.unknown, self.masked, self.ignored, self.unmanaged]
            .iter()
            .all(|count| *count == 0)
    }
}

/// One path at which the two sides differ or cannot be compared.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
#[serde(rename_all = "camelCase")]
pub struct Finding {
    /// Unique in the report; details are read by it.
    pub id: u32,
    /// The property path: `containers[name="web"].image` names an element by its key where a rule says that it has one.
    pub path: String,
    /// The same path step by step: `["containers", { name: "web" }, "image"]`.
    pub steps: Vec<PathStep>,
    /// Whether the value is added, deleted or updated.
    pub kind: ChangeKind,
    pub old: Option<ShownValue>,
    pub new: Option<ShownValue>,
    /// What the service has now, in a three-way comparison.
    pub remote: Option<ShownValue>,
    /// Who changed it, in a three-way comparison.
    pub side: ChangedBy,
    /// Whether it is a real difference, a spurious one, or open.
    pub class: Classification,
    /// Why it differs.
    pub cause: Cause,
    /// Whether this is a real change. A suggested rule without evidence makes it "unknown".
    pub really_changes: ReallyChanges,
    /// Why the values are likely equivalent, or why a difference that resembles noise matters.
    pub evidence: Option<Evidence>,
    /// What is done about it, in a three-way comparison.
    pub action: Option<FieldAction>,
    /// Why, in a three-way comparison.
    pub reason: Option<String>,
    /// Whether it forces the replacement.
    pub forces_replace: bool,
    /// Whether the value is unknown only because something else changes the resource: then it is no cause of the change.
    pub consequence: bool,
    /// Why it does not count, if it does not.
    pub settled_by: Option<Settlement>,
    /// The format of the text that the path leads into: JSON in a string, say.
    pub embedded: Option<Embedded>,
    /// One sentence for a person.
    pub message: String,
    /// The `id` of the group that explains it.
    pub group: Option<u32>,
    /// The weakest rule that would settle it, or its group.
    pub suggestion: Option<Suggestion>,
}

/// A list or map in which many findings are one difference: elements that stand in another order, say.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
#[serde(rename_all = "camelCase")]
pub struct Group {
    /// Unique among the groups of the resource.
    pub id: u32,
    /// The property path of the list or map.
    pub path: String,
    /// Why it differs.
    pub cause: Cause,
    /// Whether this is a real change. A suggested rule without evidence makes it "unknown".
    pub really_changes: ReallyChanges,
    /// Why the values are likely equivalent, or why a difference that resembles noise matters.
    pub evidence: Option<Evidence>,
    /// The whole old list or map; null if either side exceeds 2,000 bytes.
    pub old: Option<ShownValue>,
    /// The whole new list or map, with the same limit.
    pub new: Option<ShownValue>,
    /// One sentence for a person.
    pub message: String,
    /// The ids of its findings, of more than a hundred the first.
    pub findings: Vec<u32>,
    /// How many differences it stands for.
    pub total: u32,
    /// Whether one of its findings forces the replacement.
    pub forces_replace: bool,
    /// The element that moved, if only one did.
    pub moved: Option<MovedElement>,
    /// Members that identify the elements of the list, the best choice first; the suggested rule uses the first.
    pub keys: Vec<Vec<String>>,
    /// The weakest rule that would settle it.
    pub suggestion: Option<Suggestion>,
}

words! { (test)
    /// Who changed a value, in a three-way comparison; `local` in any other.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum ChangedBy {
        /// The program changed it.
        Local = "local",
        /// The service changed it.
        Remote = "remote",
        /// Both did.
        Both = "both",
    }
}

/// What a difference is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(test, derive(TS))]
#[cfg_attr(test, ts(type = "\"real\" | \"spurious\" | \"unknown\" | \"masked\" | \"ignored\""))]
pub enum Classification {
    /// The same value on both sides, and what says so.
    Same(SettledBy),
    /// Two different values.
    Different,
    /// A side is known only after the apply, or cannot be compared.
    Unknown,
    /// A side cannot be seen.
    Masked,
    /// A difference that a scope rule, an option or an override leaves out.
    Ignored(SettledBy),
    /// No finding: the service sets it, and the program does not, or Pulumi keeps it for itself.
    Computed,
    /// No finding: the state has it, and the program does not manage it.
    Unmanaged,
    /// No finding: it cannot be seen, and the plan, which names what changes, does not name it.
    Unchanged,
}

impl Classification {
    /// Whether it may change the resource.
    #[inline]
    pub fn has_effect(self) -> bool {
        matches!(self, Classification::Different | Classification::Unknown | Classification::Masked)
    }

    /// Whether it is listed, and not only counted.
    pub fn is_finding(self) -> bool {
        !matches!(self, Classification::Computed | Classification::Unmanaged | Classification::Unchanged)
    }

    /// Whether something says that it is one value.
    pub fn is_same(self) -> bool {
        matches!(self, Classification::Same(_))
    }

    /// What settled it.
    pub fn settled_by(self) -> Option<SettledBy> {
        match self {
            Classification::Same(by) | Classification::Ignored(by) => Some(by),
            _ => None,
        }
    }

    /// The word for it in a report.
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

/// Of two values without any rule.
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

words! { (test)
    /// Why two sides differ.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Cause {
        /// One value in two types: `"3"` and `3`.
        Type = "type",
        /// Null against a missing key.
        NullMissing = "null-missing",
        /// Two values without content: null, an empty text, an empty list or object.
        Empty = "empty",
        /// A default against a missing value.
        Default = "default",
        /// The service filled it in.
        BackendFilled = "backend-filled",
        /// The service never returns it.
        WriteOnly = "write-only",
        /// The same members in another order.
        Order = "order",
        /// The same keyed elements in another order.
        KeyedOrder = "keyed-order",
        /// Letter case.
        Case = "case",
        /// Spaces and other blanks.
        Whitespace = "whitespace",
        /// Line ends.
        LineEnd = "line-end",
        /// A slash or dot at the end.
        EndMark = "end-mark",
        /// The layout of an embedded document.
        Layout = "layout",
        /// Real differences among spurious ones in one document or list.
        RealInNoise = "real-in-noise",
        /// A value against a list of it.
        OneOrMany = "one-or-many",
        /// One quantity in two units.
        Quantity = "quantity",
        /// One address in two notations.
        Network = "network",
        /// Two names of one thing.
        Identity = "identity",
        /// One content in two encodings.
        Encoding = "encoding",
        /// One text in two Unicode forms.
        Unicode = "unicode",
        /// An object against its id.
        Reference = "reference",
        /// A record of the tool's own, as the code of a dynamic provider.
        Bookkeeping = "bookkeeping",
        /// A property that no rule for the type names.
        Undeclared = "undeclared",
        /// A property that the state lacks: new in the program, or in a newer version of the provider.
        SchemaAdded = "schema-added",
        /// Only the secret mark differs.
        SecretMark = "secret-mark",
        /// A value that cannot be seen.
        Masked = "masked",
        /// A value known only after the apply.
        Unknown = "unknown",
        /// The content of a file or archive.
        Asset = "asset",
        /// Two decimals that round to one floating-point number.
        Precision = "precision",
        /// The provider does not keep to its contract: it never returns the value, say.
        Contract = "contract",
        /// It really changes.
        Real = "real",
    }
}

/// The basis for a finding's `reallyChanges`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct Evidence {
    /// One sentence. It never quotes the input.
    pub reason: String,
    /// The URL that the provider knowledge base cites; null if the values identify their own format.
    pub source: Option<String>,
}

/// Why a finding does not count.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct Settlement {
    pub kind: SettledBy,
    /// The rule as `PATTERN: WORDS`, or a sentence.
    pub text: String,
}

words! { (test)
    /// What says that a finding does not count.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum SettledBy {
        /// An equality word.
        Rule = "rule",
        /// The comparison itself, without any rule.
        BuiltIn = "built-in",
        /// A scope word.
        Scope = "scope",
        /// An option of the call.
        Option = "option",
    }
}

/// Where a list element stood and stands.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
#[serde(rename_all = "camelCase")]
pub struct MovedElement {
    /// The old path.
    pub from: String,
    /// The new path.
    pub to: String,
    /// The members that identify it.
    pub matched_by: Vec<String>,
}
