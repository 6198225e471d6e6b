//! Fixes for a planned change.

use super::suggestion::Grade;
use json_diff::words;
use serde::Serialize;
#[cfg(test)]
use ts_rs::TS;

words! { (test)
    /// What a step does about a change.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum FixKind {
        /// Says that an object that goes and one that comes are the same.
        Move = "move",
        /// Gives the items of a list their own places in the state again.
        Renumber = "renumber",
        /// Forgets an object under its old type, and imports it under the new one.
        Adopt = "adopt",
        /// Writes properties as they are recorded.
        Keep = "keep",
        /// Lets a property change in place, by a switch of the resource.
        InPlace = "in-place",
        /// Lets a data source be read before the plan is made.
        ReadEarly = "read-early",
        /// Writes a property under the name that the service has for it.
        Rename = "rename",
        /// Lets a provider return what it was given.
        Return = "return",
        /// Leaves a property to the other resource that sets it.
        Yield = "yield",
        /// Ignores properties from now on.
        Ignore = "ignore",
        /// Takes the mark off an object that is to be replaced.
        Untaint = "untaint",
        /// Plans again without the option that asks for it.
        PlanAgain = "plan-again",
        /// Names less in what triggers a replacement.
        Trigger = "trigger",
        /// Lets an object live on that is no longer in the program.
        Forget = "forget",
        /// The same for one instance of a resource.
        ForgetInstance = "forget-instance",
        /// Lets an earlier replacement finish.
        Finish = "finish",
        /// Refuses every plan that destroys it.
        Protect = "protect",
    }
}

/// A step that a reader can take about a change.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
#[cfg_attr(test, ts(rename = "FixFields"))]
pub struct Fix {
    pub kind: FixKind,
    /// The resource that it is about: of a cascade, the root.
    pub address: String,
    pub r#type: String,
    /// Its name in the program.
    pub name: String,
    /// The modules around it, or the types of its parents; empty for none.
    pub module: String,
    /// Another resource that it names, or what gives a property its value.
    pub other: Option<String>,
    /// How sure it is that it fits; "certain" but for objects that are only likely the same.
    pub grade: Grade,
    /// The properties that it is about.
    pub properties: Vec<FixedProperty>,
    /// The addresses that it changes, in this order. Of a list with more than 100 items none are listed.
    pub moves: Vec<AddressMove>,
}

/// A property that a step is about.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct FixedProperty {
    /// The blocks around it in the configuration, the outermost first.
    pub blocks: Vec<String>,
    pub name: String,
    /// What is recorded, as JSON; null where that is not known, or secret.
    pub recorded: Option<String>,
}

/// An object that is to have another address.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct AddressMove {
    pub from: String,
    pub to: String,
}
