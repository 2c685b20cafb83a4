//! The leader's side of log replication: sending entries and snapshots, and handling responses (paper §5.3).
//!
//! The response handlers send no entries; they only update [`Progress`]. [`Node::replicate`] does the sending when the
//! next `Ready` is built, so one message can carry several proposals and the latest commit index.

use super::output::Outbox;
use super::{Node, RoleState};
use crate::log::Log;
use crate::message::{Message, ReadRound};
use crate::options::Options;
use crate::progress::{Progress, ProgressState};
use crate::ready::{Event, InvalidMessage};
use crate::rules::Rule;
use crate::types::{Entry, Index, NodeId, Term};
use quorum_base::Behaviour;
use std::sync::Arc;

/// The number of election timeouts after which a leader resends an unacknowledged snapshot to a follower that still
/// responds to heartbeats. The value matches etcd, which waits 5 s with an election timeout of 1 s.
const SNAPSHOT_RETRY_ELECTION_TIMEOUTS: u64 = 5;

// Responses.

/// One follower's progress and the leader's `needs_replication` flag, borrowed together so that a response handler can
/// update both.
struct FollowerProgressMut<'a> {
    progress: &'a mut Progress,
    /// The leader's flag for whether there may be something to send to the followers in the next `Ready`.
    needs_replication: &'a mut bool,
}

impl Node {
    /// Handles a follower's acknowledgement that it has persisted all entries up to `match_index`.
    pub(super) fn handle_append_accepted(&mut self, from: NodeId, match_index: Index) {
        let allow_decrease = !self.rules().is_on(Rule::MonotonicMatch);
        let first = self.log.first_index();
        let last = self.log.last_index();
        let Some(FollowerProgressMut {
            progress,
            needs_replication,
        }) = self.follower_progress_mut(from)
        else {
            return;
        };
        if match_index > last {
            return self.report_invalid_message(from, InvalidMessage::BeyondLog);
        }
        *needs_replication = true;
        let was_inactive = progress.mark_active();
        let updated = progress.update_match_index(match_index, allow_decrease);
        match progress.state {
            ProgressState::Probe { .. } if updated || progress.match_index == match_index => {
                progress.become_replicate();
            }
            // The follower can catch up from the log, whether or not the snapshot arrived.
            ProgressState::Snapshot { .. } if progress.match_index.next() >= first => {
                progress.become_probe();
                progress.become_replicate();
            }
            // The follower installed the snapshot, but the log was compacted further in the meantime, so it needs
            // another one.
            ProgressState::Snapshot { index } if match_index >= index => progress.become_probe(),
            _ => {}
        }
        self.maybe_emit_heard_from(from, was_inactive);
        if !updated {
            return;
        }
        self.outbox.emit(Event::Matched {
            node: from,
            match_index,
        });
        // An acknowledgement of committed entries commits nothing new.
        // Test: leaders_commit
        if match_index > self.log.committed() {
            self.maybe_commit();
        }
        self.maybe_send_timeout_now(from);
    }

    /// Handles a rejected AppendEntries request by moving the follower's next index back. The follower's log does not
    /// match at `prev_index`. Its last entry that might match is at `hint_index` and has term `hint_term`.
    ///
    /// The leader also skips its own entries with a term above `hint_term`, since they cannot match. A rejection can
    /// thus skip a whole term instead of one entry. For example, with entries shown as their terms:
    ///
    /// ```text
    /// index      1 2 3 4 5 6
    /// leader     1 1 1 5 5 5
    /// follower   1 1 2 2 2 2
    /// ```
    ///
    /// The leader tries index 6, and the follower's hint is index 6, term 2. The leader skips its entries of term 5 and
    /// tries index 3. The next hint is index 2, where the logs match. This takes two rejections instead of four.
    pub(super) fn handle_append_rejected(
        &mut self,
        from: NodeId,
        prev_index: Index,
        hint_index: Index,
        hint_term: Term,
    ) {
        let hint = if hint_term > Term(0) {
            self.log.find_conflict_by_term(hint_index, hint_term).0
        } else {
            hint_index
        };
        let Some(FollowerProgressMut {
            progress,
            needs_replication,
        }) = self.follower_progress_mut(from)
        else {
            return;
        };
        let was_inactive = progress.mark_active();
        // Test: leaders_decrement_next_index, figure_7_f
        if progress.handle_rejection(prev_index, hint) {
            *needs_replication = true;
            let next_index = progress.next_index;
            self.outbox.emit(Event::Mismatched {
                node: from,
                prev_index,
                next_index,
            });
        }
        self.maybe_emit_heard_from(from, was_inactive);
    }

