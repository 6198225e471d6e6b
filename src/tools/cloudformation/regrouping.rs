//! Finds the policies whose statements are only split, merged or reordered, as after an upgrade of the CDK.

use super::difference::Differ;
use super::transition::Transition;
use super::value::Expr;
use crate::model::Truth;
use crate::schema::Action;
use json_diff::path::{Path, Step};

const STATEMENT: &str = "Statement";

/// A statement applies to each combination of the items of these members.
const LISTS: [&str; 3] = ["Action", "Resource", "Principal"];

/// The paths of the statement lists that differ, but allow and deny exactly the same.
pub fn regrouped_policies(resource: &Transition, differ: Differ) -> Vec<Path> {
    let mut found = Vec::new();
    if let (Some(old), Some(new)) = (&resource.old, &resource.new)
        && resource.action == Action::Update
        && resource.has_values
    {
        search([&old.properties, &new.properties], differ, &mut Vec::new(), &mut found);
    }
    found
}

fn search([old, new]: [&Expr; 2], differ: Differ, path: &mut Vec<Step>, found: &mut Vec<Path>) {
    if old == new {
        return;
    }
    if let [.., Step::Key(document), Step::Key(key)] = &path[..]
        && key == STATEMENT
        && document.contains("Policy")
    {
        // A reference to a replaced resource is written as before.
        if differ.differs(new, new) == Truth::No && have_same_grants(old, new) {
            found.push(Path(path.clone()));
        }
        return;
    }

    let members = new.fields().iter().map(|(key, value)| (Step::Key(key.clone()), [old.get(key), value]));
    let elements =
        old.items().iter().zip(new.items()).zip(0..).map(|(pair, index)| (Step::Index(index), pair.into()));
    for (step, sides) in members.chain(elements) {
        path.push(step);
        search(sides, differ, path, found);
        path.pop();
    }
}

fn have_same_grants(old: &Expr, new: &Expr) -> bool {
    let [old, new] = [old, new].map(members_of);
    old.iter().all(|each| is_covered(each, new)) && new.iter().all(|each| is_covered(each, old))
}

/// Whether `others` together have every grant or denial of a statement.
fn is_covered(statement: &Expr, others: &[Expr]) -> bool {
    if others.contains(statement) {
        return true;
    }

    let alike: Vec<&Expr> = others.iter().filter(|other| have_same_terms(statement, other)).collect();
    covers_combinations(statement, &LISTS, &alike)
}

/// Whether two statements differ only in their lists and their `Sid`. One that a function computes is like no other.
fn have_same_terms(one: &Expr, other: &Expr) -> bool {
    let is_term = |key: &&String| *key != "Sid" && !LISTS.contains(&key.as_str());
    matches!((one, other), (Expr::Map(_), Expr::Map(_)))
        && one.keys_with(other).filter(is_term).all(|key| one.get(key) == other.get(key))
}

/// Whether, for each combination of the items in a statement's `lists`, one of the `candidates` has them all.
fn covers_combinations(statement: &Expr, lists: &[&str], candidates: &[&Expr]) -> bool {
    let Some((list, rest)) = lists.split_first() else { return !candidates.is_empty() };

    items_of(statement.get(list)).iter().all(|item| {
        let has_item = |other: &&Expr| items_of(other.get(list)).contains(item);
        covers_combinations(statement, rest, &candidates.iter().copied().filter(has_item).collect::<Vec<_>>())
    })
}

/// An action, a resource or a principal.
#[derive(PartialEq)]
struct PolicyItem<'v> {
    /// For a principal, such as `Service`.
    kind: Option<&'v String>,
    value: &'v Expr,
}

fn items_of(list: &Expr) -> Vec<PolicyItem<'_>> {
    let items = |kind, list| members_of(list).iter().map(move |value| PolicyItem { kind, value });
    if list.fields().is_empty() {
        return items(None, list).collect();
    }
    list.fields().iter().flat_map(|(kind, names)| items(Some(kind), names)).collect()
}

/// In a policy, any other value is a list of one.
fn members_of(value: &Expr) -> &[Expr] {
    if value.items().is_empty() { std::slice::from_ref(value) } else { value.items() }
}
