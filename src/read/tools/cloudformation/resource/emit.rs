//! Converts the transitions of a stack to the plan model.

use super::renames;
use crate::model::{
    ChangeValues, CloudFormationDetails, Dependency, OldObject, Rename, ResourceChange, Section, ShortForm,
    SideSpans, Truth,
};
use crate::read::tools::cloudformation::display::declarations::ChangedDeclaration;
use crate::read::tools::cloudformation::display::full_forms::Formatter;
use crate::read::tools::cloudformation::display::inline_calls::CallInliner;
use crate::read::tools::cloudformation::display::short_forms::{Shortener, may_have_short_form};
use crate::read::tools::cloudformation::secrets::joined_credentials::joined_credentials;
use crate::read::tools::cloudformation::secrets::nested_secrets::masked_arguments;
use crate::read::tools::cloudformation::secrets::no_echo::{NoEchoSearch, add_secrets};
use crate::read::tools::cloudformation::types::profile::{CONDITIONAL, PROFILE, TYPE_CHANGE};
use crate::read::tools::cloudformation::types::{access, disks, revisions, warnings};
use crate::read::tools::cloudformation::values::constructs;
use crate::read::tools::cloudformation::values::decimals::with_plain_decimals;
use crate::read::tools::cloudformation::values::difference::{Differ, Symbol};
use crate::read::tools::cloudformation::values::numbers::quote_respelled_numbers;
use crate::read::tools::cloudformation::values::parameters::StackParameters;
use crate::read::tools::cloudformation::values::sdk_calls::makes_unknown_call;
use crate::read::tools::cloudformation::values::transition::{Definition, Transition, Transitions};
use crate::read::tools::cloudformation::values::value::{Expr, split_reference};
use crate::read::tools::common::builder::PlanBuilder;
use crate::schema::{Action, Certainty, Event, LinkKind, ReplaceOrder, Stated};
use json_diff::path::{Path, Step};
use std::collections::BTreeSet;
use std::rc::Rc;

pub struct StackEmitter<'e> {
    pub stack: usize,
    pub differ: Differ<'e>,
    pub parameters: &'e StackParameters,
    pub declarations: &'e [ChangedDeclaration],
}

