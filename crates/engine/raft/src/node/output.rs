//! Building a node's [`Ready`], handling completed disk writes, and compacting the log.

use super::{Node, RoleState};
use crate::message::{Envelope, Message};
use crate::progress::ProgressState;
use crate::ready::{Event, ReadState, Ready, SoftState, Write, WriteDone};
use crate::snapshot_data::SnapshotData;
use crate::types::{HardState, Index, NodeId, PersistentState, Snapshot, Term};
use std::sync::Arc;
use thiserror::Error;

/// The messages, reads and events that are queued for the next `Ready`.
#[derive(Clone, Debug, Default)]
pub(super) struct Outbox {
    messages: Vec<Envelope>,
    /// Messages, such as votes and acknowledgements, to send only once the node's current term, vote and log are
    /// durable.
    messages_after_sync: Vec<Envelope>,
    /// Responses that need no new write, but must wait for a write that is already in flight.
    messages_awaiting_write: Vec<DeferredMessage>,
    pub reads: Vec<ReadState>,
    events: Vec<Event>,
    /// The node's role and known leader as of the last `Ready`.
    prev_soft_state: SoftState,
    /// The term, vote and commit index as of the last disk write.
    prev_hard_state: HardState,
}

/// A message that may be sent only once a disk write in flight is durable.
#[derive(Clone, Debug)]
struct DeferredMessage {
    /// The sequence number of the disk write that must be durable before the message is sent.
    write_number: u64,
    envelope: Envelope,
}

impl Outbox {
    pub(crate) fn new(hard_state: HardState) -> Outbox {
        Outbox {
            prev_hard_state: hard_state,
            ..Outbox::default()
        }
    }

    /// Returns the commit index as of the last disk write.
    pub(crate) fn written_commit_index(&self) -> Index {
        self.prev_hard_state.commit
    }

    #[inline]
    pub(crate) fn emit(&mut self, event: Event) {
        self.events.push(event);
    }

    #[inline]
    pub(crate) fn send(&mut self, from: NodeId, to: NodeId, term: Term, message: Message) {
        let term = Some(term);
        let envelope = || Envelope {
            from,
            to,
            term,
            message,
        };
        // Constructs the envelope in place, which is faster than moving it in with `push`.
        self.messages.extend(std::iter::once_with(envelope));
    }

    #[inline]
    pub(crate) fn send_after_sync(
        &mut self,
        from: NodeId,
        to: NodeId,
        term: Term,
        message: Message,
    ) {
        let term = Some(term);
        // Merge the acknowledgements of entries that become durable together (like `processMessages` in etcd's server).
        if let Message::AppendAccepted { match_index } = message
            && let Some(last) = self.messages_after_sync.last_mut()
            && let Message::AppendAccepted {
                match_index: queued_index,
            } = &mut last.message
            && (last.to, last.term) == (to, term)
        {
            *queued_index = match_index.max(*queued_index);
            return;
        }
        // Each write takes ownership of this list, which usually has one message, so allocate only one slot.
        if self.messages_after_sync.capacity() == 0 {
            self.messages_after_sync.reserve_exact(1);
        }
        let envelope = || Envelope {
            from,
            to,
            term,
            message,
        };
        self.messages_after_sync
            .extend(std::iter::once_with(envelope));
    }
}

/// Moves `new_items` into `list`, dropping the old contents. Optimized for the common case that both are empty.
#[inline]
fn replace_contents<T>(list: &mut Vec<T>, new_items: &mut Vec<T>) {
    if !list.is_empty() {
        list.clear();
    }
    if !new_items.is_empty() {
        std::mem::swap(list, new_items);
    }
}

/// The reason why [`Node::compact`] failed.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Error)]
pub enum CompactError {
    /// The requested snapshot index is too high: a snapshot may cover only entries that are applied and durable.
    #[error("index {index} is not applied yet (the last applied one is {applied})")]
    NotApplied {
        /// The requested snapshot index.
        index: Index,
        /// The index of the last entry that is both applied and durable. A snapshot cannot go beyond it.
        applied: Index,
    },
    /// The requested snapshot index is too low: the latest snapshot already covers it.
    #[error("there is a snapshot at index {snapshot} already")]
    Older {
        /// The index of the latest snapshot.
        snapshot: Index,
    },
}

