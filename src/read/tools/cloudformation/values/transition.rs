//! One logical ID before and after an update, from a change set, `cdk diff` or two templates.

use super::facts::TypeBehavior;
use super::schemas::TypeSchema;
use super::value::{Expr, Fields, split_reference};
use crate::model::{OldObject, Truth};
use crate::schema::Action;
use indexmap::IndexMap;
use std::collections::BTreeSet;
use std::rc::Rc;

pub const CONDITION: &str = "condition";
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Declaration {
    Mapping,
    Condition,
    Parameter,
    Rule,
    Transform,
    /// One value in the `Globals` of a SAM template.
    Global,
}

impl Declaration {
    pub fn noun(self) -> String {
        self.section().trim_end_matches('s').to_ascii_lowercase()
    }

    /// Its section of a template.
    pub fn section(self) -> &'static str {
        match self {
            Declaration::Mapping => "Mappings",
            Declaration::Condition => "Conditions",
            Declaration::Parameter => "Parameters",
            Declaration::Rule => "Rules",
            Declaration::Transform => "Transform",
            Declaration::Global => "Globals",
        }
    }
}

/// An edited declaration and its name.
pub type TemplateEdit = (Declaration, String);

pub const DELETION_POLICY: &str = "DeletionPolicy";
pub const REPLACE_POLICY: &str = "UpdateReplacePolicy";

/// An evaluated resource.
#[derive(Default)]
pub struct Definition {
    pub r#type: String,
    /// A map.
    pub properties: Expr,
    /// A map of `Metadata`, `DependsOn` and the policies.
    pub attributes: Expr,
    pub condition: Expr,
    pub condition_name: Option<String>,
    /// Top-level properties, and the references in them.
    pub references: Vec<(String, String)>,
    /// Top-level properties, and the edited declarations that they use.
    pub edits: BTreeSet<(String, TemplateEdit)>,
    /// The construct path in the output of `cdk diff`.
    pub printed_path: Option<String>,
    /// That path without its stack.
    pub printed_name: Option<String>,
}

impl Definition {
    /// Splits an evaluated entry of `Resources`.
    pub fn new(r#type: String, body: Expr, condition: Expr) -> Definition {
        let fields = if let Expr::Map(fields) = body { fields } else { Fields::new() };
        let mut properties = Expr::Map(Fields::new());
        let mut attributes = Fields::new();
        for (key, value) in fields {
            match key.as_str() {
                "Type" | "Condition" => {}
                "Properties" if matches!(value, Expr::Map(_)) => properties = value,
                // If a function computes all properties, any of them may change. Store it as one
                // pseudo-property.
                "Properties" => {
                    properties = Expr::map(&mut std::iter::once(("Fn::Properties".to_owned(), value)));
                }
                _ => {
                    attributes.insert(key, value);
                }
            }
        }

        // `DependsOn` is one ID or a set of them, so store a sorted list. An excerpt is no ID, and stays text.
        if let Some(ids) = attributes.get_mut("DependsOn").filter(|ids| !ids.is_excerpt()) {
            let sorted: BTreeSet<&str> = ids.items().iter().chain([&*ids]).filter_map(Expr::scalar).collect();
            *ids = Expr::List(sorted.into_iter().map(|id| Expr::Text(id.to_owned())).collect());
        }

        let references = find_references(&properties);
        Definition {
            r#type,
            properties,
            attributes: Expr::Map(attributes),
            condition,
            references,
            ..Definition::default()
        }
    }

