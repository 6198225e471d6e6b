//! Pairs the deleted version of a function or an API with the one that is created in its place.

use crate::providers::routine::{RoutineType, version_stem};
use indexmap::IndexMap;

/// A resource that is created or removed.
pub struct VersionCandidate<'c> {
    /// The caller's number for it.
    pub index: usize,
    pub r#type: &'c str,
    pub address: &'c str,
    pub is_removed: bool,
}

/// Returns the indexes of each removed version and its successor. Their addresses differ only in a hash.
pub fn pair_versions<'c>(candidates: impl Iterator<Item = VersionCandidate<'c>>) -> Vec<[usize; 2]> {
    let mut series: IndexMap<(&str, &str), Vec<VersionCandidate>> = IndexMap::new();
    for candidate in candidates.filter(|each| RoutineType::is_version(each.r#type)) {
        if let Some(stem) = version_stem(candidate.address) {
            series.entry((candidate.r#type, stem)).or_default().push(candidate);
        }
    }

    let pairs = series.values().filter_map(|versions| match &versions[..] {
        [old, new] | [new, old] if old.is_removed && !new.is_removed => Some([old.index, new.index]),
        _ => None,
    });
    pairs.collect()
}