impl Node {
    /// Returns whether [`Node::ready`] may have work to return. `false` means that there is none. `true` is not a
    /// guarantee: a leader decides what to send only while building the [`Ready`], and may find nothing.
    pub fn has_ready(&self) -> bool {
        let outbox = &self.outbox;
        // Check the most common case first.
        if !outbox.events.is_empty() {
            return true;
        }
        if self.awaits_disk() {
            return self.soft_state() != outbox.prev_soft_state;
        }
        let leader_has_work = match &self.role {
            RoleState::Leader(leader) => {
                leader.needs_replication || leader.reads.needs_heartbeat_round
            }
            _ => false,
        };
        leader_has_work
            || !outbox.messages.is_empty()
            || !outbox.reads.is_empty()
            || !outbox.messages_after_sync.is_empty()
            || self.needs_disk_write()
            || self.log.max_appliable_index(self.rules()).is_some()
            || self.soft_state() != outbox.prev_soft_state
    }

    /// Returns the work that has accumulated since the last call. The caller must execute it as described in [`Ready`].
    pub fn ready(&mut self) -> Ready {
        let mut ready = Ready::default();
        self.ready_into(&mut ready);
        ready
    }

    /// Overwrites `ready` with the work that has accumulated since the last `Ready`. Unlike [`Node::ready`], this
    /// reuses the caller's allocations.
    pub fn ready_into(&mut self, ready: &mut Ready) {
        if cfg!(debug_assertions) {
            self.assert_invariants();
        }
        let awaits_disk = self.awaits_disk();
        if !awaits_disk {
            self.replicate();
            self.maybe_start_read_round();
        }
        let soft_state = self.soft_state();
        ready.soft_state = (soft_state != self.outbox.prev_soft_state).then_some(soft_state);
        self.outbox.prev_soft_state = soft_state;
        (ready.write, ready.snapshot) = (None, None);
        ready.committed.clear();
        if awaits_disk {
            ready.messages.clear();
            ready.reads.clear();
        } else {
            if self.needs_disk_write() {
                self.prepare_write(ready);
            } else {
                self.dispatch_messages_after_sync();
            }
            replace_contents(&mut ready.messages, &mut self.outbox.messages);
            replace_contents(&mut ready.reads, &mut self.outbox.reads);
            self.log
                .take_committed(self.options.rules, &mut ready.committed);
        }
        replace_contents(&mut ready.events, &mut self.outbox.events);
    }

    /// Saves memory by keeping only one copy of the log entries that both this node and `other` have; see
    /// [`PersistentState::share_log`].
    pub fn share_log(&mut self, other: &PersistentState) {
        self.log.share_entries_with(other);
    }

    /// Reports that a disk write, and therefore every earlier one, is durable.
    pub fn report_persisted(&mut self, done: WriteDone) {
        let outbox = &mut self.outbox;
        // Release the responses that were waiting for this write.
        let due = outbox
            .messages_awaiting_write
            .iter()
            .take_while(|deferred| deferred.write_number <= done.number);
        let due = due.count();
        let due = outbox
            .messages_awaiting_write
            .drain(..due)
            .map(|deferred| deferred.envelope);
        outbox.messages.extend(due);
        if self.log.finish_write(done.number) {
            let last = self.log.persisted();
            self.outbox.emit(Event::Stored { last });
        }
        self.count_own_vote(done.term);
        self.advance_own_match_index();
        if !self.options.async_storage_writes {
            // Fire the timers that expired while the node was blocked on the write.
            self.fire_timers();
        }
    }

    /// Returns whether the application should take a snapshot: it has applied at least
    /// [`Options::compaction_distance`](crate::Options::compaction_distance) entries since the latest snapshot.
    pub fn snapshot_due(&self) -> bool {
        // A snapshot from the leader that is not restored yet is ahead of the applied index.
        let behind = (self.log.applied().0).saturating_sub(self.snapshot_index().0);
        behind >= self.options.compaction_distance
    }

    /// Returns whether this node is a leader with a snapshot in flight to any follower. If so, the caller should
    /// postpone compaction. Compacting now could discard the entries just after that snapshot, and the follower would
    /// then need another one.
    pub fn sends_snapshot(&self) -> bool {
        let RoleState::Leader(leader) = &self.role else {
            return false;
        };
        let mut all = leader.progress.iter();
        all.any(|(_, progress)| matches!(progress.state, ProgressState::Snapshot { .. }))
    }

    /// Takes a snapshot and compacts the log. `data` must be the state machine as of `index`. The entries up to `index`
    /// are discarded, except that the last [`Options::compaction_tail`](crate::Options::compaction_tail) of them are
    /// kept for lagging followers.
    ///
    /// # Errors
    /// Returns an error if `index` is not yet applied and durable, or the latest snapshot already covers it.
    pub fn compact(&mut self, index: Index, data: SnapshotData) -> Result<(), CompactError> {
        let applied = self.log.applied();
        // Entries that are not durable yet must stay in the log, or they would never be written.
        let (applied, snapshot) = (applied.min(self.log.persisted()), self.snapshot_index());
        if index > applied {
            return Err(CompactError::NotApplied { index, applied });
        }
        if index <= snapshot {
            return Err(CompactError::Older { snapshot });
        }
        let snapshot = Snapshot {
            index,
            term: self.log.term_at(index).expect("index is in the log"),
            conf: self.conf_at(index),
            data,
        };
        self.log
            .record_snapshot_and_compact(Arc::new(snapshot), self.options.compaction_tail);
        self.outbox.emit(Event::Compacted { index });
        Ok(())
    }

