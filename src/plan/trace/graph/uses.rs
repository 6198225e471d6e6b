//! Finds the references to one instance of a resource, without testing those to its other instances.
//!
//! ```text
//! user                          reference          restricted parts  filed under
//! module.app["a"].aws_eip.web   aws_instance.web   the module        ["a"]
//! aws_lb.main                   module.app[*].id   none              nothing
//! ```
//!
//! A resource's references restrict only a few combinations of parts. A lookup reads one list for each combination.

use crate::model::WantedInstance;
use crate::plan::trace::id::ChangeId;
use std::collections::BTreeMap;

/// A dependency on a resource.
pub struct NamedUse {
    pub user: ChangeId,
    /// An index into `dependencies`.
    pub dependency: usize,
}

/// The references to all instances of one resource.
#[derive(Default)]
pub struct ResourceUses {
    all: Vec<NamedUse>,
    /// Each combination of restricted parts that occurs, as their positions in the address.
    restrictions: Vec<Vec<usize>>,
    /// Positions in `all`, by the position in `restrictions` and the keys that are wanted there.
    by_keys: BTreeMap<(usize, String), Vec<usize>>,
}

impl ResourceUses {
    /// `of_user` are the instance keys of the resource that has the reference.
    pub fn add(&mut self, named: NamedUse, wanted: &[WantedInstance], of_user: &[String]) {
        let (mut parts, mut keys) = (Vec::new(), String::new());
        for (part, wanted) in wanted.iter().enumerate() {
            let key = match wanted {
                WantedInstance::Any => continue,
                WantedInstance::Same => of_user.get(part),
                WantedInstance::This(key) => Some(key),
            };
            parts.push(part);
            append_key(&mut keys, key);
        }

        let restriction = self.restrictions.iter().position(|each| *each == parts).unwrap_or_else(|| {
            self.restrictions.push(parts);
            self.restrictions.len() - 1
        });
        self.by_keys.entry((restriction, keys)).or_default().push(self.all.len());
        self.all.push(named);
    }

    /// The references that select the instance with these keys, in the order in which they were added.
    pub fn selecting<'u>(&'u self, of_used: &[String]) -> impl Iterator<Item = &'u NamedUse> + use<'u> {
        let mut lists: Vec<&[usize]> = Vec::new();
        for (restriction, parts) in self.restrictions.iter().enumerate() {
            let mut keys = String::new();
            for part in parts {
                append_key(&mut keys, of_used.get(*part));
            }
            lists.extend(self.by_keys.get(&(restriction, keys)).map(Vec::as_slice));
        }

        // Merge the lists lazily, because some callers read only the first few references.
        std::iter::from_fn(move || {
            let earliest = lists.iter_mut().filter(|list| !list.is_empty()).min_by_key(|list| list[0])?;
            earliest.split_off_first().map(|position| &self.all[*position])
        })
    }
}

/// A part that an address lacks differs from one without a key. Addresses escape control characters.
fn append_key(keys: &mut String, key: Option<&String>) {
    keys.push_str(key.map_or("\0", String::as_str));
    keys.push('\n');
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::selects_instance;
    use proptest::prelude::*;

    const KEY: &str = r"(\[[01]\])?";

    fn keys() -> impl Strategy<Value = Vec<String>> {
        prop::collection::vec(KEY, 0..4)
    }

    fn selectors() -> impl Strategy<Value = Vec<WantedInstance>> {
        let any = Just(WantedInstance::Any);
        prop::collection::vec(
            prop_oneof![any, Just(WantedInstance::Same), KEY.prop_map(WantedInstance::This)],
            0..4,
        )
    }

    proptest! {
        #[test]
        fn a_lookup_equals_a_scan(references in prop::collection::vec((selectors(), keys()), 0..30), of_used in keys()) {
            let mut uses = ResourceUses::default();
            let mut scanned = Vec::new();
            for (dependency, (wanted, of_user)) in references.iter().enumerate() {
                uses.add(NamedUse { user: ChangeId::at(0), dependency }, wanted, of_user);
                if selects_instance(wanted, of_user, &of_used) {
                    scanned.push(dependency);
                }
            }

            let found: Vec<usize> = uses.selecting(&of_used).map(|named| named.dependency).collect();
            prop_assert_eq!(found, scanned);
        }
    }
}
