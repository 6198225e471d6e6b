//! Observations on two documents as a whole: that they are an excerpt, or that only the order of their keys differs.

use super::differences::PairDifferences;
use crate::schema::{KeyReason, KeyReasonKind, ReasonDetail};
use json_diff::path::{Path, Step};
use json_diff::sort::Gather;
use resource_diff::syntax::cursor::Cursor;
use std::collections::BTreeMap;

/// Deeper objects are not searched. The limit bounds recursion.
const MAX_DEPTH: usize = 200;

pub fn observations(differences: &PairDifferences) -> Vec<KeyReason> {
    let mut reasons = Vec::new();
    if let Some(excerpt) = differences.excerpt() {
        reasons.push(KeyReason::of_resource(KeyReasonKind::Excerpt));
        if excerpt.unread_hunks > 0 {
            let count = ReasonDetail::Count(excerpt.unread_hunks);
            reasons.push(KeyReason::of_resource(KeyReasonKind::UnreadHunks).with(count));
        }
    }
    if let Some(path) = reordered_object(differences) {
        reasons.push(KeyReason::at(&path, KeyReasonKind::KeyOrder));
    }
    reasons
}

/// The first object whose keys are in another order, if two texts have no other difference.
fn reordered_object(differences: &PairDifferences) -> Option<Path> {
    let PairDifferences { reviewed, resource, .. } = differences;
    let documents = &reviewed.documents;

    let has_other_difference = !reviewed.differences().is_empty()
        || resource.counts.ignored + resource.counts.unmanaged + resource.counts.spelling > 0;
    if has_other_difference
        || documents.identical
        || documents.are_objects != [false; 2]
        || differences.is_reshaped
    {
        return None;
    }

    let mut path = Path::default();
    if !find_reordered([&documents.old, &documents.new].map(|document| Cursor::root(document)), &mut path) {
        return None;
    }

    // If the object is inside a secret, return the secret's path, because the keys below it are secret too.
    let (masking, rules) = (&reviewed.explained.masking, reviewed.decision().sites.differences.rules());
    let is_secret = |path: &Path| {
        path.find(&documents.new)
            .is_some_and(|node| masking.redacts_structure(rules, &documents.new, node, path))
    };
    let mut ancestors = (0..path.0.len()).map(|length| Path(path.0[..length].to_vec()));
    Some(ancestors.find(is_secret).unwrap_or(path))
}

/// Extends `path` to the first reordered object. Returns whether there is one.
fn find_reordered([old, new]: [Cursor; 2], path: &mut Path) -> bool {
    if path.0.len() > MAX_DEPTH || old.is_special() {
        return false;
    }

    let in_new: BTreeMap<String, Cursor> = new.members().gather();
    let has_same_keys =
        old.members().len() == in_new.len() && old.members().all(|(key, _)| in_new.contains_key(&key));
    if has_same_keys && !old.members().map(|(key, _)| key).eq(new.members().map(|(key, _)| key)) {
        return true;
    }

    let members =
        old.members().filter_map(|(key, value)| Some(([value, *in_new.get(&key)?], Step::Key(key))));
    let elements =
        old.elements().zip(new.elements()).map(|(old, new)| [old, new]).zip((0..).map(Step::Index));
    for (values, step) in members.chain(elements).filter(|([old, _], _)| old.is_container()) {
        path.0.push(step);
        if find_reordered(values, path) {
            return true;
        }
        path.0.pop();
    }
    false
}
