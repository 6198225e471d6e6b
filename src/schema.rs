//! The report and the options as plain data: what crosses to JavaScript, field by field.
//!
//! Every stage speaks in these enums, so that one definition serves the core, serde and TypeScript, and `report` fills the structs. A test
//! generates `js/generated/types.ts` from this file, so these comments are what users read in their editor. All counters and offsets are `u32`. Keys
//! of a user's documents are always values here and never field names. An `Option` is `null` when absent.

pub use json_diff::kinds::{ChangeKind, Dialect, Embedded, Position, Range, Severity, ValueType};
use json_diff::path::{Literal, Path, Step};
use json_diff::pulumi_value::Equality;
use json_diff::words;
use serde::{Serialize, Serializer};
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
    #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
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

words! { (test)
    /// What the input was read as.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Format {
        /// An old and a new document.
        Pair = "pair",
        /// A list of pairs of old and new documents.
        Pairs = "pairs",
        /// `pulumi preview --json`.
        PulumiPreview = "pulumi-preview",
        /// Pulumi engine events.
        PulumiEvents = "pulumi-events",
        /// `pulumi stack export`.
        PulumiExport = "pulumi-export",
        /// A log of provider calls.
        PulumiGrpcLog = "pulumi-grpc-log",
        /// `terraform show -json` of a plan.
        TerraformPlan = "terraform-plan",
        /// `databricks bundle plan -o json`.
        DatabricksPlan = "databricks-plan",
        /// Lines that a provider printed while comparing.
        DiffLog = "diff-log",
        /// Not read; the diagnostics say why.
        Refused = "refused",
    }
}

/// What happens to each resource of the input. Findings, suggestions and diagnostics are read apart from it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
#[cfg_attr(test, ts(rename = "ReportFields"))]
#[serde(rename_all = "camelCase")]
pub struct Report {
    /// The version of these types: 1.
    pub schema: u32,
    /// What the input was read as.
    pub format: Format,
    /// Whether both documents are the same text, byte for byte.
    pub identical: bool,
    /// Counts over the resources.
    pub summary: Summary,
    /// The resources in the order of the input; of a pair of documents, one.
    pub resources: Vec<Resource>,
    /// Resources that were changed outside the tool, as a plan lists them.
    pub drift: Vec<Resource>,
    /// Outputs of the stack or the root module that change.
    pub outputs: Vec<Resource>,
}

/// The version of these types that a report says.
const VERSION: u32 = 1;

/// A report of two documents with nothing in it.
impl Default for Report {
    fn default() -> Report {
        Report {
            schema: VERSION,
            format: Format::Pair,
            identical: false,
            summary: Summary::default(),
            resources: Vec::new(),
            drift: Vec::new(),
            outputs: Vec::new(),
        }
    }
}

/// Counts over the resources of a report.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
#[serde(rename_all = "camelCase")]
pub struct Summary {
    /// How many resources the report has.
    pub resources: u32,
    /// To how many the plan does what. A list of old and new values does nothing: then all are 0.
    pub happens: ActionCounts,
    /// How many have which action by `verdict`.
    pub verdicts: ActionCounts,
    /// Replacements by the plan (where it says nothing, by `plain`) that the verdict makes an update or nothing.
    pub spurious_replaces: u32,
    /// Updates by the plan (where it says nothing, by `plain`) that the verdict makes nothing.
    pub spurious_updates: u32,
}

/// How many resources have each action.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[cfg_attr(test, derive(TS))]
#[cfg_attr(test, ts(type = "Record<Action, number>"))]
pub struct ActionCounts([u32; Action::ALL.len()]);

impl ActionCounts {
    /// The actions that occur, weakest first.
    pub fn occurring(&self) -> impl Iterator<Item = (Action, u32)> {
        Action::ALL.iter().copied().zip(self.0).filter(|(_, count)| *count > 0)
    }
}

impl FromIterator<Action> for ActionCounts {
    fn from_iter<I: IntoIterator<Item = Action>>(actions: I) -> ActionCounts {
        let mut counts = ActionCounts::default();
        for action in actions {
            counts.0[action as usize] += 1;
        }
        counts
    }
}

