//! What comes out of a node, and what its driver reports back about it.

use super::{Node, RoleState};
use crate::image::Image;
use crate::message::{Envelope, Message};
use crate::progress::ProgressState;
use crate::ready::{Event, ReadState, Ready, SoftState, Write, WriteDone};
use crate::types::{HardState, Index, NodeId, Snapshot, Stored, Term};
use std::sync::Arc;
use thiserror::Error;

/// Everything that waits for the next `Ready`.
#[derive(Clone, Debug, Default)]
pub(super) struct Outbox {
    messages: Vec<Envelope>,
    /// Messages that wait until everything that the node knows now is durable.
    after_sync: Vec<Envelope>,
    /// The same for answers that have nothing new to write. They wait for an earlier write, the one
    /// with this number.
    waiting: Vec<(u64, Envelope)>,
    pub reads: Vec<ReadState>,
    events: Vec<Event>,
    /// The soft state that the driver was told last.
    soft_state: SoftState,
    /// The hard state that the disk was told last.
    hard_state: HardState,
}

impl Outbox {
    pub fn new(hard_state: HardState) -> Outbox {
        Outbox {
            hard_state,
            ..Outbox::default()
        }
    }

    /// The commit index that the disk was told last.
    pub fn saved_commit(&self) -> Index {
        self.hard_state.commit
    }

    #[inline]
    pub fn event(&mut self, event: Event) {
        self.events.push(event);
    }

    #[inline]
    pub fn send(&mut self, from: NodeId, to: NodeId, term: Term, message: Message) {
        let term = Some(term);
        let envelope = || Envelope {
            from,
            to,
            term,
            message,
        };
        // Builds the message in its place, which is quicker than moving it there.
        self.messages.extend(std::iter::once_with(envelope));
    }

    #[inline]
    pub fn send_after_sync(&mut self, from: NodeId, to: NodeId, term: Term, message: Message) {
        let term = Some(term);
        // The leader gets one answer for all entries that become durable together
        // (`processMessages` in etcd's server).
        if let Message::AppendAccepted { match_index } = message
            && let Some(last) = self.after_sync.last_mut()
            && let Message::AppendAccepted { match_index: told } = &mut last.message
            && (last.to, last.term) == (to, term)
        {
            *told = match_index.max(*told);
            return;
        }
        // Each write takes this list along, and usually the list has one message.
        if self.after_sync.capacity() == 0 {
            self.after_sync.reserve_exact(1);
        }
        let envelope = || Envelope {
            from,
            to,
            term,
            message,
        };
        self.after_sync.extend(std::iter::once_with(envelope));
    }
}

/// Replaces the contents of `list` by `news`. (Usually both are empty.)
#[inline]
fn refill<T>(list: &mut Vec<T>, news: &mut Vec<T>) {
    if !list.is_empty() {
        list.clear();
    }
    if !news.is_empty() {
        std::mem::swap(list, news);
    }
}

/// Why a log was not compacted.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Error)]
pub enum CompactError {
    /// A snapshot only holds what is applied and durable.
    #[error("index {index} is not applied yet (the last applied one is {applied})")]
    NotApplied {
        /// The index that was asked for.
        index: Index,
        /// The last index that is applied and durable.
        applied: Index,
    },
    /// The latest snapshot covers this index already.
    #[error("there is a snapshot at index {snapshot} already")]
    Older {
        /// The index of the latest snapshot.
        snapshot: Index,
    },
}

impl Node {
    /// Returns whether [`Node::ready`] may bring anything. `false` is certain; a leader may say
    /// `true` and then find that there is nothing to send.
    pub fn has_ready(&self) -> bool {
        let out = &self.out;
        // The most frequent reason comes first.
        if !out.events.is_empty() {
            return true;
        }
        if self.awaits_disk() {
            return self.soft_state() != out.soft_state;
        }
        let leader_has = match &self.role {
            RoleState::Leader(leader) => leader.dirty || leader.reads.round_due,
            _ => false,
        };
        leader_has
            || !out.messages.is_empty()
            || !out.reads.is_empty()
            || !out.after_sync.is_empty()
            || self.must_write()
            || self.log.to_apply(self.rules()).is_some()
            || self.soft_state() != out.soft_state
    }

    /// Returns everything that has become due since the last call. The driver must carry it out,
    /// see [`Ready`].
    pub fn ready(&mut self) -> Ready {
        let mut ready = Ready::default();
        self.ready_into(&mut ready);
        ready
    }

    /// Like [`Node::ready`], for a driver that reuses one [`Ready`] to avoid allocations. What is
    /// left in it from the last time is dropped.
    pub fn ready_into(&mut self, ready: &mut Ready) {
        if cfg!(debug_assertions) {
            self.assert_invariants();
        }
        let awaits_disk = self.awaits_disk();
        if !awaits_disk {
            self.replicate();
            self.confirm_reads();
        }
        let soft_state = self.soft_state();
        ready.soft_state = (soft_state != self.out.soft_state).then_some(soft_state);
        self.out.soft_state = soft_state;
        (ready.write, ready.snapshot) = (None, None);
        ready.committed.clear();
        if awaits_disk {
            ready.messages.clear();
            ready.reads.clear();
        } else {
            match self.must_write() {
                true => self.next_write(ready),
                false => self.release_answers(),
            }
            refill(&mut ready.messages, &mut self.out.messages);
            refill(&mut ready.reads, &mut self.out.reads);
            self.log
                .take_committed(self.options.rules, &mut ready.committed);
        }
        refill(&mut ready.events, &mut self.out.events);
    }

