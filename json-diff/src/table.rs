//! Values by key, found by hash. The standard library's table is compiled anew for each type in it; of this one, only what touches the
//! entries is.

use std::borrow::Borrow;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::ops::Deref;

/// Up to this many entries, a linear search is faster than hashing the key.
const FEW: usize = 8;

/// Entries in the order in which they came.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Table<K, V = ()> {
    entries: Vec<(K, V)>,
    slots: Slots,
}

impl<K, V> Default for Table<K, V> {
    fn default() -> Table<K, V> {
        Table { entries: Vec::new(), slots: Slots::default() }
    }
}

impl<K: Hash + Eq, V> Table<K, V> {
    pub fn get<Q: Hash + Eq + ?Sized>(&self, key: &Q) -> Option<&V>
    where
        K: Borrow<Q>,
    {
        let is_key = |index: usize| self.entries[index].0.borrow() == key;
        let index = if self.len() <= FEW {
            (0..self.len()).position(is_key)
        } else {
            self.slots.find(hash_of(key), &is_key)
        }?;
        Some(&self.entries[index].1)
    }

    /// What stands at a key; this value if nothing did.
    pub fn get_or_insert(&mut self, key: K, value: V) -> &mut V {
        let index = self.index_for(&key);
        if index == self.entries.len() {
            self.entries.push((key, value));
        }
        &mut self.entries[index].1
    }

    /// Sets the value of a key, and says whether the key is new.
    pub fn insert(&mut self, key: K, value: V) -> bool {
        let index = self.index_for(&key);
        let is_new = index == self.entries.len();
        if is_new {
            self.entries.push((key, value));
        } else {
            self.entries[index].1 = value;
        }
        is_new
    }

    /// The number of a key's entry; that of the next one if it has none, which must then be added.
    fn index_for(&mut self, key: &K) -> usize {
        self.slots.find_or_add(hash_of(key), &|index| self.entries[index].0 == *key, self.entries.len())
    }
}

impl<K, V> Deref for Table<K, V> {
    type Target = [(K, V)];

    fn deref(&self) -> &[(K, V)] {
        &self.entries
    }
}

/// Open addressing, at most half full: the hash of an entry, and its number.
#[derive(Clone, Debug, PartialEq, Eq, Default)]
struct Slots(Vec<Option<(u32, usize)>>);

impl Slots {
    fn find(&self, hash: u32, is_key: &dyn Fn(usize) -> bool) -> Option<usize> {
        self.0.get(self.place(hash, is_key))?.map(|(_, index)| index)
    }

    fn find_or_add(&mut self, hash: u32, is_key: &dyn Fn(usize) -> bool, next: usize) -> usize {
        if 2 * next >= self.0.len() {
            let larger = vec![None; 4 * next.max(1)];
            for (hash, index) in std::mem::replace(&mut self.0, larger).into_iter().flatten() {
                let place = self.place(hash, &|_| false);
                self.0[place] = Some((hash, index));
            }
        }
        let place = self.place(hash, is_key);
        self.0[place].get_or_insert((hash, next)).1
    }

    /// Where a key stands or would stand.
    fn place(&self, hash: u32, is_key: &dyn Fn(usize) -> bool) -> usize {
        let mask = self.0.len().saturating_sub(1);
        let mut place = hash as usize & mask;
        while matches!(self.0.get(place), Some(Some((other, index))) if *other != hash || !is_key(*index)) {
            place = (place + 1) & mask;
        }
        place
    }
}

fn hash_of(key: &(impl Hash + ?Sized)) -> u32 {
    hashed(&|mut hasher| key.hash(&mut hasher))
}

/// Keys come from documents, and those that collide under a simpler hash are easy to make.
#[inline(never)]
fn hashed(write: &dyn Fn(&mut dyn Hasher)) -> u32 {
    let mut hasher = DefaultHasher::new();
    write(&mut hasher);
    hasher.finish() as u32
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;
    use std::collections::HashMap;

    proptest! {
        #[test]
        fn it_is_what_the_standard_library_has(steps: Vec<(u8, u16, bool)>) {
            let (mut table, mut expected) = (Table::default(), HashMap::new());
            for (key, value, replaces) in steps {
                if replaces {
                    prop_assert_eq!(table.insert(key, value), expected.insert(key, value).is_none());
                } else {
                    prop_assert_eq!(table.get_or_insert(key, value), expected.entry(key).or_insert(value));
                }
            }
            prop_assert!((0..=u8::MAX).all(|key| table.get(&key) == expected.get(&key)));
        }
    }
}