    /// Handles a heartbeat response: resumes stalled replication, extends the leader lease and confirms reads.
    pub(super) fn handle_heartbeat_response(
        &mut self,
        from: NodeId,
        round: Option<ReadRound>,
        sent_at: u64,
    ) {
        let last = self.log.last_index();
        let clock = self.timers.clock;
        let retry_ticks =
            SNAPSHOT_RETRY_ELECTION_TIMEOUTS.saturating_mul(self.options.election_timeout);
        let Some(FollowerProgressMut {
            progress,
            needs_replication,
        }) = self.follower_progress_mut(from)
        else {
            return;
        };
        let was_inactive = progress.mark_active();
        if matches!(progress.state, ProgressState::Snapshot { .. })
            && clock >= progress.snapshot_sent_at.saturating_add(retry_ticks)
        {
            progress.snapshot_lost();
        }
        progress.handle_heartbeat_response(progress.match_index < last);
        if sent_at <= clock {
            progress.confirmed_at = progress.confirmed_at.max(Some(sent_at));
        }
        *needs_replication = true;
        self.maybe_emit_heard_from(from, was_inactive);
        if let Some(round) = round {
            self.handle_read_ack(from, round);
        }
    }

    /// Reports that a message to follower `id` could not be delivered. Pipelined entries may have been lost, so the
    /// leader goes back to sending that follower one request at a time ([`ProgressState::Probe`]).
    pub fn report_unreachable(&mut self, id: NodeId) {
        if let Some(FollowerProgressMut {
            progress,
            needs_replication,
        }) = self.follower_progress_mut(id)
            && matches!(progress.state, ProgressState::Replicate(_))
        {
            progress.become_probe();
            *needs_replication = true;
        }
    }

    /// Reports whether a snapshot was sent to follower `id` successfully. Calling this is optional: the leader resends
    /// a snapshot that stays unacknowledged for five election timeouts.
    ///
    /// In either case, the leader then sends no entries or snapshot until the follower responds again. If the snapshot
    /// arrived, the follower needs time to install it. If not, an immediate retry would probably fail too.
    pub fn report_snapshot(&mut self, id: NodeId, ok: bool) {
        if let Some(FollowerProgressMut { progress, .. }) = self.follower_progress_mut(id)
            && matches!(progress.state, ProgressState::Snapshot { .. })
        {
            if !ok {
                progress.snapshot_lost();
            }
            progress.state = ProgressState::Probe { waiting: true };
        }
    }

    fn maybe_emit_heard_from(&mut self, node: NodeId, was_inactive: bool) {
        if was_inactive {
            self.outbox.emit(Event::HeardFrom { node });
        }
    }

    /// Borrows the progress of follower `id`, together with the leader's `needs_replication` flag. Returns `None` if
    /// this node is not the leader or `id` is not one of its followers.
    #[inline]
    fn follower_progress_mut(&mut self, id: NodeId) -> Option<FollowerProgressMut<'_>> {
        if id == self.id {
            return None;
        }
        let RoleState::Leader(leader) = &mut self.role else {
            return None;
        };
        let position = leader.progress_position(id)?;
        Some(FollowerProgressMut {
            progress: &mut leader.progress[position].1,
            needs_replication: &mut leader.needs_replication,
        })
    }
}

// Requests.

impl Node {
    /// Sends each follower the entries, commit index or snapshot that it needs, within the flow-control limits.
    pub(super) fn replicate(&mut self) {
        let RoleState::Leader(leader) = &mut self.role else {
            return;
        };
        if !std::mem::take(&mut leader.needs_replication) {
            return;
        }
        let mut sender = AppendSender {
            id: self.id,
            term: self.term,
            now: self.timers.clock,
            options: &self.options,
            behaviour: self.behaviour,
            log: &self.log,
            outbox: &mut self.outbox,
            cached_batch: None,
        };
        for (id, progress) in &mut leader.progress {
            if *id != sender.id {
                sender.replicate_to(*id, progress);
            }
        }
        if let Some(batch) = sender.cached_batch {
            self.log.cache_batch_for_disk_write(batch.entries);
        }
    }
}