    pub fn behavior(&self) -> TypeBehavior {
        TypeBehavior::of(&self.r#type)
    }

    /// Whether a handler decides what a change does.
    pub fn is_custom(&self) -> bool {
        self.r#type.starts_with("Custom::") || self.r#type == "AWS::CloudFormation::CustomResource"
    }

    pub fn construct_path(&self) -> Option<&str> {
        self.printed_path.as_deref().or(self.attributes.get("Metadata").get("aws:cdk:path").scalar())
    }

    pub fn asset_path(&self) -> Option<&str> {
        self.attributes.get("Metadata").get("aws:asset:path").scalar()
    }

    pub fn referenced_ids(&self) -> impl Iterator<Item = &str> {
        self.references.iter().map(|(_, target)| split_reference(target).0)
    }

    /// Reads one of the two policies. One that cannot be evaluated counts as `Delete`.
    pub fn retention(&self, policy: &str) -> Retention {
        let value = self.attributes.get(policy);
        let behavior = self.behavior();
        match Retention::parse(value.scalar().unwrap_or_default()) {
            _ if value.is_absent() && policy == DELETION_POLICY && behavior.snapshots_by_default() => {
                Retention::Snapshot
            }
            Retention::Snapshot if !behavior.supports_snapshots() => Retention::Delete,
            retention => retention,
        }
    }

    /// Whether a cluster holds this instance's data.
    fn is_cluster_member(&self) -> bool {
        let cluster = self.behavior().cluster_property().map(|name| self.properties.get(name));
        matches!(cluster, Some(Expr::Reference(_)))
            || cluster.and_then(Expr::scalar).is_some_and(|id| !id.is_empty())
    }
}

/// Pairs each top-level property with the references in it.
fn find_references(properties: &Expr) -> Vec<(String, String)> {
    let mut references = Vec::new();
    for (property, value) in properties.fields() {
        value.visit(&mut |inner| {
            if let Expr::Reference(target) = inner {
                references.push((property.clone(), target.clone()));
            }
        });
    }
    references.dedup();
    references
}

/// The outcome for the old physical resource, from best to worst.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Retention {
    Retain,
    Snapshot,
    #[default]
    Delete,
}

impl Retention {
    pub fn parse(policy: &str) -> Retention {
        match policy {
            "Retain" | "RetainExceptOnCreate" => Retention::Retain,
            "Snapshot" => Retention::Snapshot,
            _ => Retention::Delete,
        }
    }

    pub fn removal(self) -> Action {
        if self == Retention::Retain { Action::Forget } else { Action::Delete }
    }
}

pub struct Transition<'s> {
    pub id: String,
    pub old: Option<Rc<Definition>>,
    pub new: Option<Rc<Definition>>,
    pub schema: Option<TypeSchema<'s>>,
    pub action: Action,
    /// Whether the action happens.
    pub chance: Truth,
    pub reason: Option<&'static str>,
    /// The names of its old and new condition, if they decide the action or make it only possible.
    pub condition_names: [Option<String>; 2],
    pub retention: Retention,
    /// Top-level properties that change or may change.
    pub changed: IndexMap<String, Truth>,
    /// Schema paths that force or may force replacement.
    pub forced_by: Vec<(String, Truth)>,
    /// False if the input shows only changed values, or none.
    pub has_values: bool,
    /// Whether other changes in the report account for any data that this one deletes.
    pub is_accounted_for: bool,
    /// Whether the values rule out the possible replacement that the tool prints.
    pub is_updated_in_place: bool,
    /// For a possible removal: the change to the resource if it stays.
    pub alternative: Option<Box<Transition<'s>>>,
}

