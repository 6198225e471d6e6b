//! Finds the empty values that a service adds to its response, or drops from it.
//!
//! ```text
//! old, new  {"QueueName": "jobs", "Tags": []}
//! remote    {"QueueName": "jobs", "FifoQueue": false}
//! ```
//!
//! Neither key is drift. That holds only where the facts have no defaults, and so cannot say what omitting a key means.

use super::rules::values_at;
use super::table::TypeFacts;
use json_diff::json::Document;
use json_diff::path::{Path, Step};
use resource_diff::rules::{Rule, STEPS, Scope, Term, Word};
use resource_diff::syntax::cursor::Cursor;
use std::rc::Rc;

/// Ignores the drift of each such value below `root`. `documents` are the old one, the new one and any remote one.
pub fn empty_drift_rules(facts: &TypeFacts, root: &Path, documents: &[&Document]) -> Vec<Rc<Rule>> {
    // Kubernetes returns what it stores, and its facts say which empty values it drops.
    if facts.is_manifest || documents.len() < 3 {
        return Vec::new();
    }
    let &[old, new, remote] = values_at(documents, root).as_slice() else { return Vec::new() };

    let mut paths = Vec::new();
    find_empty_drift([old, new, remote], root, &mut paths);

    let is_unlisted = |path: &Path| match &path.0[root.0.len()..] {
        [Step::Key(key)] => facts.root.child(key).is_none(),
        _ => false,
    };
    let ignore = Term::new(Word::Scope(Scope::IgnoreRemote), "\"empty\"");
    let undescribed = paths.into_iter().filter(|path| facts.is_partial || is_unlisted(path));
    undescribed.map(|path| facts.rule(path, vec![ignore.clone()])).collect()
}

/// Lists the keys that were not edited, and that are empty or missing in different ways in New and Remote.
fn find_empty_drift([old, new, remote]: [Cursor; 3], path: &Path, found: &mut Vec<Path>) {
    if path.0.len() >= STEPS || new.json() == remote.json() {
        return;
    }

    let only_remote = remote.members().filter(|(key, _)| !new.has(key));
    for (key, _) in new.members().chain(only_remote) {
        let values = [old, new, remote].map(|side| side.get(&key));
        let path = path.join(Step::Key(key));

        let [old, new, remote] = values.map(|value| value.map(Cursor::json));
        let is_empty = values.into_iter().flatten().all(Cursor::is_zero);
        // A missing value can still be written as null on one side.
        if is_empty && old == new && (new != remote || new.is_none()) {
            found.push(path);
        } else if let [Some(old), Some(new), Some(remote)] = values {
            find_empty_drift([old, new, remote], &path, found);
        }
    }

    for (index, ((old, new), remote)) in (0..).zip(old.elements().zip(new.elements()).zip(remote.elements()))
    {
        find_empty_drift([old, new, remote], &path.join(Step::Index(index)), found);
    }
}
