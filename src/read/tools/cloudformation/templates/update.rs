//! The evaluated old and new template of one stack.

use super::edits::{self, OWN_CONDITION};
use super::evaluate::Evaluator;
use super::exports::collect_imports;
use super::externals::{External, Resolver};
use super::producers::{ChangedExport, ExportIndex, Location, Producer};
use super::template::{Template, entries};
use super::transforms;
use crate::model::Truth;
use crate::read::tools::cloudformation::resource::predict::reference_change;
use crate::read::tools::cloudformation::values::constructs::construct_name;
use crate::read::tools::cloudformation::values::difference::{Differ, Symbol};
use crate::read::tools::cloudformation::values::facts::TypeBehavior;
use crate::read::tools::cloudformation::values::parameters::StackParameters;
use crate::read::tools::cloudformation::values::transition::{Definition, Transition, Transitions};
use crate::read::tools::cloudformation::values::value::{Expr, split_reference};
use crate::read::tools::cloudformation::{NEW, OLD};
use crate::schema::Action;
use indexmap::IndexMap;
use json_diff::diagnostic::{Code, Problem};
use json_diff::json::are_same;
use json_diff::sort::Gather;
use resource_diff::name_list::listed;
use resource_diff::syntax::cursor::Cursor;
use std::collections::BTreeSet;
use std::rc::Rc;

pub type OutputChanges = IndexMap<String, Truth>;

pub struct StackUpdate<'s> {
    location: Location,
    resolver: &'s Resolver<'s>,
    /// The old template, as it was given.
    deployed: &'s Template,
    pub parameters: StackParameters,
    pub resources: Transitions<'s>,
    pub has_transform: bool,
    /// Old and new.
    pub outputs: [Expr; 2],
    /// Keyed by `Stack.Outputs.Name`.
    pub nested_outputs: OutputChanges,
}

impl<'s> StackUpdate<'s> {
    /// Evaluates the old and the new template. Actions are predicted later.
    pub fn new(
        templates: [Cursor; 2],
        parameters: StackParameters,
        location: Location,
        resolver: &'s Resolver<'s>,
        deployed: &'s Template,
        problems: &mut Vec<Problem>,
    ) -> StackUpdate<'s> {
        let edits = edits::find(templates, &parameters);
        let evaluators =
            [OLD, NEW].map(|side| Evaluator::new(templates[side], &parameters.bindings[side], &edits));
        let is_same = |section| {
            templates[OLD].get(section).map(Cursor::json) == templates[NEW].get(section).map(Cursor::json)
        };
        let has_same_scope = parameters.bindings[OLD] == parameters.bindings[NEW]
            && is_same("Conditions")
            && is_same("Mappings");

        let resources = resources(templates, &evaluators, has_same_scope);
        let outputs = [OLD, NEW].map(|side| outputs(templates[side], &evaluators[side]));
        let has_transform = evaluators.iter().any(Evaluator::has_transform);
        report_evaluation(templates, &resources, &evaluators, has_transform, problems);
        drop(evaluators);