impl<'s> Transition<'s> {
    /// At least one side must exist.
    pub fn new(id: String, [old, new]: [Option<Rc<Definition>>; 2]) -> Transition<'s> {
        Transition {
            id,
            old,
            new,
            schema: None,
            action: Action::NoOp,
            chance: Truth::Yes,
            reason: None,
            condition_names: [None, None],
            retention: Retention::Delete,
            changed: IndexMap::new(),
            forced_by: Vec::new(),
            has_values: true,
            is_accounted_for: false,
            is_updated_in_place: false,
            alternative: None,
        }
    }

    pub fn sides(&self) -> impl Iterator<Item = &Definition> {
        self.old.iter().chain(&self.new).map(Rc::as_ref)
    }

    pub fn latest(&self) -> &Definition {
        self.new.as_ref().or(self.old.as_ref()).expect("a transition has a side")
    }

    /// The condition of a possible replacement, if the facts state one for each of its causes.
    pub fn replaced_only_if(&self) -> Option<&'static str> {
        if self.chance != Truth::Maybe {
            return None;
        }

        let behavior = self.latest().behavior();
        let notes: Option<Vec<&str>> =
            self.forced_by.iter().map(|(path, _)| behavior.replacement_note(path)).collect();
        notes?.pop()
    }

    pub fn is_removal(&self) -> bool {
        matches!(self.action, Action::Delete | Action::Forget)
    }

    pub fn follows_condition(&self) -> bool {
        self.reason == Some(CONDITION)
    }

    /// The change to a resource that exists both before and after the update. `None` if its condition alone can add or remove it.
    pub fn if_kept(&self) -> Option<&Transition<'s>> {
        let is_toggled = self.follows_condition() && self.sides().count() == 2;
        if is_toggled { self.alternative.as_deref() } else { Some(self) }
    }

    /// Every change to a custom resource is a conditional replacement, but some handlers are known to update it in place.
    pub fn keeps_physical_id(&self) -> bool {
        let behavior = self.latest().behavior();
        let is_in_place = |(path, _): &(String, Truth)| {
            path.split('/').next().is_some_and(|name| behavior.updates_in_place(name))
        };
        self.chance == Truth::Maybe && !self.forced_by.is_empty() && self.forced_by.iter().all(is_in_place)
    }

    pub fn destroys(&self) -> bool {
        matches!(self.action, Action::Delete | Action::Replace) && self.retention != Retention::Retain
    }

    /// If the update also changes a policy, either version may apply.
    pub fn worst_retention(&self, policy: &str) -> Retention {
        self.sides().map(|side| side.retention(policy)).max().unwrap_or_default()
    }

    pub fn old_object(&self) -> OldObject {
        match self.retention {
            Retention::Retain => OldObject::Survives,
            _ if self.is_accounted_for || self.old.as_ref().is_some_and(|old| old.is_cluster_member()) => {
                OldObject::Absent
            }
            Retention::Snapshot => OldObject::Snapshot,
            Retention::Delete => OldObject::Managed,
        }
    }

    /// The properties that make up a custom name. Empty if `CloudFormation` generates the name.
    pub fn name_properties(&self) -> Vec<&str> {
        let side = self.latest();
        let names = self.schema.map(|schema| schema.identity).or(side.behavior().name_property());
        let names: Vec<&str> = names.unwrap_or_default().split(' ').collect();
        if side.properties.get(names[0]).is_absent() { Vec::new() } else { names }
    }

    /// A key that two resources share only if they have the same custom name.
    pub fn custom_name(&self) -> Option<String> {
        let side = self.latest();
        let values =
            Expr::List(self.name_properties().iter().map(|name| side.properties.get(name).clone()).collect());
        let is_unreadable = |value: &Expr| *value == Expr::Unknown || value.scalar() == Some("****");
        (!values.items().is_empty() && !values.contains(&is_unreadable))
            .then(|| side.r#type.clone() + &values.to_json())
    }
}

/// The resources of one stack.
pub struct Transitions<'s> {
    pub all: Vec<Transition<'s>>,
    pub index: IndexMap<String, usize>,
}

impl<'s> Transitions<'s> {
    pub fn new(all: Vec<Transition<'s>>) -> Transitions<'s> {
        let mut index = IndexMap::new();
        index.extend(all.iter().map(|each| each.id.clone()).zip(0..));
        Transitions { all, index }
    }

    /// Every transition, and then the alternatives.
    pub fn outcomes(&self) -> impl Iterator<Item = &Transition<'s>> {
        self.all.iter().chain(self.all.iter().filter_map(|each| each.alternative.as_deref()))
    }

    pub fn get(&self, id: &str) -> Option<&Transition<'s>> {
        self.index.get(id).map(|index| &self.all[*index])
    }
}
