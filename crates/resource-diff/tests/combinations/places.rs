//! Puts a pair inside a larger value, without an edit of its own.

use crate::pair::{Pair, is_empty, member};
use serde_json::{Value, json};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Place {
    Object,
    /// Under a wildcard.
    Map,
    /// Under a key whose letter case changes.
    CaseInsensitiveMap,
    JsonString,
    List,
    /// A member of two elements, which change places.
    Set,
    /// A member of one of two elements, which change places.
    KeyedValue,
    /// A part of the key of two elements, which change places.
    KeyedKey,
    /// An element under `one-or-many`, with whether each side is written as a list.
    OneOrMany([bool; 2]),
}

pub const PLACES: [Place; 11] = [
    Place::Object,
    Place::Map,
    Place::CaseInsensitiveMap,
    Place::JsonString,
    Place::List,
    Place::Set,
    Place::KeyedValue,
    Place::KeyedKey,
    Place::OneOrMany([false, false]),
    Place::OneOrMany([false, true]),
    Place::OneOrMany([true, false]),
];

impl Place {
    /// `None` if the values cannot be in this place.
    pub fn around(self, pair: &Pair) -> Option<Pair> {
        if !self.fits(pair) {
            return None;
        }

        let (step, keywords) = self.rule();
        let rules = pair.rules.iter().map(|(path, keywords)| (format!("{step}{path}"), keywords.clone()));
        let placed = Pair {
            old: Some(self.value(pair.old.clone(), false)),
            new: Some(self.value(pair.new.clone(), true)),
            rules: rules.collect(),
        };
        Some(placed.with("", keywords))
    }

    fn fits(self, pair: &Pair) -> bool {
        match self {
            // A null element is not an omitted one.
            Place::List => pair.both(|value| !value.is_null()),
            // A rule is refused if its key occurs only in another case.
            Place::CaseInsensitiveMap => pair.old.is_some(),
            Place::KeyedKey => [&pair.old, &pair.new].into_iter().flatten().all(is_scalar),
            Place::OneOrMany(_) => {
                pair.both(|value| !value.is_array() && !is_empty(value)) && !pair.uses(&["one-or-many"])
            }
            _ => true,
        }
    }

    /// The path from the larger value to the pair, and the keywords of the larger value.
    fn rule(self) -> (&'static str, &'static [&'static str]) {
        match self {
            Place::Object => (".k", &[]),
            Place::Map => (".*", &[]),
            Place::CaseInsensitiveMap => (".Key", &["keys-case-insensitive"]),
            Place::JsonString => (".k", &["json"]),
            Place::List => ("[*]", &[]),
            Place::Set => ("[*].k", &["set"]),
            Place::KeyedValue => ("[*].k", &["keyed(id)"]),
            Place::KeyedKey => ("[*].k", &["keyed(k, id)"]),
            Place::OneOrMany(_) => ("[*]", &["one-or-many"]),
        }
    }

    fn value(self, inner: Option<Value>, is_new: bool) -> Value {
        let element = |id: u8, inner: Option<Value>| {
            let mut element = member("k", inner);
            element["id"] = json!(id);
            element
        };
        let swapped = |first, second| if is_new { json!([second, first]) } else { json!([first, second]) };

        match self {
            Place::Object | Place::Map => member("k", inner),
            Place::CaseInsensitiveMap => member(if is_new { "KEY" } else { "Key" }, inner),
            Place::JsonString => json!(member("k", inner).to_string()),
            Place::Set | Place::KeyedKey => swapped(element(1, inner.clone()), element(2, inner)),
            Place::KeyedValue => swapped(element(1, inner), element(2, None)),
            Place::OneOrMany(are_lists) if !are_lists[usize::from(is_new)] => json!(inner),
            Place::List | Place::OneOrMany(_) => json!([inner]),
        }
    }
}

fn is_scalar(value: &Value) -> bool {
    !value.is_array() && !value.is_object()
}
