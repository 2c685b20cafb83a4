//! The memoization cache of the linearizability search.

use super::super::spec::State;
use super::bitset::BitSet;
use rustc_hash::FxHashMap;

/// The states that the linearizability search has visited.
///
/// The key is the state of the store, together with the completed operations linearized so far. The value lists, for
/// each visit, the indeterminate operations (those with an unknown outcome) that it had linearized.
///
/// The hash map is never iterated, so its order can't affect determinism.
#[derive(Debug, Default)]
pub(super) struct VisitedStates(FxHashMap<(State, BitSet), Vec<BitSet>>);

impl VisitedStates {
    /// Records a search state, and returns whether it still needs exploring.
    ///
    /// Returns `false` if an earlier visit had the same `state` and `linearized`, and used only a subset of the
    /// operations in `indeterminate`. That visit had every option that this one has, so this one can't find anything
    /// new.
    pub(crate) fn insert(
        &mut self,
        state: &State,
        linearized: &BitSet,
        indeterminate: &BitSet,
    ) -> bool {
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