impl Serialize for ActionCounts {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_map(Action::ALL.iter().zip(self.0))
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

/// What happens to one resource. Its findings are read by its `id`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
#[cfg_attr(test, ts(rename = "ResourceFields"))]
#[serde(rename_all = "camelCase")]
pub struct Resource {
    /// Unique in the report, over resources, drift and outputs.
    pub id: u32,
    /// Its address or URN; empty for a pair of documents.
    pub address: String,
    /// Its type; for a pair, that of the options.
    pub r#type: String,
    /// Its address before this plan, if it is moved.
    pub previous_address: Option<String>,
    /// The key of a deposed object: an old one that is still to be deleted.
    pub deposed: Option<String>,
    /// Why the plan defers the resource.
    pub deferred: Option<String>,
    /// What the plan does to it. Of a pair, what the engine makes of the provider's response to `Diff`, if that is given.
    pub happens: Option<Happens>,
    /// The outcome without equality rules: what a provider answers that compares values as they are written.
    pub plain: Outcome,
    /// The outcome with all rules in force.
    pub verdict: Verdict,
    /// How many differences of each class it has.
    pub counts: Counts,
    /// The resource at the root of the cascade that reaches this one.
    pub caused_by: Option<CausedBy>,
    /// What an update would send to the service, if there is one.
    pub update_body: Option<UpdateBody>,
}

impl Resource {
    /// Whether it says no more than that nothing differs and nothing happens.
    pub fn is_unchanged(&self) -> bool {
        let is_nothing = |happens: &Happens| {
            happens.action == Action::NoOp && happens.order.is_none() && happens.reasons.is_empty()
        };
        self.counts == Counts { unchanged: self.counts.unchanged, ..Counts::default() }
            && self.plain.action == Action::NoOp
            && self.verdict.action == Action::NoOp
            && self.verdict.stables.is_empty()
            && self.verdict.reasons.is_empty()
            && self.happens.as_ref().is_none_or(is_nothing)
            && self.previous_address.is_none()
            && self.deposed.is_none()
            && self.deferred.is_none()
    }
}

/// A resource of which no more is known than its outcome.
impl From<Outcome> for Resource {
    fn from(plain: Outcome) -> Resource {
        Resource {
            id: 0,
            address: String::new(),
            r#type: String::new(),
            previous_address: None,
            deposed: None,
            deferred: None,
            happens: None,
            verdict: Verdict {
                action: plain.action,
                at_least: plain.at_least,
                certainty: plain.certainty,
                replaces: plain.replaces.clone(),
                changes: plain.action != Action::NoOp,
                delete_before_replace: false,
                stables: Vec::new(),
                reasons: Vec::new(),
                changes_id: false,
            },
            plain,
            counts: Counts::default(),
            caused_by: None,
            update_body: None,
        }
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
    /// What the engine asks a provider about a resource.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum ProviderMethod {
        /// What the inputs are, with the provider's defaults and names.
        Check = "check",
        /// What changes, and whether that replaces the resource.
        Diff = "diff",
        /// To create it.
        Create = "create",
        /// To update it in place.
        Update = "update",
        /// What the service has.
        Read = "read",
        /// To delete it.
        Delete = "delete",
    }

    /// How a call of a provider ended.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum CallEnd {
        /// With an answer.
        Answered = "answered",
        /// With an error; of `check`, the inputs are not valid.
        Failed = "failed",
        /// The log has no answer.
        Open = "open",
    }
}

/// One call of a resource's provider, as a log of Pulumi has it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
#[serde(rename_all = "camelCase")]
pub struct ProviderCall {
    pub method: ProviderMethod,
    pub end: CallEnd,
    /// Whether `create` or `update` was only to say what it would return.
    pub preview: bool,
    /// Whether the provider was told what there is so far. For a replacement `check` is asked a second time without that.
    pub has_old: bool,
    /// The properties that `check` refused.
    pub refused: Vec<String>,
    /// The paths of `ignoreChanges` that were sent.
    pub ignore_changes: Vec<String>,
    /// What the engine makes of the answer to `diff`; of `read`, a deletion if the service does not have it any more.
    pub happens: Option<Happens>,
    /// Where that answer and the values disagree, in a sentence each.
    pub disagreements: Vec<String>,
    /// What differs between what the provider got and what it gave; of `diff`, between what it got of old and new.
    pub changes: Vec<ValueChange>,
}

/// A value that is another one than before.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct ValueChange {
    /// The property path.
    pub path: String,
    pub kind: ChangeKind,
    pub old: Option<ShownValue>,
    pub new: Option<ShownValue>,
}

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

