//! Sorting with minimal code size.
//!
//! The standard library's sort is monomorphized for each element type and comparator, and every copy adds about 4 kB to
//! Quorum's WebAssembly build. The sort in this module is compiled only once, because it sorts indices and compares
//! through dynamic dispatch. It is slower, so use the standard sort on hot paths and for large inputs, such as a whole
//! Raft log.

use std::cmp::Ordering;

/// Stable slice sorts that share one compiled implementation, trading speed for code size.
pub trait SharedSort<T> {
    /// Sorts the slice with a comparison function, like [`slice::sort_by`].
    fn shared_sort_by(&mut self, compare: impl FnMut(&T, &T) -> Ordering);

    /// Sorts the slice with a key extraction function, like [`slice::sort_by_key`].
    fn shared_sort_by_key<K: Ord>(&mut self, mut key: impl FnMut(&T) -> K) {
        self.shared_sort_by(|one, other| key(one).cmp(&key(other)));
    }

    /// Sorts the slice in ascending order, like [`slice::sort`].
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

/// Returns the swaps that sort `len` items, or an empty vector if the items are already sorted.
///
/// To apply the result, call `items.swap(i, swaps[i])` for each `i` in ascending order.
#[inline(never)]
fn compute_sort_swaps(len: usize, compare: &mut dyn FnMut(usize, usize) -> Ordering) -> Vec<usize> {
    if (1..len).all(|index| compare(index - 1, index).is_le()) {
        return Vec::new();
    }
    let mut order: Vec<usize> = (0..len).collect();
    order.sort_by(|one, other| compare(*one, *other));
    for index in 0..len {
        // An earlier swap moved the item that belongs here. Follow the swaps to its current index.
        while order[index] < index {
            order[index] = order[order[index]];
        }
    }
    order
}

/// Sorts a short slice, such as one with an item per member, without allocating. A long one falls back to
/// [`SharedSort`].
#[inline]
pub fn insertion_sort<T: Ord + Copy>(items: &mut [T]) {
    if items.len() > 64 {
        return items.shared_sort();
    }
    for end in 1..items.len() {
        let (item, mut index) = (items[end], end);
        while index > 0 && items[index - 1] > item {
            items[index] = items[index - 1];
            index -= 1;
        }
        items[index] = item;
    }
}

/// An iterator extension that builds a `BTreeMap` or `BTreeSet` with less compiled code than [`Iterator::collect`].
pub trait CollectByInsert: Iterator + Sized {
    /// Collects into a `BTreeMap` or `BTreeSet` by inserting the items one by one.
    ///
    /// [`Iterator::collect`] sorts the items first, which adds a copy of the sort to the binary for each item type.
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
            prop_assert_eq!(&shared, &standard);
            let mut inserted = items.clone();
            insertion_sort(&mut inserted);
            prop_assert_eq!(inserted, standard);
            let gathered: BTreeMap<u8, u8> = items.iter().copied().collect_by_insert();
            prop_assert_eq!(gathered, items.into_iter().collect());
        }
    }
}
