//! Committed entries are on the disks of a quorum, and match indexes are true. Both are judged by
//! what is on the disks, not by what members say.

use super::quorum::is_quorum;
use super::report::Report;
use quorum_cluster::{Evidence, Observation, Property};
use quorum_raft::{ConfState, Entry, Index, NodeId, PersistentState, Term};

/// The entry that a disk holds at the index.
pub(super) fn entry_on(disk: &PersistentState, index: Index) -> Option<&Entry> {
    // Counted from the end, which is usually near.
    let behind = disk.entries.last()?.index.0.checked_sub(index.0)?;
    let place = (disk.entries.len() - 1).checked_sub(usize::try_from(behind).ok()?)?;
    disk.entries.get(place)
}

/// The term of the entry that a disk holds at the index. It is also known for the entry before the
/// first one.
pub(super) fn term_on(disk: &PersistentState, index: Index) -> Option<Term> {
    if let Some(entry) = entry_on(disk, index) {
        return Some(entry.term);
    }
    match disk.entries.first() {
        Some(first) => (first.index == index.next()).then_some(disk.prev_term),
        None => (disk.snapshot.index == index).then_some(disk.snapshot.term),
    }
}

/// Returns whether a disk has the entry of this term, in its log or covered by its snapshot.
pub(super) fn has(disk: &PersistentState, index: Index, term: Term) -> bool {
    disk.snapshot.index >= index || term_on(disk, index) == Some(term)
}

/// Checks an entry that is considered committed for the first time, as `claim` says. The
/// configuration may have changed in the same step, so the entry must be on the disks of a quorum
/// of the one before or the one after.
pub(super) fn expect_on_quorum(
    report: &mut Report,
    claim: Evidence,
    index: Index,
    [before, after]: [&ConfState; 2],
    holds: impl Fn(NodeId) -> bool,
) {
    let durable = is_quorum(after, &holds) || is_quorum(before, &holds);
    report.expect(Property::CommittedIsDurable, durable, || {
        (claim, durable_on(index, after, holds))
    });
}

/// Checks that a member has an entry on its disk, as `claim` says: that it has applied the entry, or a leader believes
/// that it has stored it. If it had only applied it, its state machine would be ahead of its log after a crash.
pub(super) fn expect_on_disk(
    report: &mut Report,
    property: Property,
    claim: Observation,
    member: NodeId,
    (index, term): (Index, Term),
    disk: &PersistentState,
) {
    let now = report.now();
    report.expect(property, has(disk, index, term), || {
        let lacks = Observation::NotDurable {
            member,
            index,
            instead: term_on(disk, index),
        };
        (now.saw(claim), lacks)
    });
}

/// Checks a committed entry after a part of a log on a disk was replaced, or a disk was damaged.
/// The newest configuration may have come later, and so may have voters without the entry, but
/// never so many that they are a quorum.
pub(super) fn expect_still_needed(
    report: &mut Report,
    claim: Evidence,
    index: Index,
    conf: &ConfState,
    holds: impl Fn(NodeId) -> bool,
) {
    let lost = is_quorum(conf, |id| !holds(id));
    report.expect(Property::CommittedIsDurable, !lost, || {
        (claim, durable_on(index, conf, holds))
    });
}

fn durable_on(index: Index, conf: &ConfState, holds: impl Fn(NodeId) -> bool) -> Observation {
    let mut members = [&conf.voters[..], &conf.voters_outgoing].concat();
    members.sort();
    members.dedup();
    members.retain(|id| holds(*id));
    Observation::DurableOn {
        index,
        members,
        conf: conf.clone(),
    }
}

/// Checks a leader's belief that a member has stored everything up to `index`, where the leader has
/// an entry of the term `entry_term`. A member in a later term may have replaced the entry since,
/// so its disk proves nothing.
pub(super) fn expect_match(
    report: &mut Report,
    (leader, term): (NodeId, Term),
    member: NodeId,
    (index, entry_term): (Index, Term),
    disk: &PersistentState,
) {
    if disk.hard_state.term <= term {
        let claim = Observation::Matches {
            leader,
            term,
            member,
            index,
        };
        let (property, entry) = (Property::MatchIsTrue, (index, entry_term));
        expect_on_disk(report, property, claim, member, entry, disk);
    }
}