/// One step of a property path: a key, a position, or the members by which an element is known: `{ name: "PORT" }`.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(test, derive(TS))]
#[cfg_attr(test, ts(type = "string | number | { [member: string]: string | number | boolean | null }"))]
pub struct PathStep(pub Step);

/// The steps of a path.
pub fn steps(path: &Path) -> Vec<PathStep> {
    path.0.iter().cloned().map(PathStep).collect()
}

impl Serialize for PathStep {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match &self.0 {
            Step::Key(key) => serializer.serialize_str(key),
            Step::Index(index) => serializer.serialize_i64(*index),
            Step::Match(members) => {
                serializer.collect_map(members.iter().map(|(key, value)| (key, KeyValue(value))))
            }
            // Only patterns have such steps.
            pattern => serializer.collect_str(&Path(vec![pattern.clone()])),
        }
    }
}

/// What a member of a keyed element is; a number that JavaScript may not hold is a text.
struct KeyValue<'v>(&'v Literal);

impl Serialize for KeyValue<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        /// JavaScript holds each integer up to here.
        const SAFE: i64 = 1 << 53;
        match self.0 {
            Literal::Bare(word) if word == "null" => serializer.serialize_unit(),
            Literal::Bare(word) if word == "true" || word == "false" => {
                serializer.serialize_bool(word == "true")
            }
            Literal::Bare(word) => match word.parse() {
                Ok(number) if (-SAFE..=SAFE).contains(&number) => serializer.serialize_i64(number),
                _ => serializer.serialize_str(word),
            },
            Literal::Text(text) => serializer.serialize_str(text),
        }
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

/// The expensive views of a finding, made when they are asked for. Of masked values there are none.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
#[serde(rename_all = "camelCase")]
pub struct FindingDetail {
    /// Both values as the words that settle it see them.
    pub canonical: Option<CanonicalValues>,
    /// The old and the new text as one sequence of parts.
    pub text: Option<Vec<TextPart>>,
    /// What differs inside it: in the document that a text holds or, for a list of a group, once its elements are matched.
    pub inner: Vec<Finding>,
    /// Which elements of the list belong together; for a part of a group, those of the group's list.
    pub alignment: Option<Vec<AlignedElements>>,
}

/// Two values in canonical form, as JSON; null for none.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct CanonicalValues {
    /// The old one.
    pub old: Option<String>,
    /// The new one.
    pub new: Option<String>,
}

/// A part of an old or new text, or of both.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct TextPart {
    /// Which of the texts has it.
    pub op: TextOp,
    pub text: String,
}

words! { (test)
    /// Which of two texts has a part.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum TextOp {
        /// Both.
        Same = "same",
        /// Only the old one.
        Delete = "delete",
        /// Only the new one.
        Insert = "insert",
    }
}

/// Elements of two lists that belong together, or one that belongs to none.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
#[serde(rename_all = "camelCase")]
pub struct AlignedElements {
    /// The position in the old list.
    pub old: Option<u32>,
    /// The position in the new list.
    pub new: Option<u32>,
    /// The members that identify the two; none if whole values were compared.
    pub matched_by: Vec<String>,
}

/// The weakest rule that would settle a finding or group.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
#[serde(rename_all = "camelCase")]
pub struct Suggestion {
    /// How sure it is that nothing real is hidden.
    pub grade: Grade,
    /// The path pattern that the rule is for.
    pub path: String,
    /// The words of the rule.
    pub rule: Vec<String>,
    /// The fact under which the rule is right, for the user to confirm; null if it is always right.
    pub same_if: Option<String>,
    /// Further rules for what is inside, which are part of the suggestion.
    pub inside: Vec<InnerRule>,
    /// How many findings still differ with it.
    pub left: u32,
    /// What happens to the resource with this suggestion and all before it accepted; null if finding out would take too long.
    pub outcome: Option<Outcome>,
}

/// A rule for something inside what a suggestion is about.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
#[serde(rename_all = "camelCase")]
pub struct InnerRule {
    /// The path pattern that the rule is for.
    pub path: String,
    /// The words of the rule.
    pub rule: Vec<String>,
    /// The fact under which the rule is right, for the user to confirm; null if it is always right.
    pub same_if: Option<String>,
}

words! { (test)
    /// How sure a suggestion is.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
    pub enum Grade {
        /// The rule never hides a real change.
        Certain = "certain",
        /// The rule is right if the service reads the value as `sameIf` says.
        Likely = "likely",
        /// Only the user can know: the values do not tell.
        Ask = "ask",
    }
}

