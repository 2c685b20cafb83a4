//! Log Matching and Leader Append-Only (Raft paper, §5.3).
//!
//! Log Matching says that if two logs contain an entry with the same index and term, they are identical up to that
//! index. By induction, a check of single entries is enough: two entries with the same index and term must have the
//! same payload, and their predecessors must have equal terms.
//!
//! The checker therefore keeps a table of every entry it has seen. It checks an entry when it first appears in a
//! member's memory, and again when the member persists it.
//!
//! Leader Append-Only says that a leader never overwrites or deletes entries in its own log.

use super::index_vec::LogIndexVec;
use super::report::{Report, StepTime};
use quorum_cluster::{Observation, Property};
use quorum_raft::{Entry, Index, NodeId, Payload, Term};
use quorum_sim::SmallMap;
use xxhash_rust::xxh3::{xxh3_64, xxh3_64_with_seed};

/// Checks Log Matching against a table of every entry seen in any member's log.
#[derive(Clone, Debug, Default)]
pub(super) struct LogMatchingChecker {
    /// The first entry seen at each index. Most indexes never have another.
    first_entry_by_index: LogIndexVec<Option<ObservedEntry>>,
    /// The entries that have the same index as an entry in `first_entry_by_index`, but a different term. Such entries
    /// are legal: leaders of different terms may write to the same index.
    conflicting_entries: SmallMap<(Index, Term), ObservedEntry>,
}

/// A summary of a log entry, with the member and step where it was first seen.
#[derive(Clone, Copy, Debug)]
struct ObservedEntry {
    term: Term,
    prev_term: Term,
    digest: u64,
    member: NodeId,
    observed_at: StepTime,
}

/// The index and term of a log's last entry.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(super) struct LogEnd {
    pub index: Index,
    pub term: Term,
}

/// The end of a member's log, and the step in which it was observed.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct ObservedLogEnd {
    pub end: LogEnd,
    pub observed_at: StepTime,
}

impl LogMatchingChecker {
    /// Checks Log Matching for `entry` in `member`'s log, where the preceding entry has term `prev_term`.
    pub(crate) fn check_entry(
        &mut self,
        report: &mut Report,
        member: NodeId,
        prev_term: Term,
        entry: &Entry,
    ) {
        let current = ObservedEntry {
            term: entry.term,
            prev_term,
            digest: payload_digest(&entry.payload),
            member,
            observed_at: report.now(),
        };
        let index = entry.index;
        // Most entries are already known. Look them up without writing, which is cheaper and keeps memory shared with
        // clones of the checker.
        let first = match self.first_entry_by_index.get(index) {
            Some(Some(known)) if known.term == entry.term => *known,
            Some(Some(_)) => *self
                .conflicting_entries
                .get_or_insert((index, entry.term), current),
            _ => *self
                .first_entry_by_index
                .get_or_default_mut(index)
                .insert(current),
        };
        let same = first.digest == current.digest && first.prev_term == prev_term;
        report.check(Property::LogMatching, same, || {
            (
                first.observed_at.to_evidence(first.observation(index)),
                current.observation(index),
            )
        });
    }
}

impl ObservedEntry {
    fn observation(&self, index: Index) -> Observation {
        Observation::Holds {
            member: self.member,
            index,
            term: self.term,
            prev_term: self.prev_term,
            digest: self.digest,
        }
    }
}

/// Checks Leader Append-Only: during its term, a leader never overwrites or deletes entries in its log.
///
/// `old` is the leader's last entry as observed earlier in `term`, and must still be in its log. `term_at_old_end` is
/// the term of the entry that is now at that index, or `None` if there is no such entry.
pub(super) fn check_leader_append_only(
    report: &mut Report,
    leader: NodeId,
    term: Term,
    old: ObservedLogEnd,
    term_at_old_end: Option<Term>,
) {
    let kept = term_at_old_end == Some(old.end.term);
    report.check(Property::LeaderAppendOnly, kept, || {
        let leads = Observation::Leads {
            member: leader,
            term,
        };
        let lacks = Observation::Lacks {
            member: leader,
            term,
            index: old.end.index,
            instead: term_at_old_end,
        };
        (old.observed_at.to_evidence(leads), lacks)
    });
}

/// Returns a hash of an entry's payload.
pub(super) fn payload_digest(payload: &Payload) -> u64 {
    match payload {
        Payload::Noop => 0,
        Payload::Command(data) => xxh3_64(data),
        Payload::ConfChange(change) => {
            let bytes = postcard::to_vec(change).expect("a configuration change is serializable");
            xxh3_64_with_seed(&bytes, 1)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn entry(index: u64, term: u64, command: &'static str) -> Entry {
        Entry {
            index: Index(index),
            term: Term(term),
            payload: Payload::Command(command.into()),
        }
    }

    fn violations(held: &[(u64, u64, Entry)]) -> Vec<Property> {
        let mut logs = LogMatchingChecker::default();
        let mut report = Report::default();
        for (step, (member, prev_term, entry)) in (1..).zip(held) {
            logs.check_entry(
                report.begin_test_step(step),
                NodeId(*member),
                Term(*prev_term),
                entry,
            );
        }
        report.take_violated_properties()
    }

    #[test]
    fn same_index_and_term_with_other_payload_is_reported() {
        let logs = [(1, 1, entry(4, 2, "a")), (2, 1, entry(4, 2, "b"))];
        assert_eq!(violations(&logs), [Property::LogMatching]);
    }

    #[test]
    fn same_entry_with_different_prev_term_is_reported() {
        let logs = [(1, 1, entry(4, 2, "a")), (2, 2, entry(4, 2, "a"))];
        assert_eq!(violations(&logs), [Property::LogMatching]);
    }

    #[test]
    fn different_terms_at_same_index_are_accepted() {
        let logs = [
            (1, 1, entry(4, 2, "a")),
            (2, 1, entry(4, 3, "b")),
            (3, 1, entry(4, 2, "a")),
        ];
        assert_eq!(violations(&logs), []);
    }

    #[test]
    fn all_terms_at_same_index_are_checked() {
        let logs = [
            (1, 1, entry(4, 2, "a")),
            (2, 1, entry(4, 3, "b")),
            (3, 1, entry(4, 3, "c")),
        ];
        assert_eq!(violations(&logs), [Property::LogMatching]);
    }

    #[test]
    fn leader_dropping_or_replacing_last_entry_is_reported() {
        let old_end = LogEnd {
            index: Index(5),
            term: Term(2),
        };
        let violations_for = |term_at_old_end| {
            let mut report = Report::default();
            let observed_at = StepTime::default();
            check_leader_append_only(
                report.begin_test_step(2),
                NodeId(1),
                Term(2),
                ObservedLogEnd {
                    end: old_end,
                    observed_at,
                },
                term_at_old_end,
            );
            report.take_violated_properties()
        };
        assert_eq!(violations_for(None), [Property::LeaderAppendOnly]);
        assert_eq!(violations_for(Some(Term(3))), [Property::LeaderAppendOnly]);
        assert_eq!(violations_for(Some(Term(2))), []);
    }
}
