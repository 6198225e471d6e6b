//! Predicts the update of a stack, and of its nested stacks, from two templates.

use super::edits;
use super::externals::{Lookups, Resolver};
use super::new_entries::withdraw_doubtful_values;
use super::open_parameters;
use super::producers::{Location, Producer};
use super::sam;
use super::sections::changed_declarations;
use super::template::Template;
use super::update::{OutputChanges, StackUpdate};
use crate::model::{Plan, Truth};
use crate::read::tools::cloudformation::display::declarations::ChangedDeclaration;
use crate::read::tools::cloudformation::resource::emit::StackEmitter;
use crate::read::tools::cloudformation::resource::predict::{StackScope, dependency_order, predict};
use crate::read::tools::cloudformation::secrets::nested_secrets::{possible_secrets, secret_parameters};
use crate::read::tools::cloudformation::secrets::no_echo::add_secrets;
use crate::read::tools::cloudformation::types::profile::PROFILE;
use crate::read::tools::cloudformation::values::context::TemplateContext;
use crate::read::tools::cloudformation::values::difference::Differ;
use crate::read::tools::cloudformation::values::parameters::{
    NestedSecret, StackArguments, StackParameters, redeclared,
};
use crate::read::tools::cloudformation::values::schemas::SchemaTable;
use crate::read::tools::cloudformation::values::ssm;
use crate::read::tools::cloudformation::values::transition::{Definition, Transition, Transitions};
use crate::read::tools::cloudformation::values::value::Expr;
use crate::read::tools::cloudformation::{NEW, OLD};
use crate::read::tools::common::builder::{DEFAULT_STACK, PlanBuilder};
use crate::read::tools::common::extract::with_marks;
use crate::schema::{Action, Format, RemovedProtection};
use json_diff::diagnostic::{Code, Problem};
use json_diff::json::Limits;
use resource_diff::name_list::listed;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

const MAX_NESTING: usize = 16;

/// The address of changes to the stack itself. No logical ID has parentheses.
const STACK_ADDRESS: &str = "(stack)";

pub struct StackInput<'i> {
    /// Old and new.
    pub templates: [Template; 2],
    pub context: TemplateContext,
    pub schemas: &'i SchemaTable<'i>,
    pub limits: Limits,
}

pub struct PredictedStack {
    pub plan: Plan,
    pub lookups: Lookups,
    /// The resources that may be replaced or removed.
    pub destroyed: BTreeSet<String>,
    /// Notes on the edits behind the changes.
    pub causes: Vec<Problem>,
}

/// The facts about a nested stack that its parent needs.
#[derive(Default)]
struct StackInterface {
    outputs: OutputChanges,
    secret_parameters: Vec<String>,
}

struct StackPredictor<'p> {
    input: &'p StackInput<'p>,
    resolver: &'p Resolver<'p>,
    builder: PlanBuilder<'p>,
    /// The keys of the old and new nested templates that were read. Each is used once, which rules out cycles and exponential growth.
    used: [BTreeSet<String>; 2],
    /// The logical IDs of the nested stacks that are being read.
    path: Vec<String>,
    producers: Vec<Producer>,
    destroyed: BTreeSet<String>,
    causes: Vec<Problem>,
}

/// Also returns the values that the stack and its nested stacks offer to others.
pub fn predict_stack(input: &StackInput, resolver: Resolver) -> (PredictedStack, Vec<Producer>) {
    let (source, _, mark) = with_marks(String::new(), "");
    let mut predictor = StackPredictor {
        input,
        resolver: &resolver,
        builder: PlanBuilder::new(&source, mark, input.limits),
        used: Default::default(),
        path: Vec::new(),
        producers: Vec::new(),
        destroyed: BTreeSet::new(),
        causes: Vec::new(),
    };
    let arguments = supplied_arguments(input, &mut predictor.builder.problems);
    predictor.stack(&input.templates, &arguments, None);
    predictor.stack_tags();
    let StackPredictor { builder, producers, destroyed, causes, .. } = predictor;
    let mut plan = builder.finish(Format::CloudFormationTemplates, &PROFILE);
    if input.context.removes_protection {
        plan.stacks[0].removed_protections.push(RemovedProtection { address: None, is_certain: true });
    }
    (PredictedStack { plan, lookups: resolver.finish(), destroyed, causes }, producers)
}