        StackUpdate {
            location,
            resolver,
            deployed,
            parameters,
            resources,
            has_transform,
            outputs,
            nested_outputs: OutputChanges::new(),
        }
    }

    /// Whether a symbol resolves to another value after the update.
    pub fn symbol_change(&self, symbol: Symbol) -> Truth {
        let external = match symbol {
            Symbol::Parameter(name) => return self.parameter_change(name),
            Symbol::Reference(target) => {
                let (id, attribute) = split_reference(target);
                let change = || Some(reference_change(self.resources.get(id)?, attribute));
                return self.nested_outputs.get(target).copied().or_else(change).unwrap_or_default();
            }
            Symbol::SsmParameter(name) => External::SsmParameter(self.parameters.with_public_paths(name)),
            Symbol::StackOutput(calls, is_same) => {
                External::StackOutput { calls: calls.map(Expr::clone), is_same }
            }
            Symbol::MangledText if !self.deployed.is_ascii() => return Truth::Yes,
            Symbol::MangledText => External::MangledText { is_response: self.deployed.is_response },
        };
        self.resolver.change(external, &self.location)
    }

    fn parameter_change(&self, name: &str) -> Truth {
        let change = self.parameters.changes.get(name).copied().unwrap_or_default();
        if change != Truth::No {
            return change;
        }

        let sources = self.parameters.sources.get(name);
        sources
            .into_iter()
            .flatten()
            .map(|name| self.symbol_change(Symbol::SsmParameter(name)))
            .fold(change, Truth::max)
    }

    /// The values that other stacks can read.
    pub fn into_producer(self, index: usize) -> Producer {
        let [old, new] = &self.outputs;
        let named = self
            .resources
            .all
            .iter()
            .filter_map(|each| Some((each.id.clone(), construct_name(each)?.to_owned())));
        Producer {
            index,
            construct_names: named.gather(),
            changed_exports: self.changed_exports(),
            imports: [self.imports(|each| &each.old), self.imports(|each| &each.new)],
            changed: self.differing_outputs(old, new),
            // Comparing the new outputs with themselves finds those that use a symbol that may change.
            unstable: self.differing_outputs(new, new),
            changed_parameters: self.changed_ssm_parameters(),
            location: self.location,
            exports: self.outputs.each_ref().map(ExportIndex::of),
            outputs: self.outputs,
        }
    }

    /// The names of the outputs in `before` whose value or condition may differ in `after`.
    fn differing_outputs(&self, before: &Expr, after: &Expr) -> BTreeSet<String> {
        let differ = Differ(&|symbol| self.symbol_change(symbol));
        let differs = |name: &&String| {
            let [before, after] = [before, after].map(|side| side.get(name));
            ["Value", "Condition"]
                .iter()
                .any(|field| differ.differs(before.get(field), after.get(field)) > Truth::No)
        };
        before.fields().keys().filter(differs).cloned().collect()
    }

    /// The logical IDs and names of the Systems Manager parameters whose value may change.
    fn changed_ssm_parameters(&self) -> Vec<(String, Expr)> {
        let mut changed = Vec::new();
        for resource in &self.resources.all {
            let is_rewritten = resource.is_removal()
                || resource.action == Action::Replace
                || resource.changed.contains_key("Value");
            if is_rewritten
                && let Some(old) = &resource.old
                && old.behavior().is_ssm_parameter()
            {
                // Without `Name`, the name is generated. Use an empty one, which matches
                // only names with unknown parts.
                let name = old.properties.fields().get("Name").cloned().unwrap_or(Expr::Text(String::new()));
                changed.push((resource.id.clone(), name));
            }
        }
        changed
    }

    fn output_change(&self, name: &str, field: &str) -> Truth {
        let [old, new] = self.outputs.each_ref().map(|side| side.get(name).get(field));
        Differ(&|symbol| self.symbol_change(symbol)).differs(old, new)
    }

    pub fn output_changes(&self) -> OutputChanges {
        let mut changes = OutputChanges::new();
        changes.extend(
            self.outputs[1].fields().keys().map(|name| (name.clone(), self.output_change(name, "Value"))),
        );
        changes
    }

    fn changed_exports(&self) -> Vec<ChangedExport> {
        let [old, new] = &self.outputs;
        let exported = old.fields().iter().filter(|(_, output)| !output.get("Export").is_absent());
        let changes = exported.map(|(name, _)| {
            let is_removed = new.get(name).get("Export").is_absent();
            let chances = ["Value", "Export"].map(|field| self.output_change(name, field));
            let by_condition = self.output_change(name, "Condition").min(Truth::Maybe);
            let chance = chances.into_iter().fold(by_condition, Truth::max).max(is_removed.into());
            ChangedExport { output: name.clone(), chance, is_removed }
        });
        changes.filter(|export| export.chance > Truth::No).collect()
    }

    /// The imports of the resources that surely exist on one side.
    fn imports(&self, side: for<'t> fn(&'t Transition) -> &'t Option<Rc<Definition>>) -> Vec<Expr> {
        let mut found = Vec::new();
        for definition in self.resources.all.iter().filter_map(|each| side(each).as_ref()) {
            if definition.condition.is_absent() || definition.condition.truth() == Some(true) {
                collect_imports(&definition.properties, &mut found);
            }
        }
        found
    }
}

