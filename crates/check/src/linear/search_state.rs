//! The state of a partial linearization. (Lowe's paper and the Knossos checker call it a *configuration*.)

use super::super::spec::State;
use super::bitset::BitSet;

/// The state of a partial linearization: the set of linearized operations and the resulting model state.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(super) struct SearchState {
    /// The state of the model store after the linearized operations.
    pub model: State,
    /// The indexes of the completed operations that have been linearized.
    pub linearized: BitSet,
    /// The indexes of the indeterminate operations that have been linearized.
    pub linearized_indeterminate: BitSet,
}

impl SearchState {
    /// Creates a search state in which no operation has been linearized.
    pub fn new(model: State) -> SearchState {
        SearchState {
            model,
            ..SearchState::default()
        }
    }

    /// Returns a copy whose model store doesn't predict key versions or create revisions. They are unpredictable if the
    /// real store may have executed writes that the search leaves out (see [`State::set_hidden_writes`]).
    pub fn with_hidden_writes(&self) -> SearchState {
        let mut search_state = self.clone();
        search_state.model.set_hidden_writes(true);
        search_state
    }

    /// Combines the search states of two disjoint groups of keys.
    ///
    /// The result numbers the operations of `other` after those of `self`. `completed_len` and `indeterminate_len` are
    /// the lengths of the two operation lists that `self` refers to.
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

    /// Renumbers the linearized completed operations after their list has changed. `old_indexes[i]` is the previous
    /// index of operation `i`, or `None` if it is new.
    pub fn reindex_completed(self, old_indexes: &[Option<usize>]) -> SearchState {
        SearchState {
            linearized: reindex(&self.linearized, old_indexes),
            ..self
        }
    }

    /// Renumbers the linearized indeterminate operations after their list has changed. `old_indexes[i]` is the previous
    /// index of operation `i`, or `None` if it is new.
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
