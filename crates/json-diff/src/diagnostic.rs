//! Input problems, each with a code, a message and a location.
//!
//! Every stage reports problems in this form. Messages never quote document values, which may be sensitive.

use crate::kinds::Severity;

/// A byte range in UTF-8 source text.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Span {
    pub start: u32,
    /// The exclusive end.
    pub end: u32,
}

/// A problem with an input. Messages never quote values, which may be sensitive.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Problem {
    pub code: Code,
    /// A one-sentence description.
    pub message: String,
    /// The byte range in the decoded input.
    pub span: Option<Span>,
    /// Additional details and hints.
    pub notes: Vec<String>,
    /// The subjects of the diagnostic. A boxed slice keeps errors small.
    pub subjects: Box<[Subjects]>,
}

/// A list of names that reports count instead of printing them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Subjects {
    /// For example "Nested stacks".
    pub label: &'static str,
    pub names: Vec<String>,
}

impl Problem {
    pub fn new(code: Code, message: impl Into<String>, span: impl Into<Option<Span>>) -> Self {
        Problem::with(code, message.into(), span.into())
    }

    fn with(code: Code, message: String, span: Option<Span>) -> Self {
        Problem { code, message, span, notes: Vec::new(), subjects: Box::default() }
    }

    /// The code and start offset, which are equal for two reports of one syntax error.
    pub fn identity(&self) -> (&'static str, Option<u32>) {
        (self.code.as_str(), self.span.map(|span| span.start))
    }

    /// Appends a list of what it applies to, unless that is empty.
    #[must_use]
    pub fn with_subjects(mut self, label: &'static str, names: Vec<String>) -> Self {
        if !names.is_empty() {
            self.subjects = self.subjects.into_iter().chain([Subjects { label, names }]).collect();
        }
        self
    }

    /// Appends a note.
    #[must_use]
    pub fn with_note(mut self, note: impl Into<String>) -> Self {
        self.notes.push(note.into());
        self
    }
}