    /// Sends heartbeats if any reads have arrived since the last `Ready`. The responses confirm that this node is still
    /// the leader, so that those reads may be served.
    fn maybe_start_read_round(&mut self) {
        if let RoleState::Leader(leader) = &self.role
            && leader.reads.needs_heartbeat_round
        {
            self.send_heartbeats();
        }
    }

    /// Returns whether the node has state that must be persisted.
    ///
    /// A new commit index alone does not need a write: the next write includes it, and after a crash the member learns
    /// it again. The exception is the commit of a membership change. This member may be the only one that knows of that
    /// commit, so it persists the commit index as soon as it has applied the change.
    #[inline]
    fn needs_disk_write(&self) -> bool {
        let written = &self.outbox.prev_hard_state;
        self.log.has_unwritten()
            || written.term != self.term
            || written.vote != self.vote
            || self.has_unpersisted_conf_commit
    }

    /// Returns whether the node is blocked on a disk write. Until the write is durable, the node accepts messages but
    /// sends none, applies nothing and fires no timers. Always `false` with
    /// [`Options::async_storage_writes`](crate::Options::async_storage_writes).
    #[inline]
    pub fn awaits_disk(&self) -> bool {
        !self.options.async_storage_writes && self.log.last_in_flight_write().is_some()
    }

    /// Returns the messages queued for the next [`Node::ready`]. They stay queued while the node is blocked on a disk
    /// write.
    pub fn unsent(&self) -> &[Envelope] {
        &self.outbox.messages
    }

    #[inline(never)]
    fn prepare_write(&mut self, ready: &mut Ready) {
        let hard_state = self.hard_state();
        let changed = hard_state != self.outbox.prev_hard_state;
        self.outbox.prev_hard_state = hard_state;
        self.has_unpersisted_conf_commit = false;
        let snapshot = self.log.take_snapshot_and_mark_applied();
        let compaction = self.log.take_compaction();
        let index = snapshot.as_ref().map(|snapshot| snapshot.index);
        let (entries, done) = self.log.begin_write(hard_state, index);
        ready.snapshot.clone_from(&snapshot);
        ready.write = Some(Write {
            hard_state: changed.then_some(hard_state),
            snapshot,
            entries,
            compaction,
            after_sync: std::mem::take(&mut self.outbox.messages_after_sync),
            done,
        });
    }

    /// Empties `messages_after_sync` when there is no new disk write to attach those messages to. If an earlier write
    /// is still in flight, the messages wait for it. Otherwise everything is durable, and they go out at once.
    fn dispatch_messages_after_sync(&mut self) {
        if self.outbox.messages_after_sync.is_empty() {
            return;
        }
        let responses = self.outbox.messages_after_sync.drain(..);
        match self.log.last_in_flight_write() {
            None => self.outbox.messages.extend(responses),
            Some(write_number) => {
                let deferred = responses.map(|envelope| DeferredMessage {
                    write_number,
                    envelope,
                });
                self.outbox.messages_awaiting_write.extend(deferred);
            }
        }
    }

    /// Sends a message in the current term.
    #[inline]
    pub(super) fn send(&mut self, to: NodeId, message: Message) {
        self.outbox.send(self.id, to, self.term, message);
    }

    /// Sends a message that is valid in any term, such as a forwarded proposal.
    pub(super) fn send_without_term(&mut self, to: NodeId, message: Message) {
        self.outbox.messages.push(Envelope {
            from: self.id,
            to,
            term: None,
            message,
        });
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{ConfState, Options};
    use rand_pcg::Pcg32;

    #[test]
    fn ready_into_clears_reused_ready() {
        let stored = PersistentState::new(ConfState::from_voters((1..=3).map(NodeId)));
        // A campaign produces messages with pre-vote, and a disk write without it.
        for pre_vote in [true, false] {
            let options = Options {
                pre_vote,
                ..Options::default()
            };
            let node = Node::new(NodeId(1), options, stored.clone(), Pcg32::new(1, 1));
            let mut node = node.expect("an empty disk is valid");
            let (mut twin, mut kept) = (node.clone(), Ready::default());
            for round in 0..3 {
                node.campaign();
                twin.campaign();
                node.ready_into(&mut kept);
                assert_eq!(kept, twin.ready(), "round {round}");
                assert!(kept.messages.is_empty() != pre_vote && !kept.events.is_empty());
            }
        }
    }
}
