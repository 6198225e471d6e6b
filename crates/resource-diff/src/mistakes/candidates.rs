//! Selects the rules that could have a mistake at one key of a changed path.
//!
//! ```text
//! path    spec.containers[0].name, at `containers`
//!
//! spec.contaners[*].name     a candidate: it has another key there
//! spec[*].containers         a candidate: it ends with the key, so its `[*]` may be wrong
//! spec.containers[*].image   none: it only shares the prefix
//! ```
//!
//! Many paths and many rules can share a prefix, so each key is looked up once for each depth.

use super::spelling_index::SpellingIndex;
use json_diff::path::{Path, Step};
use std::collections::BTreeMap;

pub struct CandidateRules<'i> {
    index: &'i SpellingIndex,
    /// The earlier results, by depth and key. Keys that resemble no rule are left out.
    known: Vec<BTreeMap<String, Vec<usize>>>,
}

impl CandidateRules<'_> {
    pub fn new(index: &SpellingIndex) -> CandidateRules<'_> {
        CandidateRules { index, known: Vec::new() }
    }

    /// Their positions in the index.
    pub fn at(&mut self, depth: usize, step: &Step) -> &[usize] {
        let Step::Key(key) = step else { return &[] };
        if self.known.len() <= depth {
            self.known.resize_with(depth + 1, BTreeMap::new);
        }

        let known = &mut self.known[depth];
        if !known.contains_key(key) {
            let mut positions = self.index.similar_to(step);
            if positions.is_empty() {
                return &[];
            }

            positions.retain(|&position| is_candidate(self.index.pattern(position), depth, step));
            known.insert(key.clone(), positions);
        }
        &known[key]
    }
}

fn is_candidate(pattern: &Path, depth: usize, step: &Step) -> bool {
    let has_other_key = matches!(pattern.0.get(depth), Some(written @ Step::Key(_)) if written != step);
    let ends_with_step = pattern.0.iter().rfind(|own| own.is_named()) == Some(step);
    has_other_key || ends_with_step
}