impl StackEmitter<'_> {
    /// `outputs` are the stack's old and new outputs, if the input has them all.
    pub fn resources(&self, builder: &mut PlanBuilder, resources: &Transitions, outputs: Option<&[Expr; 2]>) {
        builder.problems.extend(warnings::find(resources));
        let all: Vec<&Transition> = resources.outcomes().collect();
        let successors = revisions::successors(&all);
        let names = constructs::names(&all, &successors);

        let first = builder.changes.len();
        let index_of = |id: &str| all.iter().position(|each| each.id == id).map(|position| first + position);
        let mut renames = renames::find(resources, &mut builder.problems).into_iter();
        for (resource, name) in all.iter().zip(names) {
            let mut change = self.describe(resource);
            change.cloudformation.construct_name = name;
            change.next_version = successors.get(resource.id.as_str()).and_then(|id| index_of(id));
            change.cloudformation.attaching_holders = access::attaching_holders(resource, &all, outputs);
            change.cloudformation.reevaluated_properties = self.reevaluated_properties(resource);
            change.cloudformation.may_be_exported = revisions::may_be_exported(resource, outputs);
            change.rename = renames.next().flatten().map(|rename| Rename { to: first + rename.to, ..rename });
            if let Some((_, false)) = warnings::cleanup_target(resource, resources) {
                change.old_object = OldObject::Absent;
            }
            self.link(&mut change, resource);
            self.add_resource_values(builder, &mut change, resource);
            builder.changes.push(change);
        }
    }

    pub fn drift(&self, builder: &mut PlanBuilder, resource: &Transition) {
        let mut change = ResourceChange { section: Section::Drift, ..self.describe(resource) };
        self.add_resource_values(builder, &mut change, resource);
        builder.changes.push(change);
    }

    pub fn output(&self, builder: &mut PlanBuilder, name: &str, sides: [&Expr; 2]) {
        let change = self.named_value(builder, Section::Output, name.to_owned(), sides);
        builder.changes.extend(change);
    }

    pub fn declarations(&self, builder: &mut PlanBuilder) {
        for declaration in self.declarations {
            add_secrets(builder, declaration.distinctive_secrets());

            let (sides, masked_paths) = declaration.masked();
            if let Some(mut change) = self.declaration(builder, declaration.address(), sides.each_ref()) {
                change.cloudformation.masked_paths = masked_paths;
                change.cloudformation.is_bookkeeping = declaration.is_bookkeeping();
                builder.changes.push(change);
            }
        }
    }

    /// The export name and the condition of each output. An added or removed output already has a row.
    pub fn output_settings(&self, builder: &mut PlanBuilder, [old, new]: &[Expr; 2]) {
        for name in old.fields().keys().filter(|name| !new.get(name).is_absent()) {
            let sides = [old, new].map(|side| side.at(&[name, "Export", "Name"]));
            let change = self.declaration(builder, format!("Outputs.{name}.Export.Name"), sides);
            builder.changes.extend(change);

            let sides = [old, new].map(|side| side.get(name).get("ConditionName"));
            let change = self.declaration(builder, format!("Outputs.{name}.Condition"), sides);
            builder.changes.extend(change);
        }
    }

    /// A declaration changes if it is edited, whatever the values of its symbols are.
    fn declaration(
        &self,
        builder: &mut PlanBuilder,
        address: String,
        sides: [&Expr; 2],
    ) -> Option<ResourceChange> {
        let emitter = StackEmitter { differ: Differ::STATIC, ..*self };
        let change = emitter.named_value(builder, Section::Declaration, address, sides)?;
        Some(ResourceChange { certainty: Some(Certainty::Definite), ..change })
    }

    /// `None` if the value stays the same.
    fn named_value(
        &self,
        builder: &mut PlanBuilder,
        section: Section,
        name: String,
        sides: [&Expr; 2],
    ) -> Option<ResourceChange> {
        let chance = self.differ.differs(sides[0], sides[1]);
        let action = match sides {
            _ if chance == Truth::No => return None,
            [Expr::Absent, _] => Action::Create,
            [_, Expr::Absent] => Action::Delete,
            _ => Action::Update,
        };

        let mut change = ResourceChange::new(&PROFILE, section, name, String::new());
        change.stack = self.stack;
        change.stated = Some(Stated::of(action));
        change.certainty = Some(certainty(chance));
        change.values = ChangeValues::Pair(self.values(builder, &mut change, sides));
        Some(change)
    }

    fn describe(&self, resource: &Transition) -> ResourceChange {
        let construct_path =
            if resource.action == Action::NoOp { None } else { resource.latest().construct_path() };
        // If the type changes, report the old one, which determines the data at stake.
        let r#type = resource.old.as_deref().unwrap_or(resource.latest()).r#type.clone();

        ResourceChange {
            stack: self.stack,
            cloudformation: CloudFormationDetails {
                construct_path: construct_path.map(str::to_owned),
                condition_names: resource.condition_names.clone(),
                replaced_only_if: resource.replaced_only_if(),
                is_updated_in_place: resource.is_updated_in_place,
                masked_paths: masked_arguments(resource, self.parameters),
                ..CloudFormationDetails::default()
            },
            stated: Some(Stated {
                reasons: reasons(resource),
                order: replace_order(resource),
                ..Stated::of(resource.action)
            }),
            certainty: Some(certainty(resource.chance)),
            other_reasons: resource.reason.into_iter().filter(|reason| *reason == TYPE_CHANGE).collect(),
            old_object: resource.old_object(),
            has_unknown_effect: makes_unknown_call(resource),
            settings: Rc::new(resource.old.as_deref().map_or_default(disks::settings)),
            replace_paths: replace_paths(resource),
            ..ResourceChange::new(&PROFILE, Section::Planned, resource.id.clone(), r#type)
        }
    }

    fn reevaluated_properties(&self, resource: &Transition) -> Vec<String> {
        let may_differ = |name: &&String| {
            let value = resource.latest().properties.get(name);
            self.differ.differs(value, value) != Truth::No
        };
        resource.changed.keys().filter(may_differ).cloned().collect()
    }

    /// Records dependencies, and which properties change because of them.
    fn link(&self, change: &mut ResourceChange, resource: &Transition) {
        let mut cascading = BTreeSet::new();
        for (property, target) in &resource.latest().references {
            let is_changed = resource.changed.contains_key(property);
            let is_cause = is_changed && self.differ.0(Symbol::Reference(target)) > Truth::No;
            if is_cause {
                cascading.insert(property.clone());
            }
            change.dependencies.push(Dependency {
                property: (is_cause || !is_changed).then(|| property.clone()),
                ..Dependency::new(split_reference(target).0.to_owned(), LinkKind::Reference)
            });
        }

        let declared = resource.latest().attributes.get("DependsOn").items().iter().filter_map(Expr::scalar);
        change.dependencies.extend(declared.map(|id| Dependency::new(id.to_owned(), LinkKind::Dependency)));
        change.unknown = Rc::new(cascading);
        change.open_references = Rc::clone(&change.unknown);
    }

    /// Sets the old and new values of `change`, and records the changed properties whose values the input
    /// omits.
    fn add_resource_values(
        &self,
        builder: &mut PlanBuilder,
        change: &mut ResourceChange,
        resource: &Transition,
    ) {
        if resource.action == Action::NoOp {
            // Format the calls, or the search for secrets would take their arguments for values.
            let properties = Formatter(self.parameters).shown(&resource.latest().properties);
            let span = Some(builder.append(&properties.to_json()));
            change.values = ChangeValues::Pair(SideSpans { old: span, new: span, ..SideSpans::default() });
            return;
        }

        let old = if resource.action == Action::Create { None } else { resource.old.as_ref() };
        let new = if resource.is_removal() { None } else { resource.new.as_ref() };
        let [old, new] = [old, new].map(|side| side.map_or_default(|side| flatten(side, resource)));
        let mut sides = self.values(builder, change, [&old, &new]);
        if !resource.has_values {
            let valueless =
                resource.changed.keys().filter(|name| old.get(name).is_absent() && new.get(name).is_absent());
            change.printed.valueless_changes =
                valueless.map(|name| (Path(vec![Step::Key(name.clone())]), Event::ValueHidden)).collect();
            sides.elided = Some(builder.empty);
        }
        change.values = ChangeValues::Pair(sides);
    }

    fn values(
        &self,
        builder: &mut PlanBuilder,
        change: &mut ResourceChange,
        [old, new]: [&Expr; 2],
    ) -> SideSpans {
        let search = NoEchoSearch { differ: self.differ, parameters: self.parameters };
        change.secrets.extend(search.run(builder, [old, new]));
        for side in [old, new] {
            add_secrets(builder, joined_credentials(side));
        }

        change.cloudformation.short_form = self.short_form(builder, [old, new]).map(Rc::new);
        self.append(builder, [old, new])
    }

    fn short_form(&self, builder: &mut PlanBuilder, sides: [&Expr; 2]) -> Option<ShortForm> {
        if !sides.into_iter().any(may_have_short_form) {
            return None;
        }

        let [mut old, mut new] =
            Shortener { differ: self.differ, declarations: self.declarations }.shorten(sides);
        let mut inliner = CallInliner::new(Formatter(self.parameters), sides);
        inliner.inline(&mut old, &mut new);
        if [&old, &new] == sides {
            return None;
        }

        let is_shortened =
            |name: &&String| [old.get(name), new.get(name)] != sides.map(|side| side.get(name));
        let properties = old.keys_with(&new).filter(is_shortened).cloned().collect();
        Some(ShortForm {
            sides: self.append(builder, [&old, &new]),
            properties,
            candidates: inliner.candidates,
        })
    }

    fn append(&self, builder: &mut PlanBuilder, [old, new]: [&Expr; 2]) -> SideSpans {
        let formatter = Formatter(self.parameters);
        let [mut old, mut new] =
            [formatter.shown(old), formatter.planned(self.differ, old, new)].map(with_plain_decimals);
        quote_respelled_numbers(&mut old, &mut new);
        let [old, new] = [old, new].map(|side| (!side.is_absent()).then(|| builder.append(&side.to_json())));
        SideSpans { old, new, ..SideSpans::default() }
    }
}

