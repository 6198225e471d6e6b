//! Remembers the lists and objects that were searched for credentials. The two sides of a change share most of theirs.

use crate::secrets::names::NameKind;
use json_diff::json::{are_same, hash_bytes};
use std::collections::BTreeMap;
use std::ops::Range;

/// A shorter value is quick to search again. A longer one is skipped part by part, which bounds how often a byte is hashed.
const LENGTHS: Range<usize> = 256..16_384;

/// The JSON of each value and the kind of its name, by hash. Nothing else decides what a search finds in it.
#[derive(Default)]
pub struct SearchedValues<'d>(BTreeMap<u32, (&'d str, NameKind)>);

impl<'d> SearchedValues<'d> {
    /// Adds a value, and returns whether it still needs a search.
    pub fn insert(&mut self, json: &'d str, kind: NameKind) -> bool {
        if !LENGTHS.contains(&json.len()) {
            return true;
        }

        let earlier = self.0.insert(hash_bytes(json.as_bytes()), (json, kind));
        !earlier.is_some_and(|(text, known)| known == kind && are_same(text.as_bytes(), json.as_bytes()))
    }
}
