//! A plan as every format comes out: what it says of each resource, whatever tool wrote it.

use super::address::WantedInstance;
use super::profile::ToolProfile;
use crate::schema::{Action, CallEnd, Event, LinkKind, OldIs, ProviderMethod, Stated};
use json_diff::diagnostic::Span;
use json_diff::path::Path;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// Which part of a report a change belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Section {
    Planned,
    /// What happened outside the tool.
    Drift,
    /// A value that the whole gives out.
    Output,
}

/// The effect of a deletion or replacement on the existing cloud object.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OldObject {
    /// The tool destroys it.
    Managed,
    /// It only leaves the state: it is external, retained or forgotten.
    Survives,
    /// There is none: the resource only groups others, which have their own changes.
    Absent,
}

/// One resource of a plan.
#[derive(Clone, Debug)]
pub struct ResourceChange {
    /// Which part of the report it belongs to.
    pub section: Section,
    pub address: String,
    /// What others call it that use it: in Terraform, the address without the instance.
    pub name: String,
    pub r#type: String,
    /// The address that it had.
    pub previous_address: Option<String>,
    /// The key of a deposed object.
    pub deposed: Option<String>,
    /// Why it was put off.
    pub deferred: Option<String>,
    /// What the plan says happens; nothing where it does not say.
    pub stated: Option<Stated>,
    /// Why it is replaced, where that is no property (taint, a request, …): then it is replaced whatever its values say.
    pub other_reasons: Vec<&'static str>,
    pub values: ChangeValues,
    pub tool: &'static ToolProfile,
    /// An index into `Plan::stacks`.
    pub stack: usize,
    pub old_object: OldObject,
    /// The reason for a deletion that has no stated reason.
    pub delete_event: Option<Event>,
    /// What the plan says that forces the replacement. It counts as an `immutable` rule behind all rules of the user.
    pub replace_paths: Vec<Path>,
    /// What the plan says that changes; nothing where this kind of plan names nothing.
    pub changed_paths: Option<Vec<Path>>,
    /// The `ignoreChanges` paths of a logged provider call.
    pub ignore_changes: Vec<String>,
    /// Values that are secret, with any element for an element of a list.
    pub secrets: Vec<Path>,
    /// Top-level properties that the program sets; nothing where that cannot be told.
    pub configured: Option<Rc<BTreeSet<String>>>,
    /// What the program writes of it; nothing where the plan does not say.
    pub written: Option<Rc<WrittenResource>>,
    /// Settings beside its values: those of its provider, and options that were recorded with it.
    pub settings: Rc<Settings>,
    /// Where nothing says what the program sets: an unknown property is one that the service sets.
    pub unknown_is_computed: bool,
    /// Top-level properties of the new side with something unknown in them.
    pub unknown: Rc<BTreeSet<String>>,
    /// Something is secret on one side only.
    pub changes_secrecy: bool,
    pub dependencies: Vec<Dependency>,
    /// Top-level properties that use something else, too, that cannot be followed.
    pub open_references: Rc<BTreeSet<String>>,
    /// Values of its old side that others may use, beside those that are compared.
    pub exported_values: Vec<Span>,
    /// Something that the plan says of why it is replaced is not known, or cannot be read.
    pub has_unknown_reason: bool,
    /// What its provider was asked, in the order of the log; in other plans, nothing.
    pub calls: Vec<LoggedCall>,
}

/// A call of a provider about a resource, and where its values stand in the log.
#[derive(Clone, Debug)]
pub struct LoggedCall {
    pub method: ProviderMethod,
    pub end: CallEnd,
    /// Nothing was done yet.
    pub is_preview: bool,
    /// The provider was told what there is so far.
    pub has_old: bool,
    /// The properties that `Check` refused.
    pub refused: Vec<String>,
    pub ignore_changes: Vec<String>,
    /// What it got and what it gave; of `Diff`, both sides that it compares.
    pub values: SideSpans,
    /// What it answered to `Diff`.
    pub provider_diff: Option<Span>,
    /// The properties that stay the same through the update, as it says there.
    pub stables: Vec<String>,
}

