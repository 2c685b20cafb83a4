//! State Machine Safety: all members apply the same entries in the same order (Raft paper, §5.4.3).
//!
//! Each applied entry is chained into a *prefix hash* that covers all entries up to its index. Barring collisions, two
//! members have the same prefix hash at an index exactly if they applied the same entries up to it. Members must also
//! reach the same store revision at each index, and snapshots at the same index must have the same contents.

use super::index_vec::LogIndexVec;
use super::report::{Report, StepTime};
use quorum_cluster::{Observation, Property, StateSnapshot};
use quorum_kv::{KeyValue, Revision, Store};
use quorum_raft::{Index, NodeId, Snapshot, SnapshotData, SnapshotSource, Term};
use quorum_sim::SmallMap;
use xxhash_rust::xxh3::{xxh3_64, xxh3_64_with_seed};

/// Checks State Machine Safety by comparing each applied entry and snapshot with the first one seen at its index.
#[derive(Clone, Debug, Default)]
pub(super) struct ApplyChecker {
    first_applied: LogIndexVec<Option<AppliedEntry>>,
    snapshots: SmallMap<Index, ObservedSnapshot>,
    /// A cache that lets `hash_snapshot` read only the changes since a member's previous snapshot. For each member, it
    /// holds the key-value store from that snapshot and the hash of the store's change history.
    last_hashed_stores: SmallMap<NodeId, (Store, u64)>,
}

/// The result of applying the log up to some index, and the member that produced it.
#[derive(Clone, Copy, Debug)]
struct AppliedEntry {
    prefix_hash: u64,
    revision: Revision,
    member: NodeId,
    observed_at: StepTime,
}

/// A snapshot's digest, with the member and step where it was seen.
#[derive(Clone, Copy, Debug)]
struct ObservedSnapshot {
    digest: SnapshotDigest,
    member: NodeId,
    observed_at: StepTime,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct SnapshotDigest {
    term: Term,
    digest: u64,
}

/// Extends `prefix_hash`, the hash of all preceding entries, with the next entry's term and payload digest.
pub(super) fn extend_prefix_hash(prefix_hash: u64, term: Term, digest: u64) -> u64 {
    let mut bytes = [0; 16];
    bytes[..8].copy_from_slice(&term.0.to_le_bytes());
    bytes[8..].copy_from_slice(&digest.to_le_bytes());
    xxh3_64_with_seed(&bytes, prefix_hash)
}

impl ApplyChecker {
    /// Returns the hash of all applied entries up to `index`, or 0 if no member has applied that index.
    pub(crate) fn prefix_hash_at(&self, index: Index) -> u64 {
        let first = self.first_applied.get(index).and_then(Option::as_ref);
        first.map_or(0, |first| first.prefix_hash)
    }

    /// Checks that `member` has the same `prefix_hash` (the hash of all applied entries up to `index`) and revision as
    /// the first member to apply that index.
    ///
    /// Returns an [`Observation::Applied`] for `member`, which other checks can cite in a violation.
    pub(crate) fn check_applied_entry(
        &mut self,
        report: &mut Report,
        member: NodeId,
        index: Index,
        prefix_hash: u64,
        revision: Revision,
    ) -> Observation {
        let current = AppliedEntry {
            prefix_hash,
            revision,
            member,
            observed_at: report.now(),
        };
        let known = self.first_applied.get(index).copied().flatten();
        let first =
            known.unwrap_or_else(|| *self.first_applied.get_or_default_mut(index).insert(current));
        let same = first.prefix_hash == prefix_hash && first.revision == revision;
        report.check(Property::StateMachineSafety, same, || {
            (
                first.observed_at.to_evidence(first.observation(index)),
                current.observation(index),
            )
        });
        current.observation(index)
    }

