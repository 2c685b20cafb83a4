//! Configurations: how far an order of operations has come.

use super::super::spec::State;
use super::bitset::BitSet;

/// The state of a search between two operations of an order.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(super) struct SearchState {
    /// The contents of the store.
    pub model: State,
    /// The operations that have taken place, of those that got an answer.
    pub linearized: BitSet,
    /// The operations that have taken place, of those whose outcome is unknown.
    pub linearized_indeterminate: BitSet,
}

impl SearchState {
    /// The configuration in which nothing has taken place yet.
    pub fn new(model: State) -> SearchState {
        SearchState {
            model,
            ..SearchState::default()
        }
    }
}

impl SearchState {
    /// The same configuration, except that unknown writes may have taken place.
    pub fn with_hidden_writes(&self) -> SearchState {
        let mut search_state = self.clone();
        search_state.model.set_hidden_writes(true);
        search_state
    }

    /// The configuration for the keys of both. The lists of the other one's operations follow those
    /// of this one, which have the lengths `done` and `used`.
    pub fn merge(
        &self,
        other: &SearchState,
        completed_len: usize,
        indeterminate_len: usize,
    ) -> SearchState {
        SearchState {
            model: self.model.join(&other.model),
            linearized: self
                .linearized
                .union_with_offset(&other.linearized, completed_len),
            linearized_indeterminate: self
                .linearized_indeterminate
                .union_with_offset(&other.linearized_indeterminate, indeterminate_len),
        }
    }

    /// The same configuration for another list of answered operations. `places` tells where each of
    /// them was in the old list.
    pub fn reindex_completed(self, old_indexes: &[Option<usize>]) -> SearchState {
        SearchState {
            linearized: reindex(&self.linearized, old_indexes),
            ..self
        }
    }

    /// The same for the list of operations whose outcome is unknown.
    pub fn reindex_indeterminate(self, old_indexes: &[Option<usize>]) -> SearchState {
        SearchState {
            linearized_indeterminate: reindex(&self.linearized_indeterminate, old_indexes),
            ..self
        }
    }
}

fn reindex(bits: &BitSet, old_indexes: &[Option<usize>]) -> BitSet {
    let old_indexes = old_indexes.iter().enumerate();
    let retained = old_indexes
        .filter(|(_, old_index)| old_index.is_some_and(|old_index| bits.contains(old_index)));
    BitSet::from_indexes(retained.map(|(new_index, _)| new_index))
}
