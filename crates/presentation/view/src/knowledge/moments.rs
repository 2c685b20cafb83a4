//! The moments at which something happens to one member.

use super::mailbox::is_deed;
use crate::packets::{CastVote, at};
use quorum_cluster::{Address, Server, TraceEvent, TraceEventKind};
use quorum_raft::{Node, NodeId};
use quorum_timeline::{Position, Session};

/// How many steps are played to find the next moment: about a minute of an idle cluster.
const FORESIGHT: usize = 20_000;

/// Whether a member gets a message, decides something, starts or stops.
fn concerns(event: &TraceEvent, who: NodeId) -> bool {
    match &event.fact {
        TraceEventKind::Delivered { to, .. } => *to == Address::Member(who),
        TraceEventKind::Learned { member, event } => *member == who && is_deed(event),
        TraceEventKind::Started { member } | TraceEventKind::Crashed { member, .. } => {
            *member == who
        }
        _ => false,
    }
}

/// Goes to the next such moment, or to the one before. Returns `false`, and stays, if there is none.
pub fn next_moment(session: &mut Session, member: NodeId, forward: bool) -> bool {
    let (here, read) = (session.position(), session.trace().len());
    let is_it = |event: &&TraceEvent| concerns(event, member) && at(event) != here;
    let find =
        |session: &Session, from: usize| session.branch_trace().iter_from(from).find(is_it).map(at);
    let mut found = match forward {
        true => find(session, read),
        false => session.trace().iter().rev().find(is_it).map(at),
    };
    if forward && found.is_none() {
        // The run goes on only if that leads somewhere.
        let mut future = session.clone();
        future.go_live();
        for _ in 0..FORESIGHT {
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

/// Returns the moment of a member's current vote. If it has none in its term, returns that of its last vote.
pub fn vote_moment(session: &Session, who: NodeId) -> Option<Position> {
    let member = session.world().member(who)?;
    let node = member.server().map(Server::node);
    // A crash can lose a later vote that was not durable yet.
    let state = node.map_or(member.persistent_state().hard_state, Node::hard_state);
    let is_current = |cast: CastVote| {
        cast.voter == who
            && state
                .vote
                .is_none_or(|vote| (vote, state.term) == (cast.candidate, cast.term))
    };
    let mut past = session.trace().iter().rev();
    past.find(|event| CastVote::of(&event.fact).is_some_and(is_current))
        .map(at)
}
