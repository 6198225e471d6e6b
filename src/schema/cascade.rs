//! Why a resource changes, and which other resources it affects.

use super::finding::ChangedBy;
use super::outcome::Action;
use json_diff::words;
use serde::Serialize;
#[cfg(test)]
use ts_rs::TS;

/// Why something happens to a resource: a property that changes, or an event.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct Because {
    /// The path of the property; null for an event.
    pub path: Option<String>,
    pub event: Option<Event>,
    /// The resource at the root, where it is another one: the value is taken from it. With `other-name`, a property.
    pub of: Option<String>,
    /// Who changed it: the program, somebody outside, or both.
    pub by: ChangedBy,
}

words! { (test)
    /// Why something happens to a resource, where that is no property.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Event {
        /// It is new in the program.
        New = "new",
        /// It is recorded and was not found: somebody deleted it outside, or the provider looks elsewhere.
        Gone = "gone",
        /// It is no longer in the program.
        Removed = "removed",
        /// It is in the program and was given `count` or `for_each`, or lost them.
        Repetition = "repetition",
        /// It is left over from an earlier replacement.
        Deposed = "deposed",
        /// `count` has no such index any more.
        CountIndex = "count-index",
        /// `for_each` has no such key any more.
        EachKey = "each-key",
        /// All of it is to be destroyed.
        Destroy = "destroy",
        /// It is marked as tainted: it was not created completely, or somebody said so.
        Taint = "taint",
        /// The replacement was asked for.
        Request = "request",
        /// Something that `replace_triggered_by` names changed.
        Trigger = "trigger",
        /// Only which of its values are secret changes.
        Sensitivity = "sensitivity",
        /// Its provider changes.
        Provider = "provider",
        /// Another resource is replaced or deleted, and it goes with that.
        Dependency = "dependency",
        /// Its last creation or update did not end well.
        Incomplete = "incomplete",
        /// Only its address changes.
        Moved = "moved",
        /// It is likely the same object under another address, and nothing says so: one goes and the other comes.
        Renamed = "renamed",
        /// Another resource sets the same thing.
        Rival = "rival",
        /// A function gives another value at each run, as `timestamp()` does.
        EachRun = "each-run",
        /// The service has what the property is set to under the name of another one.
        OtherName = "other-name",
        /// The program has set the property before, and the provider did not return it.
        Unreturned = "unreturned",
        /// A data source is read only during the apply, since something changes that it depends on.
        ReadLate = "read-late",
        /// Items of its list moved up or down: it gets what another one had.
        Shifted = "shifted",
    }
}

/// The resources that change because of another one.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
#[serde(rename_all = "camelCase")]
pub struct Affects {
    /// How many there are.
    pub total: u32,
    /// There are more than that: a plan has so many dependencies that they were not all followed.
    pub has_more: bool,
    /// The first of those that are at most 8 links away, strongest action first and nearest first. Together they have at most 300 links.
    pub listed: Vec<Affected>,
}

/// A resource that changes because of another one.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct Affected {
    pub address: String,
    /// What happens to it.
    pub action: Action,
    /// The links that lead to it, at most the last 8.
    pub via: Vec<Link>,
}

/// One link of a cascade.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct Link {
    /// The address of the resource that is used.
    pub from: String,
    /// The property that uses it, if known.
    pub property: Option<String>,
    pub kind: LinkKind,
}

words! { (test)
    /// What ties one resource to another.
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
    /// The property of it that forces the replacement, if known.
    pub property: Option<String>,
}
