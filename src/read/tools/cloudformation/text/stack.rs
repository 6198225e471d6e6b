//! Converts the printed changes of one stack to the plan model.

use super::declarations::{self, PrintedDeclaration};
use super::forcing::{changes_global_index, forcing_paths, is_attribute};
use super::line::DiffHeader;
use super::tree::{PropertyTree, link_unknowns};
use super::values;
use crate::model::Truth;
use crate::providers::routine::RoutineType;
use crate::read::tools::cloudformation::resource::emit::StackEmitter;
use crate::read::tools::cloudformation::types::profile::REMOVED;
use crate::read::tools::cloudformation::values::calls;
use crate::read::tools::cloudformation::values::difference::{Differ, Symbol};
use crate::read::tools::cloudformation::values::facts::is_corrected_to_mutable;
use crate::read::tools::cloudformation::values::parameters::StackParameters;
use crate::read::tools::cloudformation::values::schemas::{SchemaTable, line_in};
use crate::read::tools::cloudformation::values::transition::{
    Definition, REPLACE_POLICY, Retention, Transition, Transitions,
};
use crate::read::tools::cloudformation::values::value::{Expr, Fields, split_reference};
use crate::read::tools::common::builder::PlanBuilder;
use crate::schema::{Action, FactLookup};
use std::rc::Rc;

#[derive(Default)]
pub struct PrintedStack<'t> {
    pub name: Option<&'t str>,
    /// An index into `Plan::stacks`.
    pub index: usize,
    pub declarations: Vec<PrintedDeclaration>,
    pub resources: Vec<(DiffHeader<'t>, PropertyTree<'t>)>,
    pub outputs: Vec<(&'t str, [Expr; 2])>,
}

/// Replacements that a stack's `cdk diff` output may omit.
#[derive(Default)]
pub struct TextGaps {
    /// A replacement may have dependents that the text omits.
    pub has_replacement: bool,
    /// The first attribute that an update changes, as `Id.Attribute`. The text omits the resources that read it.
    pub changed_attribute: Option<String>,
    /// Whether properties are updated, and no schema says whether that replaces the resource.
    pub has_unchecked_update: bool,
}

impl TextGaps {
    fn record(&mut self, resource: &Transition, facts: Option<&FactLookup>) {
        if resource.action == Action::Replace {
            let replaces_no_dependents =
                RoutineType::of(&resource.latest().r#type).is_some_and(RoutineType::replaces_no_dependents);
            self.has_replacement |= !resource.is_accounted_for && !replaces_no_dependents;
        } else if resource.action == Action::Update {
            let mut properties = resource.changed.keys().filter(|name| !is_attribute(name));
            self.has_unchecked_update |= facts.is_none() && properties.clone().next().is_some();
            if let Some(attribute) = properties.find_map(|name| attribute_set_by(resource, name, facts)) {
                self.changed_attribute.get_or_insert_with(|| format!("{}.{attribute}", resource.id));
            }
        }
    }
}

impl<'t> PrintedStack<'t> {
    /// Returns `None` if the line is damaged.
    pub fn add_output(&mut self, mark: char, entry: &'t str) -> Option<()> {
        let (name, sides) = values::named_sides(mark, entry)?;
        self.outputs.push((name, sides.each_ref().map(calls::with_calls)));
        Some(())
    }

