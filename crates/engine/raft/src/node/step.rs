//! Incoming messages: the term is checked first, then the message goes to its handler.

use super::{Node, RoleState};
use crate::message::{Envelope, Message, VoteRefusal, VoteVerdict};
use crate::options::ReadMode;
use crate::ready::{Event, InvalidMessage, RoleReason};
use crate::rules::{LogPosition, Rule};
use crate::types::{Index, NodeId, Term};
use std::borrow::Borrow;

impl Node {
    /// Handles a message from another member. This never panics: an invalid message is ignored and reported as
    /// [`Event::Nonsense`].
    pub fn step(&mut self, envelope: impl Borrow<Envelope>) {
        self.handle_envelope(envelope.borrow());
    }

    fn handle_envelope(&mut self, envelope: &Envelope) {
        let Envelope {
            from,
            to,
            term,
            ref message,
        } = *envelope;
        if to != self.id || from == self.id || from == NodeId(0) {
            return self.report_invalid_message(from, InvalidMessage::WrongAddress);
        }
        let Some(term) = term else {
            return self.handle_termless_message(from, message);
        };
        // Test: append_entries_1, request_vote_1, install_snapshot_1
        if term < self.term {
            return self.handle_stale_term(from, term, message);
        }
        if term > self.term && !self.handle_higher_term(from, term, message) {
            return;
        }
        self.dispatch_message(from, term, message);
    }

    /// Handles a message with a higher term, normally by becoming a follower in that term (paper §5.1). Returns whether
    /// to process the message further.
    ///
    /// The node keeps its term for:
    ///
    /// - a pre-vote request or a granted pre-vote, which carry a term that has not started yet;
    /// - a vote request that it ignores because a leader may still be active.
    fn handle_higher_term(&mut self, from: NodeId, term: Term, message: &Message) -> bool {
        match message {
            Message::VoteRequest { transfer, .. } => {
                // Test: section_4_2_3, disruptive_removed_member
                if let Some(reason) = self.reason_to_ignore_vote_requests(*transfer) {
                    self.outbox.emit(Event::VoteRefused {
                        candidate: from,
                        term,
                        pre: false,
                        reason,
                    });
                    return false;
                }
            }
            // Test: section_9_6_pre_vote_request_leaves_voter_unchanged
            Message::PreVoteRequest { .. }
            | Message::PreVoteResponse {
                verdict: VoteVerdict::Granted,
            } => return true,
            _ => {}
        }
        let is_follower = matches!(self.role, RoleState::Follower);
        if !is_follower && !self.rules().is_on(Rule::StepDown) {
            return false;
        }
        let leader = message.is_from_leader().then_some(from);
        // Test: all_servers_follow, election_higher_term_deposes_the_leader
        self.become_follower(term, leader, RoleReason::HigherTerm { from });
        true
    }

    /// Handles a message from an earlier term. A request gets a response with the current term, from which the sender
    /// learns that it is out of date.
    fn handle_stale_term(&mut self, from: NodeId, term: Term, message: &Message) {
        match *message {
            Message::Heartbeat { sent_at, .. } => self.reject_stale_heartbeat(from, sent_at),
            Message::AppendRequest { prev_index, .. } => self.reject_stale_append(from, prev_index),
            Message::SnapshotRequest { ref snapshot } => {
                self.reject_stale_append(from, snapshot.index)
            }
            Message::VoteRequest { .. } => return self.reject_stale_vote(from, term, false),
            Message::PreVoteRequest { .. } => return self.reject_stale_vote(from, term, true),
            Message::PreVoteResponse {
                verdict: verdict @ VoteVerdict::Refused(_),
            } => return self.handle_vote_response(from, term, verdict, true),
            Message::VoteResponse { verdict } if self.rules().may_count_vote(term, self.term) => {
                return self.handle_vote_response(from, term, verdict, false);
            }
            _ => {}
        }
        self.outbox.emit(Event::StaleMessage { from, term });
    }