/// What a program writes of a resource.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct WrittenResource {
    /// Top-level properties and blocks.
    pub properties: BTreeSet<String>,
    /// Which of them, and of what is in them, are blocks: `disk`, `disk.encryption`.
    pub blocks: BTreeSet<String>,
    /// Of a property that is set to something from elsewhere, what that is called: `var.size`.
    pub sources: BTreeMap<String, String>,
}

/// Settings by name, each as JSON.
pub type Settings = BTreeMap<String, String>;

/// Where values stand in the text of the plan.
#[derive(Clone, Debug)]
pub enum ChangeValues {
    Pair(SideSpans),
    /// Nothing but what each change says, by path, with a third side.
    Changes(Vec<StatedChange>),
    /// None: the plan has an action only.
    None,
}

/// Both sides of a resource; one that does not exist is none.
#[derive(Clone, Debug, Default)]
pub struct SideSpans {
    pub old: Option<Span>,
    pub new: Option<Span>,
    /// Of the new one, what is not known yet: `true` at the same places.
    pub unknown: Option<Span>,
    /// Set if the input hides values. They are unknown on both sides, never absent. The mask has the shape of `unknown`, and is
    /// empty if the input hides even their names.
    pub elided: Option<Span>,
    /// The old one as the service returned it, which is what some providers compare with.
    pub state: Option<Span>,
    /// `state` is what the provider compares with.
    pub is_state: bool,
    /// Unless `is_state` is set: the paths at which `state` overrides `old`.
    pub state_paths: Vec<Path>,
    /// Whether `new` includes outputs, so that an output missing from it was removed.
    pub new_has_outputs: bool,
}

/// A change of one path, as a plan with three sides has it.
#[derive(Clone, Debug)]
pub struct StatedChange {
    pub path: Path,
    /// What the plan says is done about it.
    pub action: Option<String>,
    /// Why, in the plan's words.
    pub reason: Option<String>,
    /// What is recorded.
    pub old: Option<Span>,
    /// What is asked for.
    pub new: Option<Span>,
    /// What the service reports.
    pub remote: Option<Span>,
}

/// Another resource that one uses.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Dependency {
    pub address: String,
    /// The property that uses it, where the plan says so.
    pub property: Option<String>,
    pub kind: LinkKind,
    /// What of the other one it uses, where the plan says so.
    pub attribute: Option<String>,
    /// Which instances of it, part by part of its address; nothing where there are none.
    pub instances: Vec<WantedInstance>,
}

impl Dependency {
    /// A dependency of which no more is known.
    pub fn new(address: String, kind: LinkKind) -> Dependency {
        Dependency { address, property: None, kind, attribute: None, instances: Vec::new() }
    }
}

impl ResourceChange {
    /// A change of which no more is known than the resource.
    pub fn new(
        tool: &'static ToolProfile,
        section: Section,
        address: String,
        r#type: String,
    ) -> ResourceChange {
        ResourceChange {
            section,
            name: address.clone(),
            address,
            r#type,
            previous_address: None,
            deposed: None,
            deferred: None,
            stated: None,
            other_reasons: Vec::new(),
            values: ChangeValues::None,
            tool,
            stack: 0,
            old_object: OldObject::Managed,
            delete_event: Some(Event::Removed),
            replace_paths: Vec::new(),
            changed_paths: None,
            ignore_changes: Vec::new(),
            secrets: Vec::new(),
            configured: None,
            written: None,
            settings: Rc::default(),
            unknown_is_computed: false,
            unknown: Rc::default(),
            changes_secrecy: false,
            dependencies: Vec::new(),
            open_references: Rc::default(),
            exported_values: Vec::new(),
            has_unknown_reason: false,
            calls: Vec::new(),
        }
    }

    pub fn stated_action(&self) -> Option<Action> {
        self.stated.as_ref().map(|stated| stated.action)
    }

    /// Whether a missing attribute may be hidden rather than unset.
    pub fn has_elided_values(&self) -> bool {
        matches!(self.values, ChangeValues::Pair(SideSpans { elided: Some(_), .. }))
    }

    /// The kind of values on the old side.
    pub fn old_is(&self) -> OldIs {
        match &self.values {
            ChangeValues::Pair(SideSpans { is_state: true, .. }) => OldIs::State,
            _ => OldIs::Inputs,
        }
    }
}