/// A definite replacement also lists the properties that only may force it.
fn reasons(resource: &Transition) -> Vec<String> {
    let properties = |wanted: Truth| -> BTreeSet<&str> {
        let paths = resource
            .forced_by
            .iter()
            .filter(|(_, chance)| resource.chance == Truth::Yes && *chance == wanted);
        paths.filter_map(|(path, _)| path.split('/').next()).collect()
    };
    let possible = properties(Truth::Maybe);
    let definite = properties(Truth::Yes);
    let conditional = possible.difference(&definite).map(|name| [CONDITIONAL, name].concat());
    resource.reason.map(str::to_owned).into_iter().chain(conditional).collect()
}

/// Lists each path once. A change set repeats a property for each source of its change, and each changed
/// part.
fn replace_paths(resource: &Transition) -> Vec<Path> {
    let mut seen = BTreeSet::new();
    let mut paths = Vec::new();
    for (stated, _) in &resource.forced_by {
        let path = replace_path(stated, resource);
        if seen.insert(path.clone()) {
            paths.push(path);
        }
    }
    paths
}

fn replace_order(resource: &Transition) -> Option<ReplaceOrder> {
    if resource.action != Action::Replace {
        return None;
    }
    Some(if resource.schema?.deletes_first { ReplaceOrder::DeleteFirst } else { ReplaceOrder::CreateFirst })
}

