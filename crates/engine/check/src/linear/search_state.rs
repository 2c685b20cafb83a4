//! The state of a linearizability search after it has ordered some of the operations.
//!
//! Lowe's paper "Testing for linearizability" and Jepsen's Knossos checker call this a *configuration*.

use super::super::spec::State;
use super::bitset::BitSet;

/// A point in the linearizability search: the operations linearized so far, and the resulting state of the key-value
/// store.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(super) struct SearchState {
    /// The state of the key-value store after the linearized operations, according to the sequential specification.
    pub model: State,
    /// The operations that have been linearized, as indexes into `SearchProblem::completed_ops`.
    pub linearized: BitSet,
    /// The operations with an unknown outcome that have been linearized, as indexes into
    /// `SearchProblem::indeterminate_ops`.
    pub linearized_indeterminate: BitSet,
}

impl SearchState {
    /// Creates a search state in which no operation has been linearized.
    pub(crate) fn new(model: State) -> SearchState {
        SearchState {
            model,
            ..SearchState::default()
        }
    }

    /// Returns a copy that allows for *hidden writes*: writes that the real store may have executed, but that the
    /// search leaves out.
    ///
    /// Such writes make a key's version and create revision unpredictable, so the copy doesn't predict them (see
    /// [`State::set_hidden_writes`]).
    pub(crate) fn with_hidden_writes(&self) -> SearchState {
        let mut search_state = self.clone();
        search_state.model.set_hidden_writes(true);
        search_state
    }

    /// Combines the search states of two disjoint groups of keys.
    ///
    /// The result numbers the operations of `other` after those of `self`. `completed_len` and `indeterminate_len` are
    /// the numbers of completed and indeterminate operations in `self`'s group.
    pub(crate) fn merge(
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

    /// Updates the indexes in `linearized` after the list of completed operations has changed. `old_indexes[i]` is the
    /// previous index of operation `i`, or `None` if it is new.
    pub(crate) fn reindex_completed(self, old_indexes: &[Option<usize>]) -> SearchState {
        SearchState {
            linearized: reindex(&self.linearized, old_indexes),
            ..self
        }
    }

    /// Updates the indexes in `linearized_indeterminate` after the list of indeterminate operations has changed.
    /// `old_indexes[i]` is the previous index of operation `i`, or `None` if it is new.
    pub(crate) fn reindex_indeterminate(self, old_indexes: &[Option<usize>]) -> SearchState {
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
