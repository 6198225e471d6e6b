//! Fixes for a planned change.

use super::suggestion::Grade;
use json_diff::words;
use serde::Serialize;
#[cfg(test)]
use ts_rs::TS;

words! { (test)
    /// The kind of a fix.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum FixKind {
        /// Declares that a deleted object and a created one are the same.
        Move = "move",
        /// Moves list instances to their new indexes in state.
        Renumber = "renumber",
        /// Removes an object from state under its old type and imports it under the new one.
        Adopt = "adopt",
        /// Sets properties to their values in state.
        Keep = "keep",
        /// Enables a resource setting that allows an in-place update of the property.
        InPlace = "in-place",
        /// Allows a data source to be read at plan time.
        ReadEarly = "read-early",
        /// Uses the service's name for a property.
        Rename = "rename",
        /// Makes the provider return its inputs.
        Return = "return",
        /// Leaves a property to the other resource that manages it.
        Yield = "yield",
        /// Ignores future changes to properties.
        Ignore = "ignore",
        /// Untaints an object that is marked for replacement.
        Untaint = "untaint",
        /// Plans again without the option that requested the action.
        PlanAgain = "plan-again",
        /// Narrows the replacement trigger.
        Trigger = "trigger",
        /// Retains an object that was removed from the configuration.
        Forget = "forget",
        /// Retains one removed instance of a resource.
        ForgetInstance = "forget-instance",
        /// Completes an earlier replacement.
        Finish = "finish",
        /// Rejects any plan that destroys the resource.
        Protect = "protect",
    }
}

words! { (test)
    /// The situation in which a fix applies.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum FixWhen {
        /// The change is spurious or avoidable, and the fix removes it.
        Recommended = "recommended",
        /// The change is real or undecidable, and the fix keeps the current object.
        IfUnintended = "if-unintended",
        /// The fix makes an intended replacement safe.
        IfIntended = "if-intended",
    }
}

/// A fix that the user can apply to a planned change.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
#[cfg_attr(test, ts(rename = "FixFields"))]
pub struct Fix {
    pub kind: FixKind,
    pub when: FixWhen,
    /// The resource to fix. For a cascade, this is the root.
    pub address: String,
    pub r#type: String,
    /// The resource's name in the configuration.
    pub name: String,
    /// The enclosing modules or the parent types; empty if there are none.
    pub module: String,
    /// Another resource that the fix refers to, or the source of a property's value.
    pub other: Option<String>,
    /// Confidence that the fix applies: "certain", unless two objects are only likely to be the same.
    pub grade: Grade,
    /// The properties that the fix applies to.
    pub properties: Vec<FixedProperty>,
    /// The address changes, in the order to apply them. Empty for a list of more than 100 items.
    pub moves: Vec<AddressMove>,
}

/// A property that a fix applies to.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct FixedProperty {
    /// The enclosing configuration blocks, outermost first.
    pub blocks: Vec<String>,
    pub name: String,
    /// The value in state, as JSON; null if it is unknown or sensitive.
    pub recorded: Option<String>,
}

/// A change of an object's address.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct AddressMove {
    pub from: String,
    pub to: String,
}
