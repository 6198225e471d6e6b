//! Traces changed properties to the mappings, conditions and parameters that the update edits.

use crate::model::Truth;
use crate::read::tools::cloudformation::display::declarations::ChangedDeclaration;
use crate::read::tools::cloudformation::values::parameters::{StackArguments, StackParameters};
use crate::read::tools::cloudformation::values::transition::{
    Declaration, Definition, TemplateEdit, Transitions,
};
use crate::read::tools::cloudformation::values::value::Expr;
use crate::read::tools::cloudformation::values::written::changed_entries;
use crate::schema::Action;
use json_diff::diagnostic::{Code, Problem};
use resource_diff::name_list::listed;
use resource_diff::syntax::cursor::Cursor;
use std::collections::{BTreeMap, BTreeSet};

/// The key under which a resource's uses of its own condition are recorded.
pub const OWN_CONDITION: &str = "Condition";

const DOUBT_REASON: &str =
    ". The old template may lack the mapping entry that its new value selects, so pass its old value too";

/// The changed properties and resources that use each edit.
pub type EditUsers = BTreeMap<TemplateEdit, BTreeSet<String>>;

/// The declarations that both templates have, and that differ.
pub fn find(templates: [Cursor; 2], parameters: &StackParameters) -> BTreeSet<TemplateEdit> {
    let mut edits = BTreeSet::new();
    for kind in [Declaration::Mapping, Declaration::Condition] {
        for (_, name, sides) in changed_entries(templates, kind) {
            if !sides.iter().any(Expr::is_absent) {
                edits.insert((kind, name));
            }
        }
    }
    for (name, change) in &parameters.changes {
        if *change > Truth::No && parameters.bindings.iter().all(|side| side.values.contains_key(name)) {
            edits.insert((Declaration::Parameter, name.clone()));
        }
    }
    edits
}

/// Returns a note for each edit that a changed property or a changed condition uses, and for each other edited parameter.
pub fn causes(
    declarations: &[ChangedDeclaration],
    users: &EditUsers,
    parameters: &StackParameters,
    arguments: &StackArguments,
) -> Vec<Problem> {
    let mut causes = Vec::new();
    for ((kind, name), users) in users {
        let declaration = declarations.iter().find(|each| each.kind == *kind && each.name == *name);
        let mut cause = match declaration {
            Some(declaration) => declaration.diagnostic(),
            None => other_value(*kind, name, parameters),
        };
        cause.message.push_str(", and is used by ");
        cause.message.push_str(&listed(users.iter().map(String::as_str), ", "));
        if *kind == Declaration::Parameter && arguments.doubted.contains(name) {
            cause.message.push_str(DOUBT_REASON);
        }
        causes.push(cause);
    }

    // Also report an edited parameter that no changed resource uses: its new type or constraint can reject
    // the deployed value.
    for parameter in declarations.iter().filter(|each| each.kind == Declaration::Parameter && each.is_edit())
    {
        let cause = parameter.diagnostic();
        if !cause.notes.is_empty() && !users.contains_key(&(parameter.kind, parameter.name.clone())) {
            causes.push(cause);
        }
    }
    causes
}

/// The note for a value that differs, or may, although its declaration does not.
fn other_value(kind: Declaration, name: &str, parameters: &StackParameters) -> Problem {
    let is_possible = kind == Declaration::Parameter && parameters.changes.get(name) == Some(&Truth::Maybe);
    let verb = if is_possible { "may have" } else { "has" };
    Problem::new(Code::PredictionCause, format!("{} `{name}` {verb} another value", kind.noun()), None)
}

pub fn changed_users(resources: &Transitions) -> EditUsers {
    let mut users = EditUsers::new();
    for resource in &resources.all {
        let has_other_condition = |side: &Definition| side.condition != resource.latest().condition;
        let is_affected_by_condition = resource.follows_condition()
            || (resource.action != Action::NoOp && resource.sides().any(has_other_condition));
        for (property, edit) in resource.sides().flat_map(|side| &side.edits) {
            if resource.changed.contains_key(property) {
                users.entry(edit.clone()).or_default().insert(format!("{}.{property}", resource.id));
            } else if property == OWN_CONDITION && is_affected_by_condition {
                users.entry(edit.clone()).or_default().insert(resource.id.clone());
            }
        }
    }
    users
}