/// The parts of a leader that are needed to send entries, borrowed while iterating over the followers.
struct AppendSender<'a> {
    id: NodeId,
    term: Term,
    /// The leader's clock, in ticks.
    now: u64,
    options: &'a Options,
    behaviour: Behaviour,
    log: &'a Log,
    outbox: &'a mut Outbox,
    /// The entries most recently collected for a follower, kept because the next follower often needs the same ones.
    cached_batch: Option<EntryBatch>,
}

/// Consecutive log entries that fit into one AppendEntries request.
#[derive(Clone)]
struct EntryBatch {
    first_index: Index,
    entries: Arc<[Entry]>,
    payload_bytes: u64,
}

impl AppendSender<'_> {
    fn replicate_to(&mut self, to: NodeId, progress: &mut Progress) {
        let options = self.options;
        let last = self.log.last_index();
        let can_send = |progress: &Progress| {
            progress.may_send_entries(options.max_inflight_messages, options.max_inflight_bytes)
        };
        match progress.state {
            ProgressState::Snapshot { .. } => {}
            ProgressState::Probe { .. } if progress.needs_initial_snapshot => {
                self.send_snapshot_if_recently_active(to, progress)
            }
            ProgressState::Probe { .. } => {
                if can_send(progress) {
                    self.send_append_or_snapshot(to, progress, true);
                }
            }
            ProgressState::Replicate(_) => {
                while progress.next_index <= last && can_send(progress) {
                    if !self.send_append_or_snapshot(to, progress, true) {
                        return;
                    }
                }
                let commit = self.log.committed().min(progress.next_index.prev());
                if progress.needs_empty_append || commit > progress.sent_commit {
                    self.send_append_or_snapshot(to, progress, false);
                }
            }
        }
    }

    /// Sends an AppendEntries request (empty unless `with_entries` is set) and returns `true`. If the entries that the
    /// follower needs are compacted, tries to send a snapshot instead and returns `false`.
    fn send_append_or_snapshot(
        &mut self,
        to: NodeId,
        progress: &mut Progress,
        with_entries: bool,
    ) -> bool {
        let prev_index = progress.next_index.prev();
        // Test: snapshot_for_a_slow_follower
        let Some(prev_term) = self.log.term_at(prev_index) else {
            self.send_snapshot_if_recently_active(to, progress);
            return false;
        };
        let batch = if with_entries {
            self.batch_from(progress.next_index)
        } else {
            EntryBatch {
                first_index: progress.next_index,
                entries: Arc::default(),
                payload_bytes: 0,
            }
        };
        let commit = self.log.committed();
        let last = Index(prev_index.0 + batch.entries.len() as u64);
        progress.record_sent(last, batch.payload_bytes, commit);
        let message = Message::AppendRequest {
            prev_index,
            prev_term,
            entries: batch.entries,
            commit,
        };
        self.outbox.send(self.id, to, self.term, message);
        true
    }

    /// Returns the entries from index `first` that fit into one message.
    fn batch_from(&mut self, first: Index) -> EntryBatch {
        if let Some(batch) = &self.cached_batch
            && batch.first_index == first
        {
            return batch.clone();
        }
        let (mut bytes, mut count) = (0, 0);
        for entry in self.log.range(first..) {
            let size = entry.payload.byte_len();
            if count > 0 && bytes + size > self.options.max_bytes_per_message {
                break;
            }
            bytes += size;
            count += 1;
        }
        let entries = self.log.range(first..).take(count);
        let batch = EntryBatch {
            first_index: first,
            entries: entries.cloned().collect(),
            payload_bytes: bytes,
        };
        self.cached_batch = Some(batch.clone());
        batch
    }

    /// Sends the latest snapshot, unless the follower has not responded recently and so is probably down.
    fn send_snapshot_if_recently_active(&mut self, to: NodeId, progress: &mut Progress) {
        if !progress.recent_active {
            return;
        }
        let snapshot = self.log.snapshot().clone();
        progress.become_snapshot(snapshot.index);
        if self.behaviour.snapshot_counts_as_commit_update() {
            // A follower that restores the snapshot knows that all of it is committed.
            progress.sent_commit = snapshot.index;
        }
        progress.snapshot_sent_at = self.now;
        self.outbox.emit(Event::SnapshotSent {
            to,
            index: snapshot.index,
        });
        let message = Message::SnapshotRequest { snapshot };
        self.outbox.send(self.id, to, self.term, message);
    }
}
