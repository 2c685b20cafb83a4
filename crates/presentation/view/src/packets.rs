//! Which message a fact or an entry is about.

use quorum_cluster::{Address, OperationId, Packet, TraceEvent, TraceEventKind, World};
use quorum_raft::{Event, Message, NodeId, Role, Term};
use quorum_sim::FlightId;
use quorum_timeline::Position;
use std::sync::Arc;

/// The position of a fact in the run.
pub(super) fn position_of(event: &TraceEvent) -> Position {
    Position {
        step: event.step,
        time: event.time,
    }
}

/// The message that a fact is about.
pub(super) fn packet_of(kind: &TraceEventKind) -> Option<(FlightId, &Arc<Packet>)> {
    match kind {
        TraceEventKind::Sent { flight, packet, .. }
        | TraceEventKind::Delivered { flight, packet, .. }
        | TraceEventKind::Lost { flight, packet, .. }
        | TraceEventKind::Duplicated { flight, packet, .. }
        | TraceEventKind::Waiting { flight, packet, .. } => Some((*flight, packet)),
        _ => None,
    }
}

/// The sender and the receiver of the message that a fact is about.
pub(super) fn endpoints_of(kind: &TraceEventKind) -> Option<(Address, Address)> {
    match kind {
        TraceEventKind::Sent { from, to, .. }
        | TraceEventKind::Delivered { from, to, .. }
        | TraceEventKind::Lost { from, to, .. }
        | TraceEventKind::Duplicated { from, to, .. }
        | TraceEventKind::Waiting { from, to, .. } => Some((*from, *to)),
        _ => None,
    }
}

/// Whether a packet contains the request of an operation, its answer, or the request on its way to the leader. Copies of
/// its log entry do not count: the leader sends them again by itself.
pub(super) fn carries_operation(packet: &Packet, id: OperationId) -> bool {
    match packet {
        Packet::Response { operation, .. } => *operation == id,
        _ => packet.carries_request(id),
    }
}

/// Whether a message asks for a vote, or else answers, and whether that is a pre-vote. `None` if it is about something else.
pub(super) fn classify_vote_message(message: &Message) -> Option<(bool, bool)> {
    match message {
        Message::VoteRequest { .. } => Some((true, false)),
        Message::VoteResponse { .. } => Some((false, false)),
        Message::PreVoteRequest { .. } => Some((true, true)),
        Message::PreVoteResponse { .. } => Some((false, true)),
        _ => None,
    }
}

/// Returns whether a message changes nothing: a heartbeat, an empty append with a commit index that the follower knows,
/// or an acknowledgement that the leader has counted already.
pub(super) fn is_routine(world: &World, packet: &Packet) -> bool {
    let Packet::Raft(envelope) = packet else {
        return false;
    };
    match envelope.message {
        // A heartbeat with a round confirms the leader for a linearizable read.
        Message::Heartbeat { round, .. } | Message::HeartbeatResponse { round, .. } => {
            round.is_none()
        }
        Message::AppendRequest {
            ref entries,
            commit,
            ..
        } if entries.is_empty() => {
            let follower = world.member(envelope.to);
            follower.is_some_and(|follower| follower.commit_index() >= commit)
        }
        Message::AppendAccepted { match_index } => {
            let leader = world.member(envelope.to).and_then(|it| it.server());
            let progress = leader.and_then(|server| server.node().progress(envelope.from));
            progress.is_some_and(|progress| progress.match_index >= match_index)
        }
        _ => false,
    }
}

/// A vote that a member has cast. Pre-votes are not votes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct CastVote {
    pub voter: NodeId,
    pub candidate: NodeId,
    pub term: Term,
}

impl CastVote {
    /// Returns the vote that a fact reports. A vote for oneself has no event of its own: it is part of becoming a candidate.
    pub fn from_event(kind: &TraceEventKind) -> Option<CastVote> {
        let TraceEventKind::Learned { member, event } = kind else {
            return None;
        };
        let (candidate, term) = match *event {
            Event::VoteGranted {
                candidate,
                term,
                pre: false,
            } => (candidate, term),
            Event::RoleChanged {
                role: Role::Candidate,
                term,
                ..
            } => (*member, term),
            _ => return None,
        };
        Some(CastVote {
            voter: *member,
            candidate,
            term,
        })
    }
}
