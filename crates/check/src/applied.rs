//! State Machine Safety: all members apply the same entries in the same order.
//!
//! Each applied entry is mixed into the fingerprint of all entries before it. So two members have the same fingerprint
//! at an index if and only if they agree on everything up to there. The store's revision is compared, too, and
//! snapshots of the same index must have the same contents.

use super::by_index::ByIndex;
use super::report::{Moment, Report};
use quorum_cluster::{Observation, Property, StateSnapshot};
use quorum_kv::{KeyValue, Revision, Store};
use quorum_raft::{Index, NodeId, Snapshot, SnapshotData, SnapshotSource, Term};
use quorum_sim::SmallMap;
use xxhash_rust::xxh3::{xxh3_64, xxh3_64_with_seed};

/// What was applied at each index, and the snapshots that were seen.
#[derive(Clone, Debug, Default)]
pub(super) struct Applied {
    table: ByIndex<Option<First>>,
    snapshots: SmallMap<Index, (Snapshotted, NodeId, Moment)>,
    /// The keys in the last snapshot of each member, with their fingerprint: most of them are in its next snapshot,
    /// too.
    latest: SmallMap<NodeId, (Store, u64)>,
}

/// The member that applied an index first, and the result.
#[derive(Clone, Copy, Debug)]
struct First {
    prefix: u64,
    revision: Revision,
    member: NodeId,
    seen: Moment,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct Snapshotted {
    term: Term,
    digest: u64,
}

/// The fingerprint of everything up to an entry. `prefix` is that of everything before it.
pub(super) fn extend(prefix: u64, term: Term, digest: u64) -> u64 {
    let mut bytes = [0; 16];
    bytes[..8].copy_from_slice(&term.0.to_le_bytes());
    bytes[8..].copy_from_slice(&digest.to_le_bytes());
    xxh3_64_with_seed(&bytes, prefix)
}

impl Applied {
    /// The fingerprint of everything up to the index; 0 if no member has applied it.
    pub fn prefix_at(&self, index: Index) -> u64 {
        let first = self.table.get(index).and_then(Option::as_ref);
        first.map_or(0, |first| first.prefix)
    }

    /// Checks an entry that a member has applied, and returns that claim.
    pub fn applies(
        &mut self,
        report: &mut Report,
        member: NodeId,
        index: Index,
        prefix: u64,
        revision: Revision,
    ) -> Observation {
        let here = First {
            prefix,
            revision,
            member,
            seen: report.now(),
        };
        let known = self.table.get(index).copied().flatten();
        let first = known.unwrap_or_else(|| *self.table.at(index).insert(here));
        let same = first.prefix == prefix && first.revision == revision;
        report.expect(Property::StateMachineSafety, same, || {
            (first.seen.saw(first.claim(index)), here.claim(index))
        });
        here.claim(index)
    }

    /// Checks a snapshot that a member has.
    pub fn has_snapshot(&mut self, report: &mut Report, member: NodeId, snapshot: &Snapshot) {
        let conf = postcard::to_stdvec(&snapshot.conf).expect("a configuration is plain data");
        let here = Snapshotted {
            term: snapshot.term,
            digest: self.digest(member, &snapshot.data, xxh3_64(&conf)),
        };
        let index = snapshot.index;
        let now = report.now();
        let known = *self.snapshots.get_or_insert(index, (here, member, now));
        report.expect(Property::StateMachineSafety, known.0 == here, || {
            let (first, who, seen) = known;
            let earlier = seen.saw(first.claim(who, index));
            (earlier, here.claim(member, index))
        });
    }

