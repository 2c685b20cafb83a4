//! Checks that log entries really are on disk when members count them as committed or replicated. This covers two
//! properties: *Committed Is Durable* and *Match Index Accuracy*.
//!
//! Both checks inspect the simulated disks instead of trusting the members' messages.

use super::quorum::is_quorum;
use super::report::Report;
use quorum_cluster::{Evidence, Observation, Property};
use quorum_raft::{ConfState, Entry, Index, NodeId, PersistentState, Term};

/// The index and term that identify a log entry.
#[derive(Clone, Copy)]
pub(super) struct EntryId {
    pub index: Index,
    pub term: Term,
}

/// Returns the persisted log entry at `index`, if any.
pub(super) fn persisted_entry(disk: &PersistentState, index: Index) -> Option<&Entry> {
    // Count from the end of the log, because most lookups are for recent entries.
    let behind = disk.entries.last()?.index.0.checked_sub(index.0)?;
    let position = (disk.entries.len() - 1).checked_sub(usize::try_from(behind).ok()?)?;
    disk.entries.get(position)
}

/// Returns the term of the entry at `index`, or `None` if the disk doesn't record it. The disk records the term of each
/// entry in its log, and of the last compacted entry.
pub(super) fn persisted_entry_term(disk: &PersistentState, index: Index) -> Option<Term> {
    if let Some(entry) = persisted_entry(disk, index) {
        return Some(entry.term);
    }
    match disk.entries.first() {
        Some(first) => (first.index == index.next()).then_some(disk.prev_term),
        None => (disk.snapshot.index == index).then_some(disk.snapshot.term),
    }
}

/// Returns whether `disk` has the entry with this index and term in its log, or a snapshot that covers the index.
pub(super) fn is_persisted(disk: &PersistentState, index: Index, term: Term) -> bool {
    disk.snapshot.index >= index || persisted_entry_term(disk, index) == Some(term)
}

/// Checks that a newly committed entry is persisted on a quorum.
///
/// `before` and `after` are the cluster configurations before and after the simulation step that committed the entry.
/// That step may also have changed the configuration, so a quorum of either one is enough.
pub(super) fn check_persisted_on_quorum(
    report: &mut Report,
    evidence: Evidence,
    index: Index,
    [before, after]: [&ConfState; 2],
    has_entry: impl Fn(NodeId) -> bool,
) {
    let durable = is_quorum(after, &has_entry) || is_quorum(before, &has_entry);
    report.check(Property::CommittedIsDurable, durable, || {
        (
            evidence,
            observe_members_with_entry(index, after, has_entry),
        )
    });
}

/// Checks that `member` has persisted an entry. `observation` says why the entry must be on its disk: either the member
/// applied it, or a leader counts it as replicated there.
///
/// A member that applied an entry without persisting it would have its state machine ahead of its log after a crash.
pub(super) fn check_persisted_on_member(
    report: &mut Report,
    property: Property,
    observation: Observation,
    member: NodeId,
    EntryId { index, term }: EntryId,
    disk: &PersistentState,
) {
    let now = report.now();
    report.check(property, is_persisted(disk, index, term), || {
        let lacks = Observation::NotDurable {
            member,
            index,
            instead: persisted_entry_term(disk, index),
        };
        (now.to_evidence(observation), lacks)
    });
}

/// Checks that a committed entry is still safe after a member's log was overwritten or its disk lost data: the voters
/// of `conf` that lack the entry must not form a quorum.
///
/// The check doesn't require a quorum that has the entry, because `conf` may include voters that joined after the
/// commit.
pub(super) fn check_entry_not_lost(
    report: &mut Report,
    evidence: Evidence,
    index: Index,
    conf: &ConfState,
    has_entry: impl Fn(NodeId) -> bool,
) {
    let lost = is_quorum(conf, |id| !has_entry(id));
    report.check(Property::CommittedIsDurable, !lost, || {
        (evidence, observe_members_with_entry(index, conf, has_entry))
    });
}

fn observe_members_with_entry(
    index: Index,
    conf: &ConfState,
    has_entry: impl Fn(NodeId) -> bool,
) -> Observation {
    let mut members = [&conf.voters[..], &conf.voters_outgoing].concat();
    quorum_base::insertion_sort(&mut members);
    members.dedup();
    members.retain(|id| has_entry(*id));
    Observation::DurableOn {
        index,
        members,
        conf: conf.clone(),
    }
}

/// Checks that `member` has persisted `entry`, the entry at the leader's match index for that member. This is the
/// *Match Index Accuracy* property.
///
/// Skips the check if the member has moved on to a later term, because a newer leader may have overwritten the entry.
pub(super) fn check_match_index_persisted(
    report: &mut Report,
    leader: NodeId,
    term: Term,
    member: NodeId,
    entry: EntryId,
    disk: &PersistentState,
) {
    if disk.hard_state.term <= term {
        let observation = Observation::Matches {
            leader,
            term,
            member,
            index: entry.index,
        };
        let property = Property::MatchIsTrue;
        check_persisted_on_member(report, property, observation, member, entry, disk);
    }
}