fn certainty(chance: Truth) -> Certainty {
    if chance == Truth::Yes { Certainty::Definite } else { Certainty::Possible }
}

/// Follows a schema path as far as both sides are maps, which is where the report shows the difference.
fn replace_path(path: &str, resource: &Transition) -> Path {
    let mut sides: Vec<&Expr> = resource.sides().map(|side| &side.properties).collect();
    let mut steps = Vec::new();
    let mut rest = path;
    while let Some((key, below)) = leading_key(rest, &sides) {
        sides = sides.iter().map(|side| side.get(&key)).collect();
        steps.push(Step::Key(key));
        if !sides.iter().all(|side| matches!(side, Expr::Map(_))) {
            break;
        }
        rest = below;
    }
    Path(steps)
}

/// Splits a path after its first key, unless that is a wildcard. A key may contain slashes, plain or escaped as
/// `~1`, so this takes the longest that a side has.
fn leading_key<'p>(path: &'p str, sides: &[&Expr]) -> Option<(String, &'p str)> {
    let (first, after_first) = path.split_once('/').unwrap_or((path, ""));
    if path.is_empty() || first == "*" {
        return None;
    }

    let mut longest = (first.to_owned(), after_first);
    let unescaped = first.replace("~1", "/").replace("~0", "~");
    for key in sides.iter().flat_map(|side| side.fields().keys()) {
        if *key == unescaped && unescaped != first {
            return Some((unescaped, after_first));
        }
        let after = path.strip_prefix(key.as_str());
        let below =
            after.and_then(|after| if after.is_empty() { Some(after) } else { after.strip_prefix('/') });
        if let Some(below) = below
            && key.len() > longest.0.len()
        {
            longest = (key.clone(), below);
        }
    }
    Some(longest)
}

/// Puts properties and attributes in one map, so that paths start with the property name.
fn flatten(side: &Definition, resource: &Transition) -> Expr {
    let mut fields = side.properties.fields().clone();
    for (name, value) in side.attributes.fields() {
        let is_taken = resource.sides().any(|side| !side.properties.get(name).is_absent());
        fields.insert(if is_taken { format!("{name} (attribute)") } else { name.clone() }, value.clone());
    }
    Expr::Map(fields)
}
