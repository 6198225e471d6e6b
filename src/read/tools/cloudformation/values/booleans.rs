//! Finds the properties that are `yes`, `no`, `on` or `off` on one side, and the same Boolean on the other.
//!
//! No other such word is converted. In `!Equals [!Ref Keep, yes]`, a Boolean would differ from the parameter's `yes`, and the false
//! condition would hide every change to its resources.

use json_diff::json::Document;
use json_diff::sort::Gather;
use resource_diff::syntax::cursor::Cursor;
use resource_diff::syntax::yaml::legacy_boolean;
use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};

pub struct EqualBooleans<'d> {
    /// Two templates, or two of their resources.
    roots: [Cursor<'d>; 2],
    /// The offsets of the words on each side.
    words: OnceCell<[BTreeSet<u32>; 2]>,
}

impl<'d> EqualBooleans<'d> {
    pub fn new(roots: [Cursor<'d>; 2]) -> Self {
        EqualBooleans { roots, words: OnceCell::new() }
    }

    /// The JSON of an unquoted scalar of either side, if it is such a word.
    pub fn json_of(&self, scalar: Cursor) -> Option<String> {
        let boolean = legacy_boolean(&scalar.str()?)?;
        let new: &Document = self.roots[1].location().0;
        let words = &self.words.get_or_init(|| equal_words(self.roots))[usize::from(scalar.is_in(new))];
        words.contains(&scalar.span().start).then(|| boolean.to_string())
    }
}

fn equal_words(roots: [Cursor; 2]) -> [BTreeSet<u32>; 2] {
    let is_resource = |value: &Cursor| value.text_of("Type").is_some_and(|name| name.contains("::"));
    let mut resources = member_of_both(roots, "Resources").map_or_else(|| vec![roots], children_of_both);
    resources.retain(|sides| sides.iter().all(is_resource));

    let mut pending: Vec<_> =
        resources.into_iter().filter_map(|sides| member_of_both(sides, "Properties")).collect();
    let mut words = [BTreeSet::new(), BTreeSet::new()];
    while let Some(values) = pending.pop() {
        for (own, other) in [(0, 1), (1, 0)] {
            let boolean = values[own].str().and_then(|text| legacy_boolean(&text));
            if boolean.is_some() && boolean == values[other].json().parse().ok() {
                words[own].insert(values[own].span().start);
            }
        }
        pending.extend(children_of_both(values));
    }
    words
}

fn member_of_both<'d>([old, new]: [Cursor<'d>; 2], key: &str) -> Option<[Cursor<'d>; 2]> {
    Some([old.get(key)?, new.get(key)?])
}

/// Pairs members by key and elements by index, and skips the arguments of functions.
fn children_of_both([old, new]: [Cursor<'_>; 2]) -> Vec<[Cursor<'_>; 2]> {
    let in_new: BTreeMap<String, Cursor> = new.members().gather();
    let members = old.members().filter(|(key, _)| key != "Ref" && !key.starts_with("Fn::"));
    let members = members.filter_map(|(key, value)| Some([value, *in_new.get(&key)?]));
    members.chain(old.elements().zip(new.elements()).map(<[Cursor; 2]>::from)).collect()
}
