//! The leader's replication state for one follower, including flow control.
//!
//! A follower is in one of three states (etcd's design, based on paper §5.3 and dissertation §10.2.1):
//!
//! - `Probe`: the leader sends one request at a time to find where the logs match. An acknowledgement leads to
//!   `Replicate`.
//! - `Replicate`: the leader sends entries without waiting for responses. A rejection or a lost message leads back to
//!   `Probe`.
//! - `Snapshot`: the entries that the follower needs are compacted, so the leader has sent a snapshot and waits.
//!   Delivery or loss of the snapshot leads back to `Probe`.
//!
//! This module only tracks state; it sends no messages.

use super::types::Index;
use std::collections::VecDeque;

/// The leader's view of one follower's replication progress.
///
/// Invariant: `match_index < next_index`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Progress {
    /// The highest index up to which the follower's log is known to be durable and to match the leader's (`matchIndex`,
    /// paper Figure 2).
    pub match_index: Index,
    /// The index of the next entry to send (`nextIndex`, paper Figure 2).
    pub next_index: Index,
    /// The way in which the leader sends to this follower: one request at a time, pipelined, or paused for a snapshot.
    pub state: ProgressState,
    /// Whether the follower has responded since the last CheckQuorum, the leader's periodic check that a quorum still
    /// responds.
    pub recent_active: bool,
    /// The highest commit index sent to the follower.
    pub sent_commit: Index,
    /// The time when the leader sent the latest heartbeat that this follower has acknowledged, in ticks of the leader's
    /// clock. `None` until the first acknowledgement.
    ///
    /// The leader lease starts at the highest value of this field that a quorum has reached.
    pub confirmed_at: Option<u64>,
    /// The time, in ticks of the leader's clock, when the latest snapshot was sent to the follower.
    pub(super) snapshot_sent_at: u64,
    /// Whether to send an AppendEntries request even without new entries, to detect lost requests. A follower that
    /// missed earlier entries rejects it, and the leader then resends them.
    pub(super) needs_empty_append: bool,
    /// Whether the follower is a new member, which needs a snapshot to learn the initial configuration.
    pub(super) needs_initial_snapshot: bool,
}

/// The mode in which the leader replicates to a follower.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ProgressState {
    /// The leader does not know where the follower's log matches its own, and sends one request at a time to find out.
    Probe {
        /// Whether the leader is waiting for the response to its last AppendEntries request. It sends no further
        /// request until the follower responds to that one or to a heartbeat.
        #[doc(alias = "paused")]
        waiting: bool,
    },
    /// The leader assumes that the logs match before `next_index`, and pipelines entries without waiting for responses.
    Replicate(Inflight),
    /// A snapshot is in flight. Replication is paused until it is acknowledged or considered lost.
    Snapshot {
        /// The last log index that the snapshot in flight covers.
        index: Index,
    },
}

impl Progress {
    /// Creates the progress of a follower whose log is unknown. It starts in [`ProgressState::Probe`], and the first
    /// request checks whether the follower has the entry before `next_index`.
    pub fn new(next_index: Index) -> Progress {
        Progress {
            match_index: Index(0),
            next_index,
            state: ProgressState::Probe { waiting: false },
            recent_active: false,
            sent_commit: Index(0),
            confirmed_at: None,
            snapshot_sent_at: 0,
            needs_empty_append: false,
            needs_initial_snapshot: false,
        }
    }

    /// Switches to [`ProgressState::Probe`]. The next entry to send is the one after the match index, or after the
    /// snapshot in flight if that is later.
    pub fn become_probe(&mut self) {
        let snapshot = match self.state {
            ProgressState::Snapshot { index } => index,
            _ => Index(0),
        };
        self.next_index = self.match_index.max(snapshot).next();
        self.sent_commit = self.sent_commit.min(self.next_index.prev());
        self.state = ProgressState::Probe { waiting: false };
    }

    /// Switches to [`ProgressState::Replicate`]. The next entry to send is the one after the match index.
    pub fn become_replicate(&mut self) {
        self.next_index = self.match_index.next();
        self.state = ProgressState::Replicate(Inflight::default());
    }

    /// Switches to [`ProgressState::Snapshot`], which pauses replication while the snapshot at `index` is in flight.
    pub fn become_snapshot(&mut self, index: Index) {
        self.next_index = index.next();
        self.state = ProgressState::Snapshot { index };
        self.needs_initial_snapshot = false;
    }

    /// Records that the snapshot in flight was lost, and switches to [`ProgressState::Probe`]. The next entry to send
    /// is the one after the match index.
    pub fn snapshot_lost(&mut self) {
        self.state = ProgressState::Probe { waiting: false };
        self.become_probe();
    }

