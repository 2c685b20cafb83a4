//! One sort for all types.
//!
//! The compiler copies the standard library's sort for each type and each comparison, and every copy adds about 4 kB to
//! the page. The sort here compiles once: it sorts indexes, and compares through a pointer. That is slower, so code that
//! sorts in every step of a run, or sorts whole logs and histories, uses the standard one.

use std::cmp::Ordering;

/// Stable sorts that share their code.
pub trait SharedSort<T> {
    /// Like [`slice::sort_by`].
    fn shared_sort_by(&mut self, compare: impl FnMut(&T, &T) -> Ordering);

    /// Like [`slice::sort_by_key`].
    fn shared_sort_by_key<K: Ord>(&mut self, mut key: impl FnMut(&T) -> K) {
        self.shared_sort_by(|one, other| key(one).cmp(&key(other)));
    }

    /// Like [`slice::sort`].
    fn shared_sort(&mut self)
    where
        T: Ord,
    {
        self.shared_sort_by(T::cmp);
    }
}

impl<T> SharedSort<T> for [T] {
    fn shared_sort_by(&mut self, mut compare: impl FnMut(&T, &T) -> Ordering) {
        let mut compare = |one: usize, other: usize| compare(&self[one], &self[other]);
        let swaps = compute_sort_swaps(self.len(), &mut compare);
        for (index, other) in swaps.into_iter().enumerate() {
            self.swap(index, other);
        }
    }
}

/// How to sort `len` items: for each place in turn, the place with which it swaps.
#[inline(never)]
fn compute_sort_swaps(len: usize, compare: &mut dyn FnMut(usize, usize) -> Ordering) -> Vec<usize> {
    if (1..len).all(|index| compare(index - 1, index).is_le()) {
        return Vec::new();
    }
    let mut order: Vec<usize> = (0..len).collect();
    order.sort_by(|one, other| compare(*one, *other));
    for index in 0..len {
        // An item before this place has been swapped away, maybe more than once.
        while order[index] < index {
            order[index] = order[order[index]];
        }
    }
    order
}

/// Collects without a sort.
pub trait CollectByInsert: Iterator + Sized {
    /// Like [`Iterator::collect`], for a `BTreeMap` or a `BTreeSet`. `collect` sorts the items first, with a copy of the
    /// sort for their type. This inserts them one by one.
    fn collect_by_insert<C: Default + Extend<Self::Item> + IntoIterator<Item = Self::Item>>(
        self,
    ) -> C {
        let mut all = C::default();
        all.extend(self);
        all
    }
}

impl<I: Iterator> CollectByInsert for I {}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;
    use proptest::prelude::*;
    use std::collections::BTreeMap;

    proptest! {
        #[test]
        fn matches_std_sort_and_collect(items in prop::collection::vec((0u8..8, any::<u8>()), 0..80)) {
            let (mut shared, mut standard) = (items.clone(), items.clone());
            shared.shared_sort_by_key(|(key, _)| *key);
            standard.sort_by_key(|(key, _)| *key);
            prop_assert_eq!(&shared, &standard, "equal keys keep their order");
            shared.shared_sort();
            standard.sort();
            prop_assert_eq!(shared, standard);
            let gathered: BTreeMap<u8, u8> = items.iter().copied().collect_by_insert();
            prop_assert_eq!(gathered, items.into_iter().collect());
        }
    }
}
