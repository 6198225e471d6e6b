//! Actions, outcomes and verdicts.

use json_diff::words;
use serde::Serialize;
#[cfg(test)]
use ts_rs::TS;

words! { (test)
    /// What happens to a resource, weakest first.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
    pub enum Action {
        /// Nothing happens.
        NoOp = "no-op",
        /// Its data is read from the service.
        Read = "read",
        /// It leaves the state and goes on to exist.
        Forget = "forget",
        /// It exists already and enters the state.
        Import = "import",
        /// It is created.
        Create = "create",
        /// It is updated in place.
        Update = "update",
        /// A new one is created and the old one deleted.
        Replace = "replace",
        /// It is deleted.
        Delete = "delete",
    }
}

words! { (test)
    /// What is done about one difference of a three-way comparison, weakest first.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, serde::Deserialize)]
    #[serde(rename_all = "kebab-case")]
    pub enum FieldAction {
        /// Nothing is done.
        Skip = "skip",
        /// A change of size only.
        Resize = "resize",
        /// An update in place.
        Update = "update",
        /// An update after which the resource has another id.
        UpdateId = "update-id",
        /// A replacement of the resource.
        Recreate = "recreate",
    }
}

words! { (test)
    /// Whether unknown or masked values leave the outcome open.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Certainty {
        /// It has happened already: what is read is no plan, but what became of one.
        Past = "past",
        /// The values that are known decide it.
        Definite = "definite",
        /// A value that is unknown or masked may decide otherwise.
        Possible = "possible",
    }
}

/// What happens to a resource by its values.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
#[serde(rename_all = "camelCase")]
pub struct Outcome {
    /// The strongest action that the values allow: what happens if every unknown and masked value has changed.
    pub action: Action,
    /// The weakest action that they allow: what happens if none of these values has changed.
    pub at_least: Action,
    /// "possible" where the two actions differ.
    pub certainty: Certainty,
    /// Names of the top-level properties that force the replacement, sorted.
    pub replaces: Vec<String>,
}

/// Nothing, for sure.
impl Default for Outcome {
    fn default() -> Outcome {
        let action = Action::NoOp;
        Outcome { action, at_least: action, certainty: Certainty::Definite, replaces: Vec::new() }
    }
}

/// What happens to a resource with the rules in force: an outcome, and all that a provider's `DiffResult` says.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
#[cfg_attr(test, ts(rename = "VerdictFields"))]
#[serde(rename_all = "camelCase")]
pub struct Verdict {
    /// The strongest action that the values allow: what happens if every unknown and masked value has changed.
    pub action: Action,
    /// The weakest action that they allow: what happens if none of these values has changed.
    pub at_least: Action,
    /// "possible" where the two actions differ.
    pub certainty: Certainty,
    /// Names of the top-level properties that force the replacement, sorted.
    pub replaces: Vec<String>,
    /// Whether anything happens.
    pub changes: bool,
    /// Whether the old resource is deleted before the new one is created.
    pub delete_before_replace: bool,
    /// Names of top-level properties whose values are known during a preview although an update is pending, sorted.
    pub stables: Vec<String>,
    /// Reasons that are no properties: `id`, `provider`, `trigger`, `taint`, `request`, `sensitivity`, `#initerror`, `replaceWith`,
    /// `deletedWith`.
    pub reasons: Vec<String>,
    /// Whether the resource has another id after the update.
    pub changes_id: bool,
}

impl From<&Verdict> for Outcome {
    fn from(verdict: &Verdict) -> Outcome {
        let Verdict { action, at_least, certainty, ref replaces, .. } = *verdict;
        Outcome { action, at_least, certainty, replaces: replaces.clone() }
    }
}

/// One entry of a detailed diff, as Pulumi's engine has it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
#[serde(rename_all = "camelCase")]
pub struct PropertyDiff {
    /// The property path, as the engine writes it.
    pub path: String,
    /// What changes, and whether that forces the replacement.
    pub kind: DiffKind,
    /// Whether the old side is the old inputs, and not the old state.
    pub input_diff: bool,
}

words! { (test)
    /// The kinds of a detailed diff (upstream: `plugin.DiffKind`).
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum DiffKind {
        /// Only the new side has it.
        Add = "add",
        /// Only the new side has it, and that forces a replacement.
        AddReplace = "add-replace",
        /// Only the old side has it.
        Delete = "delete",
        /// Only the old side has it, and that forces a replacement.
        DeleteReplace = "delete-replace",
        /// Both have it, and differ.
        Update = "update",
        /// Both have it, differ, and that forces a replacement.
        UpdateReplace = "update-replace",
    }
}

/// What a plan does to a resource: a fact that no rule changes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct Happens {
    pub action: Action,
    /// The order of the replacement, if the plan shows it.
    pub order: Option<ReplaceOrder>,
    /// "possible" where values that are not known yet may make it less.
    pub certainty: Certainty,
    /// The reasons, as the plan words them.
    pub reasons: Vec<String>,
}

/// What a plan says of a resource beside its values.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stated {
    pub action: Action,
    /// The reasons, as the plan words them.
    pub reasons: Vec<String>,
    /// The order of the replacement, if the plan shows it.
    pub order: Option<ReplaceOrder>,
}

impl Stated {
    /// An action without reasons.
    pub fn of(action: Action) -> Stated {
        Stated { action, reasons: Vec::new(), order: None }
    }

    pub fn happens(&self, certainty: Certainty) -> Happens {
        let Stated { action, reasons, order } = self.clone();
        Happens { action, order, certainty, reasons }
    }
}

words! { (test)
    /// The order of a replacement.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum ReplaceOrder {
        /// The new resource is created before the old one is deleted.
        CreateFirst = "create-first",
        /// The old resource is deleted first.
        DeleteFirst = "delete-first",
    }
}

/// What happens to a resource once suggestions are accepted. Without suggestions it is the verdict.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct SuggestedOutcomes {
    /// With all certain suggestions.
    pub certain: Outcome,
    /// With all certain and likely suggestions.
    pub likely: Outcome,
}

/// What an update would send to the service.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct UpdateBody {
    /// Property paths that it sets.
    pub set: Vec<String>,
    /// Property paths that it clears.
    pub unset: Vec<String>,
    /// Property paths that change and that it does not send.
    pub withheld: Vec<String>,
}

/// A top-level property that needs something done.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
#[cfg_attr(test, ts(rename = "ChangedPropertyFields"))]
#[serde(rename_all = "camelCase")]
pub struct ChangedProperty {
    /// Its name.
    pub property: String,
    /// Its value as JSON; null if there is none, and if it is masked.
    pub old_value: Option<String>,
    /// The same of the new side.
    pub new_value: Option<String>,
    pub action: PropertyAction,
    /// Whether the values are withheld as sensitive. If so, a missing `newValue` does not mean that the property was removed.
    pub masked: bool,
}

words! { (test)
    /// What is to be done about a property.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum PropertyAction {
        /// The resource gets it.
        Add = "add",
        /// Its value changes in place.
        Update = "update",
        /// The resource loses it.
        Delete = "delete",
        /// Its change forces the replacement of the resource.
        Replace = "replace",
    }
}