#[cfg(test)]
mod tests {
    use super::super::report::Moment;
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

    fn committed() -> Evidence {
        Moment::default().saw(Observation::Committed {
            member: NodeId(1),
            term: Term(2),
            index: Index(1),
            entry_term: Term(2),
        })
    }

    #[test]
    fn a_commit_needs_the_disks_of_a_majority() {
        let verdict = |of: u64, on: u64| {
            let mut report = Report::default();
            let conf = voters(of);
            expect_on_quorum(&mut report, committed(), Index(1), [&conf, &conf], |id| {
                id.0 <= on
            });
            report.violated()
        };
        assert_eq!(verdict(5, 3), []);
        assert_eq!(verdict(5, 2), [Property::CommittedIsDurable]);
        assert_eq!(verdict(4, 2), [Property::CommittedIsDurable]);
    }

    #[test]
    fn what_is_committed_may_be_on_a_minority_that_every_quorum_meets() {
        let verdict = |on: u64| {
            let mut report = Report::default();
            let holds = |id: NodeId| id.0 <= on;
            expect_still_needed(&mut report, committed(), Index(1), &voters(4), holds);
            report.violated()
        };
        assert_eq!(verdict(2), []);
        assert_eq!(verdict(1), [Property::CommittedIsDurable]);
    }

    #[test]
    fn a_match_is_judged_by_the_disk() {
        let verdict = |index, disk: &PersistentState| {
            let mut report = Report::default();
            let leader = (NodeId(1), Term(3));
            let matched = (Index(index), Term(2));
            expect_match(&mut report, leader, NodeId(2), matched, disk);
            report.violated()
        };
        assert_eq!(verdict(2, &disk(3, &[1, 2])), []);
        let untrue = [Property::MatchIsTrue];
        assert_eq!(verdict(3, &disk(3, &[1, 2])), untrue, "too short");
        assert_eq!(verdict(2, &disk(3, &[1, 1])), untrue, "another entry");
        assert_eq!(verdict(2, &disk(4, &[1])), [], "replaced in a later term");
    }

    #[test]
    fn what_is_applied_must_be_on_the_members_own_disk() {
        let verdict = |entries: &[u64]| {
            let mut report = Report::default();
            let (claim, place) = (committed().claim, (Index(2), Term(2)));
            let (property, disk) = (Property::CommittedIsDurable, disk(2, entries));
            expect_on_disk(&mut report, property, claim, NodeId(1), place, &disk);
            report.violated()
        };
        assert_eq!(verdict(&[1, 2]), []);
        assert_eq!(verdict(&[1]), [Property::CommittedIsDurable]);
        assert_eq!(verdict(&[1, 1]), [Property::CommittedIsDurable]);
    }

    #[test]
    fn entries_are_found_behind_those_that_were_dropped() {
        let mut disk = disk(3, &[1, 2, 2, 3]);
        disk.entries.trim_front(2);
        disk.prev_term = Term(2);
        let terms = (0..6).map(|index| term_on(&disk, Index(index)));
        let known = [None, None, Some(2), Some(2), Some(3), None];
        assert_eq!(terms.collect::<Vec<_>>(), known.map(|term| term.map(Term)));
        assert_eq!(entry_on(&disk, Index(2)), None);
    }

    #[test]
    fn a_snapshot_holds_everything_up_to_its_index() {
        let mut compacted = disk(3, &[]);
        let mut snapshot = (*compacted.snapshot).clone();
        (snapshot.index, snapshot.term) = (Index(4), Term(3));
        compacted.snapshot = snapshot.into();
        assert!(has(&compacted, Index(4), Term(3)));
        assert!(has(&compacted, Index(2), Term(1)));
        assert!(!has(&compacted, Index(5), Term(3)));
    }
}
