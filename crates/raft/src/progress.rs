//! What a leader knows about one follower's log, and what it may send next.
//!
//! A follower is in one of three states (etcd's design, after paper §5.3 and dissertation
//! §10.2.1):
//!
//! ```text
//!            a refusal, a lost message
//!          ┌────────────────────────────┐
//!          ▼                            │
//!   ┌── Probe ──── an acceptance ──▶ Replicate
//!   │      ▲
//!   │      └── the snapshot arrived, or was lost
//!   └─▶ Snapshot
//!     what it needs is compacted
//! ```
//!
//! Pure bookkeeping: nothing here sends anything.

use super::types::Index;
use std::collections::VecDeque;

/// What a leader knows about one follower's log.
///
/// Invariant: `match_index < next_index`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Progress {
    /// The follower's log is known to match the leader's up to this index, durably (`matchIndex`,
    /// paper Figure 2).
    pub match_index: Index,
    /// The index of the next entry to send (`nextIndex`, paper Figure 2).
    pub next_index: Index,
    /// What may be sent to the follower now.
    pub state: ProgressState,
    /// Whether the follower was heard from since the last CheckQuorum.
    pub recent_active: bool,
    /// The highest commit index that the follower was told.
    pub sent_commit: Index,
    /// The leader's clock, in ticks, when it sent the latest heartbeat that this follower answered.
    /// `None` before the first. Leases start from it.
    pub confirmed_at: Option<u64>,
    /// The leader's clock, in ticks, when it sent its latest snapshot.
    pub(super) snapshot_sent_at: u64,
    /// An empty message is due even without news, to find out whether messages were lost.
    pub(super) needs_empty_append: bool,
    /// The follower is new, and needs a snapshot of the state before the first entry.
    pub(super) needs_initial_snapshot: bool,
}

/// How the leader sends entries to a follower.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ProgressState {
    /// The leader does not know where the logs agree. It sends one message at a time to find out.
    Probe {
        /// A message was sent. The next one waits for the answer to it, or to a heartbeat.
        waiting: bool,
    },
    /// The logs are assumed to agree up to `next_index`: entries are streamed without waiting for
    /// answers.
    Replicate(Inflight),
    /// A snapshot is on its way. Nothing else is sent until it has arrived or counts as lost.
    Snapshot {
        /// The index of that snapshot.
        index: Index,
    },
}

impl Progress {
    /// The progress of a follower about which nothing is known. Its first message asks about the
    /// entry before `next_index`.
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

    /// Starts to look for the place where the logs agree, after the last index that is known to
    /// match (or after a snapshot that was on its way).
    pub fn become_probe(&mut self) {
        let snapshot = match self.state {
            ProgressState::Snapshot { index } => index,
            _ => Index(0),
        };
        self.next_index = self.match_index.max(snapshot).next();
        self.sent_commit = self.sent_commit.min(self.next_index.prev());
        self.state = ProgressState::Probe { waiting: false };
    }

    /// Starts to stream entries, after the last index that is known to match.
    pub fn become_replicate(&mut self) {
        self.next_index = self.match_index.next();
        self.state = ProgressState::Replicate(Inflight::default());
    }

    /// Stops sending entries, because the snapshot at `index` is being sent.
    pub fn become_snapshot(&mut self, index: Index) {
        self.next_index = index.next();
        self.state = ProgressState::Snapshot { index };
        self.needs_initial_snapshot = false;
    }

    /// Called when a snapshot got lost: the follower still lacks what the snapshot contained.
    pub fn snapshot_lost(&mut self) {
        self.state = ProgressState::Probe { waiting: false };
        self.become_probe();
    }

    /// Notes that the follower acknowledged everything up to `index`, and returns whether that is
    /// news. With `may_go_back` (an experiment), a lower index than the known one is news, too.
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

    /// Notes that the follower refused entries after `prev`; the logs may agree at `hint`. Returns
    /// whether that is news. A refusal that answers an old message is not, and changes nothing.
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

    /// Notes that a message was sent, with `bytes` of payload in entries up to `last`, and with
    /// this commit index. If it has no entries, `last` is the index before `next_index`.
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

    /// Called for every answer of the follower. Returns whether it had been silent since the last
    /// CheckQuorum.
    pub fn mark_active(&mut self) -> bool {
        !std::mem::replace(&mut self.recent_active, true)
    }

    /// Called when the follower answers a heartbeat. It is reachable, so what was held back for
    /// lack of an answer is tried again. `behind` tells whether the follower lacks entries.
    pub fn handle_heartbeat_response(&mut self, behind: bool) {
        match &mut self.state {
            ProgressState::Probe { waiting } => *waiting = false,
            ProgressState::Replicate(_) => self.needs_empty_append |= behind,
            ProgressState::Snapshot { .. } => {}
        }
    }

    /// Returns whether entries may be sent now, with these limits on what is in flight.
    pub fn may_send_entries(&self, max_messages: usize, max_bytes: u64) -> bool {
        match &self.state {
            ProgressState::Probe { waiting } => !waiting,
            ProgressState::Replicate(inflight) => !inflight.is_full(max_messages, max_bytes),
            ProgressState::Snapshot { .. } => false,
        }
    }
}

/// Messages with entries that are on their way to a follower, in order: the last index and the
/// payload bytes of each.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Inflight {
    messages: VecDeque<(Index, u64)>,
    bytes: u64,
}

impl Inflight {
    /// Adds a message that was sent.
    pub fn add(&mut self, last: Index, bytes: u64) {
        self.messages.push_back((last, bytes));
        self.bytes = self.bytes.saturating_add(bytes);
    }

    /// Removes the messages that have arrived: the follower has acknowledged everything up to
    /// `index`.
    pub fn free_up_to(&mut self, index: Index) {
        while let Some((last, bytes)) = self.messages.front().copied() {
            if last > index {
                break;
            }
            self.messages.pop_front();
            self.bytes = self.bytes.saturating_sub(bytes);
        }
    }

    /// The number of messages in flight.
    pub fn len(&self) -> usize {
        self.messages.len()
    }

    /// Returns whether no message is in flight.
    pub fn is_empty(&self) -> bool {
        self.messages.is_empty()
    }

    /// The payload bytes in flight.
    pub fn bytes(&self) -> u64 {
        self.bytes
    }

    /// Returns whether the next message must wait for an answer.
    pub fn is_full(&self, max_messages: usize, max_bytes: u64) -> bool {
        self.messages.len() >= max_messages || self.bytes >= max_bytes
    }
}
