//! Linearizable reads without a log entry (dissertation §6.4).
//!
//! A read must see every entry that was committed before it began. The leader's commit index covers all those entries,
//! on two conditions:
//!
//! 1. An entry from the leader's own term is committed, so it knows what its predecessors committed.
//! 2. It is still the leader. To confirm this, it either waits for a quorum to acknowledge a round of heartbeats sent
//!    after the read arrived (ReadIndex), or relies on its lease.
//!
//! The leader then returns its commit index as the read index. The requesting member may serve the read once it has
//! applied that index.

use super::{Node, RoleState};
use crate::message::{Message, ReadContext, ReadRound};
use crate::options::ReadMode;
use crate::quorum::VoteResult;
use crate::ready::{DropReason, Event, ReadState};
use crate::rules::Rule;
use crate::types::{Index, NodeId};
use std::collections::VecDeque;

/// The linearizable reads for which the leader cannot return a read index yet.
#[derive(Clone, Debug, Default)]
pub(super) struct ReadQueue {
    /// Reads that arrived before an entry of the leader's term was committed.
    awaiting_commit: Vec<ReadContext>,
    /// Reads that wait for a quorum to confirm that this node is still the leader, in order of arrival.
    awaiting_quorum: VecDeque<PendingRead>,
    /// Whether the next `Ready` must send a round of heartbeats to confirm reads.
    pub needs_heartbeat_round: bool,
    /// The number given to the most recently queued read. Heartbeats carry this number and their responses echo it,
    /// which proves that the heartbeat was sent after the read arrived.
    last_round_number: u64,
}

/// A read that is waiting for a quorum to acknowledge a round of heartbeats.
#[derive(Clone, Debug)]
struct PendingRead {
    context: ReadContext,
    /// The commit index when the read arrived.
    index: Index,
    /// The first heartbeat round that began after the read arrived.
    round: ReadRound,
    /// The followers that have acknowledged a heartbeat of this read's `round`.
    acks: Vec<NodeId>,
}

impl ReadQueue {
    /// Returns the round number to put in the next heartbeats: that of the newest read waiting for a quorum, if any.
    /// Once a quorum acknowledges those heartbeats, that read and all earlier ones may be served.
    pub(crate) fn latest_round(&self) -> Option<ReadRound> {
        self.awaiting_quorum.back().map(|pending| pending.round)
    }

    /// Queues a read until a quorum confirms that this node is still the leader, and schedules the heartbeats that ask
    /// for this confirmation. `index` is the read index to return afterwards.
    ///
    /// A read that is already queued keeps its place and its read index, but the heartbeats are sent again.
    fn enqueue(&mut self, read: ReadContext, index: Index) {
        self.needs_heartbeat_round = true;
        if self
            .awaiting_quorum
            .iter()
            .all(|pending| pending.context != read)
        {
            self.last_round_number += 1;
            self.awaiting_quorum.push_back(PendingRead {
                context: read,
                index,
                round: ReadRound(self.last_round_number),
                acks: Vec::new(),
            });
        }
    }
}

impl Node {
    /// Requests the read index for a linearizable read. A later `Ready` returns it in a [`ReadState`] with the same
    /// `id`. The caller may serve the read once it has applied the log up to that index.
    ///
    /// The request or its response may be lost, so retry after a timeout. Never use one `id` for two different reads,
    /// even across restarts: a late response to the first read could make the second return stale data.
    ///
    /// # Errors
    /// Returns [`DropReason::NoLeader`] if no leader is known.
    pub fn read_index(&mut self, id: u64) -> Result<(), DropReason> {
        let read = ReadContext { node: self.id, id };
        if matches!(self.role, RoleState::Leader(_)) {
            self.handle_read_request(read);
            return Ok(());
        }
        let leader = self.leader.ok_or(DropReason::NoLeader)?;
        self.send_without_term(leader, Message::ReadIndexRequest { read });
        Ok(())
    }

    /// Returns the reads for which this leader is confirming its leadership, oldest first. Each comes with the followers
    /// that have acknowledged its round of heartbeats, in order of arrival.
    pub fn unconfirmed_reads(&self) -> impl Iterator<Item = (ReadContext, &[NodeId])> {
        let reads = match &self.role {
            RoleState::Leader(leader) => Some(&leader.reads.awaiting_quorum),
            _ => None,
        };
        reads
            .into_iter()
            .flatten()
            .map(|it| (it.context, &it.acks[..]))
    }

