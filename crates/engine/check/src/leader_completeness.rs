//! Leader Completeness (Raft paper, §5.4), and State Machine Safety for committed entries.
//!
//! The checker records every entry that a member has marked as committed, along with that member and its term. Any
//! other member that commits the same index must have the same entry there. A new leader must have every entry
//! committed in an earlier term. By Log Matching, it is enough to check the last such entry.

use super::index_vec::LogIndexVec;
use super::log_matching::LogEnd;
use super::report::{Report, StepTime};
use quorum_cluster::{Evidence, Observation, Property};
use quorum_raft::{Index, NodeId, Term};
use quorum_sim::SmallMap;

/// Checks Leader Completeness, and that no two members commit different entries at the same index. Keeps a record of
/// every committed entry and every elected leader.
#[derive(Clone, Debug, Default)]
pub(super) struct CommitChecker {
    committed_entries: LogIndexVec<Option<CommittedEntry>>,
    last_committed_index: Index,
    leaders_by_term: SmallMap<Term, ElectedLeader>,
}

/// A committed entry, with the first member that marked it as committed.
#[derive(Clone, Copy, Debug)]
struct CommittedEntry {
    entry_term: Term,
    member: NodeId,
    committed_in_term: Term,
    observed_at: StepTime,
}

/// A leader, and the end of its log at the time of its election.
#[derive(Clone, Copy, Debug)]
struct ElectedLeader {
    member: NodeId,
    log_end: LogEnd,
    observed_at: StepTime,
}

impl CommitChecker {
    /// Returns the highest index that any member has marked as committed.
    pub(crate) fn last_committed_index(&self) -> Index {
        self.last_committed_index
    }

    /// Returns the term of the committed entry at `index`, if known.
    pub(crate) fn term_at(&self, index: Index) -> Option<Term> {
        let commit = self.committed_entries.get(index)?.as_ref()?;
        Some(commit.entry_term)
    }

    /// Returns which member first marked `index` as committed, and when, for use in a violation. Returns `None` if no
    /// commit of that index was observed.
    pub(crate) fn commit_evidence(&self, index: Index) -> Option<Evidence> {
        let commit = self.committed_entries.get(index)?.as_ref()?;
        Some(commit.observed_at.to_evidence(commit.observation(index)))
    }

    /// Checks an entry that `member` has marked as committed. `committed_in_term` is the member's current term.
    ///
    /// If the index was committed before, both entries must have the same term (State Machine Safety). Otherwise, every
    /// leader of a later term must have been elected with a log that reaches `index` (Leader Completeness).
    pub(crate) fn check_commit(
        &mut self,
        report: &mut Report,
        member: NodeId,
        committed_in_term: Term,
        index: Index,
        entry_term: Term,
    ) {
        let current = CommittedEntry {
            entry_term,
            member,
            committed_in_term,
            observed_at: report.now(),
        };
        self.last_committed_index = self.last_committed_index.max(index);
        let Some(Some(first)) = self.committed_entries.get(index) else {
            *self.committed_entries.get_or_default_mut(index) = Some(current);
            return self.check_later_leaders(report, index, current);
        };
        let same = first.entry_term == entry_term;
        report.check(Property::StateMachineSafety, same, || {
            (
                first.observed_at.to_evidence(first.observation(index)),
                current.observation(index),
            )
        });
    }

    /// Checks a newly committed entry against the leaders of later terms. Each must have been elected with a log that
    /// reaches `index`.
    ///
    /// Such a leader may have been elected before the commit was observed, so the check at its election didn't cover
    /// this entry.
    fn check_later_leaders(&self, report: &mut Report, index: Index, commit: CommittedEntry) {
        for (&term, leader) in self
            .leaders_by_term
            .iter_from(&commit.committed_in_term.next())
        {
            let lacks = leader.log_end.index < index;
            report.check(Property::LeaderCompleteness, !lacks, || {
                let lacks = Observation::Lacks {
                    member: leader.member,
                    term,
                    index,
                    instead: None,
                };
                (
                    leader.observed_at.to_evidence(lacks),
                    commit.observation(index),
                )
            });
        }
    }

