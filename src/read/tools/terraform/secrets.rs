//! Collects the values of a plan's variables, providers, outputs and state that are or may be secret, so that unmarked copies in
//! resource changes are also redacted.

use super::state;
use crate::providers::quirks::UNMARKED_SECRETS;
use crate::read::tools::common::builder::PlanBuilder;
use crate::secrets::{is_secret_name, plain_attribute};
use json_diff::diagnostic::Span;
use json_diff::json::{self, Document};
use json_diff::path::{Path, Step};
use resource_diff::syntax::cursor::Cursor;

/// The attributes that are known to be secret for a resource type, for input that may not mark them.
pub fn of_type(r#type: &str) -> impl Iterator<Item = Path> + use<> {
    UNMARKED_SECRETS.get(r#type).into_iter().flatten().map(|name| Path(vec![Step::Key(name.clone())]))
}

/// `top` is the object that has `resource_changes`.
pub fn collect(builder: &mut PlanBuilder, top: Cursor, configuration: Option<&Document>) {
    let configuration = configuration.map(Cursor::root);
    variables(builder, top, configuration.and_then(|configuration| configuration.get("root_module")));
    for (_, provider) in configuration.into_iter().flat_map(|each| each.members_of("provider_config")) {
        add_secret_arguments(builder, provider);
    }

    // Search the prior state too: values read during planning, such as data sources, appear only there.
    let states = ["planned_values", "prior_state"].map(|name| top.span_of(name));
    for state in states.into_iter().flatten() {
        values(builder, state);
    }
}

/// Collects the constant arguments of a provider or a module call whose names suggest a secret.
fn add_secret_arguments(builder: &mut PlanBuilder, block: Cursor) {
    for (name, expression) in block.members_of("expressions").filter(|(name, _)| is_secret_name(name)) {
        builder.named_values.extend(expression.span_of("constant_value").map(|value| (name, value)));
    }
}

/// Collects the root variables, and the arguments and defaults of those that are declared sensitive or have a secret's name.
fn variables(builder: &mut PlanBuilder, top: Cursor, root: Option<Cursor>) {
    let values = top.span_of("variables").and_then(|span| builder.read_part(span));
    for (name, variable) in values.iter().flat_map(|values| Cursor::root(values).members()) {
        builder.named_values.extend(variable.span_of("value").map(|value| (name, value)));
    }

    let Some(root) = root else { return };
    let given_to_root = |name: &str| Cursor::root(values.as_ref()?).get(name)?.span_of("value");

    // Each module with the call that instantiates it.
    let mut pending: Vec<(Cursor, Option<Cursor>)> = vec![(root, None)];
    while let Some((module, call)) = pending.pop() {
        if let Some(call) = call {
            add_secret_arguments(builder, call);
        }
        for (name, variable) in module.members_of("variables") {
            if !variable.flag("sensitive") {
                let default = variable.span_of("default").filter(|_| is_secret_name(&name));
                builder.named_values.extend(default.map(|value| (name, value)));
                continue;
            }

            let given = match call {
                Some(call) => {
                    call.get("expressions").and_then(|given| given.get(&name)?.span_of("constant_value"))
                }
                None => given_to_root(&name),
            };
            builder.secrets.extend(given.into_iter().chain(variable.span_of("default")));
        }
        let calls = module.members_of("module_calls");
        pending.extend(calls.filter_map(|(_, call)| Some((call.get("module")?, Some(call)))));
    }
}

/// Collects a state's sensitive outputs and resource attributes, and its data sources.
fn values(builder: &mut PlanBuilder, state: Span) {
    if !builder.holds_true(state) && !json::contains(builder.source.slice(state), "\"data\"") {
        return;
    }
    let Some(outline) = state::outline(builder, state) else { return };

    let outputs = Cursor::root(&outline).members_of("outputs");
    let outputs = outputs.filter(|(_, output)| output.flag("sensitive"));
    builder.secrets.extend(outputs.filter_map(|(_, output)| output.span_of("value")));

    for resource in state::resources(&outline) {
        if resource.get("mode").is_some_and(|mode| mode.json() == "\"data\"") {
            builder.named_values.extend(resource.span_of("values").map(|values| (String::new(), values)));
        }

        let sensitive = resource.span_of("sensitive_values").filter(|tree| builder.holds_true(*tree));
        if let (Some(tree), Some(values)) = (sensitive, resource.span_of("values")) {
            let secrets = marked(builder, &resource.text_of("type").unwrap_or_default(), values, tree);
            builder.secrets.extend(secrets);
        }
    }
}

/// Returns the parts of a value where its mask is true.
fn marked(builder: &mut PlanBuilder, r#type: &str, value: Span, tree: Span) -> Vec<Span> {
    // If the value or its mask is unreadable, treat the whole value as sensitive.
    let (Some(values), Some(tree)) = (builder.read_part(value), builder.read_part(tree)) else {
        return vec![value];
    };
    let attributes = Cursor::root(&values);
    let plain = plain_attribute(r#type, attributes).and_then(|name| attributes.span_of(name));

    let mut marked = Vec::new();
    let mut pending = vec![(attributes, Cursor::root(&tree))];
    while let Some((value, tree)) = pending.pop() {
        if tree.is_true() && Some(value.span()) != plain {
            marked.push(value.span());
        }
        pending.extend(tree.members().filter_map(|(name, tree)| Some((value.get(&name)?, tree))));
        pending.extend(value.elements().zip(tree.elements()));
    }
    marked
}