    /// Handles a local or forwarded request for a read index. Responds at once if possible, for example under a valid
    /// leader lease. Otherwise, queues the read until the leader has committed an entry of its term and confirmed its
    /// leadership.
    pub(super) fn handle_read_request(&mut self, read: ReadContext) {
        let own_term_committed = self.has_committed_in_term();
        let rules = self.options.rules;
        let lease = self.has_valid_lease();
        let is_sole_voter = self.joint_config().is_sole_voter(self.id);
        let commit = self.log.committed();
        let RoleState::Leader(leader) = &mut self.role else {
            let reason = DropReason::NoLeader;
            return self.outbox.emit(Event::Dropped { reason });
        };
        // Test: read_waits_for_the_own_term
        if !rules.may_read(own_term_committed) {
            if !leader.reads.awaiting_commit.contains(&read) {
                leader.reads.awaiting_commit.push(read);
                self.outbox.emit(Event::ReadWaits { read });
            }
        } else if is_sole_voter || lease || !rules.is_on(Rule::ReadFreshRound) {
            self.respond_to_read(read, commit);
        } else {
            leader.reads.enqueue(read, commit);
            self.outbox.emit(Event::ReadWaits { read });
        }
    }

    /// Resumes the reads that were waiting for the first commit of the leader's term.
    pub(super) fn resume_reads_after_commit(&mut self) {
        let RoleState::Leader(leader) = &mut self.role else {
            return;
        };
        if leader.reads.awaiting_commit.is_empty() {
            return;
        }
        for read in std::mem::take(&mut leader.reads.awaiting_commit) {
            self.handle_read_request(read);
        }
    }

    /// Records a follower's acknowledgement of a heartbeat round. Once a quorum has acknowledged the round, confirms
    /// every read that arrived before it.
    pub(super) fn handle_read_ack(&mut self, from: NodeId, round: ReadRound) {
        let self_id = self.id;
        let config = self.options.rules.voters_for_quorum(&self.conf);
        let RoleState::Leader(leader) = &mut self.role else {
            return;
        };
        let reads = &mut leader.reads.awaiting_quorum;
        let Some(position) = reads.iter().position(|pending| pending.round == round) else {
            return;
        };
        let confirmed = &mut reads[position].acks;
        if !confirmed.contains(&from) {
            confirmed.push(from);
        }
        let vote = |id: NodeId| (id == self_id || confirmed.contains(&id)).then_some(true);
        // Test: section_6_4_quorum
        if config.vote_result(vote) != VoteResult::Won {
            return;
        }
        let confirmed: Vec<PendingRead> = reads.drain(..=position).collect();
        for pending in confirmed {
            self.respond_to_read(pending.context, pending.index);
        }
    }

    /// Handles the leader's response to a ReadIndex request from this member.
    pub(super) fn handle_read_response(&mut self, read: ReadContext, index: Index) {
        if read.node == self.id {
            self.respond_to_read(read, index);
        }
    }

    fn respond_to_read(&mut self, read: ReadContext, index: Index) {
        self.outbox.emit(Event::ReadConfirmed { read, index });
        if read.node == self.id {
            self.outbox.reads.push(ReadState { read, index });
        } else {
            self.send(read.node, Message::ReadIndexResponse { read, index });
        }
    }

    /// Returns whether this node is the leader and holds an unexpired lease, so that it can serve reads without
    /// contacting a quorum.
    fn has_valid_lease(&self) -> bool {
        let RoleState::Leader(leader) = &self.role else {
            return false;
        };
        if self.options.read_mode != ReadMode::LeaseBased {
            return false;
        }
        let clock = self.timers.clock;
        let confirmed = |id| {
            if id == self.id {
                return Some(clock);
            }
            leader.progress(id).and_then(|p| p.confirmed_at)
        };
        let confirmed_at = self.joint_config().quorum_value(confirmed).flatten();
        (self.options.rules).lease_holds(
            &self.options,
            confirmed_at,
            clock,
            leader.sent_timeout_now_in_term,
        )
    }
}