macro_rules! codes {
    ($( $(#[$doc:meta])+ $variant:ident $text:literal $severity:ident; )+) => {
        /// Every problem that whyreplace can report.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum Code { $( $(#[$doc])+ $variant, )+ }

        impl Code {
            /// All codes, in declaration order.
            pub const ALL: &[Code] = &[$( Code::$variant, )+];

            /// Returns the name used in reports.
            pub fn as_str(self) -> &'static str {
                match self { $( Code::$variant => $text, )+ }
            }

            /// Returns the severity.
            pub fn severity(self) -> Severity {
                match self { $( Code::$variant => Severity::$severity, )+ }
            }
        }
    };
}

codes! {
    /// The input is empty.
    Empty "empty" Error;
    /// The input exceeds the size limit.
    TooLarge "too-large" Error;
    /// The input exceeds the nesting limit.
    TooDeep "too-deep" Error;
    /// The document does not fit in memory.
    OutOfMemory "out-of-memory" Error;
    /// The bytes are neither UTF-8 nor UTF-16 with a byte order mark.
    Encoding "encoding" Error;
    /// An unexpected token.
    Unexpected "unexpected" Error;
    /// The input ends inside a value.
    UnexpectedEnd "unexpected-end" Error;
    /// A trailing comma.
    TrailingComma "trailing-comma" Error;
    /// Text after the value.
    TrailingText "trailing-text" Error;
    /// A comment in strict JSON.
    Comment "comment" Error;
    /// A key or string without double quotes.
    Quotes "quotes" Error;
    /// An invalid number.
    NumberSyntax "number-syntax" Error;
    /// An invalid escape sequence.
    Escape "escape" Error;
    /// An unescaped control character.
    ControlCharacter "control-character" Error;
    /// Invalid YAML, or YAML without a JSON equivalent.
    YamlSyntax "yaml-syntax" Error;
    /// An unquoted YAML value whose type depends on the parser.
    YamlAmbiguous "yaml-ambiguous" Warning;
    /// A document was read in a syntax other than JSON.
    InputSyntax "input-syntax" Note;
    /// A placeholder such as `[Object]`, which cannot be compared.
    ValueOmitted "value-omitted" Warning;
    /// The input shows only parts of two documents, as a line diff does. It can fail a gate, but not pass one.
    Excerpt "excerpt" Note;
    /// A hunk of a line diff was not read, so its changes are missing from the report.
    HunkUnread "hunk-unread" Warning;
    /// No hunk of a line diff can be read as JSON or YAML.
    DiffUnreadable "diff-unreadable" Error;
    /// Server-set fields of a Kubernetes manifest are ignored.
    ServerFields "server-fields" Note;
    /// The documents have different shapes or key spellings, and were aligned before they were compared.
    ShapesAligned "shapes-aligned" Note;
    /// Without a type, top-level keys in camel case were matched with those in snake case.
    KeysRespelled "keys-respelled" Note;
    /// Only the nested object that fits the other document is compared.
    WrapperSkipped "wrapper-skipped" Note;
    /// The documents have different shapes, and cannot be aligned.
    ShapesDiffer "shapes-differ" Warning;
    /// An unpaired surrogate escape.
    LoneSurrogate "lone-surrogate" Warning;
    /// A duplicate key. The last value is used.
    DuplicateKey "duplicate-key" Warning;
    /// An invalid property path.
    PathSyntax "path-syntax" Error;
    /// A malformed rule set.
    RuleShape "rule-shape" Error;
    /// An unknown rule keyword.
    UnknownWord "unknown-word" Error;
    /// Invalid arguments to a rule keyword.
    WordArgument "word-argument" Error;
    /// Two patterns of equal rank that disagree in one family.
    RuleConflict "rule-conflict" Error;
    /// A pattern that can never match.
    RuleNeverMatches "rule-never-matches" Error;
    /// A pattern that treats a map as a list, or a list as a map.
    RuleOtherKind "rule-other-kind" Warning;
    /// `stable` on an input property.
    StableIsInput "stable-is-input" Warning;
    /// A scalar keyword combined with a list or map keyword.
    WordForElements "word-for-elements" Warning;
    /// `delete-first` on a property that never replaces the resource.
    UniqueInVain "unique-in-vain" Warning;
    /// A path in another notation: `**.name` or `$..name` without `secret`, or `$.name` or `/name` in a rule that forces replacement.
    PathNotation "path-notation" Warning;
    /// `semver` before `version-prefix`, which then has no effect.
    WordOrder "word-order" Warning;
    /// `increase-only` or `decrease-only` on two strings that have another order as decimals than as versions.
    OrderAmbiguous "order-ambiguous" Warning;
    /// An added or removed element of a `keyed` list has a member that forces replacement, and its key has no cost.
    ElementsUndecided "elements-undecided" Warning;
    /// A cost keyword on an ignored property.
    IgnoredCost "ignored-cost" Warning;
    /// `hashed` on a property that is compared with its remote value.
    HashedIsCompared "hashed-is-compared" Warning;
    /// A rule that ignores configuration changes without giving a reason.
    RuleReason "rule-reason" Warning;
    /// A pattern that matches nothing in the input.
    RuleUnused "rule-unused" Note;
    /// An unused rule that forces replacement nearly matches a changed key, or does not fit a changed value.
    RuleMisspelled "rule-misspelled" Warning;
    /// An added `write-only` input would force replacement, unless the resource has it already.
    WriteOnlyAdded "write-only-added" Warning;
    /// A `mutable` rule does not name a changed path that provider facts mark as forcing replacement.
    MutableOverridden "mutable-overridden" Note;
    /// An object lacks the key that its `ref` rule reads.
    RefKeyMissing "ref-key-missing" Warning;
    /// A class instance may hide state behind `toJSON` or a getter. Or a value that JSON lacks was skipped,
    /// although it may count. The JavaScript encoder raises it.
    HiddenState "hidden-state" Error;
    /// No type was given, so the rule set's only type is used.
    TypeAssumed "type-assumed" Note;
    /// A type is given, but neither rules nor provider facts.
    TypeWithoutFacts "type-without-facts" Warning;
    /// The rule set has no rules for the type.
    TypeWithoutRules "type-without-rules" Warning;
    /// The rule set has no rules for the type, but has some for a similar name.
    TypeMisspelled "type-misspelled" Warning;
    /// An object has a string that tools print in place of a secret.
    LiteralMask "literal-mask" Warning;
    /// Rules for types and addresses that no resource has.
    TypeUnused "type-unused" Warning;
    /// `increase-only` or `decrease-only` on a non-numeric value.
    NotANumber "not-a-number" Warning;
    /// The configuration sets a computed property.
    ComputedIsSet "computed-is-set" Note;
    /// Two elements of a `keyed` list have the same key.
    KeyNotUnique "key-not-unique" Warning;
    /// An embedded document has a duplicate key.
    EmbeddedDuplicateKey "embedded-duplicate-key" Warning;
    /// An embedded document exceeds the alias expansion limit.
    EmbeddedTooLarge "embedded-too-large" Warning;
    /// An embedded XML document that declares entities.
    EmbeddedEntities "embedded-entities" Warning;
    /// More elements than can be matched one to one.
    TooManyToMatch "too-many-to-match" Warning;
    /// A property that is declared stable, and changed.
    StableChanged "stable-changed" Warning;
    /// A malformed `Diff` response.
    AnswerShape "answer-shape" Error;
    /// A `Diff` response for a created or deleted resource, which the engine never requests.
    AnswerUnused "answer-unused" Note;
    /// `Diff` reports no changes although values differ, so the update is skipped.
    UpdateSkipped "update-skipped" Warning;
    /// `replaces` without `changes`.
    ReplacesInVain "replaces-in-vain" Warning;
    /// The planned action is stronger than the values require.
    StatedIsMore "stated-is-more" Warning;
    /// The planned action is weaker than the values require.
    StatedIsLess "stated-is-less" Warning;
    /// `replaces` lists a property that is not an input.
    ReplacesNoInput "replaces-no-input" Warning;
    /// `replaces` lists an unchanged property.
    ReplacesUnchanged "replaces-unchanged" Warning;
    /// `deleteBeforeReplace` without a replacement.
    DeleteBeforeReplaceInVain "delete-before-replace-in-vain" Warning;
    /// An entry's live object differs from its inputs, and no update would restore them.
    DriftUnrepaired "drift-unrepaired" Note;
    /// A property in state may have been renamed.
    StateRenamed "state-renamed" Note;
    /// The state may predate a property.
    StateMissing "state-missing" Note;
    /// A property that had another type when the state was written.
    StateRetyped "state-retyped" Note;
    /// Two Terraform states are unrelated or in reverse order.
    StateHistory "state-history" Warning;
    /// An object became tainted or deposed between two Terraform states, or no longer is.
    StateStatus "state-status" Warning;
    /// Actions were inferred from two Terraform states.
    StateInferred "state-inferred" Note;
    /// Two stack exports where a single resource is expected.
    StackExports "stack-exports" Error;
    /// Two plans where a single resource is expected.
    TwoPlans "two-plans" Error;
    /// Something else where two whole files of Kubernetes manifests are expected.
    NotManifests "not-manifests" Error;
    /// A state, template or manifest list that is compared as if it were one resource.
    ManyResources "many-resources" Warning;
    /// An unrecognized plan format.
    PlanUnknown "plan-unknown" Error;
    /// A recognized format that is not a usable plan.
    PlanOther "plan-other" Error;
    /// A part of a plan that cannot be read.
    PlanEntry "plan-entry" Error;
    /// Another plan in the same input that was recognized but not read.
    PlanUnread "plan-unread" Error;
    /// The run failed or was interrupted, so changes may be missing.
    PlanIncomplete "plan-incomplete" Error;
    /// The apply of a plan failed, so only some of its changes may have been made.
    ApplyFailed "apply-failed" Error;
    /// Plan text that is partial, damaged or inconsistent with its own summary.
    PlanFragment "plan-fragment" Error;
    /// Information that plan text lacks and JSON would add.
    PlanText "plan-text" Note;
    /// The input may omit the changes that a replacement or a changed attribute causes in other resources.
    PlanDependents "plan-dependents" Note;
    /// The input cannot show which resources are deleted.
    PlanDeletions "plan-deletions" Note;
    /// Without the resource schemas, an update may be a replacement that the input does not mark.
    PlanUnchecked "plan-unchecked" Note;
    /// An entry has no action, and no rule says whether its change forces replacement. It is listed as an update.
    EntryUndecided "entry-undecided" Warning;
    /// Pulumi could not ask a provider about an update, which may therefore be a replacement.
    PreviewUnchecked "preview-unchecked" Warning;
    /// A fragment names no resource type, and only one type has its attributes.
    TypeInferred "type-inferred" Note;
    /// A warning that the tool printed with its plan.
    PlanWarning "plan-warning" Warning;
    /// Pulumi warns that a provider could not preview all resources.
    PreviewPartial "preview-partial" Note;
    /// A partial plan that requires another run.
    PlanContinued "plan-continued" Warning;
    /// The input has no summary, so it looks the same after a failed preview. It can fail a gate, but cannot pass one.
    PlanUnconfirmed "plan-unconfirmed" Warning;
    /// An unsupported plan version.
    PlanVersion "plan-version" Warning;
    /// The apply also invokes Terraform actions.
    PlanActions "plan-actions" Warning;
    /// The plan destroys an object that a second address holds too.
    SharedObject "shared-object" Warning;
    /// Text around the plan was ignored.
    PlanAround "plan-around" Note;
    /// ANSI escape codes or log timestamps were removed.
    PlanRepaired "plan-repaired" Note;
    /// A change in which no value differs.
    PlanNoDifference "plan-no-difference" Note;
    /// The input contains several plans.
    PlanSeveral "plan-several" Note;
    /// The update request would be empty.
    UpdateSendsNothing "update-sends-nothing" Warning;
    /// The tool or the service is expected to reject the change.
    DeploymentFails "deployment-fails" Warning;
    /// The change may fail, or may do more harm than its action shows.
    DeploymentRisk "deployment-risk" Warning;
    /// A prediction depends on something that the input lacks.
    PredictionLimit "prediction-limit" Note;
    /// Something outside the resources changes, such as a parameter, a mapping or another stack.
    PredictionCause "prediction-cause" Note;
    /// An unrecognized rule file format.
    RuleFileUnknown "rule-file-unknown" Error;
    /// An unknown key in a rule file.
    RuleFileKey "rule-file-key" Warning;
    /// Part of a rule file cannot be converted.
    RuleFilePart "rule-file-part" Warning;
    /// Overrides outside a three-way comparison.
    OverrideUnused "override-unused" Note;
    /// An override without a reason.
    OverrideReason "override-reason" Error;
    /// The update outputs are not an object.
    OutsShape "outs-shape" Error;
    /// An update did not return a property, which removes it from state.
    OutputLost "output-lost" Warning;
    /// An update's output differs from its input, so the next preview shows a change.
    OutputDiffers "output-differs" Warning;
    /// A Pulumi special value does not match its signature.
    MalformedValue "malformed-value" Warning;
    /// An `ignoreChanges` path cannot be fully ignored.
    ResetInPart "reset-in-part" Warning;
    /// A dynamic provider compares with outputs, and the old inputs were given.
    OldsAreOutputs "olds-are-outputs" Note;
    /// Python providers receive every number as a float.
    PythonFloat "python-float" Note;
    /// Python providers do not receive null properties.
    PythonNullDropped "python-null-dropped" Note;
    /// Part of a dynamic provider's response does not reach the engine.
    AnswerDropped "answer-dropped" Warning;
    /// A dynamic provider's code changed, but its response leaves the old code in state.
    ProviderCodeStale "provider-code-stale" Warning;
    /// A dynamic provider's code is compared with the inputs.
    ProviderCodeCompared "provider-code-compared" Note;
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_code_has_a_text_of_its_own() {
        let mut texts: Vec<&str> = Code::ALL.iter().map(|code| code.as_str()).collect();
        texts.sort_unstable();
        texts.dedup();
        assert_eq!(texts.len(), Code::ALL.len());
    }
}
