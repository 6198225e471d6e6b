//! Sorting with little code. Each instantiation of a standard sort adds about 5 KB to the WebAssembly module,
//! so all element types share one, which sorts indexes.

use std::cmp::Ordering;

/// Stable sorts that replace `sort`, `sort_by` and `sort_by_key`.
pub trait Order<T> {
    fn order_by(&mut self, compare: impl Fn(&T, &T) -> Ordering);

    fn order(&mut self)
    where
        T: Ord,
    {
        self.order_by(T::cmp);
    }

    fn order_by_key<K: Ord>(&mut self, key: impl Fn(&T) -> K) {
        self.order_by(|a, b| key(a).cmp(&key(b)));
    }
}

impl<T> Order<T> for [T] {
    fn order_by(&mut self, compare: impl Fn(&T, &T) -> Ordering) {
        for (a, b) in swaps(self.len(), &|a, b| compare(&self[a], &self[b])).into_iter().enumerate() {
            self.swap(a, b);
        }
    }
}

/// Returns, for each position in turn, the one to swap it with. It is empty if the elements are in order.
#[inline(never)]
fn swaps(length: usize, compare: &dyn Fn(usize, usize) -> Ordering) -> Vec<usize> {
    if (1..length).all(|at| compare(at - 1, at).is_le()) {
        return Vec::new();
    }
    let mut sources: Vec<usize> = (0..length).collect();
    sources.sort_by(|a, b| compare(*a, *b));
    // Follows each element as the earlier swaps move it.
    let mut position_of: Vec<usize> = (0..length).collect();
    let mut element_at = position_of.clone();
    for (target, source) in sources.iter_mut().enumerate() {
        *source = position_of[*source];
        element_at[*source] = element_at[target];
        position_of[element_at[target]] = *source;
    }
    sources
}

/// Replaces `collect` for a `BTreeMap`, or a `BTreeSet` of an uncommon type: their `FromIterator` instantiates a sort.
pub trait Gather: Iterator + Sized {
    fn gather<C: Default + Extend<Self::Item>>(self) -> C {
        let mut all = C::default();
        all.extend(self);
        all
    }
}

impl<I: Iterator> Gather for I {}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn agrees_with_the_standard_stable_sort() {
        for length in 0..=6 {
            for digits in 0..4_usize.pow(length) {
                let mut ours: Vec<_> = (0..length).map(|at| (digits >> (2 * at) & 3, at)).collect();
                let mut expected = ours.clone();
                expected.sort_by_key(|(key, _)| *key);
                ours.order_by_key(|(key, _)| *key);
                assert_eq!(ours, expected);
            }
        }
    }
}
