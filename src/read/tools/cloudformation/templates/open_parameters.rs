//! Names the parameters that could settle a possible replacement or deletion.

use super::update::StackUpdate;
use crate::model::Truth;
use crate::read::tools::cloudformation::values::difference::Differ;
use crate::read::tools::cloudformation::values::transition::Transition;
use crate::read::tools::cloudformation::values::value::Expr;
use crate::schema::Action;
use json_diff::diagnostic::{Code, Problem};
use resource_diff::name_list::listed;
use std::collections::BTreeSet;

pub fn note(update: &StackUpdate, differ: Differ) -> Option<Problem> {
    let is_open = |each: &&Transition| {
        each.chance == Truth::Maybe && (each.action == Action::Replace || each.is_removal())
    };

    let mut names = BTreeSet::new();
    for value in update.resources.outcomes().filter(is_open).flat_map(|each| deciding_values(each, differ)) {
        value.visit(&mut |inner| {
            if let Expr::Parameter(name) = inner
                && update.parameters.public_source(inner).is_none()
            {
                names.insert(name.as_str());
            }
        });
    }
    if names.is_empty() {
        return None;
    }

    let message = format!("the outcome may depend on the value of {}", listed(names.into_iter(), ", "));
    let note = "A default is not the deployed value. Review a change set, or pass the parameters to the whyreplace command or API. If a declaration changes, pass its old value too.";
    Some(Problem::new(Code::PredictionLimit, message, None).with_note(note))
}

/// A resource's conditions, and the parts of its forcing properties that may or may not differ.
fn deciding_values<'t>(resource: &'t Transition, differ: Differ) -> Vec<&'t Expr> {
    let mut values: Vec<&Expr> = resource.sides().map(|side| &side.condition).collect();
    let (Some(old), Some(new)) = (&resource.old, &resource.new) else { return values };

    for (path, _) in &resource.forced_by {
        let property = path.split('/').next().unwrap_or_default();
        if differ.differs_at(&old.properties, &new.properties, path) == Truth::Maybe {
            collect_undecided([old, new].map(|side| side.properties.get(property)), differ, &mut values);
        }
    }
    values
}

fn collect_undecided<'v>([old, new]: [&'v Expr; 2], differ: Differ, found: &mut Vec<&'v Expr>) {
    match (old, new) {
        (Expr::Map(_), Expr::Map(_)) => {
            for key in old.keys_with(new) {
                collect_undecided([old.get(key), new.get(key)], differ, found);
            }
        }
        (Expr::List(old), Expr::List(new)) if old.len() == new.len() => {
            for pair in old.iter().zip(new) {
                collect_undecided(pair.into(), differ, found);
            }
        }
        _ if differ.differs(old, new) == Truth::Maybe => found.extend([old, new]),
        _ => {}
    }
}
