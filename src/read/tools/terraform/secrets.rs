//! Collects sensitive values from a plan's variables, outputs and state, so that unmarked copies in resource
//! changes are also redacted.

use super::state;
use crate::providers::quirks::UNMARKED_SECRETS;
use crate::read::tools::common::builder::PlanBuilder;
use crate::secrets::plain_attribute;
use json_diff::diagnostic::Span;
use json_diff::json::Document;
use json_diff::path::{Path, Step};
use resource_diff::syntax::cursor::Cursor;

/// The attributes that are known to be secret for a resource type, for input that may not mark them.
pub fn of_type(r#type: &str) -> impl Iterator<Item = Path> + use<> {
    UNMARKED_SECRETS.get(r#type).into_iter().flatten().map(|name| Path(vec![Step::Key(name.clone())]))
}

/// `top` is the object that has `resource_changes`.
pub fn collect(builder: &mut PlanBuilder, top: Cursor, configuration: Option<&Document>) {
    let root = configuration.and_then(|document| Cursor::root(document).get("root_module"));
    variables(builder, top, root);
    // Search the prior state too: values read during planning, such as data sources, appear only there.
    let states = ["planned_values", "prior_state"].map(|name| top.span_of(name));
    for state in states.into_iter().flatten() {
        values(builder, state);
    }
}

/// Collects the arguments and defaults of variables declared sensitive.
fn variables(builder: &mut PlanBuilder, top: Cursor, root: Option<Cursor>) {
    let Some(root) = root else { return };
    let values = top.span_of("variables").and_then(|span| builder.read_part(span));
    let given_to_root = |name: &str| Cursor::root(values.as_ref()?).get(name)?.span_of("value");

    // Each module with the call that instantiates it.
    let mut pending: Vec<(Cursor, Option<Cursor>)> = vec![(root, None)];
    while let Some((module, call)) = pending.pop() {
        let declared = module.members_of("variables");
        for (name, variable) in declared.filter(|(_, variable)| variable.flag("sensitive")) {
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

/// Collects a state's sensitive outputs and resource attributes.
fn values(builder: &mut PlanBuilder, state: Span) {
    if !builder.holds_true(state) {
        return;
    }
    let Some(outline) = state::outline(builder, state) else { return };

    let outputs = Cursor::root(&outline).members_of("outputs");
    let outputs = outputs.filter(|(_, output)| output.flag("sensitive"));
    builder.secrets.extend(outputs.filter_map(|(_, output)| output.span_of("value")));

    for resource in state::resources(&outline) {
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