#[cfg(test)]
mod tests {
    use super::super::report::StepTime;
    use super::*;
    use quorum_raft::Payload;

    fn disk(term: u64, entries: &[u64]) -> PersistentState {
        let mut disk = PersistentState::new(ConfState::default());
        disk.hard_state.term = Term(term);
        disk.entries = (1..)
            .zip(entries)
            .map(|(index, term)| Entry {
                index: Index(index),
                term: Term(*term),
                payload: Payload::Noop,
            })
            .collect();
        disk
    }

    fn voters(count: u64) -> ConfState {
        ConfState::from_voters((1..=count).map(NodeId))
    }

    fn commit_evidence() -> Evidence {
        StepTime::default().to_evidence(Observation::Committed {
            member: NodeId(1),
            term: Term(2),
            index: Index(1),
            entry_term: Term(2),
        })
    }

    #[test]
    fn commit_must_be_persisted_on_majority() {
        let violations_for = |voter_count: u64, persisted_count: u64| {
            let mut report = Report::default();
            let conf = voters(voter_count);
            check_persisted_on_quorum(
                &mut report,
                commit_evidence(),
                Index(1),
                [&conf, &conf],
                |id| id.0 <= persisted_count,
            );
            report.take_violated_properties()
        };
        assert_eq!(violations_for(5, 3), []);
        assert_eq!(violations_for(5, 2), [Property::CommittedIsDurable]);
        assert_eq!(violations_for(4, 2), [Property::CommittedIsDurable]);
    }

    #[test]
    fn entry_is_not_lost_while_every_quorum_has_it() {
        let violations_for = |persisted_count: u64| {
            let mut report = Report::default();
            let has_entry = |id: NodeId| id.0 <= persisted_count;
            check_entry_not_lost(
                &mut report,
                commit_evidence(),
                Index(1),
                &voters(4),
                has_entry,
            );
            report.take_violated_properties()
        };
        assert_eq!(violations_for(2), []);
        assert_eq!(violations_for(1), [Property::CommittedIsDurable]);
    }

    #[test]
    fn match_index_is_checked_against_disk() {
        let violations_for = |index, disk: &PersistentState| {
            let mut report = Report::default();
            let matched = EntryId {
                index: Index(index),
                term: Term(2),
            };
            check_match_index_persisted(&mut report, NodeId(1), Term(3), NodeId(2), matched, disk);
            report.take_violated_properties()
        };
        assert_eq!(violations_for(2, &disk(3, &[1, 2])), []);
        let untrue = [Property::MatchIsTrue];
        assert_eq!(
            violations_for(3, &disk(3, &[1, 2])),
            untrue,
            "log too short"
        );
        assert_eq!(
            violations_for(2, &disk(3, &[1, 1])),
            untrue,
            "entry has a different term"
        );
        assert_eq!(
            violations_for(2, &disk(4, &[1])),
            [],
            "replaced in a later term"
        );
    }

    #[test]
    fn applied_entry_must_be_persisted_locally() {
        let violations_for = |entries: &[u64]| {
            let mut report = Report::default();
            let observation = commit_evidence().claim;
            let entry_id = EntryId {
                index: Index(2),
                term: Term(2),
            };
            let (property, disk) = (Property::CommittedIsDurable, disk(2, entries));
            check_persisted_on_member(
                &mut report,
                property,
                observation,
                NodeId(1),
                entry_id,
                &disk,
            );
            report.take_violated_properties()
        };
        assert_eq!(violations_for(&[1, 2]), []);
        assert_eq!(violations_for(&[1]), [Property::CommittedIsDurable]);
        assert_eq!(violations_for(&[1, 1]), [Property::CommittedIsDurable]);
    }

    #[test]
    fn entry_lookup_works_after_compaction() {
        let mut disk = disk(3, &[1, 2, 2, 3]);
        disk.entries.trim_front(2);
        disk.prev_term = Term(2);
        let terms = (0..6).map(|index| persisted_entry_term(&disk, Index(index)));
        let known = [None, None, Some(2), Some(2), Some(3), None];
        assert_eq!(terms.collect::<Vec<_>>(), known.map(|term| term.map(Term)));
        assert_eq!(persisted_entry(&disk, Index(2)), None);
    }

    #[test]
    fn snapshot_covers_entries_up_to_its_index() {
        let mut compacted = disk(3, &[]);
        let mut snapshot = (*compacted.snapshot).clone();
        (snapshot.index, snapshot.term) = (Index(4), Term(3));
        compacted.snapshot = snapshot.into();
        assert!(is_persisted(&compacted, Index(4), Term(3)));
        assert!(is_persisted(&compacted, Index(2), Term(1)));
        assert!(!is_persisted(&compacted, Index(5), Term(3)));
    }
}
