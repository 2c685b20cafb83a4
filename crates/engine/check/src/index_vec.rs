//! A growable vector that is indexed by log index and cheap to clone.

use quorum_base::SharedVec;
use quorum_raft::Index;

/// A vector with one slot per log index, starting at 0. Clones share memory, because the checker is cloned each time
/// the simulation saves a checkpoint to rewind to.
#[derive(Clone, Debug, Default)]
pub(super) struct LogIndexVec<T> {
    slots: SharedVec<T>,
}

impl<T: Clone + Default> LogIndexVec<T> {
    /// Returns the slot for `index`, or `None` if the vector hasn't grown that far.
    pub(crate) fn get(&self, index: Index) -> Option<&T> {
        self.slots.get(slot_of(index))
    }

    /// Returns the slot for `index` mutably, growing the vector with default values if needed.
    pub(crate) fn get_or_default_mut(&mut self, index: Index) -> &mut T {
        let slot = slot_of(index);
        while self.slots.len() <= slot {
            self.slots.push(T::default());
        }
        self.slots
            .get_mut(slot)
            .expect("the vector was grown to include this slot")
    }
}

fn slot_of(index: Index) -> usize {
    usize::try_from(index.0).unwrap_or(usize::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn clone_is_unaffected_by_later_changes() {
        let mut list = LogIndexVec::<Option<char>>::default();
        *list.get_or_default_mut(Index(0)) = Some('a');
        *list.get_or_default_mut(Index(200)) = Some('b');
        let before = list.clone();
        *list.get_or_default_mut(Index(0)) = Some('c');
        assert_eq!(before.get(Index(0)), Some(&Some('a')));
        assert_eq!(list.get(Index(0)), Some(&Some('c')));
        assert_eq!(list.get(Index(200)), Some(&Some('b')));
        assert_eq!(list.get(Index(100)), Some(&None));
        assert_eq!(list.get(Index(201)), None);
    }
}
