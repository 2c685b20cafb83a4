//! Checks the Raft messages that members send and the events that their Raft nodes emit.

use super::{Checker, Vote};
use quorum_raft::{Envelope, Event, Message, NodeId, Role, Term, VoteVerdict};

impl Checker {
    /// Checks an outgoing Raft message.
    ///
    /// If only a leader may send the message, checks that the term has no other leader (Election Safety). If the
    /// message requests or grants a vote, checks that the sender hasn't voted differently in that term (One Vote per
    /// Term).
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
                if observed.last_leader_message_term != Some(term) {
                    observed.last_leader_message_term = Some(term);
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

    /// Checks One Vote per Term for a member's vote, unless it repeats the member's last checked vote.
    pub(super) fn check_vote(&mut self, slot: usize, term: Term, candidate: NodeId) {
        let observed = &mut self.members[slot];
        if observed.last_checked_vote != Some(Vote { term, candidate }) {
            observed.last_checked_vote = Some(Vote { term, candidate });
            self.votes
                .check_vote(&mut self.report, observed.id, term, candidate);
        }
    }

    /// Handles an event from a member's Raft node.
    ///
    /// If the member became leader, checks Election Safety.
    ///
    /// If the member restored a snapshot, updates the checker's hash of the entries that the member has applied. The
    /// member never applies the snapshot's entries one by one, so the checker copies the hash from the first member
    /// that did.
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
                observed.applied_prefix_hash = self.applied_entries.prefix_hash_at(*index);
            }
            _ => {}
        }
    }
}
