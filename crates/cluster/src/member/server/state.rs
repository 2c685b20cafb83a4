//! The state that the log determines, which is the store and the roster, and its copy in a
//! snapshot.

use super::Server;
use super::cluster_membership::ClusterMembership;
use crate::options::WorldOptions;
use bytes::Bytes;
use quorum_base::codec::{decode, encode_owned, impl_struct_codec};
use quorum_kv::Store;
use quorum_raft::rules::Rules;
use quorum_raft::{Envelope, Message, Snapshot, SnapshotData, SnapshotSource};
use std::sync::Arc;

/// A copy of a member's store and roster, as it is put into a snapshot.
#[derive(Clone)]
pub struct StateSnapshot {
    store: Store,
    membership: Arc<ClusterMembership>,
}

impl StateSnapshot {
    /// Puts a store and a roster together.
    pub fn new(store: Store, membership: Arc<ClusterMembership>) -> StateSnapshot {
        StateSnapshot { store, membership }
    }

    /// The copy in an image; `None` if no member made it.
    pub fn from_snapshot_data(data: &SnapshotData) -> Option<StateSnapshot> {
        if let Some(state) = data.downcast_ref::<StateSnapshot>() {
            return Some(state.clone());
        }
        // Records of a disk that was damaged are kept as bytes.
        let serialized: SerializedState = decode(&data.bytes()).ok()?;
        let store = Store::restore(&serialized.store).ok()?;
        Some(StateSnapshot::new(store, serialized.membership.into()))
    }

    /// The key-value store.
    pub fn store(&self) -> &Store {
        &self.store
    }

    /// The same copy, without any key in the store.
    pub fn without_keys(&self) -> StateSnapshot {
        StateSnapshot::new(self.store.without_keys(), self.membership.clone())
    }
}

impl SnapshotSource for StateSnapshot {
    fn bytes(&self) -> Bytes {
        let serialized = SerializedState {
            store: self.store.save(),
            membership: ClusterMembership::clone(&self.membership),
        };
        encode_owned(serialized).into()
    }
}

/// The same in its serialized form.
#[derive(Clone, Debug, Default)]
struct SerializedState {
    store: Bytes,
    membership: ClusterMembership,
}

impl_struct_codec! { SerializedState { store, membership } }

/// The store and the roster of a snapshot, or those of a new cluster if the snapshot is empty.
///
/// # Panics
/// For bytes that no member wrote. Members get only each other's snapshots, and their disks have
/// checksums.
pub(in crate::member) fn restore_state(
    snapshot: &Snapshot,
    options: &WorldOptions,
) -> (Store, Arc<ClusterMembership>) {
    if let Some(state) = decode_snapshot(snapshot) {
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
    let membership = ClusterMembership::new(
        options.member_ids(),
        published || options.behaviour().first_members_are_named(),
        published,
    );
    (store, Arc::new(membership))
}

/// The store and the roster of a snapshot; `None` if it is empty.
fn decode_snapshot(snapshot: &Snapshot) -> Option<(Store, Arc<ClusterMembership>)> {
    let state = StateSnapshot::from_snapshot_data(&snapshot.data);
    let is_valid = state.is_some() || snapshot.data.bytes().is_empty();
    assert!(is_valid, "a snapshot holds what a member saved");
    state.map(|state| (state.store, state.membership))
}

impl Server {
    /// The message with which etcd ends when a leader has committed more than this log holds: the
    /// log was lost, or an old one was put back. `None` if all is well.
    pub(crate) fn detect_lost_log(&self, envelope: &Envelope) -> Option<String> {
        let Message::Heartbeat { commit, .. } = envelope.message else {
            return None;
        };
        let (node, last) = (&self.node, self.node.last_index());
        // A leader without all of the rules may say anything.
        let is_trusted = envelope.term >= Some(node.term()) && node.options().rules == Rules::all();
        (self.options.behaviour().lost_log_ends_process() && is_trusted && commit > last).then(|| {
            format!(
                "tocommit({commit}) is out of range [lastIndex({last})]. Was the raft log corrupted, truncated, or lost?"
            )
        })
    }

    /// Replaces the state by a snapshot from the leader.
    pub(super) fn apply_snapshot(&mut self, snapshot: &Snapshot) {
        let state = decode_snapshot(snapshot).expect("a leader's own snapshot holds something");
        (self.store, self.membership) = state;
    }

    /// Takes a snapshot of this member's state, if enough entries were applied since the last one
    /// (`--snapshot-count`).
    pub(super) fn maybe_trigger_snapshot(&mut self) {
        let applied = self.node.applied_index();
        let is_sending = self.options.behaviour().snapshot_send_defers_compaction()
            && self.node.sends_snapshot();
        if self.node.snapshot_due() && applied <= self.node.persisted_index() && !is_sending {
            let state = StateSnapshot::new(self.store.clone(), self.membership.clone());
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

    fn snapshot(store: &Store, membership: Arc<ClusterMembership>) -> Snapshot {
        let empty = PersistentState::new(Default::default());
        Snapshot {
            index: Index(1),
            data: SnapshotData::new(StateSnapshot::new(store.clone(), membership)),
            ..Snapshot::clone(&empty.snapshot)
        }
    }

    #[test]
    fn snapshot_round_trips_through_serialization() {
        let mut store = Store::default();
        for number in 0..100u8 {
            let key = vec![number % 7];
            store.apply(&Request::put(key, vec![number])).unwrap();
        }
        store.apply(&Request::delete("\u{3}")).unwrap();
        let membership = ClusterMembership::new([NodeId(1), NodeId(4)].into_iter(), true, true);
        let snapshot = snapshot(&store, Arc::new(membership));
        let bytes = postcard::to_stdvec(&snapshot).unwrap();
        let from_disk: Snapshot = postcard::from_bytes(&bytes).unwrap();
        let (held, members) = decode_snapshot(&snapshot).unwrap();
        let (found, known) = decode_snapshot(&from_disk).unwrap();
        assert!(held == store && found == store);
        assert!(known.members().eq(members.members()));
        assert_eq!(from_disk, snapshot);
    }

    #[test]
    fn new_cluster_starts_with_empty_store() {
        let fresh = PersistentState::new(Default::default());
        assert!(decode_snapshot(&fresh.snapshot).is_none());
        let (store, membership) = restore_state(&fresh.snapshot, &WorldOptions::with_members(3));
        assert_eq!((store.revision().0, membership.members().count()), (1, 3));
    }
}