    /// Responds to a stale heartbeat without confirming a read or a lease. The sender may have restarted, with a new
    /// clock, and may lead the current term by the time that the response arrives.
    fn reject_stale_heartbeat(&mut self, to: NodeId, sent_at: u64) {
        // Test: section_6_4_1_heartbeat_from_before_a_restart
        let omits_time = self.options.read_mode == ReadMode::LeaseBased
            && self.behaviour.stale_heartbeat_extends_no_lease();
        let (round, sent_at) = (None, if omits_time { 0 } else { sent_at });
        self.send(to, Message::HeartbeatResponse { round, sent_at });
    }

    fn reject_stale_append(&mut self, to: NodeId, prev_index: Index) {
        let (hint_index, hint_term) = (Index(0), Term(0));
        let message = Message::AppendRejected {
            prev_index,
            hint_index,
            hint_term,
        };
        self.send(to, message);
    }

    fn reject_stale_vote(&mut self, candidate: NodeId, term: Term, pre: bool) {
        let current = self.term;
        let reason = VoteRefusal::StaleTerm { current };
        self.send_vote_response(candidate, term, VoteVerdict::Refused(reason), pre);
    }

    /// Handles a message that carries no term because it is valid in any term: a request that a follower forwarded, or
    /// [`Message::Committed`].
    fn handle_termless_message(&mut self, from: NodeId, message: &Message) {
        match *message {
            Message::Propose { ref entries } => self.handle_propose(from, entries),
            Message::ReadIndexRequest { read } => self.handle_read_request(read),
            Message::TransferLeader { target } => self.transfer_leader(target),
            Message::Committed { index, term } => self.handle_committed(index, term),
            _ => self.report_invalid_message(from, InvalidMessage::NoTerm),
        }
    }

    /// Dispatches a message from the current term, or a pre-vote message for a later term, to its handler.
    fn dispatch_message(&mut self, from: NodeId, term: Term, message: &Message) {
        if message.is_from_leader() {
            // A term has only one leader, so a candidate that hears from it has lost.
            if matches!(self.role, RoleState::Leader(_)) {
                return self.report_invalid_message(from, InvalidMessage::SecondLeader);
            }
            self.follow_leader_and_reset_timer(from);
        }
        let position = |index: Index, term: Term| LogPosition { term, index };
        match *message {
            // Elections.
            Message::VoteRequest {
                last_index,
                last_term,
                transfer,
            } => self.handle_vote_request(from, term, position(last_index, last_term), transfer),
            Message::PreVoteRequest {
                last_index,
                last_term,
            } => self.handle_pre_vote_request(from, term, position(last_index, last_term)),
            Message::VoteResponse { verdict } => {
                self.handle_vote_response(from, term, verdict, false);
            }
            Message::PreVoteResponse { verdict } => {
                self.handle_vote_response(from, term, verdict, true);
            }
            // Requests from the leader.
            Message::AppendRequest {
                prev_index,
                prev_term,
                ref entries,
                commit,
            } => self.handle_append(from, prev_index, prev_term, entries, commit),
            Message::Heartbeat {
                commit,
                round,
                sent_at,
            } => self.handle_heartbeat(from, commit, round, sent_at),
            Message::SnapshotRequest { ref snapshot } => {
                self.handle_snapshot(from, snapshot.clone());
            }
            // Responses from followers.
            Message::AppendAccepted { match_index } => {
                self.handle_append_accepted(from, match_index)
            }
            Message::AppendRejected {
                prev_index,
                hint_index,
                hint_term,
            } => self.handle_append_rejected(from, prev_index, hint_index, hint_term),
            Message::HeartbeatResponse { round, sent_at } => {
                self.handle_heartbeat_response(from, round, sent_at);
            }
            // Leadership transfer and reads.
            Message::TimeoutNow => self.handle_timeout_now(from),
            Message::ReadIndexResponse { read, index } => self.handle_read_response(read, index),
            Message::Propose { .. }
            | Message::ReadIndexRequest { .. }
            | Message::TransferLeader { .. }
            | Message::Committed { .. } => self.handle_termless_message(from, message),
        }
    }

    /// Emits an event for an invalid message, which is otherwise ignored.
    pub(super) fn report_invalid_message(&mut self, from: NodeId, reason: InvalidMessage) {
        self.outbox.emit(Event::Nonsense { from, reason });
    }
}