/// Returns the root stack's parameter values. A value that is supplied only for the new side is assumed to be
/// deployed already, and that assumption is reported.
fn supplied_arguments(
    StackInput { templates, context, .. }: &StackInput,
    problems: &mut Vec<Problem>,
) -> StackArguments {
    let TemplateContext { parameters, old_parameters, .. } = context;
    let mut arguments = StackArguments::default();
    // If a parameter's declaration changes, its value probably does too, so do not assume
    // that the new value is deployed.
    let redeclared = redeclared(templates.each_ref().map(Template::root));
    let mut kept = parameters.clone();
    kept.retain(|name, _| !redeclared.contains(name));
    for (side, values) in [(OLD, &kept), (OLD, old_parameters), (NEW, parameters)] {
        arguments.values[side]
            .extend(values.iter().map(|(name, text)| (name.clone(), Expr::Text(text.clone()))));
    }

    let assumed =
        kept.keys().filter(|name| !name.starts_with("AWS::") && !old_parameters.contains_key(*name));
    arguments.assumed.extend(assumed.cloned());
    withdraw_doubtful_values(&mut arguments, templates.each_ref().map(Template::root));

    let assumed = listed(arguments.assumed.iter().map(String::as_str), ", ");
    if !assumed.is_empty() {
        let message =
            format!("the deployed stack is assumed to have the supplied value of {assumed} already");
        let note = "If the update changes a value, also pass the deployed one as an old parameter.";
        problems.push(Problem::new(Code::PredictionLimit, message, None).with_note(note));
    }
    arguments
}

impl<'p> StackPredictor<'p> {
    /// Adds the predicted changes of a stack to the plan. `parent` is the resource that declares a nested
    /// stack.
    fn stack(
        &mut self,
        templates: &[Template; 2],
        arguments: &StackArguments,
        parent: Option<&Transition>,
    ) -> StackInterface {
        let name = if self.path.is_empty() { DEFAULT_STACK.to_owned() } else { self.path.join("/") };
        let stack = self.builder.stack(name, &PROFILE);
        self.builder.stacks[stack].display_name = self.display_name();
        self.builder.stacks[stack].is_removed = self.input.context.is_removed;

        let reread = Template::disambiguate(templates, self.builder.limits);
        let written = [OLD, NEW].map(|side| reread[side].as_ref().unwrap_or(&templates[side]));
        let merged = written
            .map(|template| Template::from_json(sam::with_globals(template.root())?, self.builder.limits));
        let roots = [OLD, NEW].map(|side| merged[side].as_ref().unwrap_or(written[side]).root());
        let parameters = StackParameters::new(roots, arguments);
        let mut update = StackUpdate::new(
            roots,
            parameters,
            self.location(arguments),
            self.resolver,
            &templates[OLD],
            &mut self.builder.problems,
        );

        self.predict_resources(&mut update, arguments, parent);
        for secret in &update.parameters.nested_secrets {
            let values =
                update.resources.get(&secret.stack).map(|stack| possible_secrets(stack, secret, roots));
            add_secrets(&mut self.builder, values.unwrap_or_default());
        }

        let users = edits::changed_users(&update.resources);
        let declarations = changed_declarations(roots, &update, &users);
        self.emit(stack, &update, &declarations);
        self.causes.extend(edits::causes(&declarations, &users, &update.parameters, arguments));

        let interface = StackInterface {
            outputs: update.output_changes(),
            secret_parameters: secret_parameters(roots, &update.parameters),
        };
        self.producers.push(update.into_producer(stack));
        interface
    }