words! { (test)
    /// Which keys to list that are counted and are no findings.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum UnlistedKind {
        /// The same on both sides, in whatever spelling.
        Unchanged = "unchanged",
        /// Of the state, and not of the program.
        Unmanaged = "unmanaged",
        /// Left out of the comparison.
        Ignored = "ignored",
    }
}

/// Some of the keys that are counted and are no findings.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct UnlistedKeys {
    /// How many there are.
    pub total: u32,
    /// The keys from the requested number on, at most 500.
    pub keys: Vec<UnlistedKey>,
}

/// A key that is counted and is no finding. Its values are not shown.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct UnlistedKey {
    pub path: String,
    /// The type of the old value.
    pub old: Option<ValueType>,
    /// The type of the new value.
    pub new: Option<ValueType>,
}

/// A value as it is shown.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct ShownValue {
    /// Its type; for a secret, the type of the value inside if that is known.
    pub r#type: ValueType,
    /// The value as it is written in the input; null if it is masked.
    pub text: Option<String>,
    /// Why it is masked, if it is. Masking by name hides the value here and does not change how it is compared.
    pub masked: Option<MaskReason>,
    /// Where it stands in the input.
    pub range: Option<Range>,
}

words! { (test)
    /// Why a value is masked.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum MaskReason {
        /// The input marks it as secret.
        Declared = "declared",
        /// Its name is that of a secret, as `password` is.
        Guessed = "guessed",
    }
}

/// What a text is, found out without reading all of it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct DetectedFormat {
    /// The format; `refused` if it is none that can be read.
    pub format: Format,
    pub confidence: Confidence,
    /// If it cannot be read: what it is, and what to run instead. Empty otherwise.
    pub hint: String,
}

words! { (test)
    /// How sure it is what a text is.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Confidence {
        /// It has the members that only this format has.
        Certain = "certain",
        /// It looks like it.
        Likely = "likely",
        /// It is nothing that is known.
        None = "none",
    }
}

/// A problem or remark about an input.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct Diagnostic {
    /// A stable name for this kind of problem.
    pub code: &'static str,
    pub severity: Severity,
    /// One sentence; it never quotes a value.
    pub message: String,
    /// The input that it is about.
    pub document: Input,
    /// Where in that input, if it is about a place.
    pub range: Option<Range>,
    /// Further sentences.
    pub notes: Vec<String>,
}

words! { (test)
    /// An input of a call.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Input {
        /// The old document.
        Old = "old",
        /// The new document.
        New = "new",
        /// What the service reports.
        Remote = "remote",
        /// A plan.
        Plan = "plan",
        /// The rule set.
        Rules = "rules",
        /// What a provider answered to `Diff`.
        ProviderDiff = "provider-diff",
        /// What an update returned.
        UpdateOutputs = "update-outputs",
    }
}

/// One word of the rule language.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
#[serde(rename_all = "camelCase")]
pub struct WordDescription {
    /// The word as it is written in a rule.
    pub name: &'static str,
    pub family: Family,
    /// How an equality word compares; null for other words.
    pub kind: Option<EqualityKind>,
    /// What may stand in brackets after it; empty where nothing may.
    pub arguments: String,
    /// Whether it can be written without brackets.
    pub stands_alone: bool,
    /// What the word says, in one sentence.
    pub meaning: &'static str,
    /// When it is safe, in one sentence.
    pub safe: &'static str,
    /// When it would hide a real change, in one sentence.
    pub unsafe_when: &'static str,
    /// Whose definition it is; empty where it is our own.
    pub source: &'static str,
    /// The word as it is written in the examples.
    pub written: &'static str,
    /// Two values that it calls equal, as JSON; an empty text is a missing value.
    pub equal: Option<(&'static str, &'static str)>,
    /// Two values that it does not call equal.
    pub different: Option<(&'static str, &'static str)>,
}

words! { (test)
    /// The families of words; for each the most specific pattern is found separately.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Family {
        /// What a real difference costs: an update or a replacement.
        Cost = "cost",
        /// What is compared at all.
        Scope = "scope",
        /// Marks of a property.
        Flag = "flag",
        /// What counts as the same value.
        Equality = "equality",
    }
}

words! { (test)
    /// The two kinds of equality.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum EqualityKind {
        /// Maps a value to its canonical form.
        Canonical = "canonical",
        /// Answers whether two values are the same.
        Relation = "relation",
    }
}

