//! The replicated state machine, which consists of the key-value store and the cluster membership, and its snapshots.

use super::Server;
use super::cluster_membership::ClusterMembership;
use crate::options::WorldOptions;
use bytes::Bytes;
use quorum_base::codec::{decode, encode_owned, impl_struct_codec};
use quorum_kv::Store;
use quorum_raft::rules::Rules;
use quorum_raft::{Envelope, Message, Snapshot, SnapshotData, SnapshotSource};
use std::sync::Arc;

/// The data in a Raft snapshot: a copy of a member's key-value store and cluster membership.
#[derive(Clone)]
pub struct StateSnapshot {
    store: Store,
    membership: Arc<ClusterMembership>,
}

impl StateSnapshot {
    /// Creates a snapshot from a key-value store and a cluster membership.
    pub fn new(store: Store, membership: Arc<ClusterMembership>) -> StateSnapshot {
        StateSnapshot { store, membership }
    }

    /// Decodes the data of a Raft snapshot. Returns `None` if the data is empty or isn't a valid `StateSnapshot`.
    pub fn from_snapshot_data(data: &SnapshotData) -> Option<StateSnapshot> {
        if let Some(state) = data.downcast_ref::<StateSnapshot>() {
            return Some(state.clone());
        }
        // After a disk is corrupted its records are kept in serialized form, so the data must be decoded.
        let serialized: SerializedState = decode(&data.bytes()).ok()?;
        let store = Store::restore(&serialized.store).ok()?;
        Some(StateSnapshot::new(store, serialized.membership.into()))
    }

    /// Returns the snapshot's key-value store.
    pub fn store(&self) -> &Store {
        &self.store
    }

    /// Returns a copy of the snapshot without the store's v3 keys and their history. Use it to hash or compare the rest
    /// of the state separately from the keys.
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

/// The serialized form of a [`StateSnapshot`].
#[derive(Clone, Debug, Default)]
struct SerializedState {
    store: Bytes,
    membership: ClusterMembership,
}

impl_struct_codec! { SerializedState { store, membership } }

/// Restores the key-value store and the membership from a snapshot. An empty snapshot yields the state of a new
/// cluster.
///
/// # Panics
/// Panics if the snapshot data is invalid. This can't happen in a simulation, because all snapshots are written by
/// members and the WAL has checksums.
pub(in crate::member) fn restore_state(
    snapshot: &Snapshot,
    options: &WorldOptions,
) -> (Store, Arc<ClusterMembership>) {
    if let Some(state) = decode_snapshot(snapshot) {
        return state;
    }
    let mut store = Store::default();
    let members = options.members as u64;
    // etcd's v2 store starts with one record per member. Each member's name and the cluster version add one more,
    // unless they are published through the log later.
    let records = if options.as_etcd {
        members
    } else {
        2 * members + 1
    };
    store.advance_v2_index(records);
    let published = !options.as_etcd;
    let membership = ClusterMembership::with_default_members(
        options.member_ids(),
        published || options.behaviour().first_members_are_named(),
        published,
    );
    (store, Arc::new(membership))
}

/// Decodes the key-value store and the membership in a snapshot. Returns `None` if the snapshot is empty.
fn decode_snapshot(snapshot: &Snapshot) -> Option<(Store, Arc<ClusterMembership>)> {
    let state = StateSnapshot::from_snapshot_data(&snapshot.data);
    let is_valid = state.is_some() || snapshot.data.bytes().is_empty();
    assert!(is_valid, "invalid snapshot data");
    state.map(|state| (state.store, state.membership))
}

impl Server {
    /// Returns etcd's panic message if `envelope` is a heartbeat whose commit index is beyond the end of this member's
    /// log. That means the log was lost or replaced by an older copy.
    pub(crate) fn detect_lost_log(&self, envelope: &Envelope) -> Option<String> {
        let Message::Heartbeat { commit, .. } = envelope.message else {
            return None;
        };
        let (node, last) = (&self.node, self.node.last_index());
        // With a Raft rule disabled, even a member with an intact log can receive such a commit index.
        let is_trusted = envelope.term >= Some(node.term()) && node.options().rules == Rules::all();
        (self.options.behaviour().lost_log_ends_process() && is_trusted && commit > last).then(|| {
            format!(
                "tocommit({commit}) is out of range [lastIndex({last})]. Was the raft log corrupted, truncated, or lost?"
            )
        })
    }

    /// Replaces the key-value store and the membership with the contents of a snapshot from the leader.
    pub(super) fn apply_snapshot(&mut self, snapshot: &Snapshot) {
        let state = decode_snapshot(snapshot).expect("snapshot from the leader is empty");
        (self.store, self.membership) = state;
    }

    /// Takes a snapshot and compacts the log, if enough entries have been applied since the last snapshot (etcd's
    /// `--snapshot-count`).
    pub(super) fn maybe_trigger_snapshot(&mut self) {
        let applied = self.node.applied_index();
        let is_sending = self.options.behaviour().snapshot_send_defers_compaction()
            && self.node.sends_snapshot();
        if self.node.snapshot_due() && applied <= self.node.persisted_index() && !is_sending {
            let state = StateSnapshot::new(self.store.clone(), self.membership.clone());
            // If compaction fails, it is retried after the next entry is applied.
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
        let membership =
            ClusterMembership::with_default_members([NodeId(1), NodeId(4)].into_iter(), true, true);
        let snapshot = snapshot(&store, Arc::new(membership));
        let bytes = postcard::to_vec(&snapshot).unwrap();
        let from_disk: Snapshot = postcard::from_bytes(&bytes).unwrap();
        let (original_store, original_membership) = decode_snapshot(&snapshot).unwrap();
        let (decoded_store, decoded_membership) = decode_snapshot(&from_disk).unwrap();
        assert!(original_store == store && decoded_store == store);
        assert!(
            decoded_membership
                .members()
                .eq(original_membership.members())
        );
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