    /// Checks that a new leader has every entry committed in an earlier term.
    ///
    /// `log_end` is the end of the leader's log before it appended entries of its own. `term_at` looks up the terms of
    /// its entries after `snapshot_index`.
    pub(crate) fn check_new_leader(
        &mut self,
        report: &mut Report,
        member: NodeId,
        term: Term,
        log_end: LogEnd,
        snapshot_index: Index,
        term_at: impl Fn(Index) -> Option<Term>,
    ) {
        let observed_at = report.now();
        self.leaders_by_term.get_or_insert(
            term,
            ElectedLeader {
                member,
                log_end,
                observed_at,
            },
        );
        let Some((index, commit)) = self.last_commit_before_term(term) else {
            return;
        };
        let leader_entry_term = term_at(index);
        let complete = index <= snapshot_index || leader_entry_term == Some(commit.entry_term);
        report.check(Property::LeaderCompleteness, complete, || {
            let lacks = Observation::Lacks {
                member,
                term,
                index,
                instead: leader_entry_term,
            };
            (
                commit.observed_at.to_evidence(commit.observation(index)),
                lacks,
            )
        });
    }

    /// Returns the highest entry that was committed in a term earlier than `term`.
    fn last_commit_before_term(&self, term: Term) -> Option<(Index, CommittedEntry)> {
        let mut index = self.last_committed_index;
        while index > Index(0) {
            match self.committed_entries.get(index) {
                Some(Some(commit)) if commit.committed_in_term < term => {
                    return Some((index, *commit));
                }
                _ => index = index.prev(),
            }
        }
        None
    }
}

impl CommittedEntry {
    fn observation(&self, index: Index) -> Observation {
        Observation::Committed {
            member: self.member,
            term: self.committed_in_term,
            index,
            entry_term: self.entry_term,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Commits entries given as `(member, member's term, index, entry's term)`, then optionally elects a leader given
    /// as `(term, terms of its log entries)`. Returns the violated properties.
    fn violations(
        commits: &[(u64, u64, u64, u64)],
        elected: Option<(u64, &[u64])>,
    ) -> Vec<Property> {
        let mut checker = CommitChecker::default();
        let mut report = Report::default();
        for (step, (member, committed_in_term, index, term)) in (1..).zip(commits) {
            checker.check_commit(
                report.begin_test_step(step),
                NodeId(*member),
                Term(*committed_in_term),
                Index(*index),
                Term(*term),
            );
        }
        if let Some((term, log)) = elected {
            elect(&mut checker, report.begin_test_step(99), term, log);
        }
        report.take_violated_properties()
    }

    fn elect(checker: &mut CommitChecker, report: &mut Report, term: u64, log: &[u64]) {
        let log_end = LogEnd {
            index: Index(log.len() as u64),
            term: Term(log.last().copied().unwrap_or(0)),
        };
        let term_at = |index: Index| log.get(index.0 as usize - 1).copied().map(Term);
        checker.check_new_leader(report, NodeId(9), Term(term), log_end, Index(0), term_at);
    }

    #[test]
    fn conflicting_commits_at_same_index_are_reported() {
        let commits = [(1, 2, 1, 2), (2, 3, 1, 3)];
        assert_eq!(violations(&commits, None), [Property::StateMachineSafety]);
    }

    #[test]
    fn recommit_of_same_entry_is_accepted() {
        assert_eq!(
            violations(&[(1, 2, 1, 2), (2, 3, 1, 2), (3, 2, 1, 2)], None),
            []
        );
    }

    #[test]
    fn leader_missing_committed_entry_is_reported() {
        let commits = [(1, 2, 1, 2), (1, 2, 2, 2)];
        let incomplete = [Property::LeaderCompleteness];
        assert_eq!(violations(&commits, Some((3, &[2]))), incomplete);
        assert_eq!(violations(&commits, Some((3, &[2, 1]))), incomplete);
        assert_eq!(violations(&commits, Some((3, &[2, 2]))), []);
    }

    #[test]
    fn leader_may_lack_entries_committed_in_later_terms() {
        let commits = [(1, 2, 1, 2), (2, 4, 2, 4)];
        assert_eq!(violations(&commits, Some((3, &[2]))), []);
        assert_eq!(
            violations(&commits, Some((3, &[]))),
            [Property::LeaderCompleteness]
        );
    }

    #[test]
    fn late_commit_missing_from_newer_leader_is_reported() {
        let violations_for = |log: &[u64]| {
            let mut checker = CommitChecker::default();
            let mut report = Report::default();
            elect(&mut checker, report.begin_test_step(1), 3, log);
            let (member, index) = (NodeId(1), Index(2));
            checker.check_commit(report.begin_test_step(2), member, Term(2), index, Term(2));
            report.take_violated_properties()
        };
        assert_eq!(violations_for(&[2]), [Property::LeaderCompleteness]);
        assert_eq!(violations_for(&[2, 2]), []);
    }
}
