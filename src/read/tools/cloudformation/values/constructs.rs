//! Names a resource after the CDK construct that declares it.

use super::transition::Transition;
use std::collections::BTreeMap;

/// The CDK ends a logical ID with a hash, unless its path has one segment.
const HASH_LENGTH: usize = 8;

/// Returns the name of each resource. It is `None` without a construct path, and if the name would not tell two resources apart.
/// `successors` has the logical ID of each deleted revision's successor: the two share a name on purpose.
pub fn names(resources: &[&Transition], successors: &BTreeMap<&str, &str>) -> Vec<Option<String>> {
    let names: Vec<Option<&str>> = resources.iter().map(|resource| construct_name(resource)).collect();

    let mut uses: BTreeMap<&str, usize> = BTreeMap::new();
    for (resource, name) in resources.iter().zip(&names) {
        if !successors.contains_key(resource.id.as_str()) {
            *uses.entry(name.unwrap_or(&resource.id)).or_default() += 1;
        }
    }

    let is_unique = |name: &&str| uses.get(name).is_none_or(|count| *count == 1);
    names.into_iter().map(|name| name.filter(is_unique).map(str::to_owned)).collect()
}

/// The path of the construct that the user wrote: `Shop/Orders` for `Shop/Orders/Resource`.
pub fn scope<'r>(resource: &'r Transition) -> Option<&'r str> {
    resource.latest().construct_path().map(without_default_child)
}

fn without_default_child(path: &str) -> &str {
    path.trim_end_matches("/Default").trim_end_matches("/Resource")
}

/// The scope without its stack: `Orders`. `cdk diff` has already removed the stack.
pub fn construct_name<'r>(resource: &'r Transition) -> Option<&'r str> {
    if let Some(name) = &resource.latest().printed_name {
        return Some(without_default_child(name));
    }
    let scope = scope(resource)?;

    // A stage or a parent stack adds leading segments to the path. Find the first segment inside the stack,
    // which is the one that a generated logical ID starts with.
    let mut tails = scope.match_indices('/').map(|(at, _)| &scope[at + 1..]);
    let below_first = tails.clone().next().unwrap_or(scope);
    Some(tails.find(|tail| starts_logical_id(tail, &resource.id)).unwrap_or(below_first))
}

/// Whether a generated logical ID starts with the first part of a path.
pub fn starts_logical_id(path: &str, id: &str) -> bool {
    let first = path.split('/').next().unwrap_or_default();
    let letters: String = first.chars().filter(char::is_ascii_alphanumeric).collect();
    let is_generated = id == letters || id.len() >= letters.len() + HASH_LENGTH;
    !letters.is_empty() && id.starts_with(&letters) && is_generated
}
