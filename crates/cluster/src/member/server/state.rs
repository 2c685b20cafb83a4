//! The state that the log determines, which is the store and the roster, and its copy in a
//! snapshot.

use super::Server;
use super::roster::Roster;
use crate::options::WorldOptions;
use bytes::Bytes;
use quorum_base::codec::{decode, encode_owned, impl_struct_codec};
use quorum_kv::Store;
use quorum_raft::rules::Rules;
use quorum_raft::{Envelope, Message, Snapshot, SnapshotData, SnapshotSource};
use std::sync::Arc;

/// A copy of a member's store and roster, as it is put into a snapshot.
#[derive(Clone)]
pub struct StateCopy {
    store: Store,
    roster: Arc<Roster>,
}

impl StateCopy {
    /// Puts a store and a roster together.
    pub fn new(store: Store, roster: Arc<Roster>) -> StateCopy {
        StateCopy { store, roster }
    }

    /// The copy in an image; `None` if no member made it.
    pub fn of(image: &SnapshotData) -> Option<StateCopy> {
        if let Some(state) = image.downcast_ref::<StateCopy>() {
            return Some(state.clone());
        }
        // Records of a disk that was damaged are kept as bytes.
        let saved: Saved = decode(&image.bytes()).ok()?;
        let store = Store::restore(&saved.store).ok()?;
        Some(StateCopy::new(store, saved.roster.into()))
    }

    /// The key-value store.
    pub fn store(&self) -> &Store {
        &self.store
    }

    /// The same copy, without any key in the store.
    pub fn without_keys(&self) -> StateCopy {
        StateCopy::new(self.store.without_keys(), self.roster.clone())
    }
}

impl SnapshotSource for StateCopy {
    fn bytes(&self) -> Bytes {
        let saved = Saved {
            store: self.store.save(),
            roster: Roster::clone(&self.roster),
        };
        encode_owned(saved).into()
    }
}

/// The same in its serialized form.
#[derive(Clone, Debug, Default)]
struct Saved {
    store: Bytes,
    roster: Roster,
}

impl_struct_codec! { Saved { store, roster } }

/// The store and the roster of a snapshot, or those of a new cluster if the snapshot is empty.
///
/// # Panics
/// For bytes that no member wrote. Members get only each other's snapshots, and their disks have
/// checksums.
pub(in crate::member) fn restore(
    snapshot: &Snapshot,
    options: &WorldOptions,
) -> (Store, Arc<Roster>) {
    if let Some(state) = read(snapshot) {
        return state;
    }
    let mut store = Store::default();
    let members = options.members as u64;
    // etcd's own records: one for each member; and its name and the version, unless they are
    // announced later.
    let records = if options.as_etcd {
        members
    } else {
        2 * members + 1
    };
    store.advance_v2_index(records);
    let published = !options.as_etcd;
    let roster = Roster::new(
        options.member_ids(),
        published || options.behaviour().first_members_are_named(),
        published,
    );
    (store, Arc::new(roster))
}

/// The store and the roster of a snapshot; `None` if it is empty.
fn read(snapshot: &Snapshot) -> Option<(Store, Arc<Roster>)> {
    let state = StateCopy::of(&snapshot.data);
    let known = state.is_some() || snapshot.data.bytes().is_empty();
    assert!(known, "a snapshot holds what a member saved");
    state.map(|state| (state.store, state.roster))
}

impl Server {
    /// The message with which etcd ends when a leader has committed more than this log holds: the
    /// log was lost, or an old one was put back. `None` if all is well.
    pub(crate) fn has_lost(&self, envelope: &Envelope) -> Option<String> {
        let Message::Heartbeat { commit, .. } = envelope.message else {
            return None;
        };
        let (node, last) = (&self.node, self.node.last_index());
        // A leader without all of the rules may say anything.
        let is_told = envelope.term >= Some(node.term()) && node.options().rules == Rules::all();
        (self.options.behaviour().lost_log_ends_process() && is_told && commit > last).then(|| {
            format!(
                "tocommit({commit}) is out of range [lastIndex({last})]. Was the raft log corrupted, truncated, or lost?"
            )
        })
    }

    /// Replaces the state by a snapshot from the leader.
    pub(super) fn take_over(&mut self, snapshot: &Snapshot) {
        let state = read(snapshot).expect("a leader's own snapshot holds something");
        (self.store, self.roster) = state;
    }

    /// Takes a snapshot of this member's state, if enough entries were applied since the last one
    /// (`--snapshot-count`).
    pub(super) fn save_if_due(&mut self) {
        let applied = self.node.applied_index();
        let waits = self.options.behaviour().snapshot_send_defers_compaction()
            && self.node.sends_snapshot();
        if self.node.snapshot_due() && applied <= self.node.persisted_index() && !waits {
            let state = StateCopy::new(self.store.clone(), self.roster.clone());
            // If the log cannot be compacted now, it can be after the next entry.
            let _ = self.node.compact(applied, SnapshotData::new(state));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorum_kv::Request;
    use quorum_raft::{Index, NodeId, PersistentState};

    fn snapshot(store: &Store, roster: Arc<Roster>) -> Snapshot {
        let empty = PersistentState::new(Default::default());
        Snapshot {
            index: Index(1),
            data: SnapshotData::new(StateCopy::new(store.clone(), roster)),
            ..Snapshot::clone(&empty.snapshot)
        }
    }

    #[test]
    fn a_snapshot_from_a_disk_holds_what_the_one_in_memory_holds() {
        let mut store = Store::default();
        for number in 0..100u8 {
            let key = vec![number % 7];
            store.apply(&Request::put(key, vec![number])).unwrap();
        }
        store.apply(&Request::delete("\u{3}")).unwrap();
        let roster = Roster::new([NodeId(1), NodeId(4)].into_iter(), true, true);
        let snapshot = snapshot(&store, Arc::new(roster));
        let bytes = postcard::to_stdvec(&snapshot).unwrap();
        let from_disk: Snapshot = postcard::from_bytes(&bytes).unwrap();
        let (held, members) = read(&snapshot).unwrap();
        let (found, known) = read(&from_disk).unwrap();
        assert!(held == store && found == store);
        assert!(known.members().eq(members.members()));
        assert_eq!(from_disk, snapshot);
    }

    #[test]
    fn a_fresh_cluster_begins_with_an_empty_store() {
        let fresh = PersistentState::new(Default::default());
        assert!(read(&fresh.snapshot).is_none());
        let (store, roster) = restore(&fresh.snapshot, &WorldOptions::with_members(3));
        assert_eq!((store.revision().0, roster.members().count()), (1, 3));
    }
}
