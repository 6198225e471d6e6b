//! Lists the keys that only Old has, and that the service may have set.

use super::differences::PairDifferences;
use crate::schema::OpenKey;
use indexmap::IndexMap;
use json_diff::path::Path;

/// The occurrences of one pattern.
#[derive(Default)]
struct KeyOccurrences {
    paths: Vec<String>,
    may_be_object: bool,
    forces_replace: bool,
}

pub fn open_keys(differences: &PairDifferences) -> Vec<OpenKey> {
    let mut by_pattern: IndexMap<&Path, KeyOccurrences> = IndexMap::new();
    for difference in &differences.all {
        for key in &difference.open_keys {
            let occurrences = by_pattern.entry(&key.pattern).or_default();
            occurrences.paths.push(key.path.to_string());
            occurrences.may_be_object |= key.may_be_object;
            occurrences.forces_replace |= difference.is_open && difference.forces_as_written;
        }
    }

    let describe = |(pattern, occurrences): (&Path, KeyOccurrences)| OpenKey {
        pattern: pattern.to_string(),
        paths: occurrences.paths,
        rule: computed_rule(occurrences.may_be_object),
        forces_replace: occurrences.forces_replace,
    };
    by_pattern.into_iter().map(describe).collect()
}

/// The members of an object inherit a plain `computed`, which would hide their removal once the user sets that object.
fn computed_rule(may_be_object: bool) -> Vec<String> {
    let keywords: &[&str] = if may_be_object { &["optional", "computed"] } else { &["computed"] };
    keywords.iter().map(|keyword| (*keyword).to_owned()).collect()
}
