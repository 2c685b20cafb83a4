//! A follower's handling of AppendEntries, heartbeats and InstallSnapshot (paper §5.3, Figures 2 and 13).

use super::Node;
use crate::message::{Message, ReadRound};
use crate::ready::{Event, InvalidMessage};
use crate::rules::{LogPosition, Rule};
use crate::types::{Entry, Index, NodeId, Snapshot, Term};
use std::sync::Arc;

impl Node {
    /// Handles AppendEntries (paper Figure 2).
    pub(super) fn handle_append(
        &mut self,
        from: NodeId,
        prev_index: Index,
        prev_term: Term,
        entries: &Arc<[Entry]>,
        commit: Index,
    ) {
        if !is_well_formed(prev_index, prev_term, entries, self.term) {
            return self.report_invalid_message(from, InvalidMessage::Malformed);
        }
        if self.has_empty_conf() {
            return self.reject_append(from, Index(0), Term(0));
        }
        // Committed entries match every leader's log, so acknowledge the commit index without a consistency check.
        if prev_index < self.log.committed() {
            return self.send_append_accepted(from, self.log.committed());
        }
        // Test: append_entries_2, figure_7_a
        if !self
            .rules()
            .passes_consistency_check(self.log.term_at(prev_index), prev_term)
        {
            return self.reject_append(from, prev_index, prev_term);
        }
        let matched = Index(prev_index.0 + entries.len() as u64);
        self.truncate_and_append(from, entries, matched);
        let last = self.log.last_index();
        // Test: append_entries_5
        let commit = self.rules().commit_of_follower(commit, matched, last);
        self.commit_to(commit);
        self.send_append_accepted(from, matched);
    }

    /// Truncates the log at the first conflict with `entries`, and appends the entries that it lacks. `matched` is the
    /// index of the last of `entries`. They all lie above the commit index, so no committed entry is truncated.
    ///
    /// In this example, each entry is shown as its term, and the request holds entries 3 and 4:
    ///
    /// ```text
    /// index      1 2 3 4 5
    /// before     1 1 2 2 2
    /// request        1 3
    /// after      1 1 1 3
    /// ```
    fn truncate_and_append(&mut self, from: NodeId, entries: &Arc<[Entry]>, matched: Index) {
        let is_match = |entry: &&Entry| self.log.term_at(entry.index) == Some(entry.term);
        let matching = entries.iter().take_while(is_match).count();
        // Test: append_entries_4, replicate_late_message_cuts_nothing
        if self
            .rules()
            .may_skip_duplicate_append(matching, entries.len())
        {
            return;
        }
        let last = self.log.last_index();
        let conflict_index = Index(matched.0 - (entries.len() - matching) as u64).next();
        // Test: append_entries_3, figure_7_d
        if conflict_index <= last {
            self.log.truncate_from(conflict_index);
            self.outbox.emit(Event::Truncated {
                from: conflict_index,
                to: last,
            });
        }
        self.log.append_suffix(entries, matching);
        for entry in &entries[matching..] {
            self.maybe_apply_conf_on_append(entry);
        }
        if matching < entries.len() {
            self.outbox.emit(Event::Accepted {
                leader: from,
                last: matched,
            });
        }
    }

    /// Acknowledges the entries up to `match_index` once they are durable.
    fn send_append_accepted(&mut self, to: NodeId, match_index: Index) {
        let message = Message::AppendAccepted { match_index };
        // Test: disk_acknowledgement_waits
        if self.rules().is_on(Rule::DurableAck) {
            self.outbox.send_after_sync(self.id, to, self.term, message);
        } else {
            self.send(to, message);
        }
    }

    /// Rejects an AppendEntries request that failed the consistency check.
    ///
    /// The rejection includes a hint: the last local entry at or before `prev_index` whose term is at most `prev_term`.
    /// This lets the leader skip many conflicting entries at once.
    fn reject_append(&mut self, to: NodeId, prev_index: Index, prev_term: Term) {
        let (hint_index, hint_term) = self.log.find_conflict_by_term(prev_index, prev_term);
        self.outbox.emit(Event::AppendRefused {
            leader: to,
            prev_index,
        });
        let message = Message::AppendRejected {
            prev_index,
            hint_index,
            hint_term,
        };
        self.send(to, message);
    }

    /// Adopts the heartbeat's commit index and sends a response.
    pub(super) fn handle_heartbeat(
        &mut self,
        from: NodeId,
        commit: Index,
        round: Option<ReadRound>,
        sent_at: u64,
    ) {
        // A correct leader caps the commit index at this member's match index; `min` guards against a faulty one.
        self.commit_to(commit.min(self.log.last_index()));
        self.send(from, Message::HeartbeatResponse { round, sent_at });
    }

    /// Handles InstallSnapshot (paper Figure 13).
    pub(super) fn handle_snapshot(&mut self, from: NodeId, snapshot: Arc<Snapshot>) {
        let (index, term) = (snapshot.index, snapshot.term);
        // No real log reaches `u64::MAX / 2`, and indexes after the snapshot must not overflow.
        let too_far = index.0 > u64::MAX / 2;
        // Index 0 has term 0 in every log. With any other term there, the consistency check could never pass.
        let has_term_at_index_zero = index == Index(0) && term > Term(0);
        if term > self.term || too_far || has_term_at_index_zero {
            return self.report_invalid_message(from, InvalidMessage::Malformed);
        }
        // Test: install_snapshot_5, snapshot_late
        if !self.has_empty_conf() && !self.rules().may_restore(index, self.log.committed()) {
            return self.send_append_accepted(from, self.log.committed());
        }
        let has_all = self.log.term_at(index) == Some(term);
        // Test: install_snapshot_6
        if has_all && !self.has_empty_conf() && self.rules().is_on(Rule::SnapshotOnlyNewer) {
            // The log already contains the snapshot's entries, so only the commit index changes.
            self.commit_to(index);
            return self.send_append_accepted(from, index);
        }
        // Test: install_snapshot_7, install_snapshot_8
        let conf = Box::new(snapshot.conf.clone());
        self.conf = conf.clone().into();
        self.log.restore(snapshot);
        self.outbox.emit(Event::SnapshotRestored { index, term });
        self.outbox.emit(Event::ConfChanged { conf });
        self.send_append_accepted(from, index);
    }

    /// Returns whether this is a new member that has no configuration yet. Such a member accepts no entries until a
    /// snapshot gives it one. The log alone is not enough: it records membership changes, but not the initial members.
    fn has_empty_conf(&self) -> bool {
        self.conf.voters.is_empty()
    }

    /// Sets the commit index to `index`, and returns whether it changed. A lower index is ignored unless
    /// [`Rule::MonotonicCommit`] is disabled.
    pub(super) fn commit_to(&mut self, index: Index) -> bool {
        let rules = self.rules();
        let moved = self.log.commit_to(index, rules);
        if moved {
            self.outbox.emit(Event::Committed { index });
        }
        moved
    }
}

/// Returns whether a correct leader of `term` could have sent these entries: they are contiguous, and their terms
/// neither decrease nor exceed `term`.
fn is_well_formed(prev_index: Index, prev_term: Term, entries: &[Entry], term: Term) -> bool {
    let mut previous = LogPosition {
        term: prev_term,
        index: prev_index,
    };
    for entry in entries {
        let contiguous = previous.index.0.checked_add(1) == Some(entry.index.0);
        if !contiguous || entry.term < previous.term {
            return false;
        }
        previous = LogPosition {
            term: entry.term,
            index: entry.index,
        };
    }
    previous.term <= term
}
