//! Ignores Pulumi's own keys, such as `__provider`, as a provider that calls `diff` does.

use crate::resource::{Documents, ResourceDecision, ReviewedResource};
use crate::schema::Verdict;
use json_diff::json::Document;
use json_diff::path::{Path, Step};
use resource_diff::engine_keys::{ENGINE_KEYS, is_ignored_engine_key};
use resource_diff::rules::{Rules, Scope, Term, Word};
use resource_diff::syntax::cursor::Cursor;
use std::rc::Rc;

/// Adds a rule for each such key that a document has.
pub fn ignore_engine_keys(rules: Rc<Rules>, documents: &Documents, remote: Option<&Document>) -> Rc<Rules> {
    let sides = [Some(&*documents.old), Some(&*documents.new), remote];
    let is_present = |key: &str| sides.iter().flatten().any(|side| Cursor::root(side).has(key));
    let keys: Vec<&str> =
        ENGINE_KEYS.into_iter().filter(|key| is_present(key) && is_ignored_engine_key(&rules, key)).collect();
    if keys.is_empty() {
        return rules;
    }

    let ignore = Term::new(Word::Scope(Scope::Ignore), "\"set by Pulumi\"");
    let added = keys.into_iter().map(|key| (Path(vec![Step::Key(key.to_owned())]), vec![ignore.clone()]));
    Rc::new(Rc::unwrap_or_clone(rules).before(added))
}

/// Decides again, ignoring the keys that Pulumi adds. `None` if no side has such a key, or if rules name them all.
pub fn decide_without_engine_keys(resource: &ReviewedResource) -> Option<Verdict> {
    let ReviewedResource { documents, three_way, .. } = resource;
    let ResourceDecision { sites, options, plan_metadata, .. } = &**resource.decision();
    let remote = three_way.as_ref().map(|each| &each.remote);
    let in_force = sites.differences.rules();
    let ignoring = ignore_engine_keys(Rc::clone(in_force), documents, remote.map(Rc::as_ref));
    if Rc::ptr_eq(&ignoring, in_force) {
        return None;
    }

    let decision = ResourceDecision::new(documents, ignoring, options.clone(), Rc::clone(plan_metadata));
    Some(decision.verdict_against(documents, remote))
}
