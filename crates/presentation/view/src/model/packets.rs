//! Helpers that extract and classify the messages and votes in trace events.

use quorum_cluster::{Address, OperationId, Packet, TraceEvent, TraceEventKind, World};
use quorum_raft::{Event, Message, NodeId, Role, Term};
use quorum_sim::FlightId;
use quorum_timeline::Position;
use std::sync::Arc;

pub(crate) fn event_timeline_position(event: &TraceEvent) -> Position {
    Position {
        step: event.step,
        time: event.time,
    }
}

/// Returns the id and packet of the network message in a trace event, or `None` if the event has no message.
pub(crate) fn event_packet(kind: &TraceEventKind) -> Option<(FlightId, &Arc<Packet>)> {
    match kind {
        TraceEventKind::Sent { flight, packet, .. }
        | TraceEventKind::Delivered { flight, packet, .. }
        | TraceEventKind::Lost { flight, packet, .. }
        | TraceEventKind::Duplicated { flight, packet, .. }
        | TraceEventKind::Waiting { flight, packet, .. } => Some((*flight, packet)),
        _ => None,
    }
}

/// Returns the sender and receiver of the network message in a trace event, or `None` if the event has no message.
pub(crate) fn event_endpoints(kind: &TraceEventKind) -> Option<(Address, Address)> {
    match kind {
        TraceEventKind::Sent { from, to, .. }
        | TraceEventKind::Delivered { from, to, .. }
        | TraceEventKind::Lost { from, to, .. }
        | TraceEventKind::Duplicated { from, to, .. }
        | TraceEventKind::Waiting { from, to, .. } => Some((*from, *to)),
        _ => None,
    }
}

/// Returns whether a packet contains an operation's request (direct or forwarded to the leader) or its response.
/// Replication of the operation's log entry doesn't count, since the leader retransmits that automatically.
pub(crate) fn carries_operation(packet: &Packet, id: OperationId) -> bool {
    match packet {
        Packet::Response { operation, .. } => *operation == id,
        _ => packet.carries_request(id),
    }
}

/// Returns `(is_request, is_pre_vote)` for a vote or pre-vote message, and `None` for any other message.
pub(crate) fn classify_vote_message(message: &Message) -> Option<(bool, bool)> {
    match message {
        Message::VoteRequest { .. } => Some((true, false)),
        Message::VoteResponse { .. } => Some((false, false)),
        Message::PreVoteRequest { .. } => Some((true, true)),
        Message::PreVoteResponse { .. } => Some((false, true)),
        _ => None,
    }
}

/// Returns whether a message is a heartbeat that confirms no read.
pub fn is_heartbeat(packet: &Packet) -> bool {
    matches!(packet, Packet::Raft(sent) if matches!(sent.message, Message::Heartbeat { round: None, .. }))
}

/// Returns whether a message tells its receiver nothing new. Such messages are plain heartbeats and their responses,
/// empty appends that don't advance the follower's commit index, and redundant acknowledgements.
pub(crate) fn is_heartbeat_or_redundant(world: &World, packet: &Packet) -> bool {
    let Packet::Raft(envelope) = packet else {
        return false;
    };
    match envelope.message {
        // A heartbeat with a round number confirms leadership for a linearizable read.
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
            let leader = world.member(envelope.to).and_then(|member| member.server());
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
    /// Returns the vote in a trace event, if any. Becoming a candidate counts as voting for oneself.
    pub(crate) fn from_event(kind: &TraceEventKind) -> Option<CastVote> {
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