    /// Predicts resources in dependency order, so that each sees the changes to those that it references.
    fn predict_resources<'u>(
        &mut self,
        update: &mut StackUpdate<'u>,
        arguments: &StackArguments,
        parent: Option<&Transition>,
    ) where
        'p: 'u,
    {
        let (ordered, cyclic) = dependency_order(&update.resources, update.has_transform);
        if !cyclic.is_empty() {
            let ids = listed(cyclic.iter().map(|index| update.resources.all[*index].id.as_str()), ", ");
            self.builder.report(Code::PlanIncomplete, format!("a circular dependency affects {ids}"), None);
        }

        let stack_chance = parent.map_or(Truth::Yes, |parent| parent.chance);
        let may_be_removed =
            parent.is_some_and(|parent| parent.action == Action::Delete && parent.new.is_some());
        for index in ordered.into_iter().chain(cyclic) {
            let differ = Differ(&|symbol| update.symbol_change(symbol));
            let allowed = &update.parameters.allowed;
            let scope = StackScope { schemas: self.input.schemas, differ, allowed, may_be_removed };
            let mut resource = predict(&update.resources.all[index], &scope);
            if resource.action != Action::NoOp {
                resource.chance = resource.chance.min(stack_chance);
            }

            if resource.sides().any(|side| side.behavior().is_nested_stack()) {
                let passed = nested_arguments(&resource, arguments, &update.parameters, differ);
                let interface = self.nested_stack(&resource, passed);
                resource.is_accounted_for = interface.is_some();

                let StackInterface { outputs, secret_parameters } = interface.unwrap_or_default();
                for (name, change) in outputs {
                    update.nested_outputs.insert(format!("{}.Outputs.{name}", resource.id), change);
                }
                for parameter in secret_parameters {
                    update
                        .parameters
                        .nested_secrets
                        .push(NestedSecret { stack: resource.id.clone(), parameter });
                }
            }

            if resource.is_removal() || resource.action == Action::Replace {
                let address = [&self.path[..], std::slice::from_ref(&resource.id)].concat().join("/");
                self.destroyed.insert(address);
            }
            update.resources.all[index] = resource;
        }
    }

    /// The CDK's name for the current stack, if it is in a stage.
    fn display_name(&self) -> Option<String> {
        let root = self.input.context.display_name.as_ref()?;
        Some([std::slice::from_ref(root), &self.path[..]].concat().join("/"))
    }

    fn location(&self, arguments: &StackArguments) -> Location {
        let given = &self.input.context.name;
        let label = [std::slice::from_ref(given), &self.path[..]].concat().join("/");
        let argument = |name: &str| arguments.values[1].get(name).cloned().unwrap_or_default();
        let account = argument("AWS::AccountId");
        let region = argument("AWS::Region");

        let name = argument("AWS::StackName");
        let is_unnamed = name.is_absent() && self.path.is_empty() && !given.is_empty();
        let name = if is_unnamed { Expr::Text(given.clone()) } else { name };
        let label = label.trim_start_matches('/').to_owned();
        Location { shown: self.display_name().unwrap_or_else(|| label.clone()), label, name, account, region }
    }

    /// Reports changed stack tags as an update of the stack itself.
    fn stack_tags(&mut self) {
        let TemplateContext { old_tags, tags, .. } = &self.input.context;
        if old_tags == tags {
            return;
        }

        let side = |tags: &BTreeMap<String, String>| {
            let tags =
                Expr::map(&mut tags.iter().map(|(key, value)| (key.clone(), Expr::Text(value.clone()))));
            let properties = Expr::map(&mut std::iter::once(("Tags".to_owned(), tags)));
            Some(Rc::new(Definition {
                r#type: "AWS::CloudFormation::Stack".to_owned(),
                properties,
                ..Definition::default()
            }))
        };

        let mut update = Transition::new(STACK_ADDRESS.to_owned(), [old_tags, tags].map(side));
        update.action = Action::Update;
        let emitter = StackEmitter {
            stack: 0,
            differ: Differ::STATIC,
            parameters: &StackParameters::default(),
            declarations: &[],
        };
        emitter.resources(&mut self.builder, &Transitions::new(vec![update]), None);

        let cause =
            "the stack's tags changed, and CloudFormation applies them to every resource that supports tags";
        self.causes.push(Problem::new(Code::PredictionCause, cause, None));
    }

    fn emit(&mut self, stack: usize, update: &StackUpdate, declarations: &[ChangedDeclaration]) {
        let builder = &mut self.builder;
        let secrets = builder.append(&Expr::List(update.parameters.secrets.clone()).to_json());
        builder.secrets.push(secrets);
        let differ = Differ(&|symbol| update.symbol_change(symbol));
        let emitter = StackEmitter { stack, differ, parameters: &update.parameters, declarations };
        emitter.resources(builder, &update.resources, Some(&update.outputs));
        let [old, new] = &update.outputs;
        for name in old.keys_with(new) {
            emitter.output(builder, name, [old, new].map(|side| side.get(name).get("Value")));
        }
        emitter.declarations(builder);
        emitter.output_settings(builder, &update.outputs);
        builder.problems.extend(open_parameters::note(update, differ));
    }

    /// Predicts a nested stack. Returns `None` if it was not read.
    fn nested_stack(
        &mut self,
        resource: &Transition,
        mut arguments: StackArguments,
    ) -> Option<StackInterface> {
        let is_disabled = resource.sides().all(|side| side.condition.truth() == Some(false));
        let is_retained = resource.action == Action::Forget && resource.chance == Truth::Yes;
        if is_disabled || is_retained {
            return None;
        }

        let is_destroyed = resource.if_kept().is_some_and(Transition::destroys);
        let old = self.nested_template(OLD, resource.old.as_deref());
        let new = self.nested_template(NEW, if is_destroyed { None } else { resource.new.as_deref() });
        if let (Some(old), Some(new)) = (old, new) {
            withdraw_doubtful_values(&mut arguments, [old.root(), new.root()]);
            self.path.push(resource.id.clone());
            let interface = self.stack(&[old, new], &arguments, Some(resource));
            self.path.pop();
            return Some(interface);
        }

        // Report the unread templates, unless the stack is an unchanged CDK asset, whose URL has a content
        // hash. Any other URL can serve a new template.
        if resource.action != Action::NoOp || resource.latest().asset_path().is_none() {
            let message = "the templates of nested stacks were not read";
            let note = "Review a change set created with `--include-nested-stacks` instead. With the CDK, you can also compare two `cdk.out` folders.";
            let problem = Problem::new(Code::PlanIncomplete, message, None).with_note(note);
            self.builder.problems.push(problem.with_subjects("Nested stacks", vec![resource.id.clone()]));
        }
        None
    }

    fn nested_template(&mut self, side: usize, stack: Option<&Definition>) -> Option<Template> {
        let Some(stack) = stack else { return Template::read("{}".into(), self.builder.limits).ok() };
        let key = stack.asset_path().or(stack.properties.get("TemplateURL").scalar())?;
        let TemplateContext { old_nested_templates, nested_templates, .. } = &self.input.context;
        let text = [old_nested_templates, nested_templates][side].get(key)?;
        if self.path.len() >= MAX_NESTING || self.used[side].contains(key) {
            return None;
        }
        self.used[side].insert(key.to_owned());

        match Template::read(text.clone().into_bytes(), self.builder.limits) {
            Ok(template) => Some(template),
            Err(failure) => {
                self.builder.report(Code::PlanEntry, format!("`{key}`: {}", failure.problem.message), None);
                None
            }
        }
    }
}

