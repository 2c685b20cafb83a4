//! The configurations that a search has reached before.

use super::super::spec::State;
use super::bitset::BitSet;
use rustc_hash::FxHashMap;

/// For each state with the answered operations that were done then, the unknown operations that were used to reach it.
/// Nobody iterates over it, so its order does not matter.
#[derive(Debug, Default)]
pub(super) struct VisitedStates(FxHashMap<(State, BitSet), Vec<BitSet>>);

impl VisitedStates {
    /// Adds a configuration. Returns `false` if an earlier one makes it pointless: one with the
    /// same state and the same answered operations done, which has used no unknown operation that
    /// this one has not used.
    pub fn insert(&mut self, state: &State, linearized: &BitSet, indeterminate: &BitSet) -> bool {
        let before = self
            .0
            .entry((state.clone(), linearized.clone()))
            .or_default();
        let is_new = !before.iter().any(|before| before.is_subset(indeterminate));
        if is_new {
            before.push(indeterminate.clone());
        }
        is_new
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn superset_of_indeterminate_ops_is_pruned() {
        let mut visited = VisitedStates::default();
        let state = State::default();
        let set_of = |numbers: &[usize]| BitSet::from_indexes(numbers.iter().copied());
        let mut insert = |linearized: &[usize], indeterminate: &[usize]| {
            visited.insert(&state, &set_of(linearized), &set_of(indeterminate))
        };
        assert!(insert(&[1], &[3]));
        assert!(!insert(&[1], &[3]));
        assert!(!insert(&[1], &[3, 4]));
        assert!(insert(&[1], &[4]));
        assert!(insert(&[2], &[3, 4]));
        assert!(insert(&[1], &[]));
    }

    #[test]
    fn entries_survive_table_growth() {
        let mut visited = VisitedStates::default();
        let state = State::default();
        let none = BitSet::default();
        for number in 0..1000 {
            assert!(visited.insert(&state, &BitSet::from_indexes([number].into_iter()), &none));
        }
        for number in 0..1000 {
            assert!(!visited.insert(&state, &BitSet::from_indexes([number].into_iter()), &none));
        }
    }
}