/// Which rules decide about a difference of three sides, and in which order: those of Databricks' command line.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[cfg_attr(test, derive(TS))]
#[cfg_attr(test, ts(rename_all = "kebab-case"))]
pub enum ThreeWayPolicy {
    /// The current ones: what the service never returns is no drift, and a map with nothing but defaults is none either.
    #[default]
    Latest,
    /// Those before that.
    Earlier,
}

/// The user's own decision about the differences at a path, for where no rule says it.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(test, derive(TS))]
pub struct Override {
    /// The property path; it covers what lies below.
    pub path: String,
    /// What is to be done.
    pub action: FieldAction,
    /// Why; an override without a reason is not used.
    pub reason: String,
}

/// What `old` is.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[cfg_attr(test, derive(TS))]
#[cfg_attr(test, ts(rename_all = "kebab-case"))]
pub enum OldIs {
    /// The inputs of the last run.
    #[default]
    Inputs,
    /// What create, update or read returned.
    State,
}

/// Options of a comparison. Documents and rules are texts beside them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Options {
    /// The resource type, which selects the rules.
    pub r#type: Option<String>,
    /// What `old` is.
    pub old_is: OldIs,
    /// Which values are equal without any rule.
    pub dialect: Dialect,
    /// Property paths, as Pulumi writes them, at which the new value is reset to the old one before anything is compared.
    pub ignore_changes: Vec<String>,
    /// Property paths, as Pulumi writes them, whose changes replace the resource.
    pub replace_on_changes: Vec<String>,
    /// Whether a replacement deletes the old resource first; it overrules the rules and the provider.
    pub delete_before_replace: Option<bool>,
    /// For three sides: which rules decide, and in which order.
    pub three_way_policy: ThreeWayPolicy,
    /// For three sides: the user's own decisions.
    pub overrides: Vec<Override>,
    /// Property paths that an update may send; `*` for all, as without a mask.
    pub update_mask: Option<Vec<String>>,
    /// Property paths that no update sends.
    pub excluded_from_update: Vec<String>,
    /// Paths of secret values to show.
    pub reveal: Vec<String>,
    /// Other limits than the defaults.
    pub limits: LimitOptions,
}

/// Limits of a comparison.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[cfg_attr(test, derive(TS))]
pub struct LimitOptions {
    /// The most lists and maps inside one another; default 10,000.
    pub depth: Option<u32>,
    /// The largest document, in bytes; default 512 MiB.
    pub bytes: Option<u32>,
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::env;
    use std::fs;
    use std::path::Path;
    use ts_rs::Config;

    /// The TypeScript of one type, its documentation included.
    fn declaration<T: TS>(config: &Config) -> String {
        let docs = T::docs().unwrap_or_default();
        format!("{docs}export {}\n", T::decl(config))
    }

    macro_rules! declarations {
        ($config:expr; $($name:ident)+) => { [$( declaration::<$name>($config) ),+] };
    }

    #[test]
    fn the_types_of_the_package_are_fresh() {
        let config = Config::default();
        let declarations = declarations!(&config;
            Action FieldAction Certainty Format Report Summary ActionCounts Outcome Verdict PropertyDiff DiffKind
            Resource Happens ProviderMethod CallEnd ProviderCall ValueChange Because Event Fix FixKind FixedProperty AddressMove ReallyChanges ReplaceOrder SuggestedOutcomes Counts Affects Affected Link LinkKind CausedBy UpdateBody ChangedProperty PropertyAction PathStep Finding ChangeKind ChangedBy Classification
            Cause Evidence Settlement SettledBy Embedded MovedElement Group FindingDetail CanonicalValues TextPart TextOp AlignedElements Suggestion InnerRule Grade UnlistedKind UnlistedKeys UnlistedKey ShownValue ValueType MaskReason Diagnostic Severity Input
            Range Position DetectedFormat Confidence WordDescription Family EqualityKind Dialect ThreeWayPolicy Override OldIs LimitOptions
        );
        let header = "// Generated from src/schema.rs by `UPDATE=1 cargo test`. Do not edit.\n\n";
        let expected = format!("{header}{}", declarations.join("\n"));
        let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("js/generated/types.ts");
        if env::var_os("UPDATE").is_some() {
            fs::write(&file, &expected).unwrap();
        }
        let committed = fs::read_to_string(&file).unwrap_or_default();
        assert!(
            committed == expected,
            "js/generated/types.ts is stale; run: UPDATE=1 cargo test --lib schema"
        );
    }
}