    /// Records that the follower acknowledged all entries up to `index`, and returns whether the match index changed.
    ///
    /// A late acknowledgement of a lower index is ignored unless `allow_decrease` is set. The leader sets it only when
    /// [`Rule::MonotonicMatch`](crate::rules::Rule::MonotonicMatch) is disabled.
    pub fn update_match_index(&mut self, index: Index, allow_decrease: bool) -> bool {
        let updated = index > self.match_index || (allow_decrease && index < self.match_index);
        if updated {
            self.match_index = index;
            self.next_index = self.next_index.max(index.next());
        }
        if let ProgressState::Replicate(inflight) = &mut self.state {
            inflight.free_up_to(index);
        }
        updated
    }

    /// Moves `next_index` back after the follower rejected an AppendEntries request. `prev` is the request's previous
    /// index, and `hint` is the highest index at which the logs may match.
    ///
    /// Returns `false` if the rejection is stale, in which case `next_index` does not change.
    pub fn handle_rejection(&mut self, prev: Index, hint: Index) -> bool {
        match &mut self.state {
            ProgressState::Probe { waiting } if prev == Index(0) => {
                self.needs_initial_snapshot = self.match_index == Index(0);
                *waiting = false;
                self.needs_initial_snapshot
            }
            ProgressState::Replicate(_) => {
                if prev <= self.match_index {
                    return false;
                }
                self.become_probe();
                true
            }
            ProgressState::Probe { waiting } => {
                if prev != self.next_index.prev() || prev <= self.match_index {
                    return false;
                }
                *waiting = false;
                let lower = prev.min(hint.next()).max(self.match_index.next());
                self.next_index = lower;
                self.sent_commit = self.sent_commit.min(lower.prev());
                true
            }
            ProgressState::Snapshot { .. } => false,
        }
    }

    /// Records that an AppendEntries request was sent.
    ///
    /// `last` is the index of its last entry, or `next_index - 1` if it has none. `bytes` is its payload size, and
    /// `commit` is the commit index that it carries.
    pub fn record_sent(&mut self, last: Index, bytes: u64, commit: Index) {
        let has_entries = last >= self.next_index;
        match &mut self.state {
            ProgressState::Probe { waiting } => *waiting = true,
            ProgressState::Replicate(inflight) if has_entries => {
                inflight.add(last, bytes);
                self.next_index = last.next();
            }
            _ => {}
        }
        self.sent_commit = self.sent_commit.max(commit.min(last));
        self.needs_empty_append = false;
    }

    /// Records that the follower responded. Returns whether this is its first response since the leader last checked
    /// that a quorum still responds (CheckQuorum).
    pub fn mark_active(&mut self) -> bool {
        !std::mem::replace(&mut self.recent_active, true)
    }

    /// Resumes stalled replication after a heartbeat response, which shows that the follower is reachable. Set `behind`
    /// if the follower has not acknowledged the leader's whole log.
    pub fn handle_heartbeat_response(&mut self, behind: bool) {
        match &mut self.state {
            ProgressState::Probe { waiting } => *waiting = false,
            ProgressState::Replicate(_) => self.needs_empty_append |= behind,
            ProgressState::Snapshot { .. } => {}
        }
    }

    /// Returns whether entries may be sent now, given the limits on in-flight messages and bytes.
    pub fn may_send_entries(&self, max_messages: usize, max_bytes: u64) -> bool {
        match &self.state {
            ProgressState::Probe { waiting } => !waiting,
            ProgressState::Replicate(inflight) => !inflight.is_full(max_messages, max_bytes),
            ProgressState::Snapshot { .. } => false,
        }
    }
}

/// The AppendEntries requests that a follower has not acknowledged yet, tracked for flow control. etcd calls it
/// `Inflights`.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Inflight {
    messages: VecDeque<InflightMessage>,
    bytes: u64,
}

/// An AppendEntries request that a follower has not acknowledged yet.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct InflightMessage {
    /// The index of the last entry in the request.
    last: Index,
    /// The payload bytes of the request's entries.
    bytes: u64,
}

impl Inflight {
    /// Records a sent request whose entries end at `last` and have `bytes` of payload.
    pub fn add(&mut self, last: Index, bytes: u64) {
        self.messages.push_back(InflightMessage { last, bytes });
        self.bytes = self.bytes.saturating_add(bytes);
    }

    /// Removes the requests that are covered by the follower's acknowledgement of `index`.
    pub fn free_up_to(&mut self, index: Index) {
        while let Some(InflightMessage { last, bytes }) = self.messages.front().copied() {
            if last > index {
                break;
            }
            self.messages.pop_front();
            self.bytes = self.bytes.saturating_sub(bytes);
        }
    }

    /// Returns the number of messages in flight.
    pub fn len(&self) -> usize {
        self.messages.len()
    }

    /// Returns whether no message is in flight.
    pub fn is_empty(&self) -> bool {
        self.messages.is_empty()
    }

    /// Returns the total payload bytes in flight.
    pub fn bytes(&self) -> u64 {
        self.bytes
    }

    /// Returns whether either limit is reached, so that the next message must wait for an acknowledgement.
    pub fn is_full(&self, max_messages: usize, max_bytes: u64) -> bool {
        self.messages.len() >= max_messages || self.bytes >= max_bytes
    }
}
