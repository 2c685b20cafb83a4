//! The leader's side of replication: what the followers answer, and what they are sent (paper
//! §5.3).
//!
//! The handlers only record in [`Progress`] what they learned. [`Node::replicate`] alone decides
//! what to send, when the driver asks for the next `Ready`. So proposals and commits in between
//! share messages.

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

/// A leader sends another snapshot to a follower that answers heartbeats, but has not answered the
/// last snapshot for this many election timeouts. (etcd's transport waits 5 s for an answer, with
/// election timeouts of 1 s.)
const SNAPSHOT_RETRY_ELECTION_TIMEOUTS: u64 = 5;

// Answers.

impl Node {
    /// Handles an acknowledgement: the follower durably has everything up to `match_index`.
    pub(super) fn handle_append_accepted(&mut self, from: NodeId, match_index: Index) {
        let allow_decrease = !self.rules().is_on(Rule::MonotonicMatch);
        let first = self.log.first_index();
        let last = self.log.last_index();
        let Some((progress, needs_replication)) = self.follower_progress_mut(from) else {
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
            // The follower can go on from the log, whatever became of the snapshot.
            ProgressState::Snapshot { .. } if progress.match_index.next() >= first => {
                progress.become_probe();
                progress.become_replicate();
            }
            // The follower has the snapshot, but by now the log begins further on: it needs another
            // one.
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

    /// Handles a refusal: the follower's log does not agree at `prev_index`, but may at
    /// `hint_index`.
    ///
    /// The follower skipped its entries of terms above the one that it was asked about. The
    /// leader does the same with its own: where its log has a higher term than `hint_term`, the
    /// follower's cannot agree. Each refusal thus skips a whole term, and not one entry. By terms:
    ///
    /// ```text
    /// index      1 2 3 4 5 6
    /// leader     1 1 1 5 5 5
    /// follower   1 1 2 2 2 2
    /// ```
    ///
    /// Asked about entry 6 of term 5, the follower names its own entry 6 of term 2. The leader's last entry of term 2 or lower is
    /// 3, so it asks about that. The follower names 2, and there the logs agree: after two refusals, not four.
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
        let Some((progress, needs_replication)) = self.follower_progress_mut(from) else {
            return;
        };
        let was_inactive = progress.mark_active();
        // Test: leaders_go_back, figure_7_f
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

    /// Handles the answer to a heartbeat.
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
        let Some((progress, needs_replication)) = self.follower_progress_mut(from) else {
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

    /// Called by the driver when it could not deliver a message. Streamed entries may be lost, so
    /// the follower is probed.
    pub fn report_unreachable(&mut self, id: NodeId) {
        if let Some((progress, needs_replication)) = self.follower_progress_mut(id)
            && matches!(progress.state, ProgressState::Replicate(_))
        {
            progress.become_probe();
            *needs_replication = true;
        }
    }

    /// Called by the driver when it has sent a snapshot, or failed to. (The call is optional: a
    /// leader that hears nothing about a snapshot for a while sends another one.) Either way the
    /// follower is probed, but only after it was heard from again: installing a snapshot takes a
    /// while, and a lost one should not be sent again at once.
    pub fn report_snapshot(&mut self, id: NodeId, ok: bool) {
        if let Some((progress, _)) = self.follower_progress_mut(id)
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

    /// The progress of a follower, and the leader's `dirty` flag.
    #[inline]
    fn follower_progress_mut(&mut self, id: NodeId) -> Option<(&mut Progress, &mut bool)> {
        if id == self.id {
            return None;
        }
        let RoleState::Leader(leader) = &mut self.role else {
            return None;
        };
        let position = leader.progress_position(id)?;
        Some((
            &mut leader.progress[position].1,
            &mut leader.needs_replication,
        ))
    }
}

// Requests.

impl Node {
    /// Sends each follower what its progress allows.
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
            self.log.cache_batch(batch.entries);
        }
    }
}

/// Sends entries to one follower after the other.
struct AppendSender<'a> {
    id: NodeId,
    term: Term,
    /// The leader's clock, in ticks.
    now: u64,
    options: &'a Options,
    behaviour: Behaviour,
    log: &'a Log,
    outbox: &'a mut Outbox,
    /// The last batch, which the next follower will often need too.
    cached_batch: Option<EntryBatch>,
}

/// Entries that fit into one message.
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
                self.send_snapshot(to, progress)
            }
            ProgressState::Probe { .. } => {
                if can_send(progress) {
                    self.send_append(to, progress, true);
                }
            }
            ProgressState::Replicate(_) => {
                while progress.next_index <= last && can_send(progress) {
                    if !self.send_append(to, progress, true) {
                        return;
                    }
                }
                let commit = self.log.committed().min(progress.next_index.prev());
                if progress.needs_empty_append || commit > progress.sent_commit {
                    self.send_append(to, progress, false);
                }
            }
        }
    }

    /// Sends the next entries, or an empty message, or a snapshot if the entries are compacted.
    /// Returns whether there may be more to send.
    fn send_append(&mut self, to: NodeId, progress: &mut Progress, with_entries: bool) -> bool {
        let prev_index = progress.next_index.prev();
        // Test: snapshot_for_a_slow_follower
        let Some(prev_term) = self.log.term_at(prev_index) else {
            self.send_snapshot(to, progress);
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

    /// The entries from `first` on that fit into one message.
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

    /// Sends the latest snapshot, but only to a follower that was heard from recently: it would not
    /// reach one that is down.
    fn send_snapshot(&mut self, to: NodeId, progress: &mut Progress) {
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