    /// See [`Stored::share_log`].
    pub fn share_log(&mut self, other: &Stored) {
        self.log.share_with(other);
    }

    /// Called by the driver when a write, and with it every earlier one, is durable.
    pub fn stored(&mut self, done: WriteDone) {
        let out = &mut self.out;
        // Answers that waited for this write can go.
        let due = out.waiting.iter().take_while(|(n, _)| *n <= done.number);
        let due = due.count();
        let due = out.waiting.drain(..due).map(|(_, envelope)| envelope);
        out.messages.extend(due);
        if self.log.finish_write(done.number) {
            let last = self.log.stored();
            self.out.event(Event::Stored { last });
        }
        self.count_own_vote(done.term);
        self.advance_own_match();
        if !self.options.async_storage_writes {
            // Timers that ran out while the node waited for its disk fire now.
            self.fire_timers();
        }
    }

    /// Returns whether the application should take a snapshot: `compaction_distance` entries were
    /// applied since the latest one.
    pub fn snapshot_due(&self) -> bool {
        // The latest snapshot may be ahead: one from the leader that is not applied yet.
        let behind = (self.log.applied().0).saturating_sub(self.snapshot_index().0);
        behind >= self.options.compaction_distance
    }

    /// Returns whether a snapshot from this leader may still be on its way to a follower. Until it
    /// has arrived, the log should keep the entries that follow it, or the follower needs another
    /// snapshot at once.
    pub fn sends_snapshot(&self) -> bool {
        let RoleState::Leader(leader) = &self.role else {
            return false;
        };
        let mut all = leader.progress.iter();
        all.any(|(_, progress)| matches!(progress.state, ProgressState::Snapshot { .. }))
    }

    /// Takes a snapshot. `data` is the state machine at `index`, which must be applied. The log
    /// before it is dropped, except for the tail that [`Options`](crate::Options) keep.
    ///
    /// # Errors
    /// The index is not applied and durable yet, or the latest snapshot covers it already.
    pub fn compact(&mut self, index: Index, data: Image) -> Result<(), CompactError> {
        let applied = self.log.applied();
        // Entries that are not durable yet must stay in the log, or the disk never gets them.
        let (applied, snapshot) = (applied.min(self.log.stored()), self.snapshot_index());
        if index > applied {
            return Err(CompactError::NotApplied { index, applied });
        }
        if index <= snapshot {
            return Err(CompactError::Older { snapshot });
        }
        let snapshot = Snapshot {
            index,
            term: self.log.term_at(index).expect("applied entries are here"),
            conf: self.conf_at(index),
            data,
        };
        self.log
            .compact(Arc::new(snapshot), self.options.compaction_tail);
        self.out.event(Event::Compacted { index });
        Ok(())
    }

    /// Confirms all reads that arrived since the last `Ready` by one round of heartbeats.
    fn confirm_reads(&mut self) {
        if let RoleState::Leader(leader) = &self.role
            && leader.reads.round_due
        {
            self.send_heartbeats();
        }
    }

    /// Returns whether something must become durable. A new commit index alone is no reason: the
    /// next write includes it, and if that never comes the member learns it again. The exception is
    /// a committed membership change: nobody may be left to learn it from.
    #[inline]
    fn must_write(&self) -> bool {
        let known = &self.out.hard_state;
        self.log.has_unwritten()
            || known.term != self.term
            || known.vote != self.vote
            || self.unsaved_change
    }

    /// Returns whether the node does nothing but listen until its write is durable: see
    /// [`Options::async_storage_writes`](crate::Options::async_storage_writes).
    #[inline]
    pub fn awaits_disk(&self) -> bool {
        !self.options.async_storage_writes && self.log.last_in_flight().is_some()
    }

    /// The messages that the next [`Node::ready`] will bring, unless the node still waits for its disk then.
    pub fn unsent(&self) -> &[Envelope] {
        &self.out.messages
    }

    #[inline(never)]
    fn next_write(&mut self, ready: &mut Ready) {
        let hard_state = self.hard_state();
        let changed = hard_state != self.out.hard_state;
        self.out.hard_state = hard_state;
        self.unsaved_change = false;
        let snapshot = self.log.take_snapshot();
        let compaction = self.log.take_compaction();
        let index = snapshot.as_ref().map(|snapshot| snapshot.index);
        let (entries, done) = self.log.begin_write(hard_state, index);
        ready.snapshot.clone_from(&snapshot);
        ready.write = Some(Write {
            hard_state: changed.then_some(hard_state),
            snapshot,
            entries,
            compaction,
            after_sync: std::mem::take(&mut self.out.after_sync),
            done,
        });
    }

    /// Sends answers that promise nothing new at once, unless what they promise is still on its way
    /// to the disk.
    fn release_answers(&mut self) {
        if self.out.after_sync.is_empty() {
            return;
        }
        let answers = self.out.after_sync.drain(..);
        match self.log.last_in_flight() {
            None => self.out.messages.extend(answers),
            Some(number) => self.out.waiting.extend(answers.map(|a| (number, a))),
        }
    }

    /// Sends a message in the current term.
    #[inline]
    pub(super) fn send(&mut self, to: NodeId, message: Message) {
        self.out.send(self.id, to, self.term, message);
    }

    /// Sends a message without a term, such as a request to the leader of any term.
    pub(super) fn forward(&mut self, to: NodeId, message: Message) {
        self.out.messages.push(Envelope {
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
    fn what_is_left_in_a_kept_ready_is_neither_told_nor_sent_again() {
        let stored = Stored::new(ConfState::voters((1..=3).map(NodeId)));
        // With a pre-vote it has messages, and without one a write.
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
