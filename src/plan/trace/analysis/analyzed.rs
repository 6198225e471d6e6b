//! The results of analyzing a resource.

use crate::plan::trace::id::ChangeId;
use crate::providers::quirks::{AttributeFact, Conflict};
use crate::resource::AssessedDifference;
use crate::schema::{ChangeKind, Classification, GroupingKeys, ReallyChanges, SecurityChange};
use json_diff::json::{Document, NodeKind};
use json_diff::path::Path;

#[derive(Default)]
pub struct SecurityReview {
    /// Those that may weaken security come first.
    pub changes: Vec<SecurityChange>,
    /// The paths of the IAM policies that are rewritten, with the same access.
    pub rewritten_policies: Vec<Path>,
    /// The safeguards that an update turns on, and the exposures that it turns off.
    pub enabled_safeguards: Vec<Path>,
}

/// Findings, `because`, `reallyChanges` and fixes are projections of this.
#[derive(Default)]
pub struct ResourceAnalysis {
    pub differences: Vec<AssessedDifference>,
    /// Most significant first.
    pub attributes: Vec<CausalAttribute>,
    pub grouping: Option<GroupingKeys>,
    pub security: SecurityReview,
    /// Whether something that is not among `attributes` may be the cause after all.
    pub has_weak_cause: bool,
}

/// How an input compares with the previous one, where a provider compares it with the state instead.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum InputChange {
    /// It differs, or the previous one is not known.
    Edited,
    /// It is the same, or was never set.
    Unchanged,
    /// Both have a mask, and are otherwise the same.
    Masked,
}

/// An attribute whose difference causes the action, with evidence from the plan.
#[expect(clippy::struct_excessive_bools, reason = "independent pieces of evidence")]
pub struct CausalAttribute {
    pub difference: AssessedDifference,
    /// The changing resources that supply the new value, nearest first.
    pub sources: Vec<ChangeId>,
    pub diagnosis: Diagnosis,
    /// The knowledge base entry behind the diagnosis.
    pub fact: Option<&'static AttributeFact>,
    pub is_security_setting: bool,
    /// Whether a value is redacted, even if the user reveals it.
    pub is_masked: bool,
    pub reverts_drift: bool,
    /// Whether the plan lists that drift. Otherwise, the only evidence is that the state differs from an unchanged input.
    pub has_listed_drift: bool,
    /// An unchanged input forces a dynamic resource's replacement, and the state's value may be its service's rewrite of it.
    pub may_be_rewritten: bool,
    /// Another resource in the plan that set the reverted value.
    pub other_owner: Option<OtherOwner>,
    /// The property under which the cloud API returns this value.
    pub other_name: Option<String>,
    pub input: InputChange,
    /// Missing only from state: the provider did not return the input.
    pub is_unreturned: bool,
    /// The value changes on every run, like `timestamp()`: it is unknown but depends on no resource.
    pub changes_each_run: bool,
    /// The value is unknown because the cloud updates the parameter that supplies it.
    pub reads_latest: bool,
    /// The diagnosis suggests that nobody edited the value, although the values alone show a real change.
    pub may_be_unedited: bool,
}

impl CausalAttribute {
    pub fn path(&self) -> &Path {
        &self.difference.path
    }

    pub fn is_spurious(&self) -> bool {
        self.difference.really_changes().is_spurious()
    }

    /// Whether neither the old inputs nor the new ones have it. A null only declares an output.
    pub fn is_only_in_state(&self, new: &Document) -> bool {
        self.input == InputChange::Unchanged
            && self.path().find(new).is_none_or(|node| new.kind(node) == NodeKind::Null)
    }

    /// Whether both sides have a value, and a normalizer equates them.
    pub fn differs_in_form(&self) -> bool {
        let AssessedDifference { class, kind, suggested, .. } = self.difference;
        let is_similar = class == Classification::Different
            && suggested.is_some()
            && self.difference.really_changes() == ReallyChanges::Unknown;
        !matches!(kind, ChangeKind::Add | ChangeKind::Delete) && (self.is_spurious() || is_similar)
    }

    pub fn is_unknown(&self) -> bool {
        self.difference.class == Classification::Unknown
    }
}

/// Why an attribute differs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Diagnosis {
    /// An ordinary edit, as far as the plan shows.
    Changed,
    /// An attribute gets its first value: it was just added, it is a new default, or it was not imported.
    Added,
    /// A value is absent from the plan: it was just removed, or the cloud API added it.
    Removed,
    /// One value leaves an attribute and appears in another.
    MovedValue,
    /// An unset attribute becomes unknown and forces replacement.
    BecomesUnknown,
    /// The values are equivalent.
    Equivalent,
    /// The values may be equivalent.
    Similar,
    /// The cloud API is known to add the value.
    ServiceAdded,
    /// A removed entry looks like one that a controller adds.
    MaybeServiceAdded,
    /// The provider is known not to read the value back.
    NotReadBack,
    /// The value drifted, and something else is known to manage it.
    Managed,
    /// Something else often manages the value, but the plan shows no drift.
    MaybeManaged,
    /// The value drifted.
    Drift,
    /// A value that is not configured appeared as drift.
    AddedOutside,
    /// A configured value drifted to empty.
    ReadsEmpty,
    /// The provider supplies a value that the configuration does not set.
    ProviderValue,
    /// The value comes from the provider's configuration, such as default tags.
    ProviderSetting,
    /// The tool reports a change, but the visible values are equal.
    NoVisibleChange,
    /// The plan marks it as changed, but has neither value, as for a write-only attribute.
    NotRecorded,
    /// The new value is known after apply.
    Unknown,
    /// A function may return a new value on every run.
    EachRun,
    /// A name differs only in a timestamp.
    Timestamp,
    /// The resource's own name differs only in a random suffix.
    GeneratedName,
}

impl Diagnosis {
    /// Whether such a change is likely to appear without an edit, or to return after an apply.
    pub fn is_recurring(self) -> bool {
        matches!(
            self,
            Self::Similar
                | Self::MaybeServiceAdded
                | Self::NotReadBack
                | Self::ProviderValue
                | Self::NoVisibleChange
                | Self::EachRun
        )
    }
}

/// A second resource that manages the same setting.
#[derive(Clone, Copy)]
pub struct OtherOwner {
    pub change: ChangeId,
    /// Whether other resources account for the whole difference.
    pub explains_all: bool,
    pub conflict: Option<&'static Conflict>,
}

/// The verdict and roots that a resource passes on to its dependents.
#[derive(Clone)]
pub struct CascadeVerdict {
    pub really_changes: ReallyChanges,
    /// The roots that reach it, sorted by address. A resource with a cause of its own is one of them.
    pub roots: Vec<ChangeId>,
}
