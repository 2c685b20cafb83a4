//! Checks the messages between members, and the events that their nodes report.

use super::Checker;
use quorum_raft::{Envelope, Event, Message, NodeId, Role, Term, VoteVerdict};

impl Checker {
    /// Called when a member sends a message of Raft. It may send it as a leader, or grant its vote.
    pub(super) fn on_raft_message_sent(&mut self, slot: usize, envelope: &Envelope) {
        let observed = &mut self.members[slot];
        let Some(term) = envelope.term else {
            return;
        };
        let vote = match &envelope.message {
            Message::AppendRequest { .. }
            | Message::Heartbeat { .. }
            | Message::SnapshotRequest { .. }
            | Message::TimeoutNow => {
                if observed.last_sent_as_leader != Some(term) {
                    observed.last_sent_as_leader = Some(term);
                    self.election_safety
                        .check_leader(&mut self.report, observed.id, term);
                }
                return;
            }
            Message::VoteRequest { .. } => observed.id,
            Message::VoteResponse {
                verdict: VoteVerdict::Granted,
            } => envelope.to,
            _ => return,
        };
        self.check_vote(slot, term, vote);
    }

    pub(super) fn check_vote(&mut self, slot: usize, term: Term, candidate: NodeId) {
        let observed = &mut self.members[slot];
        if observed.last_checked_vote != Some((term, candidate)) {
            observed.last_checked_vote = Some((term, candidate));
            self.votes
                .check_vote(&mut self.report, observed.id, term, candidate);
        }
    }

    pub(super) fn on_raft_event(&mut self, slot: usize, event: &Event) {
        let observed = &mut self.members[slot];
        match event {
            Event::RoleChanged {
                role: Role::Leader,
                term,
                ..
            } => self
                .election_safety
                .check_leader(&mut self.report, observed.id, *term),
            Event::SnapshotRestored { index, .. } => {
                observed.applied_prefix_hash =
                    (*index, self.applied_entries.prefix_hash_at(*index));
            }
            _ => {}
        }
    }
}
