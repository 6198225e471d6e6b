//! Traces changed properties to the mappings, conditions and parameters that the update edits.

use super::difference::Chance;
use super::parameters::StackParameters;
use super::transition::{Declaration, Definition, TemplateEdit, Transitions};
use super::value::Expr;
use crate::diagnostics::listed;
use crate::schema::Action;
use crate::syntax::cursor::Cursor;
use std::collections::{BTreeMap, BTreeSet};

/// The key under which a resource's uses of its own condition are recorded.
pub const OWN_CONDITION: &str = "Condition";

/// The declarations that both templates have, and that differ.
pub fn find(templates: [Cursor; 2], parameters: &StackParameters) -> BTreeSet<TemplateEdit> {
    let mut edits = BTreeSet::new();
    for (kind, section) in [(Declaration::Mapping, "Mappings"), (Declaration::Condition, "Conditions")] {
        let [old, new] = templates
            .map(|template| template.get(section).map(|node| Expr::from_json(node, 0)).unwrap_or_default());
        for (name, after) in new.fields() {
            if old.fields().get(name).is_some_and(|before| before != after) {
                edits.insert((kind, name.clone()));
            }
        }
    }
    for (name, change) in &parameters.changes {
        if *change > Chance::No && parameters.bindings.iter().all(|side| side.values.contains_key(name)) {
            edits.insert((Declaration::Parameter, name.clone()));
        }
    }
    edits
}

/// Returns a sentence for each edit that a changed property or a changed condition uses.
pub fn causes(resources: &Transitions) -> Vec<String> {
    let mut users = BTreeMap::<&TemplateEdit, BTreeSet<String>>::new();
    for resource in &resources.all {
        let has_other_condition = |side: &Definition| side.condition != resource.latest().condition;
        let is_affected_by_condition = resource.follows_condition()
            || (resource.action != Action::NoOp && resource.sides().any(has_other_condition));
        for (property, edit) in resource.sides().flat_map(|side| &side.edits) {
            if resource.changed.contains_key(property) {
                users.entry(edit).or_default().insert(format!("{}.{property}", resource.id));
            } else if property == OWN_CONDITION && is_affected_by_condition {
                users.entry(edit).or_default().insert(resource.id.clone());
            }
        }
    }

    let sentence = |((kind, name), users): (&TemplateEdit, BTreeSet<String>)| {
        let subject = match kind {
            Declaration::Mapping => format!("mapping `{name}` changed"),
            Declaration::Condition => format!("condition `{name}` changed"),
            Declaration::Parameter => format!("parameter `{name}` has another value or declaration"),
        };
        format!("{subject}, and is used by {}", listed(users.iter().map(String::as_str), ", "))
    };
    users.into_iter().map(sentence).collect()
}