/// A nested stack gets its parent's environment, and the values of its `Parameters` property.
fn nested_arguments(
    stack: &Transition,
    parent: &StackArguments,
    parameters: &StackParameters,
    differ: Differ,
) -> StackArguments {
    let passed = [&stack.old, &stack.new]
        .map(|side| side.as_ref().map_or(&Expr::Absent, |side| side.properties.get("Parameters")));
    let mut arguments = StackArguments::default();
    for ((values, inherited), passed) in arguments.values.iter_mut().zip(&parent.values).zip(passed) {
        let inherited =
            inherited.iter().filter(|(name, _)| name.starts_with("AWS::") && !name.starts_with("AWS::Stack"));
        let known = inherited.chain(passed.fields()).filter(|(_, value)| value.scalar().is_some());
        values.extend(known.map(|(name, value)| (name.clone(), value.clone())));
    }

    let [old, new] = passed;
    for name in old.keys_with(new) {
        arguments.changes.insert(name.clone(), differ.differs(old.get(name), new.get(name)));
    }
    for (name, value) in old.fields() {
        if value.scalar().is_some_and(|text| parent.may_be_assumed(text)) {
            arguments.assumed.insert(name.clone());
        }
    }
    for (name, value) in new.fields() {
        if let Some(path) = ssm::public_path(&parameters.with_public_paths(value)) {
            arguments.public_paths.insert(name.clone(), path.to_owned());
        }
    }

    let is_computed = passed.iter().any(|side| !matches!(side, Expr::Map(_) | Expr::Absent));
    arguments.all_may_change = is_computed && differ.differs(old, new) > Truth::No;
    arguments
}