    /// Adds the stack's resources and outputs to the plan, and records in `gaps` what the text omits.
    pub fn emit(mut self, builder: &mut PlanBuilder, facts: Option<&FactLookup>, gaps: &mut TextGaps) {
        link_unknowns(&mut self.resources);
        let all = self.resources.iter().map(|(header, tree)| transition(self.name, header, tree, facts));
        let transitions = Transitions::new(all.collect());

        let changes = |symbol: Symbol| match symbol {
            Symbol::Reference(target) => transitions
                .get(split_reference(target).0)
                .filter(|target| matches!(target.action, Action::Replace | Action::Create))
                .map_or(Truth::No, |target| target.chance),
            _ => Differ::STATIC.0(symbol),
        };
        let parameters = &StackParameters::default();
        let declarations = &declarations::masked(&self.declarations, &transitions, builder);
        let emitter = StackEmitter { stack: self.index, differ: Differ(&changes), parameters, declarations };

        let first = builder.changes.len();
        emitter.resources(builder, &transitions, None);
        for (change, (header, tree)) in builder.changes[first..].iter_mut().zip(self.resources) {
            change.cloudformation.stated_move = header.move_to.map(str::to_owned);
            tree.annotate(change);
        }
        for (name, [old, new]) in &self.outputs {
            emitter.output(builder, name, [old, new]);
        }
        emitter.declarations(builder);
        declarations::add_notes(declarations, builder);

        for resource in &transitions.all {
            gaps.record(resource, facts);
        }
    }
}

/// An attribute for `Fn::GetAtt` that changes when a property is updated in place.
fn attribute_set_by<'n>(
    resource: &Transition,
    property: &'n str,
    facts: Option<&FactLookup>,
) -> Option<&'n str> {
    let latest = resource.latest();
    let line = facts.and_then(|facts| line_in(facts, &latest.r#type)).unwrap_or_default();
    let readable = SchemaTable::new(&line).get(&latest.r#type).map_or_default(|schema| schema.readable);
    if readable.split(' ').any(|name| name == property) {
        return Some(property);
    }
    latest.behavior().attribute_set_by(property)
}

fn transition(
    stack: Option<&str>,
    header: &DiffHeader,
    tree: &PropertyTree,
    facts: Option<&FactLookup>,
) -> Transition<'static> {
    let side = |index: usize| Rc::new(definition(stack, header, tree, index));
    let old = (!matches!(header.action, Action::Create | Action::Import)).then(|| side(0));
    let new = (!matches!(header.action, Action::Delete | Action::Forget)).then(|| side(1));
    let mut resource = Transition::new(header.id.to_owned(), [old, new]);
    resource.action = header.action;
    resource.chance = header.chance;
    resource.has_values = false;

    if resource.is_removal() {
        resource.reason = Some(REMOVED);
        resource.retention =
            if header.action == Action::Forget { Retention::Retain } else { Retention::Delete };
    } else if resource.old.is_some() {
        read_causes(&mut resource, tree, facts);
    }
    resource
}

/// The printed parts of the old (0) or the new (1) side of a resource.
fn definition(stack: Option<&str>, header: &DiffHeader, tree: &PropertyTree, side: usize) -> Definition {
    let mut body = Fields::new();
    let mut properties = Fields::new();
    for (name, value) in &tree.sides[side] {
        let fields = if is_attribute(name) { &mut body } else { &mut properties };
        fields.insert(name.clone(), value.clone());
    }
    body.insert("Properties".to_owned(), Expr::Map(properties));

    let mut definition = Definition::new(header.r#type.to_owned(), Expr::Map(body), true.into());
    definition.references.extend(tree.references.iter().cloned());
    if !header.path.is_empty() {
        let name = header.path;
        definition.printed_path = Some(match stack {
            Some(stack) => [stack, name].join("/"),
            None => name.to_owned(),
        });
        definition.printed_name = Some(name.to_owned());
    }
    definition
}

/// Records which properties change and which force replacement, and makes the action a replacement if any
/// may.
fn read_causes(resource: &mut Transition, tree: &PropertyTree, facts: Option<&FactLookup>) {
    // The CDK shows an update for any custom resource, but its handler may replace it, so treat its changed
    // properties as possible causes.
    let r#type = resource.latest().r#type.clone();
    let is_custom = resource.latest().is_custom();
    let behavior = resource.latest().behavior();
    let mut has_correction = false;
    for (name, stated) in &tree.changed {
        resource.changed.insert((*name).to_owned(), Truth::Yes);
        // Correct only "may cause replacement" for a property that is known to be mutable. "Requires
        // replacement" can be the answer of a change set, so it stands.
        if *stated == Truth::Maybe && is_corrected_to_mutable(&r#type, name) {
            has_correction = true;
            continue;
        }

        let handler_may_replace = is_custom && !is_attribute(name) && !behavior.updates_in_place(name);
        let chance = (*stated).max(if handler_may_replace { Truth::Maybe } else { Truth::No });
        if chance > Truth::No {
            resource.forced_by.push(((*name).to_owned(), chance));
        }
    }

    if let Some(facts) = facts
        && !is_custom
        && !r#type.is_empty()
    {
        add_schema_causes(resource, tree, facts, &r#type);
    }

    // If a property may force replacement, override the action in the resource's header. That omits
    // replacements that the CDK cannot predict, and its end may be cut off.
    if let Some(chance) = resource.forced_by.iter().map(|(_, chance)| *chance).max() {
        resource.chance =
            if resource.action == Action::Replace { resource.chance.max(chance) } else { chance };
        resource.action = Action::Replace;
    } else if has_correction && tree.damage.is_none() && resource.chance == Truth::Maybe {
        (resource.action, resource.chance) = (Action::Update, Truth::Yes);
    }
    if resource.action == Action::Replace {
        resource.retention = resource.worst_retention(REPLACE_POLICY);
        resource.is_accounted_for = resource.keeps_physical_id();
    }
}

/// Adds the paths that force replacement according to the type's schema, unless the text already says as much.
fn add_schema_causes(resource: &mut Transition, tree: &PropertyTree, facts: &FactLookup, r#type: &str) {
    let line = line_in(facts, r#type).unwrap_or_default();
    let paths = forcing_paths(resource, tree, SchemaTable::new(&line).get(r#type));
    resource.is_updated_in_place = paths.is_empty() && changes_global_index(resource, tree);
    for (path, chance) in paths {
        let property = path.split('/').next().unwrap_or_default();
        if !resource.forced_by.iter().any(|(name, stated)| name == property && *stated >= chance) {
            resource.forced_by.push((path, chance));
        }
    }
}