    /// The fingerprint of a member's snapshot. Only the keys that are new since its last snapshot are read: to read all
    /// of them each time would make long runs slow.
    fn digest(&mut self, member: NodeId, image: &SnapshotData, seed: u64) -> u64 {
        let Some(state) = StateSnapshot::from_snapshot_data(image) else {
            return xxh3_64_with_seed(&image.bytes(), seed);
        };
        let store = state.store();
        let latest = self.latest.remove(&member);
        // If versions of the last snapshot are gone, all keys are read.
        let mut known = latest.into_iter().chain([Default::default()]);
        let keys = known.find_map(|(earlier, keys)| {
            let news = store.changes_since(&earlier)?;
            Some(news.fold(keys, with_version))
        });
        let keys = keys.unwrap_or_default();
        self.latest.get_or_insert(member, (store.clone(), keys));
        xxh3_64_with_seed(&state.without_keys().bytes(), seed ^ keys)
    }
}

/// Adds a version to the fingerprint of those before it.
fn with_version(before: u64, version: &KeyValue) -> u64 {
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
    let texts = xxh3_64_with_seed(value, xxh3_64_with_seed(key, before));
    xxh3_64_with_seed(bytes.as_flattened(), texts)
}

impl First {
    fn claim(&self, index: Index) -> Observation {
        Observation::Applied {
            member: self.member,
            index,
            prefix: self.prefix,
            revision: self.revision,
        }
    }
}

impl Snapshotted {
    fn claim(&self, member: NodeId, index: Index) -> Observation {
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

    /// Lets each member apply entries of these terms, without content, one after the other.
    fn check(members: &[&[u64]]) -> Vec<Property> {
        let mut applied = Applied::default();
        let mut report = Report::default();
        for (member, terms) in (1..).zip(members) {
            let mut prefix = 0;
            for (index, term) in (1..).zip(*terms) {
                prefix = extend(prefix, Term(*term), 0);
                let report = report.at(member);
                applied.applies(
                    report,
                    NodeId(member),
                    Index(index),
                    prefix,
                    Revision(index),
                );
            }
        }
        report.violated()
    }

    #[test]
    fn a_difference_is_reported_there_and_at_every_later_index() {
        let twice = [Property::StateMachineSafety; 2];
        assert_eq!(check(&[&[1, 1, 2], &[1, 2, 2]]), twice);
    }

    #[test]
    fn a_member_that_is_behind_is_fine() {
        assert_eq!(check(&[&[1, 1, 2], &[1, 1], &[1, 1, 2, 3]]), []);
    }

    #[test]
    fn another_revision_for_the_same_entry_is_reported() {
        let verdict = |second| {
            let mut applied = Applied::default();
            let mut report = Report::default();
            for (member, revision) in [(1, 5), (2, second)] {
                let report = report.at(member);
                applied.applies(report, NodeId(member), Index(1), 7, Revision(revision));
            }
            report.violated()
        };
        assert_eq!(verdict(6), [Property::StateMachineSafety]);
        assert_eq!(verdict(5), []);
    }

    /// Checks snapshots of these members, at these indexes.
    fn verdict(snapshots: impl IntoIterator<Item = (u64, u64, SnapshotData)>) -> Vec<Property> {
        let mut applied = Applied::default();
        let mut report = Report::default();
        for (member, index, data) in snapshots {
            let snapshot = Snapshot {
                index: Index(index),
                term: Term(2),
                conf: ConfState::from_voters([NodeId(1)]),
                data,
            };
            applied.has_snapshot(report.at(member), NodeId(member), &snapshot);
        }
        report.violated()
    }

    #[test]
    fn snapshots_of_one_index_that_differ_are_reported() {
        let second = |index, data: &'static str| [(1, 4, "a".into()), (2, index, data.into())];
        assert_eq!(verdict(second(4, "b")), [Property::StateMachineSafety]);
        assert_eq!(verdict(second(4, "a")), []);
        assert_eq!(verdict(second(5, "b")), []);
    }

    #[test]
    fn what_a_snapshot_shares_with_the_one_before_counts_too() {
        let put = |store: &mut Store, number: u8| {
            let request = Request::put(vec![number % 7], vec![number]);
            store.apply(&request).expect("there is room");
        };
        let image =
            |store: &Store| SnapshotData::new(StateSnapshot::new(store.clone(), Arc::default()));
        let (mut right, mut wrong) = (Store::default(), Store::default());
        for number in 0..100 {
            put(&mut right, number);
            put(&mut wrong, if number == 3 { 10 } else { number });
        }
        let (early, other_early) = (image(&right), image(&wrong));
        (100..110).for_each(|number| put(&mut right, number));
        (100..110).for_each(|number| put(&mut wrong, number));
        let (late, other_late) = (image(&right), image(&wrong));
        let after = |member, data: &SnapshotData| {
            vec![
                (1, 4, early.clone()),
                (1, 8, late.clone()),
                (member, 8, data.clone()),
            ]
        };
        // Read from a disk, so that no memory is shared.
        assert_eq!(verdict(after(2, &late.bytes().into())), []);
        assert_eq!(
            verdict(after(2, &other_late)),
            [Property::StateMachineSafety]
        );
        // A member whose own past has changed.
        let before = [(2, 4, early.clone())];
        let changed = before.into_iter().chain(after(2, &other_late));
        assert_eq!(verdict(changed), [Property::StateMachineSafety]);
        // Two members that diverged separately are found at their first snapshots, and what these share stays wrong.
        let astray = after(2, &late)
            .into_iter()
            .chain([(2, 4, other_early), (2, 8, other_late)]);
        assert_eq!(verdict(astray), [Property::StateMachineSafety; 2]);
        // The keys are the same, but something else in the store is not.
        let mut counted = right;
        counted.advance_v2_index(1);
        assert_eq!(
            verdict(after(2, &image(&counted))),
            [Property::StateMachineSafety]
        );
    }
}
