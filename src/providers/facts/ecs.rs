//! Selects the normalizer with which the AWS provider compares the containers of a task definition.

use super::table::{Attribute, Trait};
use crate::model::{ResourceSide, Seen, Truth};
use json_diff::path::{Path, Step};
use resource_diff::rules::{EqualityWord, Term, Word};
use resource_diff::syntax::cursor::Cursor;
use serde_json::Value;
use std::collections::BTreeSet;

const NETWORK_MODE: [&str; 2] = ["network_mode", "networkMode"];

/// `tasks` are the task definition in each document, and `values` its containers.
pub fn container_normalizer(attribute: &Attribute, tasks: &[Cursor], values: &[Cursor]) -> Option<Term> {
    if attribute.name != "container_definitions" || !attribute.is(Trait::Suppressed) {
        return None;
    }
    // The normalizer ignores all empty lists, but the provider only those directly in a container. So do not
    // use it if the documents differ in their more deeply nested empty lists.
    let lists: Vec<_> = values.iter().map(|value| nested_empty_lists(*value)).collect();
    if lists.iter().any(|each| *each != lists[0]) {
        return None;
    }
    let mode = if tasks.iter().copied().all(uses_awsvpc) { "awsvpc" } else { "" };
    Some(Term::new(Word::Equality(EqualityWord::EcsContainers), mode))
}

/// Whether the mode is shown to be `awsvpc`. An equivalence needs that much evidence.
fn uses_awsvpc(task: Cursor) -> bool {
    NETWORK_MODE.iter().any(|name| task.text_of(name).as_deref() == Some("awsvpc"))
}

pub fn has_awsvpc_mode(task: ResourceSide) -> Truth {
    let modes = NETWORK_MODE.map(|name| task.at(&Path(vec![Step::Key(name.to_owned())])));
    if modes.iter().all(|mode| *mode == Seen::Hidden) {
        return Truth::Maybe;
    }
    uses_awsvpc(Cursor::root(task.document)).into()
}

/// Returns paths such as `"web".logConfiguration.secretOptions`.
fn nested_empty_lists(containers: Cursor) -> BTreeSet<String> {
    let containers: Value =
        containers.str().and_then(|text| serde_json::from_str(&text).ok()).unwrap_or_default();
    let mut paths = BTreeSet::new();
    for container in containers.as_array().into_iter().flatten() {
        for (key, value) in container.as_object().into_iter().flatten() {
            add_empty_lists(&format!("{}.{key}", container["name"]), value, &mut paths);
        }
    }
    paths
}

fn add_empty_lists(path: &str, object: &Value, paths: &mut BTreeSet<String>) {
    for (key, value) in object.as_object().into_iter().flatten() {
        let path = format!("{path}.{key}");
        match value.as_array() {
            Some(elements) if elements.is_empty() => _ = paths.insert(path),
            Some(elements) => elements.iter().for_each(|element| add_empty_lists(&path, element, paths)),
            None => add_empty_lists(&path, value, paths),
        }
    }
}
