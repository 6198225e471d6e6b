//! Why a resource changes, and which other resources it affects.

use super::finding::ChangedBy;
use json_diff::words;
use resource_diff::kinds::Action;
use serde::Serialize;
#[cfg(test)]
use ts_rs::TS;

/// The cause of a resource's action: a changed property or an event.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
#[serde(rename_all = "camelCase")]
pub struct Because {
    /// The property path; null for an event.
    pub path: Option<String>,
    pub event: Option<Event>,
    /// The root resource that supplies the value, if it is another resource. For `other-name`, a property.
    pub of: Option<String>,
    /// Whether the change came from the configuration, from drift, or from both.
    pub by: ChangedBy,
    /// Present if the property changes, but the input does not say whether it forces the replacement.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(test, ts(as = "Option<bool>", optional))]
    pub probable: bool,
    /// Present if a dynamic provider compares the property with its state, and nothing shows an edit of it. On a
    /// `request`, the provider may instead have compared the state's `id`.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(test, ts(as = "Option<bool>", optional))]
    pub from_state: bool,
}

words! { (test)
    /// A cause of an action other than a changed property.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Event {
        /// The resource was added to the configuration.
        New = "new",
        /// The resource is in state but was not found: it was deleted externally, or the provider is looking in another location.
        Gone = "gone",
        /// The resource was removed from the configuration.
        Removed = "removed",
        /// `count` or `for_each` was added to or removed from the resource.
        Repetition = "repetition",
        /// The object is left over from an earlier replacement.
        Deposed = "deposed",
        /// The condition that enables the resource changes.
        Condition = "condition",
        /// The resource's type changes.
        TypeChange = "type-change",
        /// The index is no longer within `count`.
        CountIndex = "count-index",
        /// The key is no longer in `for_each`.
        EachKey = "each-key",
        /// `lifecycle.enabled` is false.
        Disabled = "disabled",
        /// The provider supplies a value that the configuration does not set.
        ProviderValue = "provider-value",
        /// The provider reports a change although no input differs.
        NoInputChange = "no-input-change",
        /// The plan destroys everything.
        Destroy = "destroy",
        /// The resource is tainted, by a failed creation or manually.
        Taint = "taint",
        /// The replacement was explicitly requested.
        Request = "request",
        /// A reference in `replace_triggered_by` changed.
        Trigger = "trigger",
        /// The sensitivity of values changes. With a path, the input shows that no value does.
        Sensitivity = "sensitivity",
        /// The resource's provider changes.
        Provider = "provider",
        /// The `import` option adopts an existing object in place of the one in the state.
        Import = "import",
        /// The action follows from the replacement or deletion of another resource.
        Dependency = "dependency",
        /// The last create or update failed.
        Incomplete = "incomplete",
        /// An earlier update deleted the object, and failed to create its replacement.
        AlreadyDeleted = "already-deleted",
        /// Only the address changes.
        Moved = "moved",
        /// A likely undeclared rename: the object is deleted at one address and created at another.
        Renamed = "renamed",
        /// Another resource manages the same setting.
        Rival = "rival",
        /// A function such as `timestamp()` returns a different value on each run.
        EachRun = "each-run",
/// The template reads a value that the cloud updates, such as the latest machine image.
LatestValue = "latest-value",
        /// The cloud API reports the configured value under another property name.
        OtherName = "other-name",
        /// The property was configured before, but the provider did not return it.
        Unreturned = "unreturned",
        /// The property changes, but the text hides the values or prints them alike.
        ValueHidden = "value-hidden",
        /// Only the whitespace of an embedded document or a multi-line string changes, and the tool does not
        /// show it.
        Reformatted = "reformatted",
        /// Reading a data source is deferred until apply because one of its dependencies changes.
        ReadLate = "read-late",
        /// List indexes shifted, so the instance receives another instance's values.
        Shifted = "shifted",
    }
}

/// The resources that change because of another one.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
#[serde(rename_all = "camelCase")]
pub struct Affects {
    /// The number of affected resources.
    pub total: u32,
    /// Whether `total` is a lower bound, because the plan has too many dependencies to follow.
    pub has_more: bool,
    /// The first resources within 8 links, ordered by strongest action and then distance. Limited to 300 links in total.
    pub listed: Vec<Affected>,
}

/// A resource that changes because of another one.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct Affected {
    pub address: String,
    /// The action on the resource.
    pub action: Action,
    /// The dependency chain to the resource, limited to the last 8 links.
    pub via: Vec<Link>,
}

/// One link of a cascade.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct Link {
    /// The address of the dependency.
    pub from: String,
    /// The property that references the dependency, if known.
    pub property: Option<String>,
    pub kind: LinkKind,
}

words! { (test)
    /// The kind of dependency between two resources.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
    pub enum LinkKind {
        /// A property that uses an output.
        Property = "property",
        /// A declared dependency.
        Dependency = "dependency",
        /// A provider.
        Provider = "provider",
        /// A reference in the configuration.
        Reference = "reference",
        /// A replacement trigger.
        Trigger = "trigger",
    }
}

/// The resource and property at the root of a cascade.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct CausedBy {
    pub address: String,
    /// The property that forces the root's replacement, if known.
    pub property: Option<String>,
}

/// Keys for grouping the changes of a plan. They are valid only within one report, and are not stored.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct GroupingKeys {
    /// Equal for changes to the same attributes, with the same assessments.
    pub shape: String,
    /// Equal only if the old and new values, their masking and the paths of folded attributes are equal too.
    pub edit: String,
    /// One for each known value that differs.
    pub values: Vec<ValueSketch>,
}

/// Enough of a difference to compare it with those of other resources, without building its finding.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct ValueSketch {
    pub path: String,
    /// Equal if both displayed values are.
    pub key: String,
    /// The start of the new value, or else of the old one. Empty if it is redacted.
    pub text: String,
}

/// The resource that takes a destroyed one's place, or whose place a created one takes. No move would keep the object.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct Counterpart {
    /// For a revision that keeps its address, that address.
    pub address: String,
    pub relation: CounterpartRelation,
    /// For a revision or an upload, what happens to the old object.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub fate: Option<OldObjectFate>,
}

words! { (test)
    /// The fate of the old object in a routine replacement.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum OldObjectFate {
        /// It no longer exists.
        Deleted = "deleted",
        /// It becomes inactive. What runs it keeps running.
        Deregistered = "deregistered",
        /// It is retained.
        Kept = "kept",
    }
}

words! { (test)
    /// Why two resources are compared.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum CounterpartRelation {
        /// Replacing the resource is the routine way to publish a change, as of a task definition.
        Revision = "revision",
        /// An object is uploaded again, under a key with another hash.
        Upload = "upload",
        /// The two have one type and similar values. That does not show that they are the same object.
        Swap = "swap",
    }
}
