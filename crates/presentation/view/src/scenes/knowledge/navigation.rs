//! Moves the playhead between the trace events that involve one member, and finds the position of its vote.

use super::inbox_history::is_member_reaction;
use crate::model::packets::{CastVote, event_timeline_position};
use quorum_cluster::{Address, Server, TraceEvent, TraceEventKind};
use quorum_raft::{Node, NodeId};
use quorum_timeline::{Position, Session};

/// The maximum number of steps to simulate while searching for a member's next event. An idle cluster takes this many
/// steps in about a minute of simulated time.
const MAX_LOOKAHEAD_STEPS: usize = 20_000;

/// Returns whether, in `event`, the member receives a message, makes a decision, starts or crashes.
fn involves_member(event: &TraceEvent, id: NodeId) -> bool {
    match &event.fact {
        TraceEventKind::Delivered { to, .. } => *to == Address::Member(id),
        TraceEventKind::Learned { member, event } => *member == id && is_member_reaction(event),
        TraceEventKind::Started { member } | TraceEventKind::Crashed { member, .. } => {
            *member == id
        }
        _ => false,
    }
}

/// Seeks to the next (or previous) event in which the member receives a message, makes a decision, starts or crashes.
/// Returns `false` and leaves the playhead unchanged if there is none.
pub fn seek_member_event(session: &mut Session, member: NodeId, forward: bool) -> bool {
    let (position, read) = (session.position(), session.trace().len());
    let is_match = |event: &&TraceEvent| {
        involves_member(event, member) && event_timeline_position(event) != position
    };
    let find = |session: &Session, from: usize| {
        let mut events = session.branch_trace().iter_from(from);
        events.find(is_match).map(event_timeline_position)
    };
    let mut found = if forward {
        find(session, read)
    } else {
        session
            .trace()
            .iter()
            .rev()
            .find(is_match)
            .map(event_timeline_position)
    };
    if forward && found.is_none() {
        // Simulate on a copy, so that the run is extended only if an event is found.
        let mut future = session.clone();
        future.go_live();
        for _ in 0..MAX_LOOKAHEAD_STEPS {
            let read = future.trace().len();
            if !future.step() {
                break;
            }
            found = find(&future, read);
            if found.is_some() {
                *session = future;
                break;
            }
        }
    }
    found.inspect(|to| session.seek_step(to.step)).is_some()
}

/// Returns the timeline position at which a member cast its vote in the current term. If it hasn't voted in this term,
/// returns the position of its most recent vote.
pub fn vote_timeline_position(session: &Session, id: NodeId) -> Option<Position> {
    let member = session.world().member(id)?;
    let node = member.server().map(Server::node);
    // A crash can lose a later vote that was not durable yet.
    let state = node.map_or(member.persistent_state().hard_state, Node::hard_state);
    let is_current = |cast: CastVote| {
        let is_same = |vote| (vote, state.term) == (cast.candidate, cast.term);
        cast.voter == id && state.vote.is_none_or(is_same)
    };
    let mut past = session.trace().iter().rev();
    past.find(|event| CastVote::from_event(&event.fact).is_some_and(is_current))
        .map(event_timeline_position)
}