/// Reports transforms, undefined references and exceeded limits.
fn report_evaluation(
    templates: [Cursor; 2],
    resources: &Transitions,
    evaluators: &[Evaluator; 2],
    has_transform: bool,
    problems: &mut Vec<Problem>,
) {
    // Report undefined references only if nothing is unexpanded, because a transform may define them.
    let unexpanded = transforms::unexpanded(templates, resources, has_transform);
    problems.extend(unexpanded.or_else(|| unresolved_references(resources)));

    if evaluators.iter().any(Evaluator::is_exhausted) {
        let message =
            "a template has a circular condition, or an expression that is too deep or too large to evaluate";
        problems.push(Problem::new(Code::PlanIncomplete, message, None));
    }
}

/// Pairs resources by logical ID. Identical text in the same scope is evaluated once.
fn resources<'s>(
    templates: [Cursor; 2],
    evaluators: &[Evaluator; 2],
    has_same_scope: bool,
) -> Transitions<'s> {
    let mut remaining = IndexMap::new();
    remaining.extend(entries(templates[OLD], "Resources"));
    let mut all = Vec::new();
    for (id, node) in entries(templates[NEW], "Resources") {
        let new = definition(node, &evaluators[1]);
        let old = remaining.swap_remove(&id).map(|old| {
            let is_same = has_same_scope && are_same(old.json().as_bytes(), node.json().as_bytes());
            if is_same { Rc::clone(&new) } else { definition(old, &evaluators[0]) }
        });
        all.push(Transition::new(id, [old, Some(new)]));
    }

    for (id, old) in remaining {
        all.push(Transition::new(id, [Some(definition(old, &evaluators[0])), None]));
    }
    all.retain(|each| !each.sides().map(Definition::behavior).all(TypeBehavior::is_telemetry));
    Transitions::new(all)
}

fn definition(node: Cursor, evaluator: &Evaluator) -> Rc<Definition> {
    let r#type = node.text_of("Type").unwrap_or_default();
    let definition = Definition::new(r#type, evaluator.evaluate(node), condition(node, evaluator));
    let condition_name = node.get("Condition").and_then(Cursor::written);
    Rc::new(Definition { condition_name, edits: evaluator.take_used_edits(), ..definition })
}

fn condition(node: Cursor, evaluator: &Evaluator) -> Expr {
    evaluator.enter(OWN_CONDITION);
    let Some(name) = node.get("Condition") else { return true.into() };
    name.written().map_or(Expr::Unknown, |name| evaluator.condition(&name))
}

fn outputs(template: Cursor, evaluator: &Evaluator) -> Expr {
    Expr::map(&mut entries(template, "Outputs").filter_map(|(name, node)| {
        let condition = condition(node, evaluator);
        if condition.truth() == Some(false) {
            return None;
        }

        let Expr::Map(mut fields) = evaluator.evaluate(node) else { return None };
        if let Some(written) = fields.insert("Condition".to_owned(), condition) {
            fields.insert("ConditionName".to_owned(), written);
        }
        Some((name, Expr::Map(fields)))
    }))
}

fn unresolved_references(resources: &Transitions) -> Option<Problem> {
    let enabled = resources
        .all
        .iter()
        .filter_map(|each| each.new.as_ref())
        .filter(|new| new.condition.truth() != Some(false));
    let ids = enabled.flat_map(|new| new.referenced_ids());
    let missing: BTreeSet<&str> =
        ids.filter(|id| resources.get(id).is_none_or(|target| target.new.is_none())).collect();
    if missing.is_empty() {
        return None;
    }

    let message = format!(
        "the update is expected to fail: the new template references undefined {}",
        listed(missing.into_iter(), ", ")
    );
    Some(Problem::new(Code::DeploymentFails, message, None))
}
