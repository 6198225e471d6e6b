//! Fixes for a planned change.

use super::value::PathStep;
use json_diff::path::Step;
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
        /// Keeps the old addresses of renamed resources.
        Pin = "pin",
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
        /// Uses the cloud API's name for a property.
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
        /// Replaces `count` with `for_each`, and moves each instance to its key.
        ForEach = "for-each",
        /// Restores a removed resource in the configuration.
        Restore = "restore",
        /// Enables a disabled resource.
        Enable = "enable",
        /// Explains a change that is unsafe to revert or ignore with a snippet.
        Review = "review",
        /// Changes the provider's version or settings.
        Provider = "provider",
        /// Applies the knowledge base's remedy for a known issue.
        Workaround = "workaround",
        /// Updates a dependency first, so that its outputs are known.
        Stage = "stage",
        /// Deletes the old object before creating one with the same name.
        DeleteFirst = "delete-first",
        /// Applies a change that affects only the state.
        Accept = "accept",
        /// Obtains the values or the forcing properties that the input omits.
        Inspect = "inspect",
        /// Finds the attribute that forces a replacement, which the input does not show.
        FindCause = "find-cause",
        /// Uses a provider version that may update the attribute in place.
        Upgrade = "upgrade",
        /// Makes an intended edit without the provider, or with a newer one.
        ChangeOutside = "change-outside",
        /// Preserves the data during a replacement.
        Migrate = "migrate",
    }
}

impl FixKind {
    /// Whether the fix changes the resource's own definition.
    pub fn edits_definition(self) -> bool {
        use FixKind::{Enable, Ignore, InPlace, Keep, Protect, Rename, Trigger, Yield};
        matches!(self, Keep | InPlace | Ignore | Yield | Rename | Trigger | Protect | Enable)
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

words! { (test)
    /// How a property is written in the configuration.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum PropertyForm {
        /// An attribute.
        Attribute = "attribute",
        /// An attribute that accepts any type, so that a list and a tuple differ.
        Untyped = "untyped",
        /// Nested blocks.
        Block = "block",
        /// A map entry or list element, which cannot be assigned by itself.
        Member = "member",
    }
}

/// A property that a fix applies to.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
#[serde(rename_all = "camelCase")]
pub struct FixedProperty {
    /// The enclosing configuration blocks, outermost first.
    pub blocks: Vec<String>,
    pub name: String,
    /// The value in state, as JSON; null if it is unknown or sensitive.
    pub recorded: Option<String>,
    /// The whole path, with list indexes.
    pub steps: Vec<PathStep>,
    /// The path for prose, if a selector replaces an index.
    pub label: Option<String>,
    pub form: PropertyForm,
    /// Whether the state has no value or block, so that restoring it means removing it.
    pub is_unset: bool,
    pub is_collection: bool,
    /// Whether the path has `[0]` for a block whose position the input does not state.
    pub is_index_assumed: bool,
}

impl FixedProperty {
    pub fn new(path: &[Step], form: PropertyForm, recorded: Option<String>) -> FixedProperty {
        let keys =
            path.iter().filter_map(|step| if let Step::Key(key) = step { Some(key.clone()) } else { None });
        let mut blocks: Vec<String> = keys.collect();
        let name = blocks.pop().unwrap_or_default();

        let json = recorded.as_deref().unwrap_or_default();
        let has_no_blocks = form == PropertyForm::Block && !json.is_empty() && !json.contains('{');
        let is_unset = json == "null" || has_no_blocks;
        let is_collection = json.starts_with(['[', '{']);
        let steps = path.iter().cloned().map(PathStep).collect();
        FixedProperty {
            blocks,
            name,
            recorded,
            steps,
            label: None,
            form,
            is_unset,
            is_collection,
            is_index_assumed: false,
        }
    }

    /// Whether the recorded JSON contains a text.
    pub fn records(&self, text: &str) -> bool {
        self.recorded.as_ref().is_some_and(|json| json.contains(text))
    }

    /// Creates a top-level attribute.
    pub fn named(name: &str, recorded: Option<String>) -> FixedProperty {
        FixedProperty::new(&[Step::Key(name.to_owned())], PropertyForm::Attribute, recorded)
    }
}

words! { (test)
    /// Why a move is only a candidate.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum MoveDoubt {
        /// Another pairing fits as well, or too little speaks for this one.
        Ambiguous = "ambiguous",
        /// Some values differ, and nothing else links the two.
        ValuesDiffer = "values-differ",
        /// The two are alike, but other resources of their modules differ.
        SiblingsDiffer = "siblings-differ",
        /// Only a word in their names links the two.
        SimilarName = "similar-name",
        /// Only the settings of a generated value are equal.
        Generated = "generated",
        /// A credential has another name or key, so the move may cancel its rotation.
        Rotation = "rotation",
        /// The object may be replaced at its new address too.
        MayReplace = "may-replace",
        /// The object is replaced unless its parent moves too, which is only a candidate.
        ParentInDoubt = "parent-in-doubt",
        /// The moves avoid no destruction, although they may change which object is destroyed.
        DestroysOther = "destroys-other",
        /// The input omits unchanged members of the module instances, which may differ between them.
        UnlistedMembers = "unlisted-members",
        /// The values are masked or damaged.
        MaskedValues = "masked-values",
        /// A `moved` block already applies to the object.
        AlreadyMoved = "already-moved",
        /// The state already has an object at the new address.
        TargetExists = "target-exists",
        /// The configuration still declares the old resource.
        SourceDeclared = "source-declared",
    }
}

/// A change of an object's address.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct AddressMove {
    pub from: String,
    pub to: String,
}