    /// Checks that `member`'s snapshot equals the first snapshot seen at the same index.
    pub(crate) fn check_snapshot(
        &mut self,
        report: &mut Report,
        member: NodeId,
        snapshot: &Snapshot,
    ) {
        let conf = postcard::to_vec(&snapshot.conf).expect("a configuration is serializable");
        let current = SnapshotDigest {
            term: snapshot.term,
            digest: self.hash_snapshot(member, &snapshot.data, xxh3_64(&conf)),
        };
        let index = snapshot.index;
        let observed = ObservedSnapshot {
            digest: current,
            member,
            observed_at: report.now(),
        };
        let first = *self.snapshots.get_or_insert(index, observed);
        report.check(
            Property::StateMachineSafety,
            first.digest == current,
            || {
                let earlier = first
                    .observed_at
                    .to_evidence(first.digest.observation(first.member, index));
                (earlier, current.observation(member, index))
            },
        );
    }

    /// Returns a hash of a member's snapshot data, seeded with `seed`.
    ///
    /// Rehashing every key would slow down long runs, so this hashes only the puts and deletes since the member's
    /// previous snapshot. It starts over if the store's earlier history has changed, for example through a compaction.
    fn hash_snapshot(&mut self, member: NodeId, data: &SnapshotData, seed: u64) -> u64 {
        let Some(state) = StateSnapshot::from_snapshot_data(data) else {
            return xxh3_64_with_seed(&data.bytes(), seed);
        };
        let store = state.store();
        let latest = self.last_hashed_stores.remove(&member);
        // If versions in the previous snapshot have since been removed, start from an empty store and hash every key.
        let mut known = latest.into_iter().chain([Default::default()]);
        let keys_hash = known.find_map(|(earlier, keys_hash)| {
            let new_versions = store.changes_since_older_clone(&earlier)?;
            Some(new_versions.fold(keys_hash, extend_hash_with_key_version))
        });
        let keys_hash = keys_hash.unwrap_or_default();
        self.last_hashed_stores
            .get_or_insert(member, (store.clone(), keys_hash));
        xxh3_64_with_seed(&state.without_keys().bytes(), seed ^ keys_hash)
    }
}

/// Returns `before`, the hash of a store's earlier changes, extended with one more change. `version` is the key-value
/// pair that a put wrote, or the tombstone that a delete left.
fn extend_hash_with_key_version(before: u64, version: &KeyValue) -> u64 {
    let KeyValue {
        key,
        value,
        create_revision,
        mod_revision,
        version,
        lease,
    } = version;
    let numbers = [create_revision.0, mod_revision.0, *version, lease.0 as u64];
    let bytes = numbers.map(u64::to_le_bytes);
    let key_value_hash = xxh3_64_with_seed(value, xxh3_64_with_seed(key, before));
    xxh3_64_with_seed(bytes.as_flattened(), key_value_hash)
}

impl AppliedEntry {
    fn observation(&self, index: Index) -> Observation {
        Observation::Applied {
            member: self.member,
            index,
            prefix: self.prefix_hash,
            revision: self.revision,
        }
    }
}

impl SnapshotDigest {
    fn observation(&self, member: NodeId, index: Index) -> Observation {
        Observation::Snapshotted {
            member,
            index,
            term: self.term,
            digest: self.digest,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorum_kv::Request;
    use quorum_raft::ConfState;
    use std::sync::Arc;

    /// Has each member apply empty entries with the given terms, and returns the violated properties.
    fn violations(members: &[&[u64]]) -> Vec<Property> {
        let mut checker = ApplyChecker::default();
        let mut report = Report::default();
        for (member, terms) in (1..).zip(members) {
            let mut prefix_hash = 0;
            for (index, term) in (1..).zip(*terms) {
                prefix_hash = extend_prefix_hash(prefix_hash, Term(*term), 0);
                let report = report.begin_test_step(member);
                checker.check_applied_entry(
                    report,
                    NodeId(member),
                    Index(index),
                    prefix_hash,
                    Revision(index),
                );
            }
        }
        report.take_violated_properties()
    }

    #[test]
    fn divergence_is_reported_at_every_later_index() {
        let twice = [Property::StateMachineSafety; 2];
        assert_eq!(violations(&[&[1, 1, 2], &[1, 2, 2]]), twice);
    }

    #[test]
    fn lagging_member_is_accepted() {
        assert_eq!(violations(&[&[1, 1, 2], &[1, 1], &[1, 1, 2, 3]]), []);
    }

    #[test]
    fn different_revision_for_same_entry_is_reported() {
        let violations_for = |second| {
            let mut checker = ApplyChecker::default();
            let mut report = Report::default();
            for (member, revision) in [(1, 5), (2, second)] {
                let report = report.begin_test_step(member);
                checker.check_applied_entry(
                    report,
                    NodeId(member),
                    Index(1),
                    7,
                    Revision(revision),
                );
            }
            report.take_violated_properties()
        };
        assert_eq!(violations_for(6), [Property::StateMachineSafety]);
        assert_eq!(violations_for(5), []);
    }

    /// Checks snapshots given as `(member, index, data)`, and returns the violated properties.
    fn snapshot_violations(
        snapshots: impl IntoIterator<Item = (u64, u64, SnapshotData)>,
    ) -> Vec<Property> {
        let mut checker = ApplyChecker::default();
        let mut report = Report::default();
        for (member, index, data) in snapshots {
            let snapshot = Snapshot {
                index: Index(index),
                term: Term(2),
                conf: ConfState::from_voters([NodeId(1)]),
                data,
            };
            checker.check_snapshot(report.begin_test_step(member), NodeId(member), &snapshot);
        }
        report.take_violated_properties()
    }

    #[test]
    fn different_snapshots_at_same_index_are_reported() {
        let second = |index, data: &'static str| [(1, 4, "a".into()), (2, index, data.into())];
        assert_eq!(
            snapshot_violations(second(4, "b")),
            [Property::StateMachineSafety]
        );
        assert_eq!(snapshot_violations(second(4, "a")), []);
        assert_eq!(snapshot_violations(second(5, "b")), []);
    }

    #[test]
    fn snapshot_hash_covers_keys_shared_with_previous_snapshot() {
        let put = |store: &mut Store, number: u8| {
            let request = Request::put(vec![number % 7], vec![number]);
            store
                .apply(&request)
                .expect("the store is within its quota");
        };
        let snapshot_of =
            |store: &Store| SnapshotData::new(StateSnapshot::new(store.clone(), Arc::default()));
        let (mut right, mut wrong) = (Store::default(), Store::default());
        for number in 0..100 {
            put(&mut right, number);
            put(&mut wrong, if number == 3 { 10 } else { number });
        }
        let (early, other_early) = (snapshot_of(&right), snapshot_of(&wrong));
        (100..110).for_each(|number| put(&mut right, number));
        (100..110).for_each(|number| put(&mut wrong, number));
        let (late, other_late) = (snapshot_of(&right), snapshot_of(&wrong));
        let after = |member, data: &SnapshotData| {
            vec![
                (1, 4, early.clone()),
                (1, 8, late.clone()),
                (member, 8, data.clone()),
            ]
        };
        // Round-trip through bytes, as when reading from disk, so that no memory is shared.
        assert_eq!(snapshot_violations(after(2, &late.bytes().into())), []);
        assert_eq!(
            snapshot_violations(after(2, &other_late)),
            [Property::StateMachineSafety]
        );
        // A member whose new snapshot contradicts its own earlier one.
        let before = [(2, 4, early.clone())];
        let changed = before.into_iter().chain(after(2, &other_late));
        assert_eq!(snapshot_violations(changed), [Property::StateMachineSafety]);
        // A member that diverged early is reported at its first snapshot, and again at the next one that shares those
        // keys.
        let diverged = after(2, &late)
            .into_iter()
            .chain([(2, 4, other_early), (2, 8, other_late)]);
        assert_eq!(
            snapshot_violations(diverged),
            [Property::StateMachineSafety; 2]
        );
        // The keys are equal, but other store state differs.
        let mut counted = right;
        counted.advance_v2_index(1);
        assert_eq!(
            snapshot_violations(after(2, &snapshot_of(&counted))),
            [Property::StateMachineSafety]
        );
    }
}
