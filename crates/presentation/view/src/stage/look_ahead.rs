//! Looks ahead at what will happen if nobody acts. So the page can draw it at its exact moment, and not at the next
//! drawing after it.

use crate::flights::{MessageLabeller, default_label, labelled_flight};
use crate::frame::FlightView;
use crate::member_names::Names;
use crate::members::running_nodes;
use quorum_cluster::{OperationId, World};
use quorum_raft::{Ballot, Index, NodeId, Role, Term};
use quorum_sim::SimTime;
use quorum_timeline::Session;

/// What will happen if nobody acts.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct LookAhead {
    /// The messages that will be sent, in the order of their ids.
    pub flights: Vec<FlightView>,
    /// When a member has another role, another term or another ballot for the first time.
    pub turn: Option<SimTime>,
    /// When a log or its commit index changes for the first time, or a client waits for something else.
    pub news: Option<SimTime>,
}

/// The most steps that are looked at. Nobody can follow so many messages, and the page stands still meanwhile.
const MAX_STEPS: u64 = 400;

/// Looks ahead this many microseconds, or less if too much happens in that time.
pub fn look_ahead(session: &Session, us: u64) -> LookAhead {
    look_ahead_labelled(session, us, &default_label)
}

pub(crate) fn look_ahead_labelled(session: &Session, us: u64, label: MessageLabeller) -> LookAhead {
    let (mut look_ahead, names) = (LookAhead::default(), Names::from_world(session.world()));
    let (now, known) = (
        election_states(session.world()),
        log_progress(session.world()),
    );
    let sent = session.world().messages_in_flight().map(|(id, _)| id.0 + 1);
    let mut next = sent.max().unwrap_or_default();
    session.look_ahead_within(us, MAX_STEPS, &mut |world| {
        for flight in world.messages_in_flight() {
            if flight.0.0 >= next {
                next = flight.0.0 + 1;
                look_ahead
                    .flights
                    .push(labelled_flight(flight, world, &names, label));
            }
        }
        if look_ahead.turn.is_none() && election_states(world) != now {
            look_ahead.turn = Some(world.now());
        }
        if look_ahead.news.is_none() && log_progress(world) != known {
            look_ahead.news = Some(world.now());
        }
    });
    look_ahead
}

/// The last index and the commit index of each member, and the requests that clients wait for.
fn log_progress(world: &World) -> (Vec<(Index, Index)>, Vec<OperationId>) {
    let indexes = running_nodes(world).map(|node| (node.last_index(), node.commit_index()));
    let waiting = world.pending_operations().map(|operation| operation.id);
    (indexes.collect(), waiting.collect())
}

/// What the stage shows of a member; `None` while it is down.
type ElectionState = Option<(Role, Term, Vec<(NodeId, Option<Ballot>)>)>;

fn election_states(world: &World) -> Vec<ElectionState> {
    let state = |node: &quorum_raft::Node| (node.role(), node.term(), node.ballots());
    let members = world.members();
    members
        .map(|member| Some(state(member.server()?.node())))
        .collect()
}
